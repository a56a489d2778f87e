// Where a picture that is held should rest: after the news of a promotion or a write has arrived. Pure.
import type { Note } from '../../engine';
import { isAction } from '../../engine/actions/notes';

/** The µs within which other nodes hear of a promotion, and clients try again. */
export const NEWS_US = 110_000;

const results: ReadonlySet<Note['type']> = new Set([
  'promoted',
  'becameMaster',
  '+switch-master',
  'slotsTakenOver',
  'reply',
] as const);

/**
 * Returns the instant at which to pause: a little after `at` if a promotion or a reply happens exactly then,
 * or else `at`. It stays before `others`, the actions and marks of the run.
 */
export function restAfter(
  at: number,
  notes: readonly Note[],
  others: readonly { readonly at: number }[],
): number {
  const result = notes.findLast((note) => note.at === at && results.has(note.type));
  if (!result || notes.some((note) => note.at === at && note.n > result.n && isAction(note))) return at;
  return Math.min(at + NEWS_US, ...others.flatMap((other) => (other.at > at ? other.at - 1 : [])));
}
