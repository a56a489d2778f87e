// Reserves a box for each node's label in the ring's layout, by trying candidate positions: on the node's
// outer side, then above or below it. A label that fits nowhere gets none.
// Boundary: boxes only; labelPlacement.ts decides where a label finally goes.
import { padBox, overlaps, touchesCircle } from '../diagram/geometry';
import type { Box, Circle, Point } from '../diagram/geometry';
import { labelGapFor } from '../diagram/labels';
import type { TextAnchor, LabelPosition } from '../diagram/labels';
import type { RingNodePosition } from './shapes';

export interface LabelSpace {
  readonly width: number;
  readonly height: number;
  readonly lines: number;
  /** Whether the label contains the node's name. If so, it must not seem to belong to a neighbour. */
  readonly hasName?: boolean;
  readonly isCrowd?: boolean;
}

export interface RingObstacles {
  readonly width: number;
  readonly height: number;
  /** The nodes with their crowns, at their largest size, and the arrows between them. */
  readonly circles: readonly Circle[];
  /** The boxes that the page's controls cover. */
  readonly reserved: readonly Box[];
  /** The ring with its track. */
  readonly disc: Circle;
  /** How far a node with its crown reaches above its middle, in radii of the node. */
  readonly top: number;
}

const edge = 4;

export const isBoxFree = (
  box: Box,
  taken: readonly Box[],
  { width, height, circles, disc, reserved }: RingObstacles,
): boolean =>
  box.left >= edge &&
  box.top >= edge &&
  box.right <= width - edge &&
  box.bottom <= height - edge &&
  !touchesCircle(box, disc) &&
  !taken.some((other) => overlaps(box, other)) &&
  !reserved.some((other) => overlaps(box, other)) &&
  !circles.some((circle) => touchesCircle(box, circle));

export const anchoredBox = (
  anchor: TextAnchor,
  { x, y }: Point,
  { width, height }: Pick<LabelSpace, 'width' | 'height'>,
): Box => {
  const left = x - (anchor === 'start' ? 0 : anchor === 'end' ? width : width / 2);
  return { left, right: left + width, top: y - height / 2, bottom: y + height / 2 };
};

interface Place {
  readonly anchor: TextAnchor;
  readonly beside: boolean;
  readonly at: Point;
}

/**
 * Returns the candidate positions of a node's label, best first: beside the node on its outer side, then
 * above or below it.
 */
function placesOf(
  { x, y, r, angle }: RingNodePosition,
  { width, height, hasName, isCrowd }: LabelSpace,
  stage: RingObstacles,
): Place[] {
  const right = Math.sin(angle) > -0.01;
  const up = Math.cos(angle) > 0 ? -1 : 1;
  const beside = (outward: boolean, shift: number): Place => ({
    anchor: outward === right ? 'start' : 'end',
    beside: true,
    at: { x: x + (outward === right ? 1 : -1) * (r + labelGapFor(r)), y: y + shift * up },
  });
  const above = y - r * stage.top - height / 2 - 3;
  const below = y + r * 1.15 + height / 2 + 3;
  const outmost = right ? stage.width - edge - 3 : edge + 3;
  const isNear = Math.abs(outmost - x) < width;
  const stacked = (at: number): Place[] => [
    { anchor: 'middle', beside: false, at: { x, y: at } },
    ...(isNear
      ? [{ anchor: right ? 'end' : 'start', beside: false, at: { x: outmost, y: at } } as const]
      : []),
  ];
  const further = beside(true, height / 2 + r + 5);
  const others = [
    ...(Math.cos(angle) > 0.5 ? [above, below] : [below, above]).flatMap(stacked),
    beside(false, 0),
  ];
  // In a crowd, a place further away is above or beside another node.
  if (hasName && isCrowd)
    return [beside(true, 0), ...stacked(up < 0 ? above : below), ...stacked(up < 0 ? above - r : below + r)];
  return [
    beside(true, 0),
    beside(true, height / 2 + 5),
    ...(hasName ? [...others, further] : [further, ...others]),
    beside(false, height / 2 + 2 * r + 5),
  ];
}

/** Reserves a label box for as many nodes as there is room for, by node name. Earlier nodes choose first. */
export function reserveLabelBoxes(
  seats: readonly RingNodePosition[],
  space: LabelSpace,
  around: RingObstacles,
): ReadonlyMap<string, LabelPosition> {
  const chosen: (Place & { readonly name: string; readonly box: Box })[] = [];
  for (const seat of seats) {
    const taken = chosen.map(({ box }) => box);
    const place = placesOf(seat, space, around)
      .map((some) => ({ ...some, name: seat.name, box: anchoredBox(some.anchor, some.at, space) }))
      .find(({ box }) => isBoxFree(padBox(box, 2), taken, around));
    if (place) chosen.push(place);
  }
  return new Map(
    chosen.map(({ name, anchor, beside, at, box }) => [
      name,
      { anchor, beside, ...at, lines: space.lines, box, extent: space.width },
    ]),
  );
}
