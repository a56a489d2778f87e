// A transcript after reading: the world of its first line, then lines in order, each with its number.
// Boundary: types, and the error for a wrong line. parse.ts reads, run.ts runs.
import type { Config } from '../../engine/config';
import type { Hint } from './hints';
import type { Action, Duration, Instant, TimedAction } from '../../engine/record';

export interface SeededWorld {
  readonly config: Config;
  readonly seed: number;
}

/** run = f(config, seed, timeline), and how far to run. */
export interface Triple extends SeededWorld {
  readonly timeline: readonly TimedAction[];
  readonly end: Instant;
}

/** Which notes are printed: all, or those of the named types. */
export type Show = 'all' | ReadonlySet<string>;

export type Statement =
  | { readonly type: 'world'; readonly world: SeededWorld }
  /** With `longest`, the seed chooses a time from `wait` to that. */
  | { readonly type: 'runFor'; readonly wait: Duration; readonly longest?: Duration }
  | { readonly type: 'runUntil'; readonly until: Instant }
  /** Until a note of that type comes, or for that long. */
  | { readonly type: 'runUntilNote'; readonly note: string; readonly within: Duration }
  | { readonly type: 'act'; readonly action: Action }
  | { readonly type: 'actAt'; readonly at: Instant; readonly action: Action };

export interface Line {
  /** From 1, as in an editor. */
  readonly number: number;
  readonly text: string;
  /** null for blank lines, comments, marks, and lines with nothing but show=…. */
  readonly statement: Statement | null;
  /** The notes to show from this line on; null: as before. */
  readonly show: Show | null;
  readonly mark?: { readonly name: string; readonly headline: string | null };
}

export interface Script {
  readonly world: SeededWorld;
  readonly lines: readonly Line[];
  /** What commands contain that their writer hardly meant. */
  readonly hints: readonly LineHint[];
}

export interface LineHint extends Hint {
  readonly line: number;
}

/** Why a transcript stops: a line that cannot be read, or an action that is refused. */
export interface Mistake {
  readonly line: number;
  /** From 1. */
  readonly column: number;
  /** What was expected there, or the refusal. */
  readonly message: string;
}

export const isMistake = (result: object): result is Mistake => 'message' in result && 'column' in result;

export const describeMistake = (mistake: Mistake): string =>
  `line ${mistake.line}, column ${mistake.column}: ${mistake.message}`;

/** Thrown inside the reader only; parse.ts turns it into a Mistake. */
export class Wrong extends Error {
  readonly column: number;
  /** The line's number, if it is not the one that is read. */
  readonly line: number | null;
  constructor(column: number, message: string, line: number | null = null) {
    super(message);
    this.column = column;
    this.line = line;
  }
}

/** A word of a line, and its column (from 1). */
export interface Token {
  readonly text: string;
  readonly column: number;
}

/** Blanks of any kind part words, also those without a width. */
export function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  let start = 0;
  // A pattern for the word itself could overflow the stack on a value of megabytes.
  for (const { index } of text.matchAll(/[\s\u00ad\u200b\u2060]|$/g)) {
    if (index > start) tokens.push({ text: text.slice(start, index), column: start + 1 });
    start = index + 1;
  }
  return tokens;
}
