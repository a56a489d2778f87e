// Finds the glossary's terms in a lesson's text.
import type { TermId, Text } from '../../../i18n/index.ts';
import type { Glossary } from '../../../i18n/texts/panels/reading.ts';

/**
 * Splits a glossary headword into the words to match. `gossip, heartbeat` gives two, and an alias in
 * parentheses is dropped.
 */
const headwordsOf = (entry: string): readonly string[] =>
  entry
    .replace(/\(.*?\)/g, '')
    .split(',')
    .map((word) => word.trim())
    .filter((word) => word.length > 1);

export interface TermMatcher {
  readonly pattern: RegExp;
  readonly ids: ReadonlyMap<string, TermId>;
}

const escapeForRegExp = (word: string): string => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
const isUpperCase = (word: string): boolean => /^[A-Z]+$/.test(word); // FAIL is not "fail"

/** The terms that are never marked, because they are in nearly every step. */
const unmarkedTerms: readonly TermId[] = ['redis', 'key'];

/** Builds the pattern that matches all glossary terms, and the map from a match to its term. */
export function buildTermMatcher(glossary: Glossary): TermMatcher {
  const ids = new Map<string, TermId>();
  for (const [id, { word }] of Object.entries(glossary) as [TermId, { readonly word: string }][])
    for (const each of unmarkedTerms.includes(id) ? [] : headwordsOf(word))
      ids.set(isUpperCase(each) ? each : each.toLowerCase(), id);
  const longestFirst = [...ids.keys()].toSorted((a, b) => b.length - a.length);
  return {
    pattern: new RegExp(
      `(?<![\\w-])(?:${longestFirst.map(escapeForRegExp).join('|')})(?=s?(?![\\w-]))`,
      'gi',
    ),
    ids,
  };
}

/**
 * Splits a text into plain pieces and glossary terms. Each term is marked only once: `alreadyMarked` has
 * those from earlier text, and the new ones are added to it.
 */
export function markTerms(text: string, { pattern, ids }: TermMatcher, alreadyMarked: Set<TermId>): Text {
  const pieces: Text[number][] = [];
  let from = 0;
  for (const { 0: word, index } of text.matchAll(pattern)) {
    const term = ids.get(word) ?? (isUpperCase(word) ? undefined : ids.get(word.toLowerCase()));
    if (!term || alreadyMarked.has(term)) continue;
    alreadyMarked.add(term);
    pieces.push(text.slice(from, index), { term, word });
    from = index + word.length;
  }
  return [...pieces, text.slice(from)];
}
