// Parses a number as people type it into a field.

/**
 * Parses a typed number, which may have thousands separators, surrounding spaces or full-width digits.
 * Returns NaN for an empty or invalid text.
 */
export function parseTypedNumber(text: string): number {
  const plain = text.normalize('NFKC').trim();
  const digits = /^[+-]?\d{1,3}(?:,\d{3})+(?:\.\d+)?$/.test(plain) ? plain.replaceAll(',', '') : plain;
  return digits === '' ? Number.NaN : Number(digits);
}
