// Remembers how many keys and bytes a server can have in this run, so that a picture of them can keep one scale. Source: SPEC V6.
// Boundary: an observer's memory, of bounded size. It makes no notes and touches no process.
import { serverOf } from '../../availability/condition.ts';
import { isServer } from '../../checkers/world.ts';
import type { Config } from '../../config.ts';
import type { RunState } from '../../kernel/state.ts';
import { keyCount, memoryUse } from '../../server/index.ts';
import type { ServerState } from '../../server/index.ts';

/** The most workload keys that `KeyCounts.planned` allows for. A workload takes too long to write more. */
const MAX_PLANNED_WORKLOAD_KEYS = 1000;

export interface KeyCounts {
  /** The number of keys that each of the first masters has at the start, or gets from the first workload. */
  readonly planned: number;
  /** The largest number of keys that one server has had in any sample. */
  peak: number;
  /** The largest number of keys that each server has had in any sample, by its name. */
  readonly peaks: Record<string, number>;
  /** The first `maxmemory` that each server has had in a sample, by its name, the earliest first. */
  readonly firstLimits: Map<string, number>;
  /** The largest `bytesToShow` of any sample since a server has had a limit. */
  peakBytes: number;
}

export function createKeyCounts({ preload, rate, reads, keys, app, deployment, masters }: Config): KeyCounts {
  const writesKeys = app === 'none' ? reads < 1 : app === 'cache';
  const written = rate > 0 && writesKeys ? Math.min(keys, MAX_PLANNED_WORKLOAD_KEYS) : 0;
  return {
    planned: Math.max(preload, written) / (deployment === 'cluster' ? Math.max(1, masters) : 1),
    peak: 0,
    peaks: {},
    firstLimits: new Map(),
    peakBytes: 0,
  };
}

/** The share of its used memory that counts, since a full server is a little beyond its limit now and then. */
const COUNTED_SHARE = 0.9;

/** Returns the bytes that a picture of a server's memory needs room for. */
export const bytesToShow = (server: ServerState): number =>
  Math.max(server.parameters.maxmemory, COUNTED_SHARE * memoryUse(server).total);

export function sampleKeyCounts(counts: KeyCounts, { processes }: RunState): void {
  const { firstLimits } = counts;
  for (const process of processes) {
    if (!isServer(process.kind) || process.status === 'dead') continue;
    const server = serverOf(process);
    const { maxmemory } = server.parameters;
    const keys = keyCount(server);
    counts.peak = Math.max(counts.peak, keys);
    counts.peaks[process.name] = Math.max(counts.peaks[process.name] ?? 0, keys);
    if (maxmemory > 0 && !firstLimits.has(process.name)) firstLimits.set(process.name, maxmemory);
    if (firstLimits.size > 0) counts.peakBytes = Math.max(counts.peakBytes, bytesToShow(server));
  }
}
