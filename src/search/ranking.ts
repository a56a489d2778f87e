// Ranks finds for a typed line. Pure.
import type MiniSearch from 'minisearch';
import type { SearchResult } from 'minisearch';
import type { Find } from './finds.ts';
import { VARIANT_WEIGHT, createIndex, explainsError, searchWord, splitKoreanCompound } from './matching.ts';
import { isKorean, keywordsIn, normalizePhrase, singular, splitAtPunctuation } from './tokenizer.ts';

/** Finds with their index. What changes with the world has its own, so that the large one is built once. */
export interface FindIndex {
  readonly finds: readonly Find[];
  readonly index: MiniSearch;
}

/** The indexes that are searched. The first knows the most words. */
type Indexes = readonly [FindIndex, ...FindIndex[]];

export const indexFinds = (finds: readonly Find[]): FindIndex => ({
  finds,
  index: createIndex(
    finds.map(({ titles, synonyms, text }) => ({
      name: titles.join(' '),
      synonyms: synonyms.join(' '),
      text,
    })),
  ),
});

export interface FindQuery {
  readonly line: string;
  /** The line's keywords, without the names of nodes. */
  readonly keywords: readonly string[];
  /** Whether the line names a node, which asks for an action. */
  readonly namesNode: boolean;
  /** Whether the line is a command, perhaps misspelled. Its keys and values should find nothing by chance. */
  readonly isCommand: boolean;
}

const fieldWeights: Readonly<Record<string, number>> = { name: 1, synonyms: 0.9, text: 0.5 };
/** How much a word counts that only begins with what was typed. */
const PREFIX_WEIGHT = 0.8;
/** The smallest share of a line that a find must have. Rare words count more. */
const MIN_COVERAGE = 0.4;
const MIN_SCORE = 0.36;
/** The score that a find needs beside a command, or beside a node's name unless it is an action. */
const MIN_STRICT_SCORE = 0.65;
/** How far a find may score below the best one. */
const MAX_DISTANCE_FROM_BEST = 0.6;
/** The weight of a word that nothing has. It is that of a fairly common word, since it may be a filler. */
const UNKNOWN_WORD_WEIGHT = 1.5;
const ERROR_SCORE = 1.7;
/** The most finds of one kind, or of one kind of offer, so that a short list has variety. */
const MAX_FINDS_PER_KIND = 2;

/** What breaks a tie: what can be done here comes before what opens another world. */
const kindBonus: Readonly<Record<Find['target']['kind'], number>> = {
  action: 0.1,
  setting: 0.12,
  tool: 0.06,
  term: 0.08,
  topic: 0.08,
  lesson: 0.02,
  scenario: 0,
};

/** Matches a line that asks for an explanation. "How do I …" asks for an action. */
const QUESTION =
  /^\s*(?:what|why|when|which|who|is|does|how(?! do| to| can))\b|왜|뭐|무엇|[되지으]면|[나까]요?\??$/i;

/** Whether a term merely begins like a word without its last e, as "shard" does for "share". */
const hasOnlySameStem = (term: string, word: string): boolean =>
  word.endsWith('e') &&
  term.startsWith(word.slice(0, -1)) &&
  !/^(?:$|[ei])/.test(term.slice(word.length - 1));

/** Returns how well a result has a word. A Korean word or a name has several terms, and the weakest decides. */
function wordScore({ match, queryTerms, isVariant }: SearchResult, word: string): number {
  function termScore([term, fields]: [string, string[]]): number {
    if (hasOnlySameStem(term, word)) return 0;
    const isPrefix = term.length > singular(word).length && term.startsWith(word);
    return Math.max(...fields.map((field) => fieldWeights[field] ?? 0)) * (isPrefix ? PREFIX_WEIGHT : 1);
  }
  const scores = queryTerms.map((wanted) => {
    const terms = Object.entries(match).filter(
      ([term]) => queryTerms.length === 1 || term.startsWith(wanted),
    );
    return Math.max(0, ...terms.map(termScore));
  });
  return Math.min(...scores) * (isVariant ? VARIANT_WEIGHT : 1);
}

interface WordMatch {
  readonly score: number;
  readonly terms: readonly string[];
}

function matchWord(indexes: readonly FindIndex[], word: string): Map<Find, WordMatch> {
  const matches = new Map<Find, WordMatch>();
  // A word is a typo only if no index has it.
  const isKnown = indexes.some(({ index }) => index.search(word).length > 0);
  for (const { finds, index } of indexes)
    for (const result of searchWord(index, word, !isKnown)) {
      const find = finds[result.id as number] as Find;
      const { score = 0, terms = [] } = matches.get(find) ?? {};
      matches.set(find, {
        score: Math.max(score, wordScore(result, word)),
        terms: [...terms, ...result.terms],
      });
    }
  return matches;
}

