// A column of numbers in as few bytes as its range allows. Source: SPEC W8. Boundary: packs and unpacks numbers; knows no rows.

/** Whole numbers or null, stored as their distance from the smallest one. */
export interface Column {
  readonly base: number;
  /** Each value's distance from `base`, with `none` for a null value. Null if all values are the same. */
  readonly above: Uint8Array | Uint16Array | Uint32Array | Float64Array | null;
  readonly none: number;
}

const widths = [
  [0xff, Uint8Array],
  [0xffff, Uint16Array],
  [0xffff_ffff, Uint32Array],
  [Infinity, Float64Array],
] as const;

export function packColumn(values: readonly (number | null)[]): Column {
  let base = Infinity;
  let most = -Infinity;
  for (const value of values) {
    if (value === null) continue;
    if (value < base) base = value;
    if (value > most) most = value;
  }
  const isSame = base === most || base === Infinity;
  if (isSame && values.every((value) => value === values[0])) return { base, above: null, none: Infinity };
  const [none, Kind] = widths.find(([largest]) => most - base < largest) ?? widths[3];
  const above = new Kind(values.length);
  for (let i = 0; i < values.length; i++) {
    const value = values[i] as number | null;
    above[i] = value === null ? none : value - base;
  }
  return { base, above, none };
}

/** Returns the value at that index. If all values are null, `base` is infinity and equals `none`. */
export function valueIn({ base, above, none }: Column, i: number): number | null {
  const value = above === null ? base : (above[i] as number);
  if (value === none) return null;
  return above === null ? base : base + value;
}
