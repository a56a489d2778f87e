// Schedules the seeds of a study in batches. Each transcript gets a first run, and after that all get an
// equal share of the time.
// Boundary: has no clock or engine. The caller reports how long each batch took.

export interface TrialBatch {
  readonly transcript: string;
  readonly seeds: readonly number[];
}

export interface TrialScheduler {
  /**
   * Returns the next batch, or null if none is left. With `isLate`, only transcripts that have had no run get
   * one.
   */
  next(isLate: boolean): TrialBatch | null;
  took(turn: TrialBatch, ms: number): void;
}

/**
 * The target duration of a batch: long enough to be worth a message, and short enough for the results to
 * update often.
 */
const BATCH_MS = 250;

/**
 * Creates the scheduler for a study. `wanted` maps each transcript to its number of runs. The seeds are 1, 2,
 * 3 …, without those that `have` returns as already run.
 */
export function createTrialScheduler(
  wanted: ReadonlyMap<string, number>,
  have: (transcript: string) => readonly number[],
): TrialScheduler {
  const all = new Map(
    [...wanted].map(([transcript, runs]) => {
      const done = new Set(have(transcript));
      const seeds = Array.from({ length: runs }, (_, i) => i + 1).filter((seed) => !done.has(seed));
      return [transcript, { transcript, seeds, isBegun: done.size > 0, given: 0, msEach: BATCH_MS }];
    }),
  );
  return {
    next(isLate) {
      const open = [...all.values()].filter(({ seeds, isBegun }) => seeds.length > 0 && !(isLate && isBegun));
      const one =
        open.find(({ isBegun }) => !isBegun) ??
        open.toSorted((a, b) => a.given * a.msEach - b.given * b.msEach)[0];
      if (!one) return null;
      const seeds = one.seeds.splice(0, Math.max(1, Math.floor(BATCH_MS / one.msEach)));
      one.isBegun = true;
      one.given += seeds.length;
      return { transcript: one.transcript, seeds };
    },
    took({ transcript, seeds }, ms) {
      const one = all.get(transcript);
      if (one) one.msEach = Math.max(1, ms / seeds.length);
    },
  };
}
