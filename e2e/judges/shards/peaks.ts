// Counts the most keys that each server has had, in its memory. Boundary: reads none of the engine's observers.
import type { Simulation } from '../../../src/engine/index.ts';
import { keysIn } from '../../../src/engine/server/keyspace/dataset.ts';
import { truthOf } from '../claims/labels/truth.ts';

/** The most keys that each server has had, by its name. */
export type Peaks = ReadonlyMap<string, number>;

/** Raises the peaks to the keys that the servers have now. */
export function countPeaks(peaks: Map<string, number>, simulation: Simulation): void {
  const { named, process, server } = truthOf(simulation);
  for (const name of named('node', 'server')) {
    if (process(name).status === 'dead') continue;
    const keys = server(name).dataset.databases.reduce((sum, db) => sum + keysIn(db), 0);
    peaks.set(name, Math.max(peaks.get(name) ?? 0, keys));
  }
}
