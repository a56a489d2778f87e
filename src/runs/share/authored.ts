// What a run keeps of its transcript: marks, the end, and that its names are the author's. Written as JSON, read by a schema.
// Boundary: none of it is an action, so it changes no hash.
import { isMarkName, marksOf } from '../transcript/marks';
import type { Mark } from '../transcript/marks';
import type { Script } from '../transcript/script';
import { limits } from './refusal';

export interface AuthoredFields {
  /** The author's marks, in the order of time. */
  readonly marks?: readonly Mark[];
  /** The instant (µs) at which the author's transcript ends. */
  readonly end?: number;
  /**
   * Whether an author has made up the names of the servers. Otherwise they may be real, and are hidden by
   * default.
   */
  readonly isAuthored?: true;
}

/** Picks the author's fields from a run, and leaves out the empty ones. */
export const authoredIn = ({ marks, end, isAuthored }: AuthoredFields = {}): AuthoredFields => ({
  ...(marks && marks.length > 0 && { marks }),
  ...(end ? { end } : {}),
  ...(isAuthored && { isAuthored }),
});

/**
 * Matches a server line that Hashslot has printed for a pasted cluster. That has an address and an epoch,
 * which an author leaves out.
 */
const PRINTED_SERVER = /^\s*server\s+\S+\s+[^\s=]+\s(?:.*\s)?epoch=/;

/**
 * Returns the marks, the end and the authorship of a transcript. `instants` say when each line was carried
 * out.
 */
export function authoredOf(script: Script, instants: readonly number[]): AuthoredFields {
  const isPrinted = script.lines.some(({ text }) => PRINTED_SERVER.test(text));
  const isAuthored = script.world.config.servers.length > 0 && !isPrinted;
  return authoredIn({
    marks: marksOf(script, instants),
    end: instants.at(-1),
    ...(isAuthored && { isAuthored }),
  });
}

/**
 * Returns the author's fields that still hold for a run that departs from the author's at the instant
 * `parting` (µs). Later marks are dropped, and a new mark at that instant ends the last headline.
 */
export function authoredUpTo(authored: AuthoredFields | undefined, parting: number): AuthoredFields {
  if (parting === Infinity) return authoredIn(authored);
  const marks = authored?.marks?.filter(({ at }) => at < parting) ?? [];
  let name = 'changed';
  for (let count = 2; marks.some((mark) => mark.name === name); count++) name = `changed-${count}`;
  if (marks.at(-1)?.headline) marks.push({ name, at: parting, headline: null });
  return authoredIn({ marks, isAuthored: authored?.isAuthored });
}

/** The characters that a line of a transcript cannot hold. */
const BREAKS = /[\p{Cc}\u2028\u2029]/gu;

const fitted = (headline: string): string | null => {
  const line = headline
    .replaceAll(BREAKS, ' ')
    .slice(0, limits.headline)
    .replace(/[\ud800-\udbff]$/, '');
  return line.trim() === '' ? null : line;
};

/**
 * Returns the author's fields for saving. A transcript has no limits, so this leaves out what readAuthored
 * would refuse.
 */
export function printAuthored(authored: AuthoredFields): AuthoredFields {
  const { marks, end, isAuthored } = authored;
  return authoredIn({
    marks: marks
      ?.filter(({ at }) => isInstant(at))
      .slice(0, limits.marks)
      .map(({ name, at, headline }) => ({ name, at, headline: headline && fitted(headline) })),
    end: isInstant(end) ? end : undefined,
    isAuthored,
  });
}

const isInstant = (at: unknown): at is number =>
  Number.isInteger(at) && (at as number) >= 0 && (at as number) <= limits.instantUs;

export interface WrongField {
  readonly field: string;
  readonly value: unknown;
  readonly allowed: string;
}

export function readAuthored(input: Readonly<Record<string, unknown>>): AuthoredFields | WrongField {
  const { marks: given = [], end, isAuthored } = input;
  if (end !== undefined && !isInstant(end))
    return { field: 'end', value: end, allowed: `0 to ${limits.instantUs} us` };
  if (!Array.isArray(given) || given.length > limits.marks)
    return { field: 'marks', value: given, allowed: `a list of up to ${limits.marks} marks` };
  const marks: Mark[] = [];
  for (const each of given as readonly unknown[]) {
    const mark = readMark(each, marks);
    if (typeof mark === 'string') return { field: 'marks', value: each, allowed: mark };
    marks.push(mark);
  }
  return authoredIn({ marks, end, ...(isAuthored === true && { isAuthored }) });
}

/**
 * Parses a mark from JSON. Returns the mark, or a text that says what was expected. `before` are the earlier
 * marks.
 */
function readMark(input: unknown, before: readonly Mark[]): Mark | string {
  const { name, at, headline = null } = (input ?? {}) as Readonly<Record<string, unknown>>;
  if (typeof name !== 'string' || !isMarkName(name) || before.some((mark) => mark.name === name))
    return 'a name of its own, as in a transcript';
  if (!isInstant(at) || at < (before.at(-1)?.at ?? 0)) return 'a time in us, not before the mark ahead of it';
  if (headline !== null && (typeof headline !== 'string' || fitted(headline) !== headline))
    return `a headline of up to ${limits.headline} characters on one line`;
  return { name, at, headline };
}
