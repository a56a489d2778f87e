// Computes the sizes that scale with `maxmemory`: the width of a single server's card, and of each memory
// gauge. Pure.
import type { Box } from '../diagram/geometry';
import { isServer } from '../../story/state/servers';
import type { ServerView, StageInput } from '../diagram/input';
import { parseMemorySize } from '../../story/state/memorySize';

const MAX_GAUGE_TICKS = 16;

const initialLimit = ({ data }: StageInput): number => parseMemorySize(data?.initialMaxmemory ?? '') || 0;

const largestLimit = ({ nodes }: StageInput): number =>
  Math.max(0, ...nodes.filter(isServer).map(({ maxmemory }) => maxmemory));

/**
 * Returns the share (0 to 1) of its full width that a single column takes. Under heavy traffic a person is
 * offered more memory, so the full width is reached only at twice the initial limit.
 */
export function memoryWidthShare(input: StageInput): number {
  const initial = input.data?.isHeavy ? initialLimit(input) : 0;
  return initial > 0 ? Math.min(1, largestLimit(input) / (2 * initial)) || 1 : 1;
}

/**
 * Returns the right edge of a server's memory gauge, and a tick at each multiple of the initial limit. All
 * gauges share one scale.
 */
export function memoryGaugeExtent(room: Box, { maxmemory }: ServerView, input: StageInput) {
  const initial = initialLimit(input);
  const pxPerByte = (room.right - room.left) / largestLimit(input);
  const tickCount = maxmemory <= MAX_GAUGE_TICKS * initial ? Math.ceil(maxmemory / initial) - 1 : 0;
  return {
    right: room.left + maxmemory * pxPerByte,
    ticks: Array.from({ length: tickCount }, (_, at) => room.left + (at + 1) * initial * pxPerByte),
  };
}
