// What moves with the time of the run: a dot for each request, from the client through its slot to its server; a cross for each
// failure; and keys that are evicted. Pure. Boundary: a real request arrives far sooner. Its dot only begins when it does.
import { SLOTS, between } from '../diagram/geometry';
import type { Point } from '../diagram/geometry';
import { measured, pointAt } from '../diagram/paths';
import { keyText } from '../key/text';
import { wayTo } from './client';
import { KEY_HEIGHT, KEY_LINE } from './heights';
import { chipWidth } from './keys';
import { cardOf } from './routes';
import type { EvictedShape, QueueShape, ShardsRequest, TrafficShapes } from './shapes';
import { slotX } from './slots';

const SECOND = 1_000_000;
/** The page gets the requests five times a second, so the picture is this much behind, µs. */
const DELAY_US = 250_000;
const FLIGHT_US = 900_000;
const FAILURE_US = 500_000;
/** The share of a flight that leads to the bar. */
const TO_BAR = 0.55;
/** More crosses at one server would hide its queue. */
const MOST_FAILURES = 14;

/** -0.5…0.5, the same for all requests of a slot. */
const scatter = (slot: number): number => ((slot * 37) % 101) / 100 - 0.5;

/** Where a request is after this share of its flight. */
function flightTo(
  { server, box }: QueueShape,
  { layout, type }: ShardsRequest,
): (slot: number, share: number) => Point {
  const { bar, client, grid } = layout;
  const source = { x: (grid.left + grid.right) / 2, y: client?.bottom ?? 0 };
  const way = wayTo(server, layout);
  const [entry = source] = way;
  const rest = way.length > 1 ? measured(way) : null;
  const middle = bar ? (bar.top + bar.bottom) / 2 : (source.y + grid.top) / 2;
  const width = Math.min(grid.right - grid.left, 15 * type.facts);
  return (slot, share) => {
    const via = { x: bar ? slotX(bar, slot) : source.x + width * (slot / SLOTS - 0.5), y: middle };
    if (share < TO_BAR) return between(source, via, share / TO_BAR);
    const onward = (share - TO_BAR) / (1 - TO_BAR);
    if (rest) return onward < 0.5 ? between(via, entry, onward * 2) : pointAt(rest, onward * 2 - 1);
    const x = (box.left + box.right) / 2 + scatter(slot) * (box.right - box.left);
    return between(via, { x, y: Math.max(middle, box.top - 2) }, onward);
  };
}

/** A key slides out of its card, along the last line. Of the four in a second, as many are shown as have room. */
function evictedShapes(now: number, request: ShardsRequest): EvictedShape[] {
  const { input, layout, type } = request;
  const em = type.facts;
  return (input.data?.traffic?.evicted ?? []).flatMap(({ at, server, key }) => {
    const card = cardOf(server, layout);
    if (!card || card.lines === 0) return [];
    const room = card.keys.right - card.keys.left;
    const [every, lasts] = room > 18 * em ? [2, 1.5 * SECOND] : [4, 0.98 * SECOND];
    const [share, text] = [(now - at) / lasts, keyText(key)];
    if (share < 0 || share >= 1 || Math.floor((4 * at) / SECOND) % every !== 0) return [];
    const width = chipWidth(text, request);
    const left = card.keys.left + share * Math.max(em, room + em - Math.min(room, 6 * em));
    const top = card.keys.top + (card.lines - 1) * KEY_LINE * em;
    const box = { left, right: left + width, top, bottom: top + KEY_HEIGHT * em };
    return width > room ? [] : { server, text, box, opacity: Math.min(1, 3 * (1 - share)) };
  });
}

export function trafficShapes(queues: readonly QueueShape[], request: ShardsRequest): TrafficShapes {
  const { input, type } = request;
  const [now, all] = [input.at - DELAY_US, input.data?.traffic?.requests ?? []];
  const recent = (server: string, hasFailed: boolean, lasts: number) =>
    all.filter(
      (each) =>
        each.server === server && each.hasFailed === hasFailed && each.at <= now && now - each.at < lasts,
    );
  const isStill = input.settings.reducedMotion && input.playing;
  return {
    stamp: isStill ? `${Math.floor(input.at / SECOND)} ${all.length > 0}` : `${input.at} ${all.length}`,
    flows: queues.map((queue) => {
      const [{ server, shard }, placeOf] = [queue, flightTo(queue, request)];
      const dots = recent(server, false, FLIGHT_US).map(({ at, slot }) =>
        placeOf(slot, (now - at) / FLIGHT_US),
      );
      return { server, shard, dots };
    }),
    failures: queues.flatMap(({ server, box }) => {
      const failed = recent(server, true, FAILURE_US);
      const every = Math.ceil(failed.length / MOST_FAILURES);
      return failed
        .filter(({ at }) => at % every === 0)
        .map(({ at }) => ({
          x: box.left - type.facts * (0.4 + (2.6 * (now - at)) / FAILURE_US),
          y:
            box.bottom -
            type.facts * 0.4 -
            (scatter(at % SLOTS) + 0.5) * Math.max(0, box.bottom - box.top - type.facts * 0.6),
        }));
    }),
    evicted: evictedShapes(now, request),
  };
}
