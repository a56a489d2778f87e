// Finds the topic of the catalogue that a question is about. A question in a person's own words rarely fits
// one passage, so all lessons, scenarios and glossary terms of a topic are searched as one text. Pure.
import type { SearchResult } from 'minisearch';
import type { TopicName } from '../../runs/scenarios/topics.ts';
import { VARIANT_WEIGHT, createIndex, searchWord, splitKoreanCompound } from '../../search/matching.ts';

/** What this search reads of a passage. */
interface TopicPassage {
  readonly kind: string;
  readonly heading: string;
  readonly name: string;
  readonly text: string;
  readonly synonyms?: readonly string[];
  readonly topic?: TopicName;
}

/** How much a match counts in the titles of a topic's lessons, in its other titles, and in its texts. */
const fieldWeights = { name: 3, synonyms: 1.5, text: 1 };

/** The smallest share of a question's words that its topic must contain. */
const MIN_SHARE_OF_WORDS = 0.5;

const titlesOf = (passages: readonly TopicPassage[]): string =>
  passages.flatMap(({ name, synonyms = [] }) => [name, ...synonyms]).join(' ');

const isLessonTitle = ({ kind, heading }: TopicPassage): boolean => kind === 'lesson' && heading === '';

const joinPassages = (passages: readonly TopicPassage[]): Record<keyof typeof fieldWeights, string> => ({
  name: titlesOf(passages.filter(isLessonTitle)),
  synonyms: titlesOf(passages.filter((passage) => !isLessonTitle(passage))),
  text: passages.map(({ text }) => text).join(' '),
});

/**
 * Returns the score of one word in a topic. The root keeps a frequent word from outweighing all others.
 * MiniSearch's score grows with the square of the number of terms, and a long Korean word has several.
 */
const wordScore = ({ score, queryTerms, isVariant }: SearchResult): number =>
  (Math.sqrt(score) / queryTerms.length) * (isVariant ? VARIANT_WEIGHT : 1);

/** Indexes the topics, and returns a function that gives the best one for a question's keywords, or null. */
export function createTopicSearch(
  passages: readonly TopicPassage[],
): (keywords: readonly string[]) => TopicName | null {
  const names = [...new Set(passages.flatMap(({ topic }) => topic ?? []))];
  const texts = names.map((name) => joinPassages(passages.filter(({ topic }) => topic === name)));
  const index = createIndex(texts, fieldWeights);
  return (keywords) => {
    const words = keywords.flatMap((word) => splitKoreanCompound(index, word));
    const resultsByWord = words.map((word) => searchWord(index, word));
    const ranked = names.map((name, id) => {
      const scores = resultsByWord.map((results) =>
        Math.max(0, ...results.filter((result) => result.id === id).map(wordScore)),
      );
      const share = scores.filter((score) => score > 0).length / words.length;
      return { name, share, score: scores.reduce((sum, score) => sum + score, 0) };
    });
    const [best] = ranked.toSorted((a, b) => b.score - a.score);
    return best && best.share >= MIN_SHARE_OF_WORDS ? best.name : null;
  };
}
