// Many outcomes in a few figures. Boundary: numbers only.
import type { Outcome } from './trial';

export interface Spread {
  /** 10 %, 50 % and 90 % of the outcomes are at most this. */
  readonly low: number;
  readonly median: number;
  readonly high: number;
}

export interface Summary {
  readonly runs: number;
  /** Runs in which not every slot was served again. */
  readonly stuck: number;
  /** µs without service, over the runs that came back; null if none did. */
  readonly outage: Spread | null;
  readonly writesLost: Spread;
  /** The most writes that one run has lost. */
  readonly mostLost: number;
  /** The seeds of the run in the middle and of the worst one. */
  readonly typical: number;
  readonly worst: number;
}

/** The value that the given share of the sorted numbers does not exceed. */
export const quantile = (sorted: readonly number[], share: number): number =>
  sorted[Math.min(sorted.length - 1, Math.max(0, Math.ceil(sorted.length * share) - 1))] ?? 0;

export function spreadOf(numbers: readonly number[]): Spread {
  const sorted = numbers.toSorted((a, b) => a - b);
  return { low: quantile(sorted, 0.1), median: quantile(sorted, 0.5), high: quantile(sorted, 0.9) };
}

/** The same whatever the order of the outcomes. Null if there are none. */
export function summarise(outcomes: readonly Outcome[]): Summary | null {
  const length = ({ outage }: Outcome): number => outage ?? Infinity;
  const sorted = outcomes.toSorted((a, b) =>
    length(a) < length(b) ? -1 : length(a) > length(b) ? 1 : a.writesLost - b.writesLost || a.seed - b.seed,
  );
  const [middle, last] = [sorted[(sorted.length - 1) >> 1], sorted.at(-1)];
  if (!middle || !last) return null;
  const back = outcomes.flatMap(({ outage }) => (outage === null ? [] : [outage]));
  const lost = outcomes.map(({ writesLost }) => writesLost);
  return {
    runs: outcomes.length,
    stuck: outcomes.length - back.length,
    outage: back.length > 0 ? spreadOf(back) : null,
    writesLost: spreadOf(lost),
    mostLost: Math.max(...lost),
    typical: middle.seed,
    worst: last.seed,
  };
}
