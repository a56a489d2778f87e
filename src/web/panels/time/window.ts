// The store for the track's viewport, with commands to zoom and pan it. It is not saved with the run.
import { frames, useStore } from '../../store';
import { marksNow } from '../../store/marks';
import { createStore, useStore as useValue } from 'zustand';
import { followed, panned, wholeOf, zoomed } from './view';
import type { View } from './view';

const view = createStore<View>(() => wholeOf(0));
const dragging = { still: false };

export const useView = (): View => useValue(view);
export const viewNow = view.getState;

/**
 * Returns how far the track must reach, which may be beyond the computed time `end`: to the present of a
 * served run, to a link's shared instant, or to an author's last mark.
 */
export function reachOf(end: number): number {
  const { opened, shared } = useStore.getState();
  return Math.max(
    end,
    marksNow().at(-1)?.at ?? 0,
    opened?.world.served?.now ?? (shared ? (opened?.world.from ?? 0) : 0),
  );
}

function timeNow(): { at: number; end: number } {
  const { at = 0, end = 0 } = frames.current() ?? {};
  return { at, end: reachOf(end) };
}

/** Zooms the track around the instant `anchor`, by default the playhead. */
export function zoom(factor: number, anchor = timeNow().at): void {
  view.setState(zoomed(view.getState(), { factor, anchor, end: timeNow().end }), true);
}

export const pan = (by: number): void => view.setState(panned(view.getState(), by, timeNow().end), true);
export const showWhole = (): void => view.setState(wholeOf(timeNow().end), true);

/** Stops or resumes the viewport's following of the playhead. It must not move during a drag. */
export function holdStill(still: boolean): void {
  dragging.still = still;
}

/**
 * Returns the length of a figure's transcript, which is also that of its track while the run stays within it.
 * Returns 0 for other runs.
 */
function figureLength(): number {
  const { isScheduled, timeline, end = 0 } = useStore.getState().opened?.world ?? {};
  return isScheduled && timeline?.length ? end : 0;
}

export function follow(at: number, end: number): void {
  if (dragging.still) return;
  const now = view.getState();
  const span = figureLength();
  const isWithin = now.whole && span > 0 && Math.max(at, end) <= span;
  const next = !isWithin ? followed(now, at, end) : now.span === span ? now : { ...now, span };
  if (next !== now) view.setState(next, true);
}

// A new run starts zoomed out.
useStore.subscribe(({ run }, before) => {
  if (run?.number !== before.run?.number) view.setState(wholeOf(0), true);
});
