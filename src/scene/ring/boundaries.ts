// The boundaries between masters on the ring, and the slots that change hands when one is moved. Boundary: pure.
import type { Range, Segment } from '../run';
import { SLOTS, TURN, distance, normal, slotAngle, turnTo } from '../diagram/geometry';
import type { Geometry, Point } from '../diagram/geometry';

/** Neighbouring slots of one master. They may go on past slot 0. */
interface Side {
  readonly owner: string;
  readonly shard: number;
  readonly length: number;
}

export interface Boundary {
  /** The first slot of `after`, which lies clockwise. */
  readonly at: number;
  readonly before: Side;
  readonly after: Side;
}

export interface SlotMove {
  readonly from: string;
  readonly to: string;
  readonly count: number;
  /** In ascending order; two if they lie on both sides of slot 0. */
  readonly ranges: readonly Range[];
}

const wrapped = (slot: number): number => ((slot % SLOTS) + SLOTS) % SLOTS;

/** Slots without an owner have no boundary. */
export function boundariesOf(ring: readonly Segment[]): Boundary[] {
  const starts = ring.filter(({ owner }, index) => owner !== ring.at(index - 1)?.owner);
  const sides = starts.map(({ owner, shard, first }, index) => {
    const length = wrapped((starts[(index + 1) % starts.length]?.first ?? 0) - first);
    return owner === null ? null : { owner, shard, length };
  });
  return starts.flatMap(({ first }, index) => {
    const [before, after] = [sides.at(index - 1), sides[index]];
    return before && after ? { at: first, before, after } : [];
  });
}

export const isSameBoundary = (a: Boundary, b: Boundary): boolean =>
  a.at === b.at && a.before.owner === b.before.owner && a.after.owner === b.after.owner;

/** A boundary moves by whole slots, clockwise if positive, and at most up to the next one. */
export const clamped = ({ before, after }: Boundary, by: number): number =>
  Math.max(-before.length, Math.min(after.length, Math.round(by)));

export function moveOf({ at, before, after }: Boundary, by: number): SlotMove {
  const [source, target] = by > 0 ? [after, before] : [before, after];
  const [first, count] = [wrapped(at + Math.min(0, by)), Math.abs(by)];
  const last = first + count - 1;
  const ranges: Range[] = [[first, Math.min(last, SLOTS - 1)]];
  if (last >= SLOTS) ranges.unshift([0, last - SLOTS]);
  return { from: source.owner, to: target.owner, count, ranges };
}

export const angleAt = (centre: Point, { x, y }: Point): number =>
  normal(Math.atan2(x - centre.x, centre.y - y));

export const slotsIn = (angle: number): number => (angle / TURN) * SLOTS;

/** The slot under a point, if that is on the ring, or at most `reach` px from the middle of its band. */
export function slotNear(point: Point, geometry: Geometry, reach: number): number | null {
  const { ring, ringInner } = geometry;
  if (ring === 0) return null; // Flow has none
  const middle = (ring + ringInner) / 2;
  if (Math.abs(distance(point, geometry) - middle) > Math.max(reach, ring - middle + 4)) return null;
  return wrapped(Math.floor(slotsIn(angleAt(geometry, point))));
}

/** What is dragged off the ring: of the piece with this slot, the half in which it lies. */
export interface Half {
  readonly from: string;
  readonly range: Range;
}

export function halfAt(slot: number, ring: readonly Segment[]): Half | null {
  const at = ring.findLastIndex(({ first }) => first <= slot);
  const from = ring[at]?.owner;
  if (!from) return null;
  const start = ring.findLastIndex(({ owner }, index) => index < at && owner !== from) + 1;
  const first = ring[start]?.first ?? 0;
  const end = ring.find(({ owner }, index) => index > at && owner !== from)?.first ?? SLOTS;
  const middle = Math.floor((first + end) / 2);
  return { from, range: slot < middle ? [first, middle - 1] : [middle, end - 1] };
}

export const moveOfHalf = ({ from, range }: Half, to: string): SlotMove => ({
  from,
  to,
  count: range[1] - range[0] + 1,
  ranges: [range],
});

/** The nearest boundary, if the point is on the ring and at most `reach` px from it. */
export function boundaryNear(
  point: Point,
  boundaries: readonly Boundary[],
  geometry: Geometry,
  reach: number,
): Boundary | null {
  if (slotNear(point, geometry, reach) === null) return null;
  const middle = (geometry.ring + geometry.ringInner) / 2;
  const angle = angleAt(geometry, point);
  const away = ({ at }: Boundary): number => Math.abs(turnTo(angle, slotAngle(at))) * middle;
  return boundaries.filter((each) => away(each) <= reach).toSorted((a, b) => away(a) - away(b))[0] ?? null;
}
