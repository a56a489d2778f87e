// Slots as ranges.
import type { Range } from '../topology';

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

/** In order, each slot once. After CLUSTER SHARDS, Valkey prints the ranges of a master that it has left out there once more. */
export function withoutRepeats(all: readonly Range[]): readonly Range[] {
  const ranges: [number, number][] = [];
  for (const [first, last] of all.toSorted(([one], [other]) => one - other)) {
    const before = ranges.at(-1);
    if (before && first <= before[1]) before[1] = Math.max(before[1], last);
    else ranges.push([first, last]);
  }
  return ranges;
}
