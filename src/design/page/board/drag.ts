// Drags a piece into a zone, with a mouse or a finger. It moves a copy of the picture, and renders nothing.
import type { PointerEvent as ReactPointerEvent } from 'react';

/** A shorter way is a press, px. */
const MIN_DRAG_PX = 6;

/** Keeps the click that follows a drag from opening a menu. On a busy page, the next press can come before a timer. */
function swallowClick(): void {
  const swallowing = new AbortController();
  const options = { capture: true, signal: swallowing.signal };
  addEventListener('click', (event) => event.stopPropagation(), options);
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, () => swallowing.abort(), options);
  setTimeout(() => swallowing.abort());
}

/**
 * The `ref` of what can be dragged. Chromium takes a quick drag for a fling, in spite of `touch-action: none`, and
 * the next tap then only stops the fling. React's own listener is passive, and cannot prevent that.
 */
export function preventFling(source: HTMLElement | null): () => void {
  const onMove = (event: TouchEvent): void => {
    if (source?.hasAttribute('data-dragged')) event.preventDefault();
  };
  source?.addEventListener('touchmove', onMove, { passive: false });
  return () => source?.removeEventListener('touchmove', onMove);
}

function createGhost(source: HTMLElement, board: Element): HTMLElement {
  const ghost = Object.assign(document.createElement('div'), { className: 'piece-ghost' });
  ghost.append(source.querySelector('svg')?.cloneNode(true) ?? '');
  return board.ownerDocument.body.appendChild(ghost);
}

/** Call it when a pointer goes down on a piece. `onDrop` gets the zone of the same board in which it is released. */
export function startDrag(down: ReactPointerEvent<HTMLElement>, onDrop: (zone: string) => void): void {
  const { currentTarget: source, clientX, clientY, pointerId } = down;
  const board = source.closest('.board');
  if (!board || !down.isPrimary || down.button !== 0) return;
  const listening = new AbortController();
  const { signal } = listening;
  let ghost: HTMLElement | null = null;
  let zone: HTMLElement | null = null;
  function hover(next: HTMLElement | null): void {
    if (next === zone) return;
    zone?.removeAttribute('data-over');
    next?.setAttribute('data-over', '');
    zone = next;
  }
  function end(isDropped: boolean): void {
    const target = zone?.dataset['zone'];
    listening.abort();
    hover(null);
    if (!ghost) return;
    ghost.remove();
    source.removeAttribute('data-dragged');
    swallowClick();
    if (isDropped && target !== undefined) onDrop(target);
  }
  const onMove = (event: PointerEvent): void => {
    const { clientX: x, clientY: y } = event;
    if (event.pointerId !== pointerId || (!ghost && Math.hypot(x - clientX, y - clientY) < MIN_DRAG_PX))
      return;
    if (!ghost) source.setAttribute('data-dragged', '');
    ghost ??= createGhost(source, board);
    const below = document.elementFromPoint(x, y)?.closest<HTMLElement>('[data-zone]') ?? null;
    hover(board.contains(below) ? below : null);
    ghost.style.translate = `${x}px ${y}px`;
  };
  addEventListener('pointermove', onMove, { signal });
  addEventListener('pointerup', (event) => event.pointerId === pointerId && end(true), { signal });
  addEventListener('pointercancel', () => end(false), { signal });
  addEventListener('keydown', ({ key }) => key === 'Escape' && end(false), { signal });
}
