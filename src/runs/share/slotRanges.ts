// Counts and lists the hash slots in ranges, each given by its first and its last slot.

type Ranges = readonly (readonly [first: number, last: number])[];

export const countSlots = (ranges: Ranges): number =>
  ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0);

export const slotsIn = (ranges: Ranges): number[] =>
  ranges.flatMap(([first, last]) => Array.from({ length: last - first + 1 }, (_, i) => first + i));
