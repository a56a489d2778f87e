// Searches the passages of the site with MiniSearch, and cuts an excerpt for each result. Pure.
import MiniSearch from 'minisearch';
import type { SearchOptions, SearchResult } from 'minisearch';
import type { Language } from '../../runs/share/languages';
import type { SiteTexts } from './texts';

/** The text under a heading, or a row of a table. */
export interface Passage {
  /** From the root of the site. */
  readonly href: string;
  readonly kind: keyof SiteTexts['kinds'];
  readonly language: Language;
  readonly page: string;
  /** Empty at the top of a page. */
  readonly heading: string;
  /** What it is about: its heading, or the first cell of its row. */
  readonly name: string;
  readonly text: string;
}

/** Pieces of a text. Every second one is a match. */
export type Marked = readonly string[];

export interface Result {
  readonly href: string;
  readonly kind: Passage['kind'];
  readonly title: Marked;
  readonly excerpt: Marked;
}

const MOST_RESULTS = 20;
const [BEFORE_MATCH, EXCERPT] = [40, 160];

/** A word may be an option or a setting, such as `--seed` or `cluster-node-timeout`. */
const WORD = /[가-힣]+|(?:--)?[a-z\d]+(?:[-_.][a-z\d]+)*/g;

/** What makes a question of a few keywords. */
const FILLER =
  /(?<!\S)(?:an?|the|i|my|it|is|are|do|does|can|how|what|why|where|when|happens|there|to|of|in|or|and|vs|means?|about|should|왜|어떻게)\??(?!\S)/gi;

/** "What is …?" in Korean, with the particle before it. */
const WHAT_IS = /(?:이란|[이가은는란])?\s+(?:뭐|뭔|무엇)\S*/g;

const withoutFiller = (query: string): string =>
  query.replaceAll(WHAT_IS, '').replaceAll(FILLER, '').trim() || query;

/** The usual particles at the end of a Korean word. */
const PARTICLE = /(?<=[가-힣]{2})(?:에서|으로|이란|[이가은는을를의에와과로란])(?![가-힣])/g;

const wordsIn = (text: string): string[] => text.normalize().toLowerCase().match(WORD) ?? [];

/** Korean joins particles and nouns without a space, so its terms are pairs of syllables. */
const pairsOf = (word: string): string[] =>
  /^[가-힣]{3}/.test(word)
    ? Array.from({ length: word.length - 1 }, (_, at) => word.slice(at, at + 2))
    : [word];

const wholeTerms = (text: string): string[] => wordsIn(text).flatMap(pairsOf);
const partsOf = (term: string): string[] => term.split(/[-_.]/).filter(Boolean);
const partTerms = (text: string): string[] => wholeTerms(text).flatMap(partsOf);

/** Without the s of a plural. An option keeps it. */
const singular = (term: string): string => term.replace(/(?<=^\w.*\w[^s])s$/, '');

const lettersOf = (term: string): string => Array.from(term).toSorted().join('');

/** One wrong letter but not the first, or two in each other's place. A long word may have two wrong ones. */
const isTypo = (typed: string, term: string, distance: number): boolean =>
  typed[0] === term[0] && (distance < 2 || typed.length > 7 || lettersOf(typed) === lettersOf(term));

const withTypos = (distance: number): SearchOptions => ({
  tokenize: wholeTerms,
  fuzzy: (term) => term.length > 4 && distance,
  filter: ({ terms, queryTerms }) =>
    terms.every((term) =>
      queryTerms.some((typed) => term.startsWith(typed) || isTypo(typed, term, distance)),
    ),
});

/** From strict to lenient. The first one that finds anything counts. */
const attempts: readonly SearchOptions[] = [
  { tokenize: wholeTerms },
  { tokenize: partTerms },
  { tokenize: (text) => wholeTerms(text.replaceAll(PARTICLE, '')) },
  withTypos(1),
  withTypos(2),
];

/** For a question: a title that has most of its words. */
const inTitles = (query: string): SearchOptions => ({
  tokenize: wholeTerms,
  fields: ['name'],
  combineWith: 'OR',
  prefix: false,
  filter: ({ queryTerms }) => queryTerms.length > Math.max(1, new Set(wholeTerms(query)).size / 2),
});

/** What explains a subject comes before what only shows or lists it. */
const kinds: readonly Passage['kind'][] = ['lesson', 'glossary', 'article', 'figure', 'scenario', 'manual'];

const isListing = ({ href }: Passage): boolean => /#row:|\/reference\//.test(href);

const phraseOf = (text: string): string => ` ${wordsIn(text).map(singular).join(' ')} `;

