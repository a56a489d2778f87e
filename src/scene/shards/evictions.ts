// Computes the animation of evicted keys, which is driven by the run's virtual time. Pure.
import { keyText } from '../../story/commands/text';
import { KEY_HEIGHT_EM, KEY_LINE_EM } from './heights';
import { keyChipWidth } from './keys';
import { cardOf } from './cards';
import type { EvictedShape, ShardsSceneRequest } from './shapes';

const SECOND = 1_000_000;
/**
 * How far the animation lags behind the run, in µs, because the page gets evictions only five times a second.
 */
const DELAY_US = 250_000;

/**
 * Returns the evicted keys at their current positions. Each slides out of its card along the last line. Up to
 * four a second are sampled, and as many of them are shown as have room.
 */
export function evictedShapes(request: ShardsSceneRequest): EvictedShape[] {
  const { input, layout, type } = request;
  const em = type.facts;
  const isStill = input.settings.reducedMotion && input.playing;
  const now = input.at - DELAY_US - (isStill ? input.at % SECOND : 0);
  return (input.data?.evictions ?? []).flatMap(({ at, server, key }) => {
    const card = cardOf(server, layout);
    if (!card || card.lines === 0) return [];
    const room = card.keys.right - card.keys.left;
    const [every, duration] = room > 18 * em ? [2, 1.5 * SECOND] : [4, 0.98 * SECOND];
    const progress = (now - at) / duration;
    const text = keyText(key);
    if (progress < 0 || progress >= 1 || Math.floor((4 * at) / SECOND) % every !== 0) return [];
    const width = keyChipWidth(text, request);
    const left = card.keys.left + progress * Math.max(em, room + em - Math.min(room, 6 * em));
    const top = card.keys.top + (card.lines - 1) * KEY_LINE_EM * em;
    const box = { left, right: left + width, top, bottom: top + KEY_HEIGHT_EM * em };
    return width > room ? [] : { server, text, box, opacity: Math.min(1, 3 * (1 - progress)) };
  });
}
