// Computes the gauges in a server's card: its load, and its used memory as a share of maxmemory. Pure.
import { loadOf, memoryShareOf } from '../diagram/metrics';
import type { TextShape } from '../diagram/shapes';
import type { ServerView } from '../diagram/input';
import type { Box } from '../diagram/geometry';
import { gaugeLength } from './capacity';
import { quietText } from './notes';
import { arrowAlong } from './routes';
import type { NodeCard, GaugeKind, GaugeShape, GaugeSize, ShardsSceneRequest } from './shapes';

/** The distance from the top of a gauge's box to its bar, and the height of the bar, in em. */
const barPlaces: Readonly<Record<GaugeSize, { readonly top: number; readonly height: number }>> = {
  large: { top: 1.3, height: 1.1 },
  full: { top: 1.25, height: 0.55 },
  thin: { top: 0, height: 0.55 },
};
/** The distance from a large gauge's bar to the middle of the line below it, in em. */
const GROWTH_LINE_EM = 0.7;
/**
 * The minimum width (em) of a bar for its text to align with it. Above a narrower bar, the text takes
 * the card's width.
 */
const MIN_TEXT_WIDTH_EM = 12;

/**
 * The share of maxmemory from which a server counts as full. It is needed for a replica, which does not evict
 * but is as full as its master.
 */
const FULL_SHARE = 0.99;

const isFull = ({ isEvicting, outOfMemory }: ServerView): boolean => isEvicting || outOfMemory === true;
export const isOverloaded = ({ condition }: ServerView): boolean => condition === 'overloaded';

/**
 * Returns a gauge's value, whether it is at its limit, and its possible titles. Null for the memory of a
 * server without maxmemory.
 */
function readingOf(kind: GaugeKind, node: ServerView, { input: { metrics, texts } }: ShardsSceneRequest) {
  if (kind === 'load') {
    const { share } = loadOf(node, metrics);
    const titles = texts.shards.load(node.role === 'master' ? node.commandTime : 0);
    return { share, isAtLimit: isOverloaded(node), titles };
  }
  const share = memoryShareOf(node, metrics);
  return share === null
    ? null
    : {
        share,
        isAtLimit: isFull(node) || share >= FULL_SHARE,
        titles: texts.shards.memory(node.maxmemory, node.isEvicting),
      };
}

type Reading = NonNullable<ReturnType<typeof readingOf>>;

/** Returns the texts above a gauge: its title, the name of the mark at `oldLimitX`, and its percentage. */
function gaugeTexts(
  key: string,
  { share, isAtLimit, titles }: Reading,
  { box, oldLimitX, isAlone }: { box: Box; oldLimitX: number | null; isAlone: boolean },
  { input: { texts }, type, measure }: ShardsSceneRequest,
): TextShape[] {
  const em = type.facts;
  const y = box.top + em * 0.55;
  const valueLeft = box.right - measure(texts.shards.percent(1), 'strong', em) - em * 0.2;
  const titleUpTo = (x: number) => titles.find((text) => measure(text, 'plain', em) <= x - box.left);
  const titleShape = (text = '') => quietText(key, text, { x: box.left, y }, type);
  const value: TextShape = {
    ...quietText(`${key} value`, texts.shards.percent(share), { x: box.right, y }, type),
    anchor: 'end',
    isStrong: true,
    tone: isAtLimit ? 'failed' : 'ink',
  };
  const halfMark = measure(texts.shards.oldLimit, 'plain', em) / 2 + em * 0.3;
  const titleBeforeMark =
    oldLimitX !== null && oldLimitX + halfMark < valueLeft && titleUpTo(oldLimitX - halfMark);
  if (titleBeforeMark) {
    const mark = quietText(`${key} old limit`, texts.shards.oldLimit, { x: oldLimitX, y }, type);
    return [titleShape(titleBeforeMark), { ...mark, anchor: 'middle', tone: 'ink' }, value];
  }
  // The bar shows the share anyway, so with two gauges the name matters more than the percentage.
  const onlyName = !isAlone && !titleUpTo(valueLeft) && titleUpTo(box.right);
  return onlyName ? [titleShape(onlyName)] : [titleShape(titleUpTo(valueLeft)), value];
}

/** Returns the line below a large gauge: the name of the old limit, and an arrow from there to the new one. */
function growthLine(key: string, bar: Box, oldLimitX: number, { input, type, measure }: ShardsSceneRequest) {
  const em = type.facts;
  const y = bar.bottom + GROWTH_LINE_EM * em;
  const { oldLimit } = input.texts.shards;
  const right = oldLimitX - em * 0.4;
  const name: TextShape = {
    ...quietText(`${key} old limit`, oldLimit, { x: right, y }, type),
    anchor: 'end',
  };
  const ends = [oldLimitX, bar.right].map((x) => ({ x, y }));
  return {
    arrow: bar.right - oldLimitX > em ? arrowAlong(ends, em * 0.8) : null,
    texts: measure(oldLimit, 'plain', em) <= right - bar.left ? [name] : [],
  };
}

export function gaugeShapes(
  card: NodeCard,
  node: ServerView,
  request: ShardsSceneRequest,
): { gauge: GaugeShape; texts: TextShape[]; spoken: string }[] {
  const em = request.type.facts;
  const { name: server, shard } = node;
  return card.gauges.flatMap(({ kind, box: room, size }) => {
    const reading = node.process === 'dead' ? null : readingOf(kind, node, request);
    if (!reading) return [];
    const { share, isAtLimit, titles } = reading;
    const { length, oldLimit } = gaugeLength(kind, node, request);
    const xAt = (part: number): number => room.left + part * (room.right - room.left);
    const right = xAt(length);
    const oldLimitX = oldLimit && xAt(oldLimit);
    const box = right - room.left >= MIN_TEXT_WIDTH_EM * em ? { ...room, right } : room;
    const top = room.top + barPlaces[size].top * em;
    const bar = { ...room, right, top, bottom: top + barPlaces[size].height * em };
    const key = `${kind} ${server}`;
    const growth = size === 'large' && oldLimitX !== null ? growthLine(key, bar, oldLimitX, request) : null;
    const place = { box, oldLimitX: growth ? null : oldLimitX, isAlone: card.gauges.length === 1 };
    return {
      gauge: {
        server,
        kind,
        shard,
        share,
        isAtLimit,
        oldLimitX,
        growthArrow: growth?.arrow ?? null,
        box: bar,
      },
      texts: size === 'thin' ? [] : [...gaugeTexts(key, reading, place, request), ...(growth?.texts ?? [])],
      spoken: `${titles[0]} ${request.input.texts.shards.percent(share)}`,
    };
  });
}
