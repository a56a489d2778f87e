// Finds an author's marks on the track, for the pointer and the keys. Pure.
import type { Mark } from '../../../runs/transcript';
import { xOf } from './view';
import type { View } from './view';

const NEAR_PX = 8;

/** The mark that a pointer at that instant means. Of several at one instant, the last has the headline. */
export function markNear(marks: readonly Mark[], view: View, at: number, width: number): Mark | undefined {
  const away = (mark: Mark): number => Math.abs(xOf(view, mark.at, width) - xOf(view, at, width));
  return marks
    .filter((mark) => away(mark) <= NEAR_PX)
    .toSorted((a, b) => away(b) - away(a))
    .at(-1);
}

/** Where a move from `at` to `to` stops: at the first mark on its way. */
export const stopAtMark = (marks: readonly Mark[], at: number, to: number): number =>
  (to > at
    ? marks.find((mark) => mark.at > at && mark.at < to)
    : marks.findLast((mark) => mark.at < at && mark.at > to)
  )?.at ?? to;
