// The part of the run that the track shows: chosen on the page, and forgotten when it closes.
import { frames, useStore } from '../../store';
import { createStore, useStore as useValue } from 'zustand';
import { followed, panned, wholeOf, zoomed } from './view';
import type { View } from './view';

const view = createStore<View>(() => wholeOf(0));
const dragging = { still: false };

export const useView = (): View => useValue(view);
export const viewNow = view.getState;

const timeNow = (): { at: number; end: number } => frames.current() ?? { at: 0, end: 0 };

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
  const [now, span] = [view.getState(), figureLength()];
  const isWithin = now.whole && span > 0 && Math.max(at, end) <= span;
  const next = !isWithin ? followed(now, at, end) : now.span === span ? now : { ...now, span };
  if (next !== now) view.setState(next, true);
}

// Of another run, the whole is shown.
useStore.subscribe(({ run }, before) => {
  if (run?.number !== before.run?.number) view.setState(wholeOf(0), true);
});
