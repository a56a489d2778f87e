// Abbreviates names to marks, the captions inside nodes. A short name such as n1 is its own mark. A longer
// one is written beside the node, and its mark is the part that tells it from the others. Also used for hosts
// and zones. Pure.

const LONGEST = 4;
export const isLong = (name: string): boolean => name.length > LONGEST;

const partsOf = (name: string): readonly string[] => name.match(/\d+|[a-z]+/gi) ?? [];
const numbersOf = (name: string): readonly string[] => (name.match(/\d+/g) ?? []).map((all) => all.slice(-3));
const isUnique = (marks: readonly string[]): boolean => new Set(marks).size === marks.length;

/**
 * Abbreviates each name to the parts in which the names differ, with a word cut to its first letter: a0 for
 * redis-a-0, f2 for redis-follower-2.
 */
function differences(names: readonly string[]): readonly string[] {
  const parts = names.map(partsOf);
  const isShared = (at: number): boolean => parts.every((own) => own[at] === parts[0]?.[at]);
  return parts.map((own) =>
    own
      .filter((_, at) => !isShared(at))
      .map((part) => (/^\d/.test(part) ? part.replace(/^0+(?=.)/, '') : part.slice(0, 1)))
      .reduce((mark, part) => (/\d$/.test(mark) && /^\d/.test(part) ? `${mark}-${part}` : mark + part), ''),
  );
}

/**
 * Returns a unique short mark for each name: 0 for cache-0, 11 for 10.57.88.11. One strategy for all names is
 * preferred. Otherwise each name gets the first mark that no other has, and the rest are numbered: #7.
 */
export function marksOf(names: readonly string[], longest = LONGEST): ReadonlyMap<string, string> {
  const marks = new Map(names.flatMap((name) => (name.length > longest ? [] : [[name, name] as const])));
  const long = names.filter((name) => !marks.has(name));
  const ways = [
    long.map((name) => numbersOf(name).at(-1) ?? ''),
    differences(long),
    long.map((name) => numbersOf(name).at(-2) ?? ''),
    long.map((name) => name.slice(0, 3)),
  ];
  const taken = new Set(marks.values());
  const isFree = (mark: string): boolean => mark !== '' && !isLong(mark) && !taken.has(mark);
  const whole = ways.find((way) => way.every(isFree) && isUnique(way));
  for (const way of whole ? [whole] : ways) {
    const open = long.flatMap((name, at) => (marks.has(name) ? [] : { name, mark: way[at] ?? '' }));
    const uses = new Map<string, number>();
    for (const { mark } of open) uses.set(mark, (uses.get(mark) ?? 0) + 1);
    for (const { name, mark } of open) {
      if (uses.get(mark) !== 1 || !isFree(mark)) continue;
      marks.set(name, mark);
      taken.add(mark);
    }
  }
  return new Map(names.map((name, at) => [name, marks.get(name) ?? `#${at + 1}`]));
}

const MOST_SHOWN = 24;

/**
 * Shortens a very long name by cutting out its middle, since either end may be what tells it from the others.
 */
export const shownName = (name: string): string =>
  name.length <= MOST_SHOWN ? name : `${name.slice(0, MOST_SHOWN / 2)}…${name.slice(1 - MOST_SHOWN / 2)}`;

/** The minimum font size, px. A slide has a minimum of its own. */
export const LEAST_LETTERS = 12;

/** Returns the radius of the smallest node that has room for this mark, px. */
export const radiusFor = (mark: string, least = LEAST_LETTERS): number =>
  least * (0.29 * Math.max(2, mark.length) + 0.12);

/** Returns the font size of the mark inside a node of radius `r`, px. */
export const captionSize = (mark: string, r: number, least = LEAST_LETTERS): number =>
  Math.max(least, r * (mark.length > 3 || r >= 26 ? 0.56 : 0.7));
