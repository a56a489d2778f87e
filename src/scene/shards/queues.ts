// Computes a server's queue of waiting requests: a pile of dots on top of its card, with the counts of
// waiting and failing requests. A queue that has drained since the last action leaves an outline. Pure.
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import type { Box } from '../diagram/geometry.ts';
import { roundedBoxPath } from '../diagram/geometry.ts';
import { loadOf } from '../diagram/metrics.ts';
import type { TextShape } from '../diagram/shapes.ts';
import type { ServerView } from '../diagram/input.ts';
import { quietText } from '../diagram/textBounds.ts';
import { isOverloaded } from './gauges.ts';
import { cardOf } from './cards.ts';
import type { AreaShape, NodeCard, QueueShape, ShardsLayout, ShardsSceneRequest } from './shapes.ts';

/** The distance from one dot to the next, in em. */
export const QUEUE_DOT_SPACING_EM = 0.58;
/** The approximate number of dots that a pile has room for. */
const MAX_QUEUE_DOTS = 96;
/** A server that keeps up has a few requests waiting now and then. Fewer than this are not drawn as a queue. */
export const MIN_QUEUE_LENGTH = 12;
/** The card width (em) from which the text goes beside the pile instead of above it. */
const WIDE_CARD_EM = 15;

/** Returns the places of a pile's dots, counted in dots from the middle of its base. Each line is centred. */
export const pileCells = (count: number, perLine: number): { across: number; up: number }[] =>
  Array.from({ length: count }, (_, at) => {
    const line = Math.floor(at / perLine);
    const inLine = Math.min(perLine, count - line * perLine);
    return { across: (at % perLine) - (inLine - 1) / 2, up: line + 0.5 };
  });

/**
 * Returns the area above a card for its queue: up to where the ribbons bend, or in a lower row the gap beside the arrow from
 * its master.
 */
function roomAbove(card: NodeCard, { layout, type }: ShardsSceneRequest): Box {
  const { box, row } = card;
  const bottom = box.top - 2;
  if (row > 0) {
    const x = layout.positions.get(card.name)?.x ?? box.left;
    return { left: x + type.facts, right: box.right, top: box.top - layout.gap.y + 2, bottom };
  }
  return { ...box, top: layout.entry, bottom };
}

/** Returns the x up to which the text beside a pile may reach. The next pile is far beyond the card's edge. */
const textEndOf = ({ right }: Box, { em, width }: ShardsLayout): number =>
  Math.min(right + 2.5 * em, width - 2);

/**
 * Returns the outline of the queue that a server had at the last action, with its length beside it. `pileOf` gives
 * the box of a queue. Only the first row of a deployment without slots has room for that.
 */
function drainedQueue(
  { name, shard }: ServerView,
  room: Box,
  pileOf: (length: number) => Box,
  { input, layout, type, measure }: ShardsSceneRequest,
): { area?: AreaShape; texts: TextShape[] } {
  const waiting = input.data?.placement?.formerQueues.find((each) => each.name === name)?.waiting ?? 0;
  if (layout.bar || cardOf(name, layout)?.row !== 0 || waiting < MIN_QUEUE_LENGTH) return { texts: [] };
  const em = type.facts;
  const pile = pileOf(waiting);
  const box = { ...pile, left: pile.left - em / 2, right: pile.right + em / 2 };
  const place = { x: box.right + em * 0.4, y: box.bottom - em * 0.8 };
  const text = shardsTextsOf(input.texts)
    .wereWaiting(waiting)
    .find((each) => place.x + measure(each, 'plain', em) <= textEndOf(room, layout));
  if (!text) return { texts: [] };
  return {
    area: { kind: 'drained', shard, path: roundedBoxPath(box, em / 2) },
    texts: [{ ...quietText(`queue ${name} before`, text, place, type), tone: 'ink' }],
  };
}

export function queueShapes(
  card: NodeCard,
  node: ServerView,
  request: ShardsSceneRequest,
): { queue: QueueShape; area?: AreaShape; texts: TextShape[] } {
  const { input, layout, type, measure } = request;
  const em = type.facts;
  const room = roomAbove(card, request);
  const { name: server, shard } = node;
  const { waiting, failed } = loadOf(node, input.metrics);
  const pitch = QUEUE_DOT_SPACING_EM * em;
  const width = room.right - room.left;
  const height = room.bottom - room.top;
  const isWide = card.box.right - card.box.left >= WIDE_CARD_EM * em;
  const textHeightAbove = !isWide && height >= 2.4 * em ? 1.25 * em : 0;
  const lines = Math.max(1, Math.min(10, Math.floor((height - textHeightAbove) / pitch)));
  const columns = Math.min(
    Math.floor(((!isWide ? 0.9 : lines < 3 ? 0.4 : 0.3) * width) / pitch),
    Math.ceil(MAX_QUEUE_DOTS / lines),
  );
  const count = isOverloaded(node) || waiting >= MIN_QUEUE_LENGTH ? Math.min(waiting, columns * lines) : 0;
  const middle = isWide && card.row > 0 ? room.left + (columns * pitch) / 2 : (room.left + room.right) / 2;
  const dots = pileCells(count, columns).map(({ across, up }) => ({
    x: middle + across * pitch,
    y: room.bottom - up * pitch,
  }));
  const half = (columns * pitch) / 2;
  const topOf = (length: number): number =>
    room.bottom - Math.min(lines, Math.ceil(length / columns)) * pitch;
  const box = { ...room, left: middle - half, right: middle + half, top: topOf(count) };
  const queue = { server, shard, dots, box };
  if (count === 0 && node.process === 'up' && !isOverloaded(node))
    return { queue, ...drainedQueue(node, room, (length) => ({ ...box, top: topOf(length) }), request) };
  if (!isOverloaded(node) || height < 1.1 * em || !(isWide || textHeightAbove)) return { queue, texts: [] };
  const left = isWide ? textEndOf(room, layout) - box.right - em * 0.4 : width;
  const lineTexts = [
    shardsTextsOf(input.texts).waiting(waiting),
    ...(isWide && failed >= 1 && height >= 2.4 * em ? [input.texts.failing(Math.round(failed))] : []),
  ].flatMap((wordings) => wordings.find((text) => measure(text, 'strong', em) <= left) ?? []);
  const texts = lineTexts.map((text, at): TextShape => {
    const place = isWide
      ? { x: box.right + em * 0.4, y: room.bottom - (lineTexts.length - at - 0.35) * em * 1.2 }
      : { x: middle, y: box.top - textHeightAbove / 2 };
    const shape = quietText(`queue ${server} ${at}`, text, place, type);
    return {
      ...shape,
      anchor: isWide ? 'start' : 'middle',
      tone: 'failed',
      isStrong: at === 0,
      isOutlined: true,
    };
  });
  const top = box.top - textHeightAbove;
  return { queue: { ...queue, box: { ...box, top } }, texts };
}
