// Computes the gauges in a server's card: its load, and its used memory as a share of maxmemory. Pure.
import { loadOf, memoryShareOf } from '../diagram/metrics';
import type { TextShape } from '../diagram/shapes';
import type { ServerView } from '../diagram/input';
import { memoryGaugeExtent } from './memoryLimits';
import { quietText } from './notes';
import type { NodeCard, GaugeKind, GaugeShape, ShardsSceneRequest } from './shapes';

/** The height of a gauge's bar, in em. */
const GAUGE_BAR_EM = 0.55;
/**
 * The minimum width (em) of a memory bar for its text to align with it. Above a narrower bar, the text takes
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

export function gaugeShapes(
  card: NodeCard,
  node: ServerView,
  request: ShardsSceneRequest,
): { gauge: GaugeShape; texts: TextShape[]; spoken: string }[] {
  const { input, type, measure } = request;
  const em = type.facts;
  const { name: server, shard } = node;
  return card.gauges.flatMap(({ kind, box: gaugeBox, isThin }) => {
    const reading = node.process === 'dead' ? null : readingOf(kind, node, request);
    if (!reading) return [];
    const { share, isAtLimit, titles } = reading;
    const { right, ticks } =
      kind === 'memory' ? memoryGaugeExtent(gaugeBox, node, input) : { ...gaugeBox, ticks: [] };
    const box = right - gaugeBox.left >= MIN_TEXT_WIDTH_EM * em ? { ...gaugeBox, right } : gaugeBox;
    const value = input.texts.shards.percent(share);
    const room = box.right - box.left - measure(input.texts.shards.percent(1), 'strong', em) - em * 0.2;
    const fitting = (maxWidth: number) => titles.find((text) => measure(text, 'plain', em) <= maxWidth);
    // The bar shows the share anyway, so with two gauges the name matters more than the percentage.
    const onlyName = card.gauges.length > 1 && !fitting(room) ? fitting(box.right - box.left) : undefined;
    const title = onlyName ?? fitting(room) ?? '';
    const bottom = box.bottom - em * (isThin ? 0.2 : 0.3);
    const y = box.top + em * 0.55;
    const words: TextShape[] = [
      quietText(`${kind} ${server}`, title, { x: box.left, y }, type),
      {
        ...quietText(`${kind} value ${server}`, value, { x: box.right, y }, type),
        anchor: 'end',
        isStrong: true,
        tone: isAtLimit ? 'failed' : 'ink',
      },
    ];
    return {
      gauge: {
        server,
        kind,
        shard,
        share,
        isAtLimit,
        ticks,
        box: { ...box, right, top: bottom - GAUGE_BAR_EM * em, bottom },
      },
      texts: isThin ? [] : words.slice(0, onlyName ? 1 : 2),
      spoken: `${titles[0]} ${value}`,
    };
  });
}
