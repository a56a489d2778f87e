// A number as people type it into a field: with commas between thousands, with blanks around it, or full-width.

/** NaN for anything else, also for nothing. */
export function typedNumber(text: string): number {
  const plain = text.normalize('NFKC').trim();
  const digits = /^[+-]?\d{1,3}(?:,\d{3})+(?:\.\d+)?$/.test(plain) ? plain.replaceAll(',', '') : plain;
  return digits === '' ? Number.NaN : Number(digits);
}
