// Wall time, memory and medians, for all benchmarks.
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

export type Report = (name: string, value: number, unit: string) => void;

export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? NaN;

export function elapsedMs(work: () => unknown): number {
  const began = performance.now();
  work();
  return performance.now() - began;
}

/** Returns the bytes in use after a garbage collection. No process that times a whole run calls this. */
export function heldBytes(): number {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  collect();
  collect(); // garbage that the first pass has only marked
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}
