// The lazy loader of lessons, for code that may find one in a URL, a link or a file. An embedded figure has
// no lessons, and leaves the loader null.
// Boundary: src/lessons/page implements the interface, and main.tsx sets the loader.
import type { Query } from '../../../runs/urls/query.ts';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import type { LessonPlace, Opening } from '../../store/index.ts';

interface LessonsModule {
  /**
   * Returns the run with which the URL's lesson step begins, or null if there is none. `link` is the hash
   * without its #.
   */
  begin(query: Query, link: string): Promise<Opening | ShareRefusal | null>;
  /** Goes to the lesson step that another URL names. Returns false if it names none. */
  follow(query: Query, link: string): Promise<boolean>;
  /** Opens the text of a lesson file. Returns why it was refused, or null. */
  open(text: string): Promise<ShareRefusal | null>;
  /** Returns all words of a lesson, to tell which passwords are its own. */
  textOf(place: LessonPlace): Promise<string>;
}

export const lessonLoader: { load: (() => Promise<LessonsModule>) | null } = { load: null };
