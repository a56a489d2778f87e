// The part of the run that the track shows: chosen on the page, and forgotten when it closes.
import { frames, useStore } from '../../store';
import { createCell, useCell } from './cell';
import { followed, panned, wholeOf, zoomed } from './view';
import type { View } from './view';

const view = createCell<View>(wholeOf(0));
const dragging = { still: false };

export const useView = (): View => useCell(view);
export const viewNow = view.read;

const timeNow = (): { at: number; end: number } => frames.current() ?? { at: 0, end: 0 };

/** Zooms around the playhead, if no instant is given. */
export function zoom(factor: number, around = timeNow().at): void {
  view.write(zoomed(view.read(), { factor, around, end: timeNow().end }));
}

export const pan = (by: number): void => view.write(panned(view.read(), by, timeNow().end));
export const showWhole = (): void => view.write(wholeOf(timeNow().end));

/** While a person drags, the visible part does not move. */
export function holdStill(still: boolean): void {
  dragging.still = still;
}

export function follow(at: number, end: number): void {
  if (dragging.still) return;
  const next = followed(view.read(), at, end);
  if (next !== view.read()) view.write(next);
}

// Of another run, the whole is shown.
useStore.subscribe(({ run }, before) => {
  if (run?.number !== before.run?.number) view.write(wholeOf(0));
});
