// The lines between two nodes of Flow, for arrows and for messages. Boundary: points only.
import { between } from '../diagram/geometry';
import type { Point } from '../diagram/geometry';
import { pathBetween } from '../diagram/paths';
import type { Path } from '../diagram/paths';
import type { Seat } from '../diagram/seating';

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
