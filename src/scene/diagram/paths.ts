// The lines along which messages run: the track outside the slots for the bus, beside it for data, across the middle for clients.
// Boundary: points only; motion.ts and the scene know who sends what.
import { between, distance, polar, rounded, towards, turnTo } from './geometry';
import type { Circle, Geometry, Point } from './geometry';

export interface Path {
  readonly points: readonly Point[];
  /** The length up to each point, px. */
  readonly lengths: readonly number[];
}

/** What a line along the track needs to know of a node's place. */
export interface Stop extends Circle {
  readonly angle: number;
}

function measured(points: readonly Point[]): Path {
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

/** The angle of one step along the track, so small that no corner is seen. */
const stepTurn = 0.05;

/** From one node to the track, along it in the shorter direction, and to the other node. */
export function trackPath(from: Stop, to: Stop, geometry: Geometry): Path {
  const { road, lane } = geometry;
  const turn = turnTo(from.angle, to.angle);
  const bend = Math.min(Math.abs(turn) / 2, lane / road) * Math.sign(turn); // where a stub meets the track
  const steps = Math.max(1, Math.ceil(Math.abs(turn - 2 * bend) / stepTurn));
  const along = Array.from({ length: steps + 1 }, (_, index) =>
    polar(geometry, from.angle + bend + ((turn - 2 * bend) * index) / steps, road),
  );
  return measured([
    towards(from, geometry, from.r),
    ...cornerOf(from, from.angle + bend, geometry),
    ...along,
    ...cornerOf(to, to.angle - bend, geometry).toReversed(),
    towards(to, geometry, to.r),
  ]);
}

/** A smooth curve from a node's stub into the track. */
function cornerOf(stop: Stop, angle: number, geometry: Geometry): Point[] {
  const { road, lane } = geometry;
  const away = distance(stop, geometry);
  const onStub = polar(geometry, stop.angle, road + Math.sign(away - road) * lane);
  const foot = polar(geometry, stop.angle, road);
  const onTrack = polar(geometry, angle, road);
  return [0, 0.25, 0.5, 0.75].map((share) =>
    between(between(onStub, foot, share), between(foot, onTrack, share), share),
  );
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
