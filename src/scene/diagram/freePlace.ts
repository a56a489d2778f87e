// Finds a free place for a text, from candidates and obstacles. It is the only search that the views share. Pure.
import type { Size } from './boxPlacement.ts';
import { centredBox, clamp, distance, overlaps, padBox, touchesCircle } from './geometry.ts';
import type { Box, Circle } from './geometry.ts';
import { crossesBox, pathLength, pointAt } from './paths.ts';
import type { Path } from './paths.ts';

export type Obstacle = Box | Circle | Path;

/** The distance that a text keeps from a line, px. */
const LINE_CLEARANCE_PX = 3;

export const touches = (box: Box, obstacle: Obstacle): boolean =>
  'points' in obstacle
    ? crossesBox(obstacle, padBox(box, LINE_CLEARANCE_PX))
    : 'r' in obstacle
      ? touchesCircle(box, obstacle)
      : overlaps(box, obstacle);

/** Returns the first candidate that lies on the stage and touches no obstacle. */
export const freePlace = (
  candidates: readonly Box[],
  obstacles: readonly Obstacle[],
  { width, height }: Size,
): Box | undefined =>
  candidates.find(
    (box) =>
      Math.min(box.left, box.top, width - box.right, height - box.bottom) > 1 &&
      !obstacles.some((obstacle) => touches(box, obstacle)),
  );

const STEP_PX = 6;
const MAX_STEPS = 41;

/**
 * Lists the places for a box along a line, from the line's middle outwards, for each of the `offsets` in turn.
 * At 0 the box is centred on the line, and at 1 or -1 it touches the line. Beyond that, the unit is its height.
 */
export function placesAlong(path: Path, { width, height }: Size, offsets: readonly number[]): Box[] {
  const steps = Math.min(MAX_STEPS, Math.ceil(pathLength(path) / STEP_PX));
  const stops = Array.from({ length: steps }, (_, step) => {
    const share = 0.5 + (Math.ceil(step / 2) * (step % 2 ? -1 : 1)) / (steps + 1);
    const [before, after] = [pointAt(path, share - 0.01), pointAt(path, share + 0.01)];
    const length = distance(before, after) || 1;
    return { ...pointAt(path, share), dx: (after.y - before.y) / length, dy: (before.x - after.x) / length };
  });
  return offsets.flatMap((offset) =>
    stops.map(({ x, y, dx, dy }) => {
      const share = clamp(-1, offset, 1);
      const aside = (share * (Math.abs(dx) * width + Math.abs(dy) * height)) / 2 + (offset - share) * height;
      return centredBox({ x: x + dx * aside, y: y + dy * aside }, width, height);
    }),
  );
}
