// Finds and scores the passages that contain a query's words. It uses MiniSearch, with a separate search for
// each word. Pure.
import MiniSearch from 'minisearch';
import type { SearchResult } from 'minisearch';
import {
  isKorean,
  koreanBigrams,
  normalizePhrase,
  splitAtPunctuation,
  singular,
  variantsOf,
  wordsIn,
} from './tokenizer.ts';

export interface PassageMatch {
  /** The index of the passage. */
  readonly id: number;
  readonly terms: string[];
  score: number;
  /** The share of the query's words that the passage has, from 0 to 1. Rare words count more. */
  coverage: number;
}

/** How much a word's stem or synonym counts, compared with the word itself. */
export const VARIANT_WEIGHT = 0.85;

const termsIn = (text: string): string[] => wordsIn(text).flatMap(koreanBigrams);

/** Indexes passages. `boost` has the weights of their fields, by default 1. */
export function createIndex(passages: readonly object[], boost: Record<string, number> = {}): MiniSearch {
  const index = new MiniSearch({
    fields: ['name', 'synonyms', 'heading', 'page', 'text'],
    tokenize: (text) => termsIn(text).flatMap((term) => [...new Set([term, ...splitAtPunctuation(term)])]),
    processTerm: singular,
    searchOptions: { tokenize: termsIn, prefix: (term) => !/^\d+$/.test(term), combineWith: 'AND', boost },
  });
  index.addAll(passages.map((passage, id) => ({ ...passage, id })));
  return index;
}

const sortedLetters = (term: string): string => Array.from(term).toSorted().join('');

/**
 * Whether `typed` is a plausible typo of `term`: one wrong letter, or two swapped ones. A long word may have
 * two wrong letters. The first letter must be right.
 */
const isTypo = (typed: string, term: string, distance: number): boolean =>
  typed[0] === term[0] && (distance < 2 || typed.length > 7 || sortedLetters(typed) === sortedLetters(term));

/** Searches for a word, its stem and its synonyms. Only if none is found is it taken for a typo. */
export function searchWord(index: MiniSearch, word: string, allowsTypos = true): SearchResult[] {
  const parts =
    word.startsWith('--') || splitAtPunctuation(word).length < 2 ? [] : [splitAtPunctuation(word).join(' ')];
  const others = [...parts, ...variantsOf(word)].flatMap((each) => index.search(each));
  const found = [...index.search(word), ...others.map((result) => ({ ...result, isVariant: true }))];
  if (found.length > 0 || !allowsTypos || !/^[a-z-]{5}/.test(word)) return found;
  const withTypos = (fuzzy: number) =>
    index.search(word, { fuzzy, filter: ({ terms }) => terms.every((term) => isTypo(word, term, fuzzy)) });
  return [1, 2].map(withTypos).find(({ length }) => length > 0) ?? [];
}

/**
 * Splits a Korean word into pieces that the index knows. This handles a compound that the site writes with a
 * space, and an unusual ending. Other words stay whole.
 */
export function splitKoreanCompound(index: MiniSearch, word: string): string[] {
  if (!isKorean(word)) return [word];
  const isKnown = (piece: string): boolean => piece.length > 1 && index.search(piece).length > 0;
  for (let end = word.length; end > 1; end--)
    if (isKnown(word.slice(0, end))) return [word.slice(0, end), ...[word.slice(end)].filter(isKnown)];
  return [word];
}

/**
 * Returns the score of one word's result. A match in a title counts double, and MiniSearch's own score breaks
 * ties.
 */
function scoreResult({ match, score, isVariant }: SearchResult): number {
  const isInTitle = Object.values(match)
    .flat()
    .some((field) => field === 'name' || field === 'synonyms');
  return ((isInTitle ? 2 : 1) + score / (score + 10)) * (isVariant ? VARIANT_WEIGHT : 1);
}

/**
 * Returns the passages that contain any of the keywords, with scores. `hasMostWords` says whether more than
 * half of the words occur anywhere on the site.
 */
export function matchKeywords(
  index: MiniSearch,
  keywords: readonly string[],
): { matches: PassageMatch[]; hasMostWords: boolean } {
  const words = keywords.flatMap((word) => splitKoreanCompound(index, word));
  const foundWords = words.flatMap((word) => {
    const weakestFirst = searchWord(index, word).toSorted((a, b) => scoreResult(a) - scoreResult(b));
    const results = new Map(weakestFirst.map((result) => [result.id as number, result]));
    return results.size > 0
      ? { results, weight: Math.log(1 + index.documentCount / (results.size + 10)) }
      : [];
  });
  const total = foundWords.reduce((sum, { weight }) => sum + weight, 0);
  const matches = new Map<number, PassageMatch>();
  for (const { results, weight } of foundWords)
    for (const [id, result] of results) {
      const match = matches.get(id) ?? { id, terms: [], score: 0, coverage: 0 };
      match.terms.push(...result.terms);
      match.score += (scoreResult(result) * weight) / total;
      match.coverage += weight / total;
      matches.set(id, match);
    }
  return { matches: [...matches.values()], hasMostWords: foundWords.length > words.length / 2 };
}

/**
 * Whether a query contains one of the errors that a passage explains. A short code counts only in capitals:
 * ASK is not "ask".
 */
export const explainsError = (
  { errors = [] }: { readonly errors?: readonly string[] },
  query: string,
): boolean =>
  errors.some((error) =>
    /^[A-Z]{1,6}$/.test(error)
      ? query.split(/\W+/).includes(error)
      : normalizePhrase(query).includes(normalizePhrase(error).trim()),
  );
