// Defines a note's place in the story: which chapter it goes into, and whether it may start that chapter.
import type { DraftChapter, NoteChapterType } from './chapter';

export interface ChapterPlace {
  readonly type: NoteChapterType;
  readonly about: string;
  /**
   * How the note enters: `joins` needs an open chapter, `begins` always makes a new one, and `opens` makes
   * one only if none is open.
   */
  readonly how: 'joins' | 'opens' | 'begins';
  /** What the chapter is about from this note on. */
  readonly renames?: string;
}

/** The possible chapters of a note. It goes into the first that accepts it. */
export type PlaceCandidates = ChapterPlace | null | readonly (ChapterPlace | null)[];

export const opens = (type: NoteChapterType, about = ''): ChapterPlace => ({ type, about, how: 'opens' });
export const joins = (type: NoteChapterType, about = ''): ChapterPlace => ({ type, about, how: 'joins' });
export const begins = (type: NoteChapterType, about = ''): ChapterPlace => ({ type, about, how: 'begins' });
export const joinsChapter = (chapter: DraftChapter | undefined): ChapterPlace | null =>
  chapter ? joins(chapter.type, chapter.about) : null;