/** Returns the largest share of one of a find's names that the terms cover. A name that says no more wins. */
function nameShare({ titles, synonyms, target }: Find, terms: readonly string[]): number {
  const isCovered = (word: string): boolean =>
    terms.some((term) => (isKorean(word) ? word.includes(term) : singular(word) === term));
  const nodes = target.kind === 'action' ? [target.offer.who, target.offer.whom] : [];
  function shareOf(name: string): number {
    const words = keywordsIn(name).filter((word) => !nodes.includes(word));
    const covered = words.flatMap((word) =>
      isCovered(word) ? 1 : meanOf(splitAtPunctuation(word), isCovered),
    );
    return covered.reduce((sum, share) => sum + share, 0) / Math.max(1, words.length);
  }
  // A term's title may name two things, as in "replica (slave)".
  const names = target.kind === 'term' ? titles.flatMap((title) => title.split(/, |\(/)) : titles;
  return Math.max(...names.map(shareOf), ...synonyms.map((name) => 0.8 * shareOf(name)));
}

const meanOf = (words: readonly string[], holds: (word: string) => boolean): number =>
  words.filter(holds).length / words.length;

/** Returns how much the line's form speaks for an action. An order begins with the action's verb. */
function actionBonus(
  { titles, synonyms }: Find,
  { line, keywords: [verb, ...rest], namesNode }: FindQuery,
): number {
  if (QUESTION.test(line)) return -0.4;
  const isItsCommand =
    rest.length > 0 && synonyms.includes(line.trim().toUpperCase().replace('SLAVE', 'REPLICA'));
  if (namesNode || isItsCommand) return 0.6;
  return rest.length > 0 && titles.some((title) => title.toLowerCase().startsWith(`${verb} `)) ? 0.3 : 0;
}

/** Returns the score of each find that has enough of the keywords. */
function scoreFinds(indexes: Indexes, query: FindQuery): Map<Find, number> {
  const count = indexes.reduce((sum, { finds }) => sum + finds.length, 0);
  const matchesByWord = query.keywords
    .flatMap((word) => splitKoreanCompound(indexes[0].index, word))
    .flatMap((word) => {
      const matches = matchWord(indexes, word);
      // The parts of a name may have synonyms, as in min-slaves-to-write.
      return matches.size > 0 ? matches : splitAtPunctuation(word).map((part) => matchWord(indexes, part));
    });
  // Where most words are known, the others are taken for fillers, as "fourth" in "add a fourth master".
  const hasFillers =
    !query.isCommand && matchesByWord.filter(({ size }) => size > 0).length > matchesByWord.length / 2;
  const unknownWeight = hasFillers ? 0 : UNKNOWN_WORD_WEIGHT;
  const words = matchesByWord.map((matches) => ({
    matches,
    weight: matches.size > 0 ? Math.log(2 + count / (matches.size + 10)) : unknownWeight,
  }));
  const total = words.reduce((sum, { weight }) => sum + weight, 0);
  const phrase = normalizePhrase(query.line);
  const scores = new Map<Find, number>();
  for (const find of new Set(words.flatMap(({ matches }) => [...matches.keys()]))) {
    const found = words.flatMap(({ matches, weight }) => {
      const match = matches.get(find);
      return match ? { ...match, share: weight / total } : [];
    });
    const coverage = found.reduce((sum, { share }) => sum + share, 0);
    const score = found.reduce((sum, match) => sum + match.share * match.score, 0);
    const { kind } = find.target;
    const isStrict = query.isCommand || (query.namesNode && kind !== 'action');
    const hasMostWords = found.length > words.length / 2;
    const isWeak = coverage < MIN_COVERAGE || score < (isStrict ? MIN_STRICT_SCORE : MIN_SCORE);
    if (isWeak && (isStrict || !hasMostWords)) continue;
    // An action's text only says what its node is.
    if (kind === 'action' && found.every((match) => match.score <= (fieldWeights['text'] ?? 0))) continue;
    // Enter may carry an action out, so one word of two is too little.
    if (kind === 'action' && !query.namesNode && !hasMostWords) continue;
    const terms = found.flatMap((match) => match.terms);
    const isTitle = find.titles.some((title) => normalizePhrase(title) === phrase);
    const bonus = (isTitle ? 0.3 : 0) + kindBonus[kind] + (kind === 'action' ? actionBonus(find, query) : 0);
    scores.set(find, score + 0.4 * coverage * nameShare(find, terms) + bonus);
  }
  return scores;
}

const varietyOf = ({ target }: Find): string => (target.kind === 'action' ? target.offer.kind : target.kind);

/**
 * Puts the places that show the best term right behind it, or behind its setting. They rarely have the line's
 * words themselves, and an error's term outscores all that do.
 */
function withPlacesOfBestTerm(finds: readonly Find[]): Find[] {
  const at = finds.slice(0, 2).findIndex(({ shownBy }) => shownBy);
  const end = at + (finds[at + 1]?.target.kind === 'setting' ? 2 : 1);
  return [...new Set([...finds.slice(0, end), ...(finds[at]?.shownBy ?? []), ...finds.slice(end)])];
}

/** Returns the finds for a line, best first. A line that only names a node finds that node's actions. */
export function rankFinds(indexes: Indexes, query: FindQuery): Find[] {
  const all = indexes.flatMap(({ finds }) => finds);
  if (query.keywords.length === 0)
    return query.namesNode ? all.filter(({ target }) => target.kind === 'action') : [];
  const scores = scoreFinds(indexes, query);
  const asCode = query.line.replaceAll(/[\s-]/g, '').toUpperCase(); // "cluster down" is CLUSTERDOWN
  for (const find of all)
    if (explainsError(find, query.line) || find.errors?.includes(asCode))
      scores.set(find, Math.max(ERROR_SCORE, scores.get(find) ?? 0));
  const least = Math.max(...scores.values()) - MAX_DISTANCE_FROM_BEST * (query.namesNode ? 2 : 1);
  const scoreOf = (find: Find): number => scores.get(find) ?? -Infinity;
  const counts = new Map<string, number>();
  const ranked = all
    .filter((find) => scores.has(find) && scoreOf(find) >= least)
    .toSorted((a, b) => scoreOf(b) - scoreOf(a))
    .filter((find) => {
      const before = counts.get(varietyOf(find)) ?? 0;
      counts.set(varietyOf(find), before + 1);
      return before < MAX_FINDS_PER_KIND;
    });
  return withPlacesOfBestTerm(ranked);
}
