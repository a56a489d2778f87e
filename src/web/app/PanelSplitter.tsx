// The splitter between the scene and the side panel. Dragging it or pressing the arrow keys resizes the
// panel.
import { useRef } from 'react';
import type { KeyboardEvent, PointerEvent } from 'react';
import { hasActed } from '../panels/time/hasActed.ts';
import { controls, openPanelOf, useStore } from '../store/index.ts';
import { useIsComparing } from '../store/runs/openRuns.ts';
import { useWords } from '../ui/words.tsx';

/** The default width of the panel. page.css makes sure that the scene keeps the room that it needs. */
const DEFAULT_PANEL_WIDTH_PX = 380;
const TERMINAL_PANEL_WIDTH_PX = 720; // 80 columns, the insets and a scroll bar
const MIN_PANEL_WIDTH_PX = 320;
const MAX_PANEL_WIDTH_PX = 900;
const RESIZE_STEP_PX = 20;

const clampPanelWidth = (width: number): number =>
  Math.min(MAX_PANEL_WIDTH_PX, Math.max(MIN_PANEL_WIDTH_PX, Math.round(width)));

const previewPanelWidth = (edge: HTMLElement | null, width: number): void =>
  edge?.closest<HTMLElement>('.page')?.style.setProperty('--chosen', `${width}px`);

/**
 * Returns the panel's width in px: the user's choice, or else a default. The terminal's default is wider,
 * except while two scenes are compared.
 */
export function usePanelWidth(): number {
  const comparing = useIsComparing();
  return useStore(({ settings }) => {
    const panel = comparing ? null : openPanelOf(settings);
    return settings.panelWidth ?? (panel === 'terminal' ? TERMINAL_PANEL_WIDTH_PX : DEFAULT_PANEL_WIDTH_PX);
  });
}

export function PanelSplitter() {
  const { labels } = useWords();
  const width = usePanelWidth();
  // The first screen hides the splitter, like the time bar's menu, until it is useful.
  const isFirstScreen = useStore(
    (state) =>
      state.playing &&
      !hasActed(state) &&
      openPanelOf(state.settings) === 'story' &&
      !state.settings.panelWidth,
  );
  const edge = useRef<HTMLDivElement>(null);
  const draggedWidth = useRef<number | null>(null);
  const choose = (chosen: number) => controls.changeSettings({ panelWidth: clampPanelWidth(chosen) });
  const onKeyDown = (event: KeyboardEvent) => {
    const steps = {
      ArrowLeft: RESIZE_STEP_PX,
      ArrowRight: -RESIZE_STEP_PX,
      Home: MIN_PANEL_WIDTH_PX - width,
      End: MAX_PANEL_WIDTH_PX - width,
    }[event.key];
    if (steps === undefined) return;
    event.preventDefault(); // the same keys move time
    choose(width + steps);
  };
  const onDrag = ({ clientX }: PointerEvent) => {
    if (draggedWidth.current === null) return;
    draggedWidth.current = clampPanelWidth(innerWidth - clientX);
    previewPanelWidth(edge.current, draggedWidth.current);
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
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- as above
      tabIndex={0}
      aria-orientation="vertical"
      aria-label={labels.page.panelWidth}
      aria-valuemin={MIN_PANEL_WIDTH_PX}
      aria-valuemax={MAX_PANEL_WIDTH_PX}
      aria-valuenow={width}
      onKeyDown={onKeyDown}
      onDoubleClick={() => controls.changeSettings({ panelWidth: null })}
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
