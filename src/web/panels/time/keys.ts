// Keyboard shortcuts for moving in time, zooming and undo, in the playground and in embedded figures. The
// help dialog (`?`) lists them.
// Boundary: they are ignored while a field or another control needs the key.
import { useEffect } from 'react';
import { controls } from '../../store';
import { isFree } from '../../ui/keys';
import { moveBy, moveToShare, step, toEvent } from './moves';
import { showWhole, viewNow, zoom } from './window';

const elsewhere =
  'input:not([type="range"]), select, textarea, [contenteditable], dialog, .popover, [role="tab"], [role="grid"]';

const small = (): number => viewNow().span / 100;

const presses: Readonly<Record<string, () => void>> = {
  ArrowLeft: () => moveBy(-small()),
  ArrowRight: () => moveBy(small()),
  '[': () => toEvent(true),
  ']': () => toEvent(false),
  ',': () => step(true),
  '.': () => step(false),
  '+': () => zoom(0.5),
  '=': () => zoom(0.5),
  '-': () => zoom(2),
  z: showWhole,
};

function pressFor(event: KeyboardEvent): (() => void) | null {
  const { key, ctrlKey, metaKey, altKey, shiftKey, defaultPrevented } = event;
  if ((ctrlKey || metaKey) && !altKey && !defaultPrevented) {
    const letter = key.toLowerCase();
    if (letter === 'z') return shiftKey ? controls.redo : controls.undo;
    return letter === 'y' ? controls.redo : null;
  }
  if (!isFree(event)) return null;
  return /^\d$/.test(key) ? () => moveToShare(Number(key) / 10) : (presses[key] ?? null);
}

export function useTimeKeys(): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const { target } = event;
      if (!(target instanceof Element) || target.closest(elsewhere)) return;
      const press = pressFor(event);
      if (!press) return;
      event.preventDefault();
      press();
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, []);
}
