// What moves with the time of the run: a dot for each request, from the client through its slot to its server; a cross for each
// failure; and keys that are evicted. Pure. Boundary: a real request arrives far sooner. Its dot only begins when it does.
import { SLOTS, between } from '../diagram/geometry';
import type { Box, Point } from '../diagram/geometry';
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
/** The share of a flight that leads to the bar. To a lower row, the share that leads to the first one. */
const [TO_BAR, TO_GRID] = [0.55, 0.6];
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
  const rest = way.length > 1 ? measured(way) : null;
  const spread = (rest ? 12 : 40) * type.facts; // a stream that passes a card is narrower
  function toGrid(slot: number, share: number): Point {
    const x = (box.left + box.right) / 2 + scatter(slot) * (box.right - box.left);
    const end = rest && way[0] ? way[0] : { x, y: box.bottom };
    if (!bar) {
      const at = between(source, end, share);
      return { ...at, x: at.x + spread * (slot / SLOTS - 0.5) * share * (1 - share) };
    }
    const via = { x: slotX(bar, slot), y: (bar.top + bar.bottom) / 2 };
    return share < TO_BAR
      ? between(source, via, share / TO_BAR)
      : between(via, end, (share - TO_BAR) / (1 - TO_BAR));
  }
  if (!rest) return toGrid;
  return (slot, share) =>
    share < TO_GRID ? toGrid(slot, share / TO_GRID) : pointAt(rest, (share - TO_GRID) / (1 - TO_GRID));
}

const isIn = ({ left, right, top, bottom }: Box, { x, y }: Point): boolean =>
  left <= x && x <= right && top <= y && y <= bottom;

/** A failed request leaves its queue to the left, or upwards where the card is narrow. */
function failurePlace(
  { server, box }: QueueShape,
  at: number,
  share: number,
  { layout, type }: ShardsRequest,
): Point {
  const [em, place] = [type.facts, scatter(at % SLOTS) + 0.5];
  const room = Math.min(3 * em, box.left - (cardOf(server, layout)?.box.left ?? 0));
  return room < em
    ? { x: box.left + place * (box.right - box.left), y: box.top - em * (0.2 + share) }
    : {
        x: box.left - 0.4 * em - share * (room - 0.4 * em),
        y: box.bottom - 0.4 * em - place * Math.max(0, box.bottom - box.top - 0.6 * em),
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
  const { input } = request;
  const [now, all] = [input.at - DELAY_US, input.data?.traffic?.requests ?? []];
  const recent = (server: string, hasFailed: boolean, lasts: number) =>
    all.filter(
      (each) =>
        each.hasFailed === hasFailed && each.at <= now && now - each.at < lasts && each.server === server,
    );
  const isStill = input.settings.reducedMotion && input.playing;
  return {
    stamp: isStill ? `${Math.floor(input.at / SECOND)} ${all.length > 0}` : `${input.at} ${all.length}`,
    flows: queues.map((queue) => {
      const [{ server, shard }, placeOf] = [queue, flightTo(queue, request)];
      const dots = recent(server, false, FLIGHT_US).map(({ at, slot }) =>
        placeOf(slot, (now - at) / FLIGHT_US),
      );
      return { server, shard, dots: dots.filter((dot) => !isIn(queue.box, dot)) };
    }),
    failures: queues.flatMap((queue) => {
      const failed = recent(queue.server, true, FAILURE_US);
      const every = Math.ceil(failed.length / MOST_FAILURES);
      return failed
        .filter(({ at }) => at % every === 0)
        .map(({ at }) => failurePlace(queue, at, (now - at) / FAILURE_US, request));
    }),
    evicted: evictedShapes(now, request),
  };
}
