// Computes the load gauge in a server's card. Its length grows with the server's speed. Pure.
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import { isServer } from '../../story/state/servers.ts';
import { loadOf } from '../diagram/metrics.ts';
import { arrowAlong, measurePath } from '../diagram/paths.ts';
import type { TextShape } from '../diagram/shapes.ts';
import type { ServerView } from '../diagram/input.ts';
import type { Box } from '../diagram/geometry.ts';
import { quietText } from '../diagram/textBounds.ts';
import type { NodeCard, GaugeShape, GaugeSize, ShardsSceneRequest } from './shapes.ts';

/** The distance from the top of a gauge's box to its bar, and the height of the bar, in em. */
export const barPlaces: Readonly<Record<GaugeSize, { readonly top: number; readonly height: number }>> = {
  grown: { top: 1.3, height: 1.1 },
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
/** The factor by which the speed of a single server can grow before its gauge fills the card. */
const GROWTH_TO_RESERVE = 2;
/** The length of the shortest gauge, as a share of the longest. */
const MIN_GAUGE_SHARE = 0.2;

export const isOverloaded = ({ condition }: ServerView): boolean => condition === 'overloaded';

/** Returns the requests that a server answers in 1 µs. */
const speedOf = ({ commandTime }: ServerView): number => 1 / Math.max(1, commandTime);

/**
 * Returns the length of a server's gauge as a share of the available width. If the server has been made
 * faster, `oldLimit` is the share that marks its initial speed. All gauges use the same scale.
 */
function gaugeLength(node: ServerView, { input, layout }: ShardsSceneRequest) {
  const initial = 1 / (input.data?.initialCommandTime ?? Infinity) || 0;
  const own = speedOf(node);
  const isSingle = layout.cards.every(({ column }) => column === 0);
  const largest = Math.max(
    isSingle ? GROWTH_TO_RESERVE * initial : 0,
    ...input.nodes.filter(isServer).map(speedOf),
  );
  return {
    length: Math.max(MIN_GAUGE_SHARE, own / largest),
    oldLimit: initial > 0 && own > initial ? initial / largest : null,
  };
}

interface Reading extends Pick<GaugeShape, 'share' | 'isAtLimit'> {
  readonly titles: readonly string[];
}

/** Returns the texts above a gauge: its title, the name of the mark at `oldLimitX`, and its percentage. */
export function gaugeTexts(
  key: string,
  { share, isAtLimit, titles }: Reading,
  { box, oldLimitX }: { box: Box; oldLimitX: number | null },
  { input: { texts }, type, measure }: ShardsSceneRequest,
): TextShape[] {
  const em = type.facts;
  const y = box.top + em * 0.55;
  const valueLeft = box.right - measure(shardsTextsOf(texts).percent(1), 'strong', em) - em * 0.2;
  const titleUpTo = (x: number) => titles.find((text) => measure(text, 'plain', em) <= x - box.left);
  const titleShape = (text = '') => quietText(key, text, { x: box.left, y }, type);
  const value: TextShape = {
    ...quietText(`${key} value`, shardsTextsOf(texts).percent(share), { x: box.right, y }, type),
    anchor: 'end',
    isStrong: true,
    tone: isAtLimit ? 'failed' : 'ink',
  };
  const halfMark = measure(shardsTextsOf(texts).oldLimit, 'plain', em) / 2 + em * 0.3;
  const titleBeforeMark =
    oldLimitX !== null && oldLimitX + halfMark < valueLeft && titleUpTo(oldLimitX - halfMark);
  if (titleBeforeMark) {
    const mark = quietText(`${key} old limit`, shardsTextsOf(texts).oldLimit, { x: oldLimitX, y }, type);
    return [titleShape(titleBeforeMark), { ...mark, anchor: 'middle', tone: 'ink' }, value];
  }
  return [titleShape(titleUpTo(valueLeft)), value];
}

/** Returns the line below a large gauge: the name of the old limit, and an arrow from there to the new one. */
function growthLine(key: string, bar: Box, oldLimitX: number, { input, type, measure }: ShardsSceneRequest) {
  const em = type.facts;
  const y = bar.bottom + GROWTH_LINE_EM * em;
  const { oldLimit } = shardsTextsOf(input.texts);
  const right = oldLimitX - em * 0.4;
  const name: TextShape = {
    ...quietText(`${key} old limit`, oldLimit, { x: right, y }, type),
    anchor: 'end',
  };
  const ends = [oldLimitX, bar.right].map((x) => ({ x, y }));
  return {
    arrow: bar.right - oldLimitX > em ? arrowAlong(measurePath(ends), em * 0.8) : null,
    texts: measure(oldLimit, 'plain', em) <= right - bar.left ? [name] : [],
  };
}

export function gaugeShapes(
  card: NodeCard,
  node: ServerView,
  request: ShardsSceneRequest,
): { server: string; gauge: GaugeShape; texts: TextShape[]; spoken: string } | null {
  if (!card.gauge || node.process === 'dead') return null;
  const { box: room, size } = card.gauge;
  const { metrics, texts } = request.input;
  const em = request.type.facts;
  const { name: server, shard } = node;
  const { share } = loadOf(node, metrics);
  const isAtLimit = isOverloaded(node);
  const titles = shardsTextsOf(texts).load(node.role === 'master' ? node.commandTime : 0);
  const { length, oldLimit } = gaugeLength(node, request);
  const xAt = (part: number): number => room.left + part * (room.right - room.left);
  const right = xAt(length);
  const oldLimitX = oldLimit && xAt(oldLimit);
  const box = right - room.left >= MIN_TEXT_WIDTH_EM * em ? { ...room, right } : room;
  const top = room.top + barPlaces[size].top * em;
  const bar = { ...room, right, top, bottom: top + barPlaces[size].height * em };
  const key = `load ${server}`;
  const growth = size === 'grown' && oldLimitX !== null ? growthLine(key, bar, oldLimitX, request) : null;
  const place = { box, oldLimitX: growth ? null : oldLimitX };
  return {
    server,
    gauge: { server, shard, share, isAtLimit, oldLimitX, growthArrow: growth?.arrow ?? null, box: bar },
    texts:
      size === 'thin'
        ? []
        : [...gaugeTexts(key, { share, isAtLimit, titles }, place, request), ...(growth?.texts ?? [])],
    spoken: `${titles[0]} ${shardsTextsOf(texts).percent(share)}`,
  };
}
