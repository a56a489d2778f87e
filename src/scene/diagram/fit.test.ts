// A picture is scaled up to fill its stage, and gets plainer where it does not fit.
import { expect, test } from 'vitest';
import { trafficAfter } from '../testdata/afterTranscript.ts';
import { richestPlan, scaledUp } from './fit.ts';
import { estimateTextWidth, fontSizesFor } from './fontSizes.ts';

const size = { width: 1000, height: 600 };
const type = fontSizesFor(size.width, 'auto');
const playground = { ...trafficAfter('standalone'), isPlayground: true };

const scaledFonts = (width: number, height: number, isStill = false) =>
  scaledUp({ width, height }, { input: { ...playground, isStill }, size, type, measure: estimateTextWidth });

test('a picture fills about 85 % of the stage in its tighter direction, with all its fonts', () => {
  const [wide, tall] = [scaledFonts(50, 10), scaledFonts(10, 30)];
  for (const share of [(50 * wide.facts) / size.width, (30 * tall.facts) / size.height])
    expect(Math.abs(share - 0.85)).toBeLessThanOrEqual(0.07);
  expect(wide.mono / type.mono).toBeCloseTo(wide.facts / type.facts);
});

test('a picture is never scaled down, and a small one only up to a limit, which is lower for a still', () => {
  expect(scaledFonts(200, 200)).toEqual(type);
  expect(scaledFonts(5, 5).facts).toBeCloseTo(1.8 * 12);
  expect(scaledFonts(5, 5, true).facts).toBeCloseTo(1.3 * type.facts);
});

test('a plan takes each improvement that still fits, also after one that does not', () => {
  const plan = richestPlan(
    { head: 1, keys: 0, gap: 1 },
    [{ head: 3 }, false, { keys: 9 }, { gap: 2 }, { head: 5 }],
    ({ head, keys, gap }) => head + keys + gap <= 6,
  );
  expect(plan).toEqual({ head: 3, keys: 0, gap: 2 });
});
