// The subject of words that an author has written: the headline of a lesson or a figure, or a question. Pure.
import type { Subject } from '../subject';
import type { Known } from '../../state/facts';
import { about } from './shared';

/** The servers and sentinels that the text names come first, in its order. `news` is what goes on meanwhile. */
export function authoredSubject(text: string, { nodes, sentinels }: Known, news: Subject): Subject {
  const all = new Set([...nodes, ...sentinels].map(({ name }) => name));
  const named = (text.match(/\w+(?:[-.:]\w+)*/g) ?? []).filter((word) => all.has(word));
  return named.length > 0 ? { ...news, ...about(named, news.nodes) } : news;
}
