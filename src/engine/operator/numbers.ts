// Numbers as a C program reads and prints them. Source: atoi, atof and printf of the C library that redis-cli is built with.

/**
 * Parses an integer as atoi does: blanks, a sign and digits count, the rest does not. An int keeps the lowest
 * 32 bits of what a long can hold.
 */
export function toInt(text: string): number {
  const digits = /^[\t-\r ]*([+-]?\d+)/.exec(text)?.[1];
  if (digits === undefined) return 0;
  const value = BigInt(digits);
  const long = value > LONG_MAX ? LONG_MAX : value < -LONG_MAX ? -LONG_MAX - 1n : value;
  return Number(BigInt.asIntN(32, long));
}

const LONG_MAX = 2n ** 63n - 1n;

/** Parses a number as atof does, in single precision. */
export const toFloat = (text: string): number => Math.fround(Number.parseFloat(text) || 0);

/**
 * Formats a number as %.2f does: one that lies exactly in the middle is rounded to the even digit, where
 * toFixed rounds up.
 */
export function twoDigits(value: number): string {
  const isMiddle = Number.isInteger(value * 8) && !Number.isInteger(value * 4);
  const below = Math.floor(value * 100);
  return (isMiddle ? (below + (Math.abs(below) % 2)) / 100 : value).toFixed(2);
}
