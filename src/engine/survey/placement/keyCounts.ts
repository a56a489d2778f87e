// Remembers how many keys a server can have in this run, so that a picture of them can keep one scale. Source: SPEC V6.
// Boundary: an observer's memory, of bounded size. It makes no notes and touches no process.
import { serverOf } from '../../availability/condition';
import { isServer } from '../../checkers/world';
import type { Config } from '../../config';
import type { RunState } from '../../kernel/state';
import { keyCount } from '../../server';

/** The most workload keys that `KeyCounts.planned` allows for. A workload takes too long to write more. */
const MAX_PLANNED_WORKLOAD_KEYS = 1000;

export interface KeyCounts {
  /** The number of keys that each of the first masters has at the start, or gets from the first workload. */
  readonly planned: number;
  /** The largest number of keys that one server has had in any sample. */
  peak: number;
}

export function createKeyCounts({ preload, rate, reads, keys, deployment, masters }: Config): KeyCounts {
  const written = rate > 0 && reads < 1 ? Math.min(keys, MAX_PLANNED_WORKLOAD_KEYS) : 0;
  return {
    planned: Math.max(preload, written) / (deployment === 'cluster' ? Math.max(1, masters) : 1),
    peak: 0,
  };
}

export function sampleKeyCounts(counts: KeyCounts, { processes }: RunState): void {
  for (const process of processes)
    if (isServer(process.kind) && process.status !== 'dead')
      counts.peak = Math.max(counts.peak, keyCount(serverOf(process)));
}
