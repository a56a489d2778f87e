// Parses and formats memory sizes in the syntax of `maxmemory`, such as `16mb`. Pure.
const units: Readonly<Record<string, number>> = {
  '': 1,
  k: 1e3,
  m: 1e6,
  g: 1e9,
  kb: 1 << 10,
  mb: 1 << 20,
  gb: 1 << 30,
};

/** Parses a size such as `16mb` into bytes. Returns NaN if the text is not a size. */
export function parseMemorySize(text: string): number {
  const [, digits, unit = ''] = /^(\d+)([kmg]b?)?$/.exec(text.toLowerCase()) ?? [];
  return Number(digits) * (units[unit] ?? 1);
}

/**
 * Formats bytes for `maxmemory`, in the largest unit that divides them: `16mb`, `900kb` or a plain number.
 */
export const formatMemorySize = (bytes: number): string =>
  bytes % (1 << 20) === 0 ? `${bytes / (1 << 20)}mb` : bytes % 1024 === 0 ? `${bytes / 1024}kb` : `${bytes}`;
