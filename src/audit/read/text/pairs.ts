// Names and values that follow each other in a reply, where an empty value may be an empty line or missing.
// Boundary: says where a record ends, not what its names mean.
import type { Word } from './words';

export interface Pairs {
  readonly next: number;
  readonly line: number;
  readonly fields: ReadonlyMap<string, string>;
}

type IsName = (word: string, isSure: boolean) => boolean;

/** Reads from the name at `at` until a name comes again, or a word that is none. No value looks like a known name. */
export function readPairs(words: readonly Word[], at: number, isName: IsName, isKnown = isName): Pairs {
  const fields = new Map<string, string>();
  let next = at;
  for (;;) {
    const start = afterGaps(words, next);
    const name = words[start]?.text ?? '';
    if (!isName(name, words[start]?.isSure ?? false) || fields.has(name)) break;
    const value = valueAfter(words, start, isKnown);
    fields.set(name, value.text);
    next = value.next;
  }
  return { next, line: words[at]?.line ?? 0, fields };
}

export function afterGaps(words: readonly Word[], at: number): number {
  let next = at;
  while (words[next]?.isGap) next++;
  return next;
}

/** The value is empty if a bare name follows at once, or an empty line and then no plain value. */
function valueAfter(
  words: readonly Word[],
  at: number,
  isKnown: IsName,
): { readonly text: string; readonly next: number } {
  const next = afterGaps(words, at + 1);
  const word = words[next];
  const isApart = next > at + 1 && !/^(?:[\d.]+|[a-z\d,]+)$/.test(word?.text ?? '');
  const isEmpty = !word || isApart || (!word.isSure && isKnown(word.text, false));
  if (isEmpty) return { text: '', next: word ? next : Math.min(at + 2, words.length) };
  return { text: word.text, next: next + 1 };
}
