// Instants and speeds in the few characters for which the bar has room.
import { expect, test } from 'vitest';
import { clockText, exactClockText, roundedSpeedText } from './clock.ts';

test('a clock shows tenths and never runs ahead', () => {
  expect([0, 9_682_114, 59_999_999, 60_000_000, 754_321_000].map(clockText)).toEqual([
    '0:00.0',
    '0:09.6',
    '0:59.9',
    '1:00.0',
    '12:34.3',
  ]);
});

test('where single messages are looked at, every microsecond counts', () => {
  expect(exactClockText(9_682_114)).toBe('0:09.682 114');
  expect(exactClockText(61_000_007)).toBe('1:01.000 007');
});

test('a pace that changes all the time is told in round figures, a very slow one in words', () => {
  const texts = [1 / 2500, 0.05, 0.25, 0.7, 1, 2.4, 37].map((pace) => roundedSpeedText(pace, 'slow motion'));
  expect(texts).toEqual(['slow motion', 'slow motion', '1/4×', '1/2×', '1×', '2×', '20×']);
});
