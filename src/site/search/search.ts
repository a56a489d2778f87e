// Ranks the passages of the site for a query, and cuts an excerpt for each result. Pure.
import type { Language } from '../../runs/languages.ts';
import type { TopicName } from '../../runs/scenarios/topics.ts';
import { createIndex, explainsError, matchKeywords } from '../../search/matching.ts';
import type { SiteTexts } from '../template/texts.ts';
import { keywordsIn, koreanBigrams, normalizePhrase, wordsIn } from '../../search/tokenizer.ts';
import { createTopicSearch } from './topicSearch.ts';

/** One searchable unit of the site: the text under a heading, or a row of a table. */
export interface Passage {
  /** The passage's URL, relative to the root of the site. */
  readonly href: string;
  readonly kind: keyof SiteTexts['kinds'];
  readonly language: Language;
  readonly page: string;
  /** The heading above the passage, or '' at the top of a page. */
  readonly heading: string;
  /** The passage's title: its heading, or the first cell of its row. */
  readonly name: string;
  readonly text: string;
  /** Other names for the passage's subject. A match in one counts like a match in `name`. */
  readonly synonyms?: readonly string[];
  /** The error codes and message fragments that the passage explains, if it is a glossary term. */
  readonly errors?: readonly string[];
  /** The URL of the lesson, figure or scenario that demonstrates the glossary term. */
  readonly shownBy?: string;
  /** The topic of the catalogue whose question the passage helps to answer. */
  readonly topic?: TopicName;
}

/** A text split for highlighting. The pieces at odd indexes are matches. */
export type HighlightedText = readonly string[];

export interface SiteSearchResult {
  readonly href: string;
  readonly kind: Passage['kind'];
  readonly title: HighlightedText;
  readonly excerpt: HighlightedText;
}

const MAX_RESULTS = 20;
const CHARS_BEFORE_MATCH = 40;
const EXCERPT_CHARS = 160;

/**
 * The kinds of passages in ranking order. What explains a subject comes before what only shows or lists it.
 */
const kindsByRank: readonly Passage['kind'][] = [
  'lesson',
  'glossary',
  'article',
  'figure',
  'scenario',
  'manual',
];

/** The weights of kinds that match many queries by chance: long texts, and lists of symptoms. */
const scoreFactors: Readonly<Partial<Record<Passage['kind'], number>>> = { manual: 0.75, scenario: 0.85 };

const isListing = ({ href }: Passage): boolean => /#row:|\/reference\//.test(href);

/** Removes a phrase's spaces and inner hyphens, so that comparisons ignore them. Spacing varies in Korean. */
const withoutSeparators = (phrase: string): string => phrase.replaceAll(/(?<=\w)-| /g, '');

const EXACT = 0;
const SYNONYM = 1;
const IN_TITLE = 2;
const IN_TEXT = 3;
const SCATTERED = 4;

