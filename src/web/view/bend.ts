// Computes the shapes between the slot bar and the ring, for a change of view. The bar's ends curl down until
// they meet, while slot 0 turns to the top. Pure.
import { TURN, polarPoint } from '../../scene/diagram/geometry.ts';
import type { Box, RingGeometry, Point } from '../../scene/diagram/geometry.ts';

const POINTS_PER_TURN = 144;

export type Ring = Pick<RingGeometry, 'x' | 'y' | 'ring' | 'ringInner'>;

/**
 * Returns the outline of a slot segment, given by its angles on the ring, part way through the bend. `share`
 * is 0 for the straight bar, and 1 for the ring.
 */
export function bentSegmentOutline(
  { from, to }: { readonly from: number; readonly to: number },
  bar: Box,
  ring: Ring,
  share: number,
): Point[] {
  const lerp = (a: number, b: number, amount = share): number => a + (b - a) * amount;
  const sweep = TURN * Math.max(share, 1e-6);
  const radius = lerp(bar.right - bar.left, (TURN * (ring.ring + ring.ringInner)) / 2, share ** 2) / sweep;
  const halfThickness = lerp(bar.bottom - bar.top, ring.ring - ring.ringInner) / 2;
  // The shape rotates around its centre of gravity, and only late, when it is round enough to stay on the
  // stage.
  const turn = (TURN / 2) * share ** 4;
  const centroidOffset = (radius * Math.sin(sweep / 2)) / (sweep / 2);
  const x = lerp((bar.left + bar.right) / 2, ring.x) - Math.sin(turn) * centroidOffset;
  const y = lerp((bar.top + bar.bottom) / 2, ring.y) + Math.cos(turn) * centroidOffset;
  const steps = Math.ceil(((to - from) / TURN) * POINTS_PER_TURN);
  const edge = (offset: number): Point[] =>
    Array.from({ length: steps + 1 }, (_, i) => {
      const along = (from + ((to - from) * i) / steps) / TURN;
      return polarPoint({ x, y }, turn + (along - 0.5) * sweep, radius + offset);
    });
  return [...edge(halfThickness), ...edge(-halfThickness).toReversed()];
}
