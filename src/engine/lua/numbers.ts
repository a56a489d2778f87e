// Numbers to text and back, as C does it: exact digits, and ties go to the even one.

/** A finite number's magnitude, as mantissa × 2^exponent. */
export function split(value: number): { mantissa: bigint; exponent: number } {
  const view = new DataView(new ArrayBuffer(8));
  view.setFloat64(0, Math.abs(value));
  const bits = view.getBigUint64(0);
  const biased = Number(bits >> 52n);
  const fraction = BigInt.asUintN(52, bits);
  return { mantissa: biased ? fraction | (1n << 52n) : fraction, exponent: Math.max(biased, 1) - 1075 };
}

/** value × 2^exponent. */
export function scale(value: number, exponent: number): number {
  let result = value;
  for (let left = Math.max(-2200, Math.min(2200, exponent)); left !== 0;) {
    const part = left % 1000 || Math.sign(left) * 1000;
    const factor = Number(1n << BigInt(Math.abs(part)));
    result = part > 0 ? result * factor : result / factor;
    left -= part;
  }
  return result;
}

/** The digits of the magnitude × 10^places, rounded to a whole number. */
function digitsOf(value: number, places: number): string {
  const { mantissa, exponent } = split(value);
  const above = (mantissa << BigInt(Math.max(exponent, 0))) * 10n ** BigInt(Math.max(places, 0));
  const below = (1n << BigInt(Math.max(-exponent, 0))) * 10n ** BigInt(Math.max(-places, 0));
  const whole = above / below;
  const twice = 2n * (above % below);
  return String(twice > below || (twice === below && whole % 2n === 1n) ? whole + 1n : whole);
}

function fixed(value: number, places: number): string {
  const digits = digitsOf(value, places).padStart(places + 1, '0');
  return `${digits.slice(0, digits.length - places)}.${digits.slice(digits.length - places)}`;
}

function scientific(value: number, places: number): [string, number] {
  if (value === 0) return [fixed(0, places), 0];
  // The shortest text may be rounded up to the next power of ten, so begin one below it.
  for (let power = Number(value.toExponential().split('e')[1]) - 1; ; power++) {
    const digits = digitsOf(value, places - power);
    if (digits.length === places + 1) return [`${digits[0]}.${digits.slice(1)}`, power];
  }
}

/** The magnitude as %e, %f or %g prints it. `keepsPoint` is the flag #. */
export function printMagnitude(value: number, style: string, precision: number, keepsPoint = false): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'nan' : 'inf';
  const trim = (text: string) => (keepsPoint ? text : text.replace(style === 'g' ? /\.?0*$/ : /\.$/, ''));
  if (style === 'f') return trim(fixed(value, precision));
  const places = style === 'g' ? Math.max(precision, 1) - 1 : precision;
  const [digits, power] = scientific(value, places);
  if (style === 'g' && power >= -4 && power <= places) return trim(fixed(value, places - power));
  return `${trim(digits)}e${power < 0 ? '-' : '+'}${String(Math.abs(power)).padStart(2, '0')}`;
}

/** Whether a number prints with a minus. NaN does, since 0/0 prints as -nan on x86-64. */
export const isNegative = (value: number): boolean => !(value > 0 || Object.is(value, 0));

export const isShort = (value: number): boolean => Number.isInteger(value) && Math.abs(value) < 1e14;

/** Prints a number as %.14g does, or with another number of digits. */
export function printNumber(value: number, digits = 14): string {
  if (digits >= 14 && value !== 0 && isShort(value)) return String(value);
  return (isNegative(value) ? '-' : '') + printMagnitude(value, 'g', digits);
}

export function trimSpace(text: string): string {
  let from = 0;
  let to = text.length;
  while (from < to && ' \t\n\v\f\r'.includes(text.charAt(from))) from++;
  while (from < to && ' \t\n\v\f\r'.includes(text.charAt(to - 1))) to--;
  return text.slice(from, to);
}

/** Parses a number as strtod does, with space around it. Returns undefined for anything else. */
export function parseNumber(source: string): number | undefined {
  const text = trimSpace(source.split('\0', 1)[0] ?? '');
  if (/^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i.test(text)) return Number(text);
  const sign = text.startsWith('-') ? -1 : 1;
  if (/^[+-]?inf(?:inity)?$/i.test(text)) return sign * Infinity;
  if (/^[+-]?nan$/i.test(text)) return NaN;
  const [, whole = '', part = '', power = '0'] =
    /^[+-]?0x([\da-f]*)(?:\.([\da-f]*))?(?:p([+-]?\d+))?$/i.exec(text) ?? [];
  if (whole + part === '') return undefined;
  const digits = (whole + part).replace(/^0+/, '');
  const kept = digits.slice(0, 32);
  const exponent = Number(power) + 4 * (digits.length - kept.length - part.length);
  return sign * scale(Number(BigInt(`0x0${kept}`)), exponent);
}

/** C's cast to a 64-bit integer on x86-64. */
export const toLong = (value: number): bigint =>
  Math.abs(value) < 9223372036854775808 ? BigInt(Math.trunc(value)) : -(1n << 63n);

/** C's cast to an unsigned 64-bit integer on x86-64. */
export function toUnsigned(value: number): bigint {
  if (value >= 18446744073709551616) return 0n;
  return value >= 9223372036854775808 ? BigInt(value) : BigInt.asUintN(64, toLong(value));
}
