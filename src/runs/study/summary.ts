// The summary of many runs: median, 10th and 90th percentile, and the seed of the worst run. Source: docs/study.md.
// Boundary: numbers only. The order of the runs changes nothing.
import { countEach } from '../lists.ts';
import { appMeasures } from './outcome.ts';
import type { AppMeasure, Outcome } from './outcome.ts';

/**
 * The distribution of one measured value over all runs. Null means a time that never came, which is worse
 * than any number.
 */
export interface Metric {
  readonly median: number | null;
  readonly low: number | null;
  readonly high: number | null;
  readonly worst: number | null;
  /** The first seed with the worst value. */
  readonly seed: number;
}

export interface Summary {
  readonly runs: number;
  /** The number of runs in which some slot was not served at the end. */
  readonly stuck: number;
  readonly outage: Metric;
  /** The outage of reads. Absent if it equals that of writes in every run. */
  readonly readOutage?: Metric;
  readonly lost: Metric;
  /** The distribution of the number of initial keys that a run lost. Absent if the world has none. */
  readonly keysLost?: Metric;
  /** The application's totals. Absent without a job. Those of a job that never ran are left out. */
  readonly app?: Readonly<Partial<Record<AppMeasure, Metric>>>;
  readonly agreement: Metric;
  /** In how many runs each server took over; in the order of their names. */
  readonly elected: Readonly<Record<string, number>>;
  /** The number of runs in which no server took over. */
  readonly nobody: number;
  /** The first seed with the median outage. */
  readonly typical: number;
}

/** The value that this share of the sorted numbers does not exceed. */
export const quantile = (sorted: readonly number[], share: number): number =>
  sorted[Math.min(sorted.length - 1, Math.max(0, Math.ceil(sorted.length * share) - 1))] ?? 0;

const firstSeed = (outcomes: readonly Outcome[]): number =>
  outcomes.reduce((least, { seed }) => Math.min(least, seed), Infinity);

const finite = (value: number): number | null => (value === Infinity ? null : value);

/** Returns the median and the 10th and 90th percentile of some numbers. */
export function spreadOf(values: readonly number[]) {
  const sorted = values.toSorted((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  return { median: quantile(sorted, 0.5), low: quantile(sorted, 0.1), high: quantile(sorted, 0.9) };
}

function metricOf(outcomes: readonly Outcome[], valueOf: (outcome: Outcome) => number | null): Metric {
  const values = outcomes.map((outcome) => valueOf(outcome) ?? Infinity);
  const { median, low, high } = spreadOf(values);
  const worst = values.reduce((most, value) => Math.max(most, value), 0);
  return {
    median: finite(median),
    low: finite(low),
    high: finite(high),
    worst: finite(worst),
    seed: firstSeed(outcomes.filter((_, i) => values[i] === worst)),
  };
}

/** Summarises the outcomes of many runs. Returns null if there are none. */
export function summarise(outcomes: readonly Outcome[]): Summary | null {
  if (outcomes.length === 0) return null;
  const outages = metricOf(outcomes, ({ outage }) => outage);
  const withKeys = outcomes.filter(({ keysLost }) => keysLost !== undefined);
  return {
    runs: outcomes.length,
    stuck: outcomes.filter(({ outage }) => outage === null).length,
    outage: outages,
    ...(outcomes.some(({ readOutage }) => readOutage !== undefined) && {
      readOutage: metricOf(outcomes, ({ outage, readOutage = outage }) => readOutage),
    }),
    lost: metricOf(outcomes, ({ writesLost }) => writesLost),
    ...(withKeys.length > 0 && { keysLost: metricOf(withKeys, ({ keysLost = 0 }) => keysLost) }),
    ...(outcomes.some(({ app }) => app) && { app: appMetricsOf(outcomes) }),
    agreement: metricOf(outcomes, ({ agreement }) => agreement),
    elected: electedIn(outcomes),
    nobody: outcomes.filter(({ elected }) => elected.length === 0).length,
    typical: firstSeed(outcomes.filter(({ outage }) => outage === outages.median)),
  };
}

function appMetricsOf(outcomes: readonly Outcome[]): NonNullable<Summary['app']> {
  const hasOrders = outcomes.some(({ app }) => app?.ordersConfirmed);
  const applies = {
    failed: true,
    databaseQueries: outcomes.some(({ app }) => app?.databaseQueries),
    ordersLost: hasOrders,
    ordersDoubled: hasOrders,
  };
  return Object.fromEntries(
    appMeasures
      .filter((name) => applies[name])
      .map((name) => [name, metricOf(outcomes, ({ app }) => app?.[name] ?? 0)]),
  );
}

function electedIn(outcomes: readonly Outcome[]): Summary['elected'] {
  const counts = countEach(outcomes.flatMap(({ elected }) => [...new Set(elected)]));
  const names = [...counts.keys()].toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  return Object.fromEntries(names.map((name) => [name, counts.get(name) ?? 0]));
}
