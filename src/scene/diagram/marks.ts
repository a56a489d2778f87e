// What stands inside a node. Short names such as n1 do; a longer one stands beside the node, and inside is the number in it.

const LONGEST = 4;
export const isLong = (name: string): boolean => name.length > LONGEST;

/** 0 of cache-0, 11 of 10.57.88.11, lt of default. */
export function markOf(name: string): string {
  if (!isLong(name)) return name;
  return name.match(/\d+/g)?.at(-1)?.slice(-3) ?? name.slice(-2);
}

const MOST_SHOWN = 24;

/** Both ends of a very long name, since either may be what tells it from the others. */
export const shownName = (name: string): string =>
  name.length <= MOST_SHOWN ? name : `${name.slice(0, MOST_SHOWN / 2)}…${name.slice(1 - MOST_SHOWN / 2)}`;
