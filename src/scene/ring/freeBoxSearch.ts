// Searches outwards from a point of the stage for a free place for a box.
// Boundary: boxes only.
import { TURN, padBox, polarPoint } from '../diagram/geometry';
import type { Box, Point } from '../diagram/geometry';
import { isBoxFree } from './labelReservation';
import type { RingObstacles } from './labelReservation';

export interface Size {
  readonly width: number;
  readonly height: number;
}

const DIRECTIONS = 16;
const STEP_PX = 4;
/** The minimum distance of a box from the sides of the stage, in px. */
const MARGIN_PX = 7.5;

export const centredBoxAt = ({ x, y }: Point, { width, height }: Size): Box => ({
  left: x - width / 2,
  right: x + width / 2,
  top: y - height / 2,
  bottom: y + height / 2,
});

interface Search {
  readonly taken: readonly Box[];
  readonly around: RingObstacles;
  readonly reach: number;
  /**
   * Whether a candidate box that would cross the stage's top or bottom is moved back inside, as it always is
   * at the sides.
   */
  readonly slides?: boolean;
  readonly suits?: (box: Box) => boolean;
}

/** Returns the nearest free box of this size whose edge is at most `reach` px from the point, or null. */
export function findFreeBoxNear(
  point: Point,
  size: Size,
  { taken, around, reach, slides, suits = () => true }: Search,
): Box | null {
  const least = size.width / 2 + MARGIN_PX;
  const highest = slides ? size.height / 2 + MARGIN_PX : -Infinity;
  for (let away = STEP_PX; away <= reach; away += STEP_PX)
    for (let step = 0; step < DIRECTIONS; step++) {
      const { x, y } = polarPoint({ x: 0, y: 0 }, TURN * (0.25 + step / DIRECTIONS), 1);
      const edge = Math.min(size.width / 2 / Math.abs(x), size.height / 2 / Math.abs(y));
      const middle = Math.min(Math.max(point.x + x * (edge + away), least), around.width - least);
      const level = Math.min(Math.max(point.y + y * (edge + away), highest), around.height - highest);
      const box = centredBoxAt({ x: middle, y: level }, size);
      if (isBoxFree(padBox(box, 3), taken, around) && suits(box)) return box;
    }
  return null;
}
