// Computes the vessel around the squares of a server with a memory limit: its rim, its old limit and its
// title. Pure.
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import { isServer } from '../../story/state/servers.ts';
import type { TextShape } from '../diagram/shapes.ts';
import { quietText } from '../diagram/textBounds.ts';
import { VESSEL_TITLE_EM } from './cardSize.ts';
import { cardOf } from './cards.ts';
import type { ShardsSceneRequest, SquaresShape, VesselShape } from './shapes.ts';

/**
 * The share of maxmemory from which a server counts as full. It is needed for a replica, which does not evict
 * but is as full as its master.
 */
const FULL_SHARE = 0.99;
/** The distance between the squares and the walls, in em. */
const WALL_GAP_EM = 0.14;

/** Returns a server's vessel with its texts, or null if the server has no limit. */
export function vesselShapes(
  { server, base, count, unit, columns, pitch, x, y }: SquaresShape,
  { input, layout, type, measure }: ShardsSceneRequest,
): { server: string; vessel: VesselShape; texts: TextShape[]; spoken: string } | null {
  const node = input.nodes.filter(isServer).find(({ name }) => name === server);
  const memory = input.data?.placement?.servers.find(({ name }) => name === server)?.memory;
  const card = cardOf(server, layout)?.box;
  if (!layout.hasVessels || !node || !card || !memory?.limit) return null;
  const { used, limit, firstLimit } = memory;
  const shards = shardsTextsOf(input.texts);
  const em = type.facts;
  const gap = WALL_GAP_EM * em;
  // The tolerance absorbs rounding errors in a whole number of rows.
  const yAbove = (cells: number): number => y - Math.ceil((cells / columns) * (1 - 1e-6)) * pitch;
  const box = { left: x - gap, right: x + columns * pitch + gap, top: yAbove(limit / unit), bottom: y + gap };
  const oldLimitY = yAbove(firstLimit / unit) > box.top ? yAbove(firstLimit / unit) : null;
  const isFull = node.isEvicting || node.outOfMemory === true || used >= FULL_SHARE * limit;
  const titles = shards.memory(limit, node.isEvicting);
  const look = isFull ? 'strong' : 'plain';
  const title = titles.find((text) => measure(text, look, em) <= card.right - card.left - em / 2);
  const titleY = Math.min(box.top, yAbove(base + count)) - (VESSEL_TITLE_EM * em) / 2;
  const texts: TextShape[] = [];
  if (title)
    texts.push({
      ...quietText(`memory ${server}`, title, { x: (box.left + box.right) / 2, y: titleY }, type),
      anchor: 'middle',
      isStrong: isFull,
      tone: isFull ? 'failed' : 'quiet',
    });
  const markX = box.left - em * 0.6;
  const hasRoomAtLeft = measure(shards.oldLimit, 'plain', em) < markX - card.left;
  if (oldLimitY !== null && hasRoomAtLeft)
    texts.push({
      ...quietText(`memory ${server} old limit`, shards.oldLimit, { x: markX, y: oldLimitY }, type),
      anchor: 'end',
    });
  return {
    server,
    vessel: { server, box, isFull, oldLimitY },
    texts,
    spoken: `${titles[0]} ${shards.percent(Math.min(1, used / limit))}`,
  };
}
