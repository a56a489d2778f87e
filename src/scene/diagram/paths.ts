// The lines along which messages run and arrows point.
// Boundary: points only; motion.ts and the scene know who sends what.
import { between, distance, rounded, towards } from './geometry';
import type { Circle, Point } from './geometry';

export interface Path {
  readonly points: readonly Point[];
  /** The length up to each point, px. */
  readonly lengths: readonly number[];
}

export function measured(points: readonly Point[]): Path {
  const lengths = [0];
  points.forEach((point, index) => {
    const before = points[index - 1];
    if (before) lengths.push((lengths[index - 1] ?? 0) + distance(before, point));
  });
  return { points, lengths };
}

/** A line through points, without the parts inside the circles at both ends. */
export function pathBetween(from: Circle, points: readonly Point[], to: Circle): Path {
  const outside = points.filter((point) => distance(point, from) > from.r && distance(point, to) > to.r);
  const first = outside[0];
  const last = outside.at(-1);
  if (!first || !last) return measured([towards(from, to, from.r), towards(to, from, to.r)]);
  return measured([towards(from, first, from.r), ...outside, towards(to, last, to.r)]);
}

/** A straight line, `aside` pixels to the right of the middle line in the direction of travel. */
export function straight(from: Point, to: Point, aside = 0): Path {
  const length = distance(from, to) || 1;
  const dx = (-(to.y - from.y) / length) * aside;
  const dy = ((to.x - from.x) / length) * aside;
  return measured([
    { x: from.x + dx, y: from.y + dy },
    { x: to.x + dx, y: to.y + dy },
  ]);
}

export function lengthOf({ lengths }: Path): number {
  return lengths.at(-1) ?? 0;
}

/** The point at a share of a line's length. */
export function pointAt(path: Path, share: number): Point {
  const wanted = lengthOf(path) * Math.min(1, Math.max(0, share));
  const { points, lengths } = path;
  let index = 1;
  while (index < lengths.length - 1 && (lengths[index] ?? 0) < wanted) index++;
  const a = points[index - 1];
  const b = points[index];
  if (!a || !b) return points[0] ?? { x: 0, y: 0 };
  const start = lengths[index - 1] ?? 0;
  const span = (lengths[index] ?? 0) - start;
  return span > 0 ? between(a, b, (wanted - start) / span) : b;
}

/** The part of a line between two shares of its length. */
export function stretch(path: Path, from: number, to: number): Point[] {
  const whole = lengthOf(path);
  const inner = path.points.filter((_, index) => {
    const at = path.lengths[index] ?? 0;
    return at > from * whole && at < to * whole;
  });
  return [pointAt(path, from), ...inner, pointAt(path, to)];
}

/** A triangle in the direction of the line, with its tip at `tip`. */
export function arrowHead(tip: Point, before: Point, size: number): string {
  const length = distance(before, tip) || 1;
  const ux = (tip.x - before.x) / length;
  const uy = (tip.y - before.y) / length;
  const back = { x: tip.x - ux * size, y: tip.y - uy * size };
  const half = size * 0.42;
  const corners = [
    tip,
    { x: back.x - uy * half, y: back.y + ux * half },
    { x: back.x + uy * half, y: back.y - ux * half },
  ];
  return `M${corners.map(({ x, y }) => `${rounded(x)},${rounded(y)}`).join('L')}Z`;
}

/** A stream along a line, so many px wide. */
export const bandAlong =
  (path: Path, width: number) =>
  (share: number, lane: number): Point => {
    const { x, y } = pointAt(path, share);
    const before = pointAt(path, share - 0.02);
    const after = pointAt(path, share + 0.02);
    const aside = (lane * width) / (distance(before, after) || 1);
    return { x: x - (after.y - before.y) * aside, y: y + (after.x - before.x) * aside };
  };

/** The points of a quadratic curve. */
export const bowThrough = (from: Point, control: Point, to: Point, steps = 20): Point[] =>
  Array.from({ length: steps + 1 }, (_, step) =>
    between(between(from, control, step / steps), between(control, to, step / steps), step / steps),
  );
