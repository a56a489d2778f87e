// Searches the passages of the manual with MiniSearch, and cuts an excerpt for each result. Pure.
import MiniSearch from 'minisearch';
import type { SearchOptions, SearchResult } from 'minisearch';

/** The text under a heading, or a row of a table. */
export interface Passage {
  /** From the root of the site. */
  readonly href: string;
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
  readonly title: Marked;
  readonly excerpt: Marked;
}

const MOST_RESULTS = 20;
const [BEFORE_MATCH, EXCERPT] = [40, 160];

/** A word may be an option or a setting, such as `--seed` or `cluster-node-timeout`. */
const WORD = /[가-힣]+|(?:--)?[a-z\d]+(?:[-_.][a-z\d]+)*/g;

/** What makes a question of a few keywords. */
const FILLER = /(?<!\S)(?:an?|the|i|my|it|is|are|do|does|can|how|what|why|where|there|to|of|in)(?!\S)/gi;

const wordsIn = (text: string): string[] => text.normalize().toLowerCase().match(WORD) ?? [];

/** Korean joins particles and nouns without a space, so its terms are pairs of syllables. */
const pairsOf = (word: string): string[] =>
  /^[가-힣]{3}/.test(word)
    ? Array.from({ length: word.length - 1 }, (_, at) => word.slice(at, at + 2))
    : [word];

const wholeTerms = (text: string): string[] => wordsIn(text).flatMap(pairsOf);
const partsOf = (term: string): string[] => term.split(/[-_.]/).filter(Boolean);
const partTerms = (text: string): string[] => wholeTerms(text).flatMap(partsOf);

/** From strict to lenient. The first one that finds anything counts. */
const attempts: readonly SearchOptions[] = [
  { tokenize: wholeTerms },
  { tokenize: partTerms },
  { tokenize: wholeTerms, fuzzy: (term) => term.length > 3 && 0.25, maxFuzzy: 2 },
];

export function createSearch(passages: readonly Passage[]): (query: string) => Result[] {
  const index = new MiniSearch({
    fields: ['name', 'heading', 'page', 'text'],
    tokenize: (text) => wholeTerms(text).flatMap((term) => [...new Set([term, ...partsOf(term)])]),
    searchOptions: {
      boost: { name: 3 },
      // A short row, or the reference, would otherwise always beat the section that explains its subject.
      boostDocument: (id: number) => (/#row:|\/reference\//.test(passages[id]?.href ?? '') ? 0.6 : 1),
      prefix: true,
      combineWith: 'AND',
    },
  });
  index.addAll(passages.map((passage, id) => ({ ...passage, id })));

  function find(query: string) {
    for (const options of attempts) {
      const found = index.search(query, options);
      if (found.length > 0) return found;
    }
    // No passage has all the words.
    return index.search(query, { tokenize: partTerms, combineWith: 'OR', prefix: (term) => term.length > 3 });
  }

  return (query) => {
    const sections = new Map<string, Result>();
    const phrase = ` ${wordsIn(query).join(' ')} `;
    const hasPhrase = ({ id }: SearchResult): boolean =>
      /\S \S/.test(phrase) && ` ${wordsIn(passages[id as number]?.text ?? '').join(' ')} `.includes(phrase);
    const found = find(query.replaceAll(FILLER, '').trim() || query);
    for (const { id, terms } of [...found.filter(hasPhrase), ...found.filter((one) => !hasPhrase(one))]) {
      const { href, page, heading, text } = passages[id as number] as Passage;
      const section = `${href.split('#')[0]} ${heading}`;
      if (sections.has(section)) continue;
      const pattern = patternOf([...terms, ...wordsIn(query).filter((word) => pairsOf(word).length > 1)]);
      const title = heading ? `${page} › ${heading}` : page;
      sections.set(section, { href, title: title.split(pattern), excerpt: excerptOf(text, pattern) });
      if (sections.size === MOST_RESULTS) break;
    }
    return [...sections.values()];
  };
}

function patternOf(terms: readonly string[]): RegExp {
  const choices = terms.toSorted((a, b) => b.length - a.length).map((term) => term.replaceAll('.', '\\.'));
  return new RegExp(
    `(${choices.map((term) => (/^\w/.test(term) ? `(?<![a-z])${term}` : term)).join('|')})`,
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
