// Reserves room for the page's controls in the left corners of the stage: the key field at the bottom, and
// the view switch at the top. Pure.
import { boxAround, padBox, overlaps, touchesCircle } from './geometry';
import type { Box, Circle, RingGeometry } from './geometry';

interface Size {
  readonly width: number;
  readonly height: number;
}

interface CornerLayout extends Size {
  readonly geometry?: RingGeometry;
  readonly seats: ReadonlyMap<string, Circle>;
  readonly labels: ReadonlyMap<string, { readonly box: Box; readonly room?: Box }>;
}

/** The key field's largest width, including its margin to the edge of the stage, as in the next two sizes. */
const MAX_FIELD_WIDTH_PX = 266;
const MIN_FIELD_WIDTH_PX = 154;
const FIELD_HEIGHT_PX = 58;
const STEP = 8;

export const keyFieldBox = ({ height }: Size, right: number, reply = 0): Box => ({
  left: 0,
  right,
  top: height - FIELD_HEIGHT_PX - reply,
  bottom: height,
});

/**
 * Whether the stage is wide enough to have the key field in its corner. On a narrower one, the field has a
 * row of its own.
 */
export const hasKeyFieldCorner = ({ width }: Pick<Size, 'width'>): boolean => width >= 760;

/**
 * Returns how far the key field may extend from the left edge before it touches a node, a label or the track,
 * px.
 */
export function maxKeyFieldWidth(layout: CornerLayout): number {
  const { geometry, seats, labels } = layout;
  const taken = [
    ...[...seats.values()].map(boxAround),
    ...[...labels.values()].map(({ box, room = box }) => room),
  ];
  const isFree = (box: Box): boolean =>
    !(geometry && touchesCircle(box, { ...geometry, r: geometry.road + geometry.lane })) &&
    !taken.some((other) => overlaps(box, padBox(other, 2)));
  let right = MAX_FIELD_WIDTH_PX;
  while (right > MIN_FIELD_WIDTH_PX && !isFree(keyFieldBox(layout, right))) right -= STEP;
  return right;
}
