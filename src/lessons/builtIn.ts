// The built-in lessons by their names, which are those of their files.
import type { Language } from '../runs/share/languages';
import type { Lesson } from './lesson';
import { lessonNames } from './order';
import { lessonReader } from './reader';

export const builtInLesson = lessonReader(
  import.meta.glob('./*/*.md', { query: '?raw', import: 'default', eager: true }),
);

/** Returns all built-in lessons by name, in the order of the course. */
export const builtInLessons = (language: Language): ReadonlyMap<string, Lesson> =>
  new Map(lessonNames.map((name) => [name, builtInLesson(language, name)]));
