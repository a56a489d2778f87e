// Hides the redirects with which a run begins. Pure.
import type { Chapter } from './index.ts';

/**
 * Drops the leading chapters in which a background client only fills its empty slot table. They mean nothing
 * to a reader who has not acted yet.
 */
export function withoutFirstRedirects(chapters: readonly Chapter[]): readonly Chapter[] {
  const first = chapters.findIndex(
    ({ summary, notes }) => summary.type !== 'redirected' || notes[0]?.causes.length !== 0,
  );
  return first < 0 ? [] : chapters.slice(first);
}