const [EXACT, IN_TITLE, IN_TEXT, SCATTERED] = [0, 1, 2, 3];

function closenessOf(passage: Passage, phrase: string): number {
  const { name, text } = passage;
  const isTechnical = /\S[-_.]\S|^ --/.test(phrase);
  // A title may name two things, as in "Lost writes: what does OK promise?" or "replica (slave)".
  if ([name, ...name.split(/: |, |\(/)].some((part) => phraseOf(part) === phrase))
    return isListing(passage) && !isTechnical ? IN_TITLE : EXACT;
  // Korean joins a particle to the word.
  const has = (within: string): boolean =>
    phraseOf(within).includes(/[가-힣] $/.test(phrase) ? phrase.trimEnd() : phrase);
  if (has(name) && (!isListing(passage) || isTechnical)) return IN_TITLE;
  if (!isListing(passage) && phraseOf(name).includes(phrase.trimEnd())) return IN_TITLE; // "shard" in "Sharding"
  return has(`${name} ${text}`) ? IN_TEXT : SCATTERED;
}

/** So many results with the very words make those unwanted that have them here and there. */
const ENOUGH = 3;

function ranked(
  found: readonly SearchResult[],
  passages: readonly Passage[],
  query: string,
  language: Language,
) {
  const phrase = phraseOf(query);
  const words = phraseOf(withoutFiller(query));
  const hits = found.map(({ id, terms }) => {
    const passage = passages[id as number] as Passage;
    const closeness = Math.min(closenessOf(passage, phrase), closenessOf(passage, words));
    const order = closeness <= IN_TITLE ? kinds.indexOf(passage.kind) : 0;
    return {
      passage,
      terms,
      closeness,
      rank: closeness * 100 + (passage.language === language ? 0 : 10) + order,
    };
  });
  const close = hits.filter(({ closeness }) => closeness < SCATTERED);
  return (close.length >= ENOUGH && /\S \S/.test(phrase) ? close : hits).toSorted((a, b) => a.rank - b.rank);
}

export function createSearch(passages: readonly Passage[], language: Language): (query: string) => Result[] {
  const index = new MiniSearch({
    fields: ['name', 'heading', 'page', 'text'],
    tokenize: (text) => wholeTerms(text).flatMap((term) => [...new Set([term, ...partsOf(term)])]),
    processTerm: singular,
    searchOptions: {
      boost: { name: 3 },
      // A short row, or the reference, would otherwise always beat the section that explains its subject.
      boostDocument: (id: number) => (isListing(passages[id] as Passage) ? 0.6 : 1),
      prefix: true,
      combineWith: 'AND',
    },
  });
  index.addAll(passages.map((passage, id) => ({ ...passage, id })));

  function find(query: string): readonly SearchResult[] {
    for (const options of [...attempts, inTitles(query)]) {
      const found = index.search(query, options);
      if (found.length > 0) return found;
    }
    return [];
  }

  return (query) => {
    const sections = new Map<string, Result>();
    const found = find(withoutFiller(query));
    for (const { passage, terms } of ranked(found, passages, query, language)) {
      const { href, kind, page, heading, text } = passage;
      const section = `${href.split('#')[0]} ${kind === 'manual' ? heading : page}`;
      if (sections.has(section)) continue;
      const pattern = patternOf([...terms, ...wordsIn(query).filter((word) => pairsOf(word).length > 1)]);
      const title = heading ? `${page} › ${heading}` : page;
      sections.set(section, { href, kind, title: title.split(pattern), excerpt: excerptOf(text, pattern) });
      if (sections.size === MOST_RESULTS) break;
    }
    return [...sections.values()];
  };
}

function patternOf(terms: readonly string[]): RegExp {
  const choices = terms.toSorted((a, b) => b.length - a.length).map((term) => term.replaceAll('.', '\\.'));
  return new RegExp(
    `(${choices.map((term) => (/^\w/.test(term) ? `(?<![a-z])${term}(?:s\\b)?` : term)).join('|')})`,
    'i',
  );
}

function excerptOf(text: string, pattern: RegExp): Marked {
  const [longest = ''] = text
    .split(pattern)
    .filter((_, at) => at % 2)
    .toSorted((a, b) => b.length - a.length);
  const match = text.indexOf(longest);
  const start = match > BEFORE_MATCH ? text.lastIndexOf(' ', match - BEFORE_MATCH) + 1 : 0;
  const end = text.indexOf(' ', Math.max(match, start + EXCERPT));
  return `${start > 0 ? '… ' : ''}${end < 0 ? text.slice(start) : `${text.slice(start, end)} …`}`.split(
    pattern,
  );
}
