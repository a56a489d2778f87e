// Where a picture that is held should rest: after the news of a promotion or a write has arrived. Pure.
import type { Note } from '../../engine';
import { isAction } from '../../engine/actions/notes';

/** Other nodes have heard within this time, and clients have tried again, µs. */
export const NEWS_US = 110_000;

const results: ReadonlySet<Note['type']> = new Set([
  'promoted',
  'becameMaster',
  '+switch-master',
  'slotsTakenOver',
  'reply',
] as const);

/** `others` are the actions and marks of the run, none of which is passed. Without such a note in that very instant, it stays exact. */
export function restAfter(
  at: number,
  notes: readonly Note[],
  others: readonly { readonly at: number }[],
): number {
  const result = notes.findLast((note) => note.at === at && results.has(note.type));
  if (!result || notes.some((note) => note.at === at && note.n > result.n && isAction(note))) return at;
  return Math.min(at + NEWS_US, ...others.flatMap((other) => (other.at > at ? other.at - 1 : [])));
}
