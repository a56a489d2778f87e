// Prints a fraction as bash's %f does: as a long double, and a tie goes to the even digit. Source: IEEE 754.

const MANTISSA_BITS = 64;

function rounded(dividend: bigint, divisor: bigint): bigint {
  const quotient = dividend / divisor;
  const excess = 2n * (dividend % divisor) - divisor;
  return quotient + (excess === 0n ? quotient % 2n : BigInt(excess > 0n));
}

/** Prints a fraction, which must not be negative, with so many decimal places. */
export function decimalOf([dividend, divisor]: readonly [bigint, bigint], places: number): string {
  const scale = BigInt(divisor.toString(2).length + MANTISSA_BITS);
  const surplus = BigInt(Math.max(0, ((dividend << scale) / divisor).toString(2).length - MANTISSA_BITS));
  const mantissa = rounded(dividend << scale, divisor << surplus);
  const shifted = rounded((mantissa << surplus) * BigInt('1'.padEnd(places + 1, '0')), 1n << scale);
  const digits = String(shifted).padStart(places + 1, '0');
  return places === 0 ? digits : `${digits.slice(0, -places)}.${digits.slice(-places)}`;
}
