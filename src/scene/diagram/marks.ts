// What stands inside a node. Short names such as n1 do; a longer one stands beside the node, and inside is the part of it that tells
// it from the others. Boundary: pure; also for the names of hosts and zones.

const LONGEST = 4;
export const isLong = (name: string): boolean => name.length > LONGEST;

const partsOf = (name: string): readonly string[] => name.match(/\d+|[a-z]+/gi) ?? [];
const numbersOf = (name: string): readonly string[] => (name.match(/\d+/g) ?? []).map((all) => all.slice(-3));
const isUnique = (marks: readonly string[]): boolean => new Set(marks).size === marks.length;

/** The parts that differ between the names, with the first letter for a word: a0 of redis-a-0, f2 of redis-follower-2. */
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
 * By name, and no two alike: 0 of cache-0, 11 of 10.57.88.11. One way for all names is best. Otherwise each gets the first mark that
 * no other has, and what is left is counted: #7.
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

/** Both ends of a very long name, since either may be what tells it from the others. */
export const shownName = (name: string): string =>
  name.length <= MOST_SHOWN ? name : `${name.slice(0, MOST_SHOWN / 2)}…${name.slice(1 - MOST_SHOWN / 2)}`;

/** No letters are smaller, px. A slide has a limit of its own. */
export const LEAST_LETTERS = 12;

/** The radius of the smallest node that has room for a mark, px. */
export const radiusFor = (mark: string, least = LEAST_LETTERS): number =>
  least * (0.29 * Math.max(2, mark.length) + 0.12);

/** The size of the letters inside a node, px. */
export const captionSize = (mark: string, r: number, least = LEAST_LETTERS): number =>
  Math.max(least, r * (mark.length > 3 || r >= 26 ? 0.56 : 0.7));
