// Polylines with measured lengths, along which messages run and arrows point.
// Boundary: points only; messageAnimation.ts and the scene know who sends what.
import { distance, pathThrough, pointBetween, pointTowards, roundToTenth } from './geometry.ts';
import type { Box, Circle, Point } from './geometry.ts';

export interface Path {
  readonly points: readonly Point[];
  /** The cumulative length at each point, px. */
  readonly lengths: readonly number[];
}

export function measurePath(points: readonly Point[]): Path {
  const lengths = [0];
  points.forEach((point, index) => {
    const before = points[index - 1];
    if (before) lengths.push((lengths[index - 1] ?? 0) + distance(before, point));
  });
  return { points, lengths };
}

/**
 * Returns a path from the rim of one circle, through the points, to the rim of the other. Points inside
 * either circle are dropped.
 */
export function pathBetween(from: Circle, points: readonly Point[], to: Circle): Path {
  const outside = points.filter((point) => distance(point, from) > from.r && distance(point, to) > to.r);
  const first = outside[0];
  const last = outside.at(-1);
  if (!first || !last) return measurePath([pointTowards(from, to, from.r), pointTowards(to, from, to.r)]);
  return measurePath([pointTowards(from, first, from.r), ...outside, pointTowards(to, last, to.r)]);
}

/** Returns the unit vector that points to the right of the way from one point to another. */
export function normalOf(from: Point, to: Point): Point {
  const length = distance(from, to) || 1;
  return { x: (from.y - to.y) / length, y: (to.x - from.x) / length };
}

/** Returns a path that runs parallel to another, `aside` px to the right of the direction of travel. */
export const parallelPath = ({ points }: Path, aside: number): Path =>
  measurePath(
    points.map((point, at) => {
      const { x, y } = normalOf(points[at - 1] ?? point, points[at + 1] ?? point);
      return { x: point.x + x * aside, y: point.y + y * aside };
    }),
  );

export const reversedPath = ({ points }: Path): Path => measurePath(points.toReversed());

/** Whether a polyline passes through a box. */
export function crossesBox({ points }: Pick<Path, 'points'>, { left, right, top, bottom }: Box): boolean {
  return points.some((from, at) => {
    const to = points[at + 1];
    if (!to || Math.max(from.x, to.x) < left || Math.min(from.x, to.x) > right) return false;
    if (Math.max(from.y, to.y) < top || Math.min(from.y, to.y) > bottom) return false;
    // The segment's line meets the box unless all four corners lie on one side of it.
    const sideOf = (x: number, y: number): number =>
      Math.sign((to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x));
    return (
      Math.abs(sideOf(left, top) + sideOf(right, top) + sideOf(left, bottom) + sideOf(right, bottom)) < 4
    );
  });
}

export function pathLength({ lengths }: Path): number {
  return lengths.at(-1) ?? 0;
}

/** Returns the point at a fraction (0…1) of a path's length. */
export function pointAt(path: Path, share: number): Point {
  const wanted = pathLength(path) * Math.min(1, Math.max(0, share));
  const { points, lengths } = path;
  let index = 1;
  while (index < lengths.length - 1 && (lengths[index] ?? 0) < wanted) index++;
  const a = points[index - 1];
  const b = points[index];
  if (!a || !b) return points[0] ?? { x: 0, y: 0 };
  const start = lengths[index - 1] ?? 0;
  const span = (lengths[index] ?? 0) - start;
  return span > 0 ? pointBetween(a, b, (wanted - start) / span) : b;
}

/** Returns the points of the part of a path between two fractions of its length. */
export function subpathPoints(path: Path, from: number, to: number): Point[] {
  const whole = pathLength(path);
  const inner = path.points.filter((_, index) => {
    const at = path.lengths[index] ?? 0;
    return at > from * whole && at < to * whole;
  });
  return [pointAt(path, from), ...inner, pointAt(path, to)];
}

/** Returns the SVG path data of an arrowhead that points from `before` to `tip`. */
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
  return `M${corners.map(({ x, y }) => `${roundToTenth(x)},${roundToTenth(y)}`).join('L')}Z`;
}

/** Returns the point `aside` px to the right of a path, at a fraction of its length. */
export function pointBeside(path: Path, share: number, aside: number): Point {
  const { x, y } = pointAt(path, share);
  const normal = normalOf(pointAt(path, share - 0.01), pointAt(path, share + 0.01));
  return { x: x + normal.x * aside, y: y + normal.y * aside };
}

/** Returns the SVG paths of an arrow along a path up to the fraction `share`, with a head of `size` px. */
export function arrowAlong(path: Path, size: number, share = 1): { shaft: string; head: string } {
  const neck = Math.max(0, share - (size * 0.8) / (pathLength(path) || 1));
  return {
    shaft: pathThrough(subpathPoints(path, 0, neck)),
    head: size > 0 ? arrowHead(pointAt(path, share), pointAt(path, neck), size) : '',
  };
}

/** Returns `steps + 1` points along a quadratic Bézier curve. */
export const quadraticCurvePoints = (from: Point, control: Point, to: Point, steps = 20): Point[] =>
  Array.from({ length: steps + 1 }, (_, step) =>
    pointBetween(
      pointBetween(from, control, step / steps),
      pointBetween(control, to, step / steps),
      step / steps,
    ),
  );
