// Measures a comparison for the page on background engines: the runs on the screen, and on request other seeds.
import type { ComparisonResult, SeedRanges } from '../../runs/comparison/result.ts';
import { meansTheSame, rangesOf, trialsAfter } from '../../runs/comparison/seeds.ts';
import type { Comparison, PairTrial } from '../../runs/comparison/trial.ts';
import { spareCores, startPool } from './pool.ts';
import type { JobRunner, Pool } from './pool.ts';
import type { startEngine } from './startEngine.ts';

const measure = async (ask: JobRunner, trial: PairTrial): Promise<ComparisonResult | null> =>
  (await ask({ type: 'compare', run: 0, trial }, 'compared')).result;

/** Measures the runs on the screen. The result is null if there is nothing to tell. */
export const startComparison = (
  comparison: Comparison,
  onResult: (result: ComparisonResult | null) => void,
  start?: typeof startEngine,
): Pool => startPool(1, async (ask) => onResult(await measure(ask, comparison)), start);

/**
 * Repeats the runs on the screen (`shown`) with other seeds. `onRanges` is called once all are done, so a slow
 * device gets the same ranges, only later. It is not called if the runs cannot be repeated.
 */
export function startOtherSeeds(
  comparison: Comparison,
  shown: ComparisonResult,
  onRanges: (ranges: SeedRanges) => void,
  start?: typeof startEngine,
): Pool {
  const trials = trialsAfter(comparison, shown);
  const count = trials.length;
  const others: (ComparisonResult | null)[] = [];
  async function work(ask: JobRunner): Promise<void> {
    for (let trial = trials.shift(); trial; trial = trials.shift()) {
      const other = await measure(ask, trial);
      if (!meansTheSame(shown, other)) return pool.stop();
      const ranges = others.push(other) === count && rangesOf(shown, others);
      if (ranges) onRanges(ranges);
    }
  }
  const pool = startPool(Math.min(count, spareCores() + 1), work, start); // the user waits for these
  return pool;
}
