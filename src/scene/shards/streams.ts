// Computes the course of the animated stream of requests in the Shards view: from the client, through each
// request's slot on the bar, to its server. Pure.
import { isTrafficName } from '../../engine/names';
import { SLOTS, pointBetween } from '../diagram/geometry';
import type { Point } from '../diagram/geometry';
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

export function shardsStreamTo(
  server: string,
  { layout, queues, bar: pieces, clients, pins, texts }: ShardsScene,
  { type }: Typography,
): StreamCourse | null {
  const { bar, client, grid, seats, isHeavy, gap } = layout;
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
  const queue = belowGridTop
    ? undefined
    : queues.find((each) => each.server === server && each.dots.length > 8)?.box;
  const width = belowGridTop ? em : Math.min(5 * em, (card.box.right - card.box.left) / 2);
  const { first = 0, last = SLOTS } = pieces.find(({ shard }) => shard === seats.get(server)?.shard) ?? {};
  const source = clients.find(({ names }) => names.some(isTrafficName))?.box ?? grid;
  const middle = (source.left + source.right) / 2;
  // Requests would cross the names and texts of pins. Those for a hot key are meant to meet at its name.
  const startsAtBar =
    !client || (!isHeavy && pins.length > 0 && texts.some(({ key }) => key.startsWith('pin')));
  function toGrid(share: number, lane: number, slot = first + (lane + 0.5) * (last - first)): Point {
    const across = Math.max(-0.5, Math.min(0.5, bar ? (slot - first) / (last - first + 1) - 0.5 : lane));
    const end = {
      x: (queue ? (queue.left + queue.right) / 2 : (entry?.x ?? 0)) + across * width,
      y: queue?.top ?? entry?.y ?? 0,
    };
    if (!bar) return pointBetween({ x: middle + lane * 3 * em, y: client?.bottom ?? 0 }, end, share);
    const x = slotX(bar, slot);
    if (startsAtBar) return pointBetween({ x, y: bar.bottom }, end, share);
    return share < SHARE_TO_BAR
      ? pointBetween({ x: middle, y: client.bottom }, { x, y: bar.top - 3 }, share / SHARE_TO_BAR)
      : pointBetween({ x, y: bar.bottom + 3 }, end, (share - SHARE_TO_BAR) / (1 - SHARE_TO_BAR));
  }
  const { left, right, top } = card.box;
  const spread = Math.min(3.2 * em, (right - left) / 3);
  const x = queue ? Math.max(left + spread, queue.left - spread - em / 2) : (left + right) / 2;
  return {
    at: (share, lane, slot) =>
      belowGridTop && share > SHARE_TO_GRID
        ? belowGridTop((share - SHARE_TO_GRID) / (1 - SHARE_TO_GRID), lane)
        : toGrid(belowGridTop ? share / SHARE_TO_GRID : share, lane, slot),
    stop: belowGridTop ? 0.95 : bar && !startsAtBar ? 0.76 : 0.5,
    failures: (share, lane) => ({
      x: x + lane * spread,
      y: (path.length > 1 ? top : entry.y + 4) - em * (1.75 - 1.5 * share),
    }),
    mostRate: isHeavy ? Infinity : 150,
  };
}
