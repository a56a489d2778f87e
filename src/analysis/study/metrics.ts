// The figures of many runs: median, 10th and 90th percentile, and the seed of the worst run. Source: docs/study.md.
// Boundary: numbers only. The order of the runs changes nothing.
import type { Result } from './observe';
import { quantile } from './summary';

/** Null stands for a time that never came, which is worse than any number. */
export interface Metric {
  readonly median: number | null;
  readonly low: number | null;
  readonly high: number | null;
  readonly worst: number | null;
  /** The first seed with the worst value. */
  readonly seed: number;
}

export interface Metrics {
  readonly runs: number;
  /** Runs in which some slot was not served at the end. */
  readonly stuck: number;
  readonly outage: Metric;
  readonly lost: Metric;
  readonly agreement: Metric;
  /** In how many runs each server took over; in the order of their names. */
  readonly elected: Readonly<Record<string, number>>;
  /** Runs in which none did. */
  readonly nobody: number;
}

const finite = (value: number): number | null => (value === Infinity ? null : value);

export function metricOf(results: readonly Result[], valueOf: (result: Result) => number | null): Metric {
  const values = results.map((result) => valueOf(result) ?? Infinity);
  const sorted = values.toSorted((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  const worst = sorted.at(-1) ?? 0;
  const seeds = results.flatMap(({ seed }, i) => (values[i] === worst ? [seed] : []));
  return {
    median: finite(quantile(sorted, 0.5)),
    low: finite(quantile(sorted, 0.1)),
    high: finite(quantile(sorted, 0.9)),
    worst: finite(worst),
    seed: seeds.reduce((least, seed) => Math.min(least, seed), Infinity),
  };
}

/** Null without any runs. */
export function metricsOf(results: readonly Result[]): Metrics | null {
  if (results.length === 0) return null;
  return {
    runs: results.length,
    stuck: results.filter(({ outage }) => outage === null).length,
    outage: metricOf(results, ({ outage }) => outage),
    lost: metricOf(results, ({ writesLost }) => writesLost),
    agreement: metricOf(results, ({ agreement }) => agreement),
    elected: electedIn(results),
    nobody: results.filter(({ elected }) => elected.length === 0).length,
  };
}

function electedIn(results: readonly Result[]): Metrics['elected'] {
  const counts = new Map<string, number>();
  for (const { elected } of results)
    for (const name of new Set(elected)) counts.set(name, (counts.get(name) ?? 0) + 1);
  const names = [...counts.keys()].toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  return Object.fromEntries(names.map((name) => [name, counts.get(name) ?? 0]));
}
