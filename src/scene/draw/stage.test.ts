// The stylesheet in figures: letters and signs have enough contrast, in light and in dark.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';

const css = readFileSync(new URL('./colors.css', import.meta.url), 'utf8');
const colors = new Map(
  [...css.matchAll(/--hs-([\w-]+): light-dark\((#\w{6}), (#\w{6})\)/g)].map(
    ([, name = '', light = '', dark = '']) => [name, [light, dark] as const],
  ),
);

const linear = (color: string): number[] =>
  [1, 3, 5].map((at) => {
    const part = Number.parseInt(color.slice(at, at + 2), 16) / 255;
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
  });

function luminance(color: string): number {
  const [r = 0, g = 0, b = 0] = linear(color);
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function contrast(a: string, b: string): number {
  const [low = 0, high = 0] = [luminance(a), luminance(b)].sort((x, y) => x - y);
  return (high + 0.05) / (low + 0.05);
}

function oklab(color: string): number[] {
  const [r = 0, g = 0, b = 0] = linear(color);
  const l = Math.cbrt(0.4122 * r + 0.5363 * g + 0.0514 * b);
  const m = Math.cbrt(0.2119 * r + 0.6807 * g + 0.1074 * b);
  const s = Math.cbrt(0.0883 * r + 0.2817 * g + 0.63 * b);
  return [
    0.2105 * l + 0.7936 * m - 0.0041 * s,
    1.978 * l - 2.4286 * m + 0.4506 * s,
    0.0259 * l + 0.7828 * m - 0.8087 * s,
  ];
}

const difference = (a: string, b: string): number =>
  Math.hypot(...oklab(a).map((part, at) => part - (oklab(b)[at] ?? 0)));

const shards = Array.from({ length: 8 }, (_, shard) => `shard-${shard}`);
const tones = ['ink', 'quiet', 'failed', 'suspected', 'asking', 'agreed', 'redirected', 'frozen'];

describe.each([
  ['light', 0],
  ['dark', 1],
] as const)('%s', (_, theme) => {
  const color = (name: string) => colors.get(name)?.[theme] ?? '#000000';
  test.each(tones)('text in %s can be read on paper and on surfaces', (tone) => {
    expect(contrast(color(tone), color('paper'))).toBeGreaterThanOrEqual(4.5);
    expect(contrast(color(tone), color('surface'))).toBeGreaterThanOrEqual(4.5);
  });
  // In a lab whose seven nodes were started together, the fourth master has the seventh colour.
  test.each(['shard-3', 'shard-6'])('a fourth master in %s differs from the first three', (shard) => {
    for (const other of shards.slice(0, 3))
      expect(difference(color(shard), color(other))).toBeGreaterThan(0.12);
  });
  test.each(shards)('%s carries a number and stands out from paper', (shard) => {
    expect(contrast(color(shard), color('on-shard'))).toBeGreaterThanOrEqual(4.5);
    expect(contrast(color(shard), color('paper'))).toBeGreaterThanOrEqual(3);
  });
});
