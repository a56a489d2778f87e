// The lines between two nodes of Flow, for arrows and for messages. Boundary: points only.
import { between } from '../diagram/geometry';
import type { Point } from '../diagram/geometry';
import type { Seat } from '../diagram/layout';
import { pathBetween } from '../diagram/paths';
import type { Path } from '../diagram/paths';

const STEPS = 10;
/** A shorter arrow could not be read, px. */
const SHORTEST = 14;

const curve = (from: Point, by: Point, to: Point): Point[] =>
  Array.from({ length: STEPS + 1 }, (_, step) =>
    between(between(from, by, step / STEPS), between(by, to, step / STEPS), step / STEPS),
  );

/** Straight to the next row. To any other, past the left of the nodes between them. Within a row, in an arc above it. */
export function route(from: Seat, to: Seat): Path {
  const clear = (seat: Seat, other: Seat) => ({
    ...seat,
    r: seat.r * (seat.front && other.y < seat.y ? 1.7 : 1) + Math.min(5, seat.r / 4), // a crown is in the way
  });
  const [start, end] = [clear(from, to), clear(to, from)];
  if (from.y === to.y) {
    const top = { x: (from.x + to.x) / 2, y: from.y - from.r * 2.2 - Math.abs(to.x - from.x) / 8 };
    return pathBetween(start, curve(from, top, to), end);
  }
  const isNext = from.beside.includes(to.name) && Math.abs(to.y - from.y) - start.r - end.r >= SHORTEST;
  if (isNext) return pathBetween(start, [], end);
  const [r, down] = [Math.max(from.r, to.r), Math.sign(to.y - from.y)];
  const x = Math.min(from.x, to.x) - r * 1.35 - 8;
  const bend = Math.min(r * 1.6, Math.abs(to.y - from.y) / 2) * down;
  const points = [
    ...curve(from, { x, y: from.y + bend * 0.6 }, { x, y: from.y + bend }),
    ...curve({ x, y: to.y - bend }, { x, y: to.y }, to),
  ];
  return pathBetween({ ...from, r: from.r + 3 }, points, { ...to, r: to.r + 3 });
}

/** A cut link enters a shared row from above or below, so that it passes through no other node there, and has a part of its own. */
export function cutRoute(from: Seat, to: Seat, column: number): Path {
  if (from.y === to.y || from.x === to.x) return route(from, to);
  const isOutward = to.x > from.x;
  const [near, far] = isOutward ? [from, to] : [to, from];
  const level = far.y - Math.sign(far.y - near.y) * far.r * 1.6;
  const corner = { x: column - Math.max(near.r, far.r) * 1.35 - 8, y: level };
  const side = { x: corner.x, y: (near.y + level) / 2 };
  const bend = Math.min(near.r * 1.6, Math.abs(side.y - near.y)) * Math.sign(level - near.y);
  const around = [
    ...curve(near, { ...side, y: near.y + bend * 0.6 }, { ...side, y: near.y + bend }),
    ...curve({ ...side, y: level - bend / 2 }, corner, { x: column, y: level }),
  ];
  const points = [
    ...(near.beside.includes(far.name) ? [] : around),
    ...curve({ x: far.x - far.r, y: level }, { x: far.x, y: level }, { x: far.x, y: (level + far.y) / 2 }),
  ];
  return pathBetween({ ...from, r: from.r + 3 }, isOutward ? points : points.toReversed(), to);
}
