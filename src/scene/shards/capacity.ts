// Computes the length of a gauge, which grows with the server's capacity: its speed or its `maxmemory`. Pure.
import { parseMemorySize } from '../../story/state/memorySize';
import { isServer } from '../../story/state/servers';
import type { ServerView, StageInput } from '../diagram/input';
import type { GaugeKind, ShardsSceneRequest } from './shapes';

/** The factor by which the capacity of a single server can grow before its gauge fills the card. */
const GROWTH_TO_RESERVE = 2;
/** The length of the shortest gauge, as a share of the longest. */
const MIN_GAUGE_SHARE = 0.2;

/** Returns the requests that a server answers in 1 µs, or its `maxmemory`. */
const capacityOf = (kind: GaugeKind, { commandTime, maxmemory }: ServerView): number =>
  kind === 'load' ? 1 / Math.max(1, commandTime) : maxmemory;

const initialCapacity = (kind: GaugeKind, { data }: StageInput): number =>
  kind === 'load'
    ? 1 / (data?.initialCommandTime ?? Infinity)
    : parseMemorySize(data?.initialMaxmemory ?? '');

/**
 * Returns the length of a server's gauge as a share of the available width. If the server's capacity has
 * grown, `oldLimit` is the share that marks its initial capacity. All gauges of one kind use the same scale.
 */
export function gaugeLength(kind: GaugeKind, node: ServerView, { input, layout }: ShardsSceneRequest) {
  const initial = initialCapacity(kind, input) || 0;
  const own = capacityOf(kind, node);
  const isSingle = layout.isHeavy && layout.cards.every(({ column }) => column === 0);
  const largest = Math.max(
    isSingle ? GROWTH_TO_RESERVE * initial : 0,
    ...input.nodes.filter(isServer).map((server) => capacityOf(kind, server)),
  );
  return {
    length: Math.max(MIN_GAUGE_SHARE, own / largest),
    oldLimit: initial > 0 && own > initial ? initial / largest : null,
  };
}
