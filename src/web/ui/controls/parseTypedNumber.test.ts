import { expect, test } from 'vitest';
import { parseTypedNumber } from './parseTypedNumber.ts';

test.each([
  ['3000', 3000],
  ['3,000', 3000],
  ['1,234,567.5', 1_234_567.5],
  [' 0.5 ', 0.5],
  ['２００', 200],
])('%s is a number', (text, value) => {
  expect(parseTypedNumber(text)).toBe(value);
});

test.each(['', ' ', '3,00', '3 000', 'ten', '5%'])('“%s” is none', (text) => {
  expect(parseTypedNumber(text)).toBeNaN();
});
