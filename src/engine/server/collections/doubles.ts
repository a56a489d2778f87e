// Scores and weights: doubles that are read like strtod does, and printed with
// %.17g. Source: string2d, zslParseRange, addReplyDouble.

const DECIMAL = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i;
const HEXADECIMAL = /^([+-]?)0x(?=\.?[\da-f])([\da-f]*)\.?([\da-f]*)(?:p([+-]?\d+))?$/i;
const INFINITE = /^([+-]?)inf(?:inity)?$/i;

/** Parses a double. Returns null if the text is no number, or one that a double cannot hold. */
export function parseDouble(text: string): number | null {
  const value = strtod(text);
  if (value === null) return null;
  const overflows = (value === Infinity || value === -Infinity) && !INFINITE.test(text);
  const underflows = value === 0 && /^[^e]*[1-9]/i.test(text);
  return overflows || underflows ? null : value;
}

/** Reads a whole text as C does: a number that is too large becomes infinite, one that is too small becomes 0. */
function strtod(text: string): number | null {
  if (DECIMAL.test(text)) return Number(text);
  const infinite = INFINITE.exec(text);
  if (infinite !== null) return infinite[1] === '-' ? -Infinity : Infinity;
  const [, sign, whole, part = '', power = '0'] = HEXADECIMAL.exec(text) ?? [];
  if (whole === undefined) return null;
  const size = scaled(BigInt(`0x${whole}${part}`), Number(power) - 4 * part.length);
  return sign === '-' ? -size : size;
}

const BITS = 53; // of a double's fraction
const MIN_EXPONENT = -1074; // the exponent of the smallest positive double

/** digits × 2^exponent, rounded once: to the nearest double, and from the middle to the even one. */
function scaled(digits: bigint, exponent: number): number {
  const length = digits.toString(2).length;
  const dropped = Math.max(length - BITS, MIN_EXPONENT - exponent, 0);
  if (dropped > length + 1) return 0;
  const unit = 1n << BigInt(dropped);
  const kept = digits / unit;
  const rest = (digits % unit) * 2n;
  const up = rest > unit || (rest === unit && kept % 2n === 1n);
  let value = Number(up ? kept + 1n : kept);
  let left = exponent + dropped;
  for (; left > 0 && value !== Infinity && value !== 0; left--) value *= 2;
  for (; left < 0 && value !== 0; left++) value /= 2;
  return value;
}

interface ScoreBound {
  readonly score: number;
  /** The limit was given with a leading `(`. */
  readonly exclusive: boolean;
}

/** K51. Parses a limit of a range of scores. It may have blanks ahead, or be empty, which a score may not. */
export function parseScoreBound(text: string): ScoreBound | null {
  const exclusive = text.startsWith('(');
  const given = (exclusive ? text.slice(1) : text).split('\0', 1)[0] ?? '';
  if (given === '') return { score: 0, exclusive };
  const score = strtod(given.replace(/^[\t-\r ]+/, ''));
  return score === null ? null : { score, exclusive };
}

/** K49. Formats a double with 17 digits, as printf("%.17g") does. */
export function formatDouble(value: number): string {
  if (value === Infinity) return 'inf';
  if (value === -Infinity) return '-inf';
  if (value === 0) return Object.is(value, -0) ? '-0' : '0';
  const [digits = '', exponent = ''] = seventeenDigits(value).split('e');
  const places = Number(exponent);
  if (places < -4 || places >= 17) {
    const size = String(Math.abs(places)).padStart(2, '0');
    return `${withoutZeros(digits)}e${places < 0 ? '-' : '+'}${size}`;
  }
  return withoutZeros(shifted(digits.replace('.', ''), places));
}

/** J8. Formats a double with as few digits as tell it from all others. Source: d2string of 7.2. */
export function formatShortest(value: number): string {
  if (!Number.isFinite(value)) return formatDouble(value);
  if (Number.isInteger(value) && Math.abs(value) <= 2 ** 62) return String(BigInt(value));
  const [fraction = '', power = ''] = value.toExponential().split('e');
  const digits = fraction.replace('.', '');
  const count = digits.replace('-', '').length;
  const places = Number(power);
  const zeros = places + 1 - count;
  if (zeros >= 0) return places < count + 7 ? digits + '0'.repeat(zeros) : value.toExponential();
  return zeros > -7 || Math.abs(places) < 4 ? shifted(digits, places) : value.toExponential();
}

/**
 * Formats a score as a listpack holds it: a whole number as an integer, with all its digits. Source:
 * double2ll.
 */
export const formatScore = (score: number): string =>
  Number.isInteger(score) && Math.abs(score) <= 2 ** 62 ? String(BigInt(score)) : formatDouble(score);

/**
 * Formats a double as `d.dddddddddddddddde±n`. In the middle between two numbers C takes the even digit, and
 * JavaScript the greater one.
 */
function seventeenDigits(value: number): string {
  const [exact = '', exponent = ''] = value.toExponential(17).split('e');
  const places = 17 - Number(exponent); // digits after the point, if the 18th digit is the last: only then is it in the middle
  const isHalfWay = places >= 1 && places <= 25 && isOdd(value * (1 << places));
  const isEven = '02468'.includes(exact.at(-2) ?? '');
  return isHalfWay && isEven ? `${exact.slice(0, -1)}e${exponent}` : value.toExponential(16);
}

const isOdd = (value: number): boolean => Math.abs(value % 2) === 1;

/** The digits with a point after the first `places` of them. */
function shifted(digits: string, places: number): string {
  const sign = digits.startsWith('-') ? '-' : '';
  const unsigned = digits.slice(sign.length);
  if (places < 0) return `${sign}0.${'0'.repeat(-places - 1)}${unsigned}`;
  return `${sign}${unsigned.slice(0, places + 1)}.${unsigned.slice(places + 1)}`;
}

const withoutZeros = (text: string): string => text.replace(/\.?0*$/, '');
