// Finds the words in a text that the glossary explains.
import type { TermId, Text } from '../../../i18n';
import type { Glossary } from '../../../i18n/reading';

/** `gossip, heartbeat` is two words, and what is in brackets is another name. */
const wordsOf = (entry: string): readonly string[] =>
  entry
    .replace(/\(.*?\)/g, '')
    .split(',')
    .map((word) => word.trim())
    .filter((word) => word.length > 1);

export interface Terms {
  readonly pattern: RegExp;
  readonly ids: ReadonlyMap<string, TermId>;
}

const escaped = (word: string): string => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
const isUpperCase = (word: string): boolean => /^[A-Z]+$/.test(word); // FAIL is not "fail"

/** They are in nearly every step. */
const unmarked: readonly TermId[] = ['redis', 'key'];

export function termsOf(glossary: Glossary): Terms {
  const ids = new Map<string, TermId>();
  for (const [id, { word }] of Object.entries(glossary) as [TermId, { readonly word: string }][])
    for (const each of unmarked.includes(id) ? [] : wordsOf(word))
      ids.set(isUpperCase(each) ? each : each.toLowerCase(), id);
  const longestFirst = [...ids.keys()].toSorted((a, b) => b.length - a.length);
  return {
    pattern: new RegExp(`(?<![\\w-])(?:${longestFirst.map(escaped).join('|')})(?=s?(?![\\w-]))`, 'gi'),
    ids,
  };
}

/** Each term is marked only once. `known` has those from further up, and gets those in this text. */
export function markTerms(text: string, { pattern, ids }: Terms, known: Set<TermId>): Text {
  const pieces: Text[number][] = [];
  let from = 0;
  for (const { 0: word, index } of text.matchAll(pattern)) {
    const term = ids.get(word) ?? (isUpperCase(word) ? undefined : ids.get(word.toLowerCase()));
    if (!term || known.has(term)) continue;
    known.add(term);
    pieces.push(text.slice(from, index), { term, word });
    from = index + word.length;
  }
  return [...pieces, text.slice(from)];
}
