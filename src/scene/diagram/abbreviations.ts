// Abbreviates names to marks, the captions inside nodes. A short name such as n1 is its own mark. A longer
// one is written beside the node, and its mark is the part that tells it from the others. Also used for hosts
// and zones. Pure.

const MAX_MARK_LENGTH = 4;
export const isLongName = (name: string): boolean => name.length > MAX_MARK_LENGTH;

const splitName = (name: string): readonly string[] => name.match(/\d+|[a-z]+/gi) ?? [];
const numbersOf = (name: string): readonly string[] => (name.match(/\d+/g) ?? []).map((all) => all.slice(-3));
/** Returns 11 for 192.0.2.11:6379, and nothing for a name that is no address. */
const hostNumberOf = (name: string): string => /\.(\d+):\d+$/.exec(name)?.[1] ?? '';
const isUnique = (marks: readonly string[]): boolean => new Set(marks).size === marks.length;

/**
 * Abbreviates each name to the parts in which the names differ, with a word cut to its first letter: a0 for
 * redis-a-0, f2 for redis-follower-2.
 */
function abbreviateByDifference(names: readonly string[]): readonly string[] {
  const parts = names.map(splitName);
  const isShared = (at: number): boolean => parts.every((nameParts) => nameParts[at] === parts[0]?.[at]);
  return parts.map((nameParts) =>
    nameParts
      .filter((_, at) => !isShared(at))
      .map((part) => (/^\d/.test(part) ? part.replace(/^0+(?=.)/, '') : part.slice(0, 1)))
      .reduce((mark, part) => (/\d$/.test(mark) && /^\d/.test(part) ? `${mark}-${part}` : mark + part), ''),
  );
}

/** Keeps the ends of a host's number and of a port: 11-1 for 11-7001. A letter would read as a second name. */
function abbreviateAddress(name: string, portDigits: 1 | 2): string {
  const [host, port] = numbersOf(name).slice(-2);
  return host && port ? `${host.slice(portDigits - 3)}-${port.slice(-portDigits)}` : '';
}

/** Returns a name's initials and numbers: M for master, M1 for master1, RM for redis-master. */
const initialsOf = (name: string): string =>
  splitName(name)
    .map((part) => (/^\d/.test(part) ? part : part.slice(0, 1).toUpperCase()))
    .join('');

/**
 * Returns a unique short mark for each name: 0 for cache-0, 11 for 10.57.88.11. If possible, all names are
 * abbreviated by the same rule. Otherwise each name gets its first abbreviation that no other name has, and
 * the remaining names are numbered: #7.
 */
export function abbreviateNames(
  names: readonly string[],
  maxLength = MAX_MARK_LENGTH,
): ReadonlyMap<string, string> {
  const marks = new Map(names.flatMap((name) => (name.length > maxLength ? [] : [[name, name] as const])));
  const longNames = names.filter((name) => !marks.has(name));
  const initials = longNames.map(initialsOf);
  const strategies = [
    // A single long name differs from no other, and its number alone would say little.
    ...(longNames.length === 1 ? [initials, longNames.map(hostNumberOf)] : []),
    longNames.map((name) => numbersOf(name).at(-1) ?? ''),
    abbreviateByDifference(longNames),
    longNames.map((name) => numbersOf(name).at(-2) ?? ''),
    longNames.map((name) => abbreviateAddress(name, 1)),
    longNames.map((name) => abbreviateAddress(name, 2)),
    initials,
    longNames.map((name) => name.slice(0, 3)),
  ];
  const taken = new Set(marks.values());
  const isFree = (mark: string): boolean => mark !== '' && !isLongName(mark) && !taken.has(mark);
  const strategyForAll = strategies.find((candidates) => candidates.every(isFree) && isUnique(candidates));
  for (const candidates of strategyForAll ? [strategyForAll] : strategies) {
    const unmarked = longNames.flatMap((name, at) =>
      marks.has(name) ? [] : { name, mark: candidates[at] ?? '' },
    );
    const uses = new Map<string, number>();
    for (const { mark } of unmarked) uses.set(mark, (uses.get(mark) ?? 0) + 1);
    for (const { name, mark } of unmarked) {
      if (uses.get(mark) !== 1 || !isFree(mark)) continue;
      marks.set(name, mark);
      taken.add(mark);
    }
  }
  return new Map(names.map((name, at) => [name, marks.get(name) ?? `#${at + 1}`]));
}

const MAX_SHOWN_NAME_LENGTH = 24;

/**
 * Shortens a very long name by cutting out its middle, since either end may be what tells it from the others.
 */
export const displayName = (name: string): string =>
  name.length <= MAX_SHOWN_NAME_LENGTH
    ? name
    : `${name.slice(0, MAX_SHOWN_NAME_LENGTH / 2)}…${name.slice(1 - MAX_SHOWN_NAME_LENGTH / 2)}`;

/** The minimum font size, px. A slide has a minimum of its own. */
export const MIN_CAPTION_FONT_PX = 12;

/** Returns the radius of the smallest node that has room for this mark, px. */
export const radiusForMark = (mark: string, minFontSize = MIN_CAPTION_FONT_PX): number =>
  minFontSize * (0.29 * Math.max(2, mark.length) + 0.12);

/** Returns the font size of the mark inside a node of radius `r`, px. */
export const captionSize = (mark: string, r: number, minFontSize = MIN_CAPTION_FONT_PX): number =>
  Math.max(minFontSize, r * (mark.length > 3 || r >= 26 ? 0.56 : 0.7));
