// The chart in the report of a study.
import { expect, test } from 'vitest';
import { histogramOf } from './histogram.ts';
import { isSafe } from './html.ts';

const drawn = (outages: readonly (number | null)[], name = ''): string =>
  histogramOf([{ name, outages }]) ?? '';
const bars = (svg: string): number[] => [...svg.matchAll(/<rect x="([\d.]+)"/g)].map(([, x]) => Number(x));

test('a bar is above its time on the axis, and runs that never recovered are right of all others', () => {
  const svg = drawn([4, 9, null]);
  const [four = NaN, nine = NaN, never] = bars(svg);
  expect(Math.abs(Number(/x="([\d.]+)"[^>]*>4 s</.exec(svg)?.[1]) - four)).toBeLessThan(10);
  expect(never).toBeGreaterThan(nine);
  expect(svg).toContain('>never<');
  expect(drawn([4, 9])).not.toContain('>never<');
});

test('there is no chart without an outage that ended', () => {
  expect(drawn([null, 0])).toBe('');
});

test('it takes more runs than a call takes arguments', () => {
  expect(bars(drawn(Array.from({ length: 600_000 }, (_, i) => 7 + (i % 2))))).toHaveLength(2);
});

test('the name of a setting stays text', () => {
  const svg = drawn([1], '<b>');
  expect(svg).toContain('&lt;b&gt;');
  expect(isSafe(svg)).toBe(true);
});