/** Returns how closely a passage matches a phrase, from EXACT (best) to SCATTERED. */
function closenessOf(passage: Passage, phrase: string): number {
  const { name, text, synonyms = [] } = passage;
  const isTechnical = /\S[-_.]\S|^ --/.test(phrase);
  const isSame = (part: string): boolean =>
    withoutSeparators(normalizePhrase(part)) === withoutSeparators(phrase);
  // Korean attaches particles to a word, so its end needs no word boundary.
  const has = (within: string): boolean =>
    normalizePhrase(within).includes(/[가-힣] $/.test(phrase) ? phrase.trimEnd() : phrase);
  if (isListing(passage)) {
    const isCommand = /^[A-Z]{3}/.test(name) && normalizePhrase(name).startsWith(phrase);
    if (isTechnical && isSame(name)) return EXACT;
    if (isCommand || (isTechnical && normalizePhrase(name).includes(phrase.trim()))) return IN_TITLE;
  } else {
    // A title may name two things, as in "Lost writes: what does OK promise?" or "replica (slave)".
    if ([name, ...name.split(/: |, |\(/)].some(isSame)) return EXACT;
    if (synonyms.some((each) => isSame(keywordsIn(each).join(' ')))) return SYNONYM;
    if (normalizePhrase(name).includes(phrase.trimEnd())) return IN_TITLE; // "shard" in "Sharding"
  }
  return has(`${name} ${text}`) ? IN_TEXT : SCATTERED;
}

/** The smallest share of the query that a result must contain. */
const MIN_COVERAGE = 0.4;
/**
 * The largest number of words of a query that are searched for. A longer one, such as a pasted log, is cut.
 */
const MAX_QUERY_WORDS = 24;

const keywordsOf = (query: string): string[] => keywordsIn(query).slice(0, MAX_QUERY_WORDS);

interface Hit {
  readonly passage: Passage;
  /** The terms to highlight. */
  readonly terms: readonly string[];
}

/** Returns the passages that match a query, best first: by closeness and kind, and then by score. */
function rankPassages(
  index: ReturnType<typeof createIndex>,
  passages: readonly Passage[],
  query: string,
  language: Language,
): Hit[] {
  const keywords = keywordsOf(query);
  const { matches, hasMostWords } = matchKeywords(index, keywords);
  const phrases = [query, keywords.join(' ')].map(normalizePhrase);
  const hits = matches.flatMap(({ id, terms, score, coverage }) => {
    const passage = passages[id] as Passage;
    const hasAllWords = coverage > 0.99;
    if (
      !hasMostWords ||
      coverage < MIN_COVERAGE ||
      (!hasAllWords && (isListing(passage) || (keywords.length < 3 && passage.kind === 'manual')))
    )
      return [];
    const closeness = hasAllWords
      ? Math.min(...phrases.map((phrase) => closenessOf(passage, phrase)))
      : SCATTERED;
    const order = (passage.language === language ? 0 : 10) + kindsByRank.indexOf(passage.kind);
    const rank =
      closeness <= IN_TITLE ? closeness * 100 + order : (isListing(passage) ? SCATTERED : IN_TEXT) * 100;
    return {
      passage,
      terms,
      rank,
      score: score * coverage * (closeness === IN_TEXT ? 1.3 : 1) * (scoreFactors[passage.kind] ?? 1),
    };
  });
  const explaining = passages.filter((passage) => explainsError(passage, query));
  const showing = explaining.flatMap(({ shownBy }) => passages.find(({ href }) => href === shownBy) ?? []);
  const errorHits = [...explaining, ...showing].map((passage) => ({
    passage,
    terms: keywords,
    rank: SYNONYM * 100,
    score: 0,
  }));
  return [...errorHits, ...hits].toSorted((a, b) => a.rank - b.rank || b.score - a.score);
}

const sectionOf = ({ href, kind, heading, page }: Passage): string =>
  `${href.split('#')[0]} ${kind === 'manual' ? heading : page}`;

/** Keeps the first hit of each section. */
function onePerSection(hits: readonly Hit[]): Hit[] {
  const sections = new Map<string, Hit>();
  for (const hit of hits)
    if (!sections.has(sectionOf(hit.passage))) sections.set(sectionOf(hit.passage), hit);
  return [...sections.values()];
}

/** How many results may come before the lesson that answers a question. */
const MAX_RESULTS_BEFORE_LESSON = 2;

/** Whether a query is worded as a question or a sentence: it has stop words or Korean endings. */
const isSentence = (query: string): boolean => keywordsIn(query).join() !== wordsIn(query).join();

/** Puts a lesson of the topic among the first hits: the best of its lessons among them, or else its first. */
function withLessonOf(
  topic: TopicName,
  hits: readonly Hit[],
  passages: readonly Passage[],
  query: string,
): Hit[] {
  const lesson = [...hits, ...passages.map((passage) => ({ passage, terms: keywordsOf(query) }))].find(
    ({ passage }) => passage.kind === 'lesson' && passage.topic === topic,
  );
  return onePerSection(lesson ? hits.toSpliced(MAX_RESULTS_BEFORE_LESSON, 0, lesson) : hits);
}

function resultOf({ passage, terms }: Hit, query: string): SiteSearchResult {
  const { href, kind, page, heading, text } = passage;
  const pattern = highlightPattern([
    ...terms,
    ...wordsIn(query).filter((word) => koreanBigrams(word).length > 1),
  ]);
  const title = heading ? `${page} › ${heading}` : page;
  return { href, kind, title: title.split(pattern), excerpt: excerptOf(text, pattern) };
}

/** Indexes the passages, and returns the search function. That gives at most one result for each section. */
export function createSearch(
  passages: readonly Passage[],
  language: Language,
): (query: string) => SiteSearchResult[] {
  const index = createIndex(passages);
  const findTopic = createTopicSearch(passages);
  return (query) => {
    const found = onePerSection(rankPassages(index, passages, query, language));
    const topic = isSentence(query) ? findTopic(keywordsOf(query)) : null;
    const hits = topic ? withLessonOf(topic, found, passages, query) : found;
    return hits.slice(0, MAX_RESULTS).map((hit) => resultOf(hit, query));
  };
}

function highlightPattern(terms: readonly string[]): RegExp {
  const choices = terms.toSorted((a, b) => b.length - a.length).map((term) => term.replaceAll('.', '\\.'));
  return new RegExp(
    `(${choices.map((term) => (/^\w/.test(term) ? `(?<![a-z])${term}(?:s\\b)?` : term)).join('|')})`,
    'i',
  );
}

function excerptOf(text: string, pattern: RegExp): HighlightedText {
  const [longest = ''] = text
    .split(pattern)
    .filter((_, at) => at % 2)
    .toSorted((a, b) => b.length - a.length);
  const match = text.indexOf(longest);
  const start = match > CHARS_BEFORE_MATCH ? text.lastIndexOf(' ', match - CHARS_BEFORE_MATCH) + 1 : 0;
  const end = text.indexOf(' ', Math.max(match, start + EXCERPT_CHARS));
  return `${start > 0 ? '… ' : ''}${end < 0 ? text.slice(start) : `${text.slice(start, end)} …`}`.split(
    pattern,
  );
}
