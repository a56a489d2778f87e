// The part of the run that the track shows: chosen on the page, and forgotten when it closes.
import { frames, useStore } from '../../store';
import { marksNow } from '../../store/marks';
import { createStore, useStore as useValue } from 'zustand';
import { followed, panned, wholeOf, zoomed } from './view';
import type { View } from './view';

const view = createStore<View>(() => wholeOf(0));
const dragging = { still: false };

export const useView = (): View => useValue(view);
export const viewNow = view.getState;

/** How far the run goes, also beyond what is computed: to the present of its servers, to the instant that was shared, or to its last mark. */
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

/** Zooms around the playhead, if no instant is given. */
export function zoom(factor: number, anchor = timeNow().at): void {
  view.setState(zoomed(view.getState(), { factor, anchor, end: timeNow().end }), true);
}

export const pan = (by: number): void => view.setState(panned(view.getState(), by, timeNow().end), true);
export const showWhole = (): void => view.setState(wholeOf(timeNow().end), true);

/** While a person drags, the visible part does not move. */
export function holdStill(still: boolean): void {
  dragging.still = still;
}

/** The track of a figure is as long as its transcript, while the run stays within it. */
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

// Of another run, the whole is shown.
useStore.subscribe(({ run }, before) => {
  if (run?.number !== before.run?.number) view.setState(wholeOf(0), true);
});
