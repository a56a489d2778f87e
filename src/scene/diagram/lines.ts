// A line runs from a port to a port, and meets each edge at a right angle. Every view draws its lines this way. Pure.
import { distance, pointBetween, pointTowards, polarPoint } from './geometry.ts';
import type { Box, Circle, Point } from './geometry.ts';
import { measurePath, quadraticCurvePoints } from './paths.ts';
import type { Path } from './paths.ts';

/** A point on the edge of a shape, with the unit vector that points away from the shape. */
export interface Port extends Point {
  readonly dx: number;
  readonly dy: number;
}

export type Side = keyof Box;

/** Returns the port on one side of a box: at the x or y `at`, or else in the middle. */
export function portOf(box: Box, side: Side, at?: number): Port {
  const sign = side === 'top' || side === 'left' ? -1 : 1;
  return side === 'top' || side === 'bottom'
    ? { x: at ?? (box.left + box.right) / 2, y: box[side], dx: 0, dy: sign }
    : { x: box[side], y: at ?? (box.top + box.bottom) / 2, dx: sign, dy: 0 };
}

/** Returns the port on a circle's rim, at an angle clockwise from the top. */
export const portOnRim = (circle: Circle, angle: number): Port => ({
  ...polarPoint(circle, angle, circle.r),
  dx: Math.sin(angle),
  dy: -Math.cos(angle),
});

/** Returns a point through which a line passes downwards, such as the entry to the gap between two cards. */
export const gateAt = (x: number, y: number): Port => ({ x, y, dx: 0, dy: 1 });

const CURVE_STEPS = 24;
const CORNER_STEPS = 6;
const MAX_CORNER_PX = 18;
/** The length of the straight piece at each end of a curve. */
const STUB_PX = 3;

const ahead = ({ x, y, dx, dy }: Port, length: number): Point => ({ x: x + dx * length, y: y + dy * length });

const withRoundCorners = (points: readonly Point[]): Point[] =>
  points.flatMap((corner, at) => {
    const [before, after] = [points[at - 1], points[at + 1]];
    if (!before || !after) return corner;
    const room = (end: Point): number => distance(corner, end) / 2;
    const radius = Math.min(MAX_CORNER_PX, room(before), room(after));
    return quadraticCurvePoints(
      pointTowards(corner, before, radius),
      corner,
      pointTowards(corner, after, radius),
      CORNER_STEPS,
    );
  });

function curve(from: Port, to: Port, pull: number): Point[] {
  const stub = Math.min(STUB_PX, pull / 4);
  const [start, first, second, end] = [
    ahead(from, stub),
    ahead(from, pull),
    ahead(to, pull),
    ahead(to, stub),
  ];
  const points = Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const share = step / CURVE_STEPS;
    const middle = pointBetween(first, second, share);
    return pointBetween(
      pointBetween(pointBetween(start, first, share), middle, share),
      pointBetween(middle, pointBetween(second, end, share), share),
      share,
    );
  });
  return [ahead(from, 0), ...points, ahead(to, 0)];
}

function legBetween(from: Port, to: Port, reach: number): Point[] {
  const along = (to.x - from.x) * from.dx + (to.y - from.y) * from.dy;
  const across = Math.abs((to.x - from.x) * from.dy - (to.y - from.y) * from.dx);
  const alignment = from.dx * to.dx + from.dy * to.dy;
  const [start, end] = [ahead(from, 0), ahead(to, 0)];
  if (alignment === 1) {
    const depth = Math.max(0, along) + reach;
    return withRoundCorners([start, ahead(from, depth), ahead(to, depth - along), end]);
  }
  if (alignment === 0) return withRoundCorners([start, ahead(from, along), end]);
  if (alignment !== -1) return curve(from, to, reach || distance(from, to) / 3);
  if (across < 0.5) return [start, end];
  // A flat curve pulls harder, or it would meet its edges at a slant.
  return curve(from, to, Math.abs(along) * Math.min(0.9, 0.5 + across / Math.abs(along) / 10));
}

interface LineOptions {
  /** How far the line swings out from ports that do not face each other, px. */
  readonly reach?: number;
  /** The gates that the line passes on its way. */
  readonly via?: readonly Port[];
}

/**
 * Returns the line between two ports: an S between ports that face each other, an elbow between ports at a
 * right angle, a bracket between ports on the same side, and an arc between any others.
 */
export function lineBetween(from: Port, to: Port, { reach = 0, via = [] }: LineOptions = {}): Path {
  const ends = [...via.map((gate) => ({ ...gate, dx: -gate.dx, dy: -gate.dy })), to];
  const legs = ends.map((end, at) => legBetween(via[at - 1] ?? from, end, reach));
  return measurePath(legs.flatMap((points, at) => points.slice(Math.sign(at))));
}
