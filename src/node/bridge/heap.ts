// Measures the memory of this process against Node's limit. Boundary: maxmemory.ts acts on it.
import { env, execArgv, memoryUsage } from 'node:process';
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { resourceLimits } from 'node:worker_threads';

const MIB = 1024 * 1024;

export interface Heap {
  /** The most bytes that it may hold. */
  readonly limit: number;
  /** Returns the bytes in use, with garbage. */
  used(): number;
  collectGarbage(): void;
}

export const processHeap: Heap = { limit: heapLimit(), used: heapInUse, collectGarbage };

/**
 * Returns how many bytes of lasting data this thread may hold. V8's own figure includes the young generation,
 * which is much of a small heap, so a size that was given comes first.
 */
function heapLimit(): number {
  const options = `${env['NODE_OPTIONS'] ?? ''} ${execArgv.join(' ')}`;
  const [, given] = [...options.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1) ?? [];
  const mebibytes = Number(given) || resourceLimits.maxOldGenerationSizeMb || Infinity;
  return Math.min(mebibytes * MIB, getHeapStatistics().heap_size_limit);
}

/** Returns the bytes of all but small young objects, with the large strings that Node keeps outside the heap. */
function heapInUse(): number {
  const { external, arrayBuffers } = memoryUsage();
  const spaces = getHeapSpaceStatistics().filter(({ space_name }) => space_name !== 'new_space');
  return spaces.reduce((sum, space) => sum + space.space_used_size, Math.max(0, external - arrayBuffers));
}

/** Node offers `gc` only under a flag, which new contexts read. */
function collectGarbage(): void {
  const isExposed = runInNewContext('typeof gc') === 'function';
  if (!isExposed) setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  if (!isExposed) setFlagsFromString('--no-expose-gc');
}
