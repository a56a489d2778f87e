// Computes the course of the animated stream of requests in the Shards view: from the client, through each
// request's slot on the bar, to its server. Pure.
import { isTrafficName } from '../../engine/names';
import { pointBetween } from '../diagram/geometry';
import type { Box, Point } from '../diagram/geometry';
import { bandAlong, measurePath } from '../diagram/paths';
import type { Typography } from '../diagram/fontSizes';
import type { StreamCourse } from '../signs/traffic';
import { pathToCard } from './client';
import { cardOf } from './cards';
import type { ShardsScene } from './shapes';
import { slotX } from './slots';

/** The share of a request's trip from the client to the grid of cards after which it reaches the slot bar. */
const SHARE_TO_BAR = 0.55;
/**
 * The share of its whole trip after which a request for a card in a lower row reaches the top of the grid.
 */
const SHARE_TO_GRID = 0.6;

/** The largest number of requests a second that are drawn, unless a single column is under heavy traffic. */
const MAX_DRAWN_RATE = 150;
/** The width that the crosses for failures take beside a queue, in em. */
const CROSSES_WIDTH_EM = 3;

/**
 * Returns the x at which a request crosses the slot bar. It keeps to its lane within the piece that has its
 * slot, unless the slot has a pin. Without a slot, it crosses the shard's widest piece.
 */
function crossingX(server: string, bar: Box, { layout, bar: pieces, pins }: ShardsScene) {
  const own = pieces.filter(({ shard }) => shard === layout.seats.get(server)?.shard);
  const [widest] = own.toSorted((a, b) => b.last - b.first - (a.last - a.first));
  return (lane: number, slot = -1): number => {
    const piece = own.find(({ first, last }) => first <= slot && slot <= last) ?? widest;
    if (slot >= 0 && pins.some((pin) => pin.slot === slot)) return slotX(bar, slot);
    const { left, right } = piece?.box ?? bar;
    return left + (lane + 0.5) * (right - left);
  };
}

/** Returns where the crosses for a server's failures are: above its card, or beside its queue if there is room. */
function failureArea(card: Box, y: number, queue: Box | undefined, em: number) {
  const spread = queue ? (CROSSES_WIDTH_EM * em) / 2 : Math.min(3.2 * em, (card.right - card.left) / 3);
  const x = queue ? queue.left - spread - em / 2 : (card.left + card.right) / 2;
  return {
    failures: (share: number, lane: number) => ({ x: x + lane * spread, y: y - em * (1.75 - 1.5 * share) }),
    ...(x - spread < card.left && { mostCrosses: 0 }),
  };
}

export function shardsStreamTo(
  server: string,
  scene: ShardsScene,
  { type }: Typography,
): StreamCourse | null {
  const { layout, queues, clients, pins, texts } = scene;
  const { bar, client, grid, isHeavy, gap } = layout;
  const card = cardOf(server, layout);
  const path = pathToCard(server, layout);
  const [entry] = path;
  if (!card || !entry) return null;
  const em = type.facts;
  const belowGridTop =
    path.length > 1
      ? bandAlong(
          measurePath(path),
          Math.max(0.5, Math.min(em, gap.x / 2, ...path.map(({ x }) => 2 * (layout.width - x - 3.5)))),
        )
      : null;
  const pile = queues.find((each) => each.server === server && each.dots.length > 0)?.box;
  const queue = belowGridTop ? undefined : pile;
  const width = belowGridTop ? em : Math.min(5 * em, (card.box.right - card.box.left) / 2);
  const source = clients.find(({ names }) => names.some(isTrafficName))?.box ?? grid;
  const middle = (source.left + source.right) / 2;
  // Requests would cross the names and texts of pins. Those for a hot key are meant to meet at its name.
  const startsAtBar =
    !client || (!isHeavy && pins.length > 0 && texts.some(({ key }) => key.startsWith('pin')));
  // A queue that reaches the bar leaves no room for requests below it.
  const endsAtBar = bar && queue && !startsAtBar && queue.top - bar.bottom < 2 * em;
  const shareToBar = endsAtBar ? 1 : SHARE_TO_BAR;
  const xOnBar = bar && crossingX(server, bar, scene);
  const endX = queue ? (queue.left + queue.right) / 2 : entry.x;
  const endY = queue?.top ?? entry.y;
  function toGrid(share: number, lane: number, slot?: number): Point {
    const end = { x: endX + lane * width, y: endY };
    const start = { x: middle + lane * 3 * em, y: client?.bottom ?? 0 };
    if (!bar || !xOnBar) return pointBetween(start, end, share);
    const x = xOnBar(lane, slot);
    if (startsAtBar) return pointBetween({ x, y: bar.bottom }, end, share);
    return share <= shareToBar
      ? pointBetween({ ...start, x: middle }, { x, y: bar.top - 3 }, share / shareToBar)
      : pointBetween({ x, y: bar.bottom + 3 }, end, (share - shareToBar) / (1 - shareToBar));
  }
  return {
    at: (share, lane, slot) =>
      belowGridTop && share > SHARE_TO_GRID
        ? belowGridTop((share - SHARE_TO_GRID) / (1 - SHARE_TO_GRID), lane)
        : toGrid(belowGridTop ? share / SHARE_TO_GRID : share, lane, slot),
    stop: belowGridTop ? 0.95 : bar && !startsAtBar ? 0.76 : 0.5,
    ...failureArea(card.box, path.length > 1 ? card.box.top : entry.y + 4, pile, em),
    isUnlabelled: bar !== undefined && isHeavy,
    mostRate: isHeavy && !bar ? Infinity : MAX_DRAWN_RATE,
  };
}
