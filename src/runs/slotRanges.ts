// Parses, counts and lists the hash slots in ranges, each given by its first and its last slot.

type Ranges = readonly (readonly [first: number, last: number])[];

export const countSlots = (ranges: Ranges): number =>
  ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0);

export const slotsIn = (ranges: Ranges): number[] =>
  ranges.flatMap(([first, last]) => Array.from({ length: last - first + 1 }, (_, i) => first + i));

export const hasSlot = (ranges: Ranges, slot: number): boolean =>
  ranges.some(([first, last]) => first <= slot && slot <= last);

/** Parses a list such as `100-200,300`. */
export const parseSlotRanges = (text: string): Ranges =>
  text.split(',').map((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return [first, last];
  });
