// Computes the animation of evicted keys, which is driven by the run's virtual time. Pure.
import { centredBox } from '../diagram/geometry.ts';
import { SQUARE_SIDE_SHARE } from './cardSize.ts';
import { cardOf } from './cards.ts';
import type { EvictedShape, ShardsScene, ShardsSceneRequest } from './shapes.ts';

const SECOND = 1_000_000;
/**
 * How far the animation lags behind the run, in µs, because the page gets evictions only five times a second.
 */
const DELAY_US = 250_000;
const FALL_US = 1.25 * SECOND;
/** How far from the wall a square lands, and the least room that it needs for that, in distances between squares. */
const REACH = { farthest: 2.6, least: 0.6 } as const;

/**
 * Returns a falling square for each evicted key, of which up to four a second are sampled. It tips over the
 * right rim of its vessel.
 */
export function evictedShapes(
  { vessels, squares }: Pick<ShardsScene, 'vessels' | 'squares'>,
  { input, layout }: ShardsSceneRequest,
): EvictedShape[] {
  const isStill = input.settings.reducedMotion && input.playing;
  const now = input.at - DELAY_US - (isStill ? input.at % SECOND : 0);
  return (input.data?.evictions ?? []).flatMap(({ at, server }) => {
    const vessel = vessels.find((each) => each.server === server)?.box;
    const { pitch, shard } = squares.find((each) => each.server === server) ?? {};
    const progress = (now - at) / FALL_US;
    if (!vessel || !pitch || shard === undefined || progress < 0 || progress >= 1) return [];
    const room = (cardOf(server, layout)?.box.right ?? 0) - vessel.right - pitch / 2;
    const reach = Math.max(REACH.least * pitch, Math.min(REACH.farthest * pitch, room));
    const centre = {
      x: vessel.right + REACH.least * pitch + (reach - REACH.least * pitch) * Math.sqrt(progress),
      y: vessel.top + (vessel.bottom - vessel.top - pitch / 2) * progress ** 1.4,
    };
    const side = pitch * SQUARE_SIDE_SHARE;
    return { server, shard, box: centredBox(centre, side, side), opacity: Math.min(1, 1.6 * (1 - progress)) };
  });
}
