// Replaced writes make no note, so they are told in the chapter that led to their end. Pure.
import type { Dropped } from '../../engine';
import type { Chapter } from './chapter';

export type { Dropped };

/** The chapter with that note, or else the last one that began before it. */
const chapterOf = ({ note }: Dropped, chapters: readonly Chapter[]): Chapter | undefined =>
  chapters.find(({ notes }) => notes.some(({ n }) => n === note)) ??
  chapters.findLast(({ notes: [first] }) => first !== undefined && first.n < note);

/** By the key of the chapter. */
export function droppedIn(
  chapters: readonly Chapter[],
  dropped: readonly Dropped[],
): ReadonlyMap<string, readonly Dropped[]> {
  const told = new Map<string, readonly Dropped[]>();
  for (const each of dropped) {
    const key = chapterOf(each, chapters)?.key;
    if (key !== undefined) told.set(key, [...(told.get(key) ?? []), each]);
  }
  return told;
}
