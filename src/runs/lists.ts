// Groups, counts and adds up the items of a list.

/** Like `Map.groupBy`, which the oldest supported browsers lack. */
export function groupBy<Item, Key>(items: Iterable<Item>, keyOf: (item: Item) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}

/** Returns how often each value occurs, in the order in which the values first appear. */
export function countEach<Value>(values: Iterable<Value>): Map<Value, number> {
  const counts = new Map<Value, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return counts;
}

/** Returns the value that occurs most often. In a tie it is the first by the alphabet, whatever their order. */
export function mostCommon<Value>(values: Iterable<Value>): Value | undefined {
  return [...countEach(values)].toSorted(
    ([a, many], [b, more]) => more - many || String(a).localeCompare(String(b)),
  )[0]?.[0];
}

export const sum = (numbers: readonly number[]): number => numbers.reduce((all, each) => all + each, 0);
