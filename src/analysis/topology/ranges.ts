// Slots as ranges.
import type { Range } from './topology';

/** Slots in order, as ranges. */
export function rangesOf(slots: readonly number[]): readonly Range[] {
  const ranges: [number, number][] = [];
  for (const slot of [...new Set(slots)].toSorted((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last && last[1] === slot - 1) last[1] = slot;
    else ranges.push([slot, slot]);
  }
  return ranges;
}
