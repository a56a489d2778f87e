// The figures of many runs: what stands in the middle, at the edges, and what is worst.
import { expect, test } from 'vitest';
import { metricsOf } from './metrics';
import type { Result } from './observe';

const result = (seed: number, outage: number | null, elected: readonly string[] = ['n4']): Result => ({
  seed,
  outage,
  writesLost: 0,
  agreement: outage,
  elected,
});

test('the 10th, 50th and 90th of a hundred runs, and the first seed with the worst value', () => {
  const runs = Array.from({ length: 100 }, (_, i) => result(i + 1, Math.min(i + 1, 99)));
  expect(metricsOf(runs)?.outage).toEqual({ low: 10, median: 50, high: 90, worst: 99, seed: 99 });
  expect(metricsOf(runs.toReversed())).toEqual(metricsOf(runs));
});

test('a time that never came is worse than any other', () => {
  const metrics = metricsOf([result(1, 5), result(2, null, []), result(3, 7, ['n10', 'n4'])]);
  expect(metrics).toMatchObject({ stuck: 1, outage: { median: 7, worst: null, seed: 2 }, nobody: 1 });
  expect(Object.entries(metrics?.elected ?? {})).toEqual([
    ['n4', 2],
    ['n10', 1],
  ]);
});

test('no runs have no figures', () => {
  expect(metricsOf([])).toBeNull();
});
