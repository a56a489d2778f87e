import { expect, test } from 'vitest';
import { pngSize } from './raster.ts';

test('a PNG has twice the size of its figure', () => {
  expect(pngSize({ width: 1600, height: 900 })).toEqual({ width: 3200, height: 1800 });
});

test.each([
  [1600, 2622],
  [1600, 9000],
  [1600, 40_000],
  [320, 12_000],
])('a figure of %i × %i gets the largest canvas that older iOS allows, in its own shape', (width, height) => {
  const png = pngSize({ width, height });
  const share = Math.max((png.width * png.height) / 4096 ** 2, png.height / 16_384);
  expect(share).toBeLessThanOrEqual(1);
  expect(share).toBeGreaterThan(0.99);
  expect(Math.abs(png.width - (png.height * width) / height)).toBeLessThan(1.5);
});
