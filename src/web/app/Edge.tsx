// The splitter between the scene and the side panel. Dragging it or pressing the arrow keys resizes the
// panel.
import { useRef } from 'react';
import type { KeyboardEvent, PointerEvent } from 'react';
import { hasActed } from '../panels/time/acted';
import { controls, panelOf, useStore } from '../store';
import { useWords } from '../ui/words';

/** The default width of the panel. page.css makes sure that the scene keeps the room that it needs. */
const USUAL = 380;
const TERMINAL = 720; // 80 columns, the insets and a scroll bar
const LEAST = 320;
const MOST = 900;
const STEP = 20;

const within = (width: number): number => Math.min(MOST, Math.max(LEAST, Math.round(width)));

const resize = (edge: HTMLElement | null, width: number): void =>
  edge?.closest<HTMLElement>('.page')?.style.setProperty('--chosen', `${width}px`);

/**
 * Returns the panel's width in px: the user's choice, or else a default. The terminal's default is wider,
 * except while two scenes are compared.
 */
export function usePanelWidth(): number {
  return useStore(({ settings, comparing }) => {
    const panel = comparing ? null : panelOf(settings);
    return settings.panelWidth ?? (panel === 'terminal' ? TERMINAL : USUAL);
  });
}

export function Edge() {
  const { labels } = useWords();
  const width = usePanelWidth();
  // The first screen hides the splitter, like the time bar's menu, until it is useful.
  const isFirstScreen = useStore(
    (state) =>
      state.playing && !hasActed(state) && panelOf(state.settings) === 'story' && !state.settings.panelWidth,
  );
  const edge = useRef<HTMLDivElement>(null);
  const draggedWidth = useRef<number | null>(null);
  const choose = (chosen: number) => controls.set({ panelWidth: within(chosen) });
  const onKeyDown = (event: KeyboardEvent) => {
    const steps = { ArrowLeft: STEP, ArrowRight: -STEP, Home: LEAST - width, End: MOST - width }[event.key];
    if (steps === undefined) return;
    event.preventDefault(); // the same keys move time
    choose(width + steps);
  };
  const onDrag = ({ clientX }: PointerEvent) => {
    if (draggedWidth.current === null) return;
    draggedWidth.current = within(innerWidth - clientX);
    resize(edge.current, draggedWidth.current);
  };
  const endDrag = () => {
    if (draggedWidth.current !== null && draggedWidth.current !== width) choose(draggedWidth.current);
    draggedWidth.current = null;
  };
  if (isFirstScreen) return null;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- a separator that can be moved is a widget
    <div
      ref={edge}
      className="edge"
      role="separator"
      tabIndex={0}
      aria-orientation="vertical"
      aria-label={labels.page.panelWidth}
      aria-valuemin={LEAST}
      aria-valuemax={MOST}
      aria-valuenow={width}
      onKeyDown={onKeyDown}
      onDoubleClick={() => controls.set({ panelWidth: null })}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        draggedWidth.current = width;
      }}
      onPointerMove={onDrag}
      onPointerUp={endDrag}
      onPointerCancel={endDrag}
    />
  );
}
