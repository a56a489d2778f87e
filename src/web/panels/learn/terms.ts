// The prose of a lesson as pieces: `code`, **bold**, and words that the glossary explains. Everything else is text.
import type { Reading, TermId } from '../../../i18n';

export type Piece =
  | string
  | { readonly code: string }
  | { readonly bold: string }
  | { readonly term: TermId; readonly word: string };

type Glossary = Reading['glossary'];

/** `gossip, heartbeat` is two words, and what stands in brackets is another name. */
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
const isSign = (word: string): boolean => /^[A-Z]+$/.test(word); // FAIL is not "fail"

export function termsOf(glossary: Glossary): Terms {
  const ids = new Map<string, TermId>();
  for (const [id, { word }] of Object.entries(glossary) as [TermId, { readonly word: string }][])
    for (const each of wordsOf(word)) ids.set(isSign(each) ? each : each.toLowerCase(), id);
  const longestFirst = [...ids.keys()].toSorted((a, b) => b.length - a.length);
  return {
    pattern: new RegExp(`(?<![\\w-])(?:${longestFirst.map(escaped).join('|')})(?=s?(?![\\w-]))`, 'gi'),
    ids,
  };
}

function explained(text: string, { pattern, ids }: Terms, known: Set<TermId>): readonly Piece[] {
  const pieces: Piece[] = [];
  let from = 0;
  for (const { 0: word, index } of text.matchAll(pattern)) {
    const term = ids.get(word) ?? (isSign(word) ? undefined : ids.get(word.toLowerCase()));
    if (!term || known.has(term)) continue;
    known.add(term);
    pieces.push(text.slice(from, index), { term, word });
    from = index + word.length;
  }
  return [...pieces, text.slice(from)];
}

/** Each term is explained at its first place only. `known` has those that stand further up, and gets those in this text. */
export function piecesOf(text: string, terms: Terms | null, known: Set<TermId>): readonly Piece[] {
  return text
    .split(/(`[^`]+`|\*\*[^*]+\*\*)/)
    .flatMap((part, i): readonly Piece[] => {
      if (i % 2 === 0) return terms ? explained(part, terms, known) : [part];
      return part.startsWith('`') ? [{ code: part.slice(1, -1) }] : [{ bold: part.slice(2, -2) }];
    })
    .filter((piece) => piece !== '');
}
