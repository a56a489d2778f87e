// The built-in lessons by their names, which are those of their files.
import type { Language } from '../runs/languages.ts';
import { readLesson as en } from './en/index.ts';
import { readLesson as ko } from './ko/index.ts';
import type { Lesson } from './lesson.ts';
import { lessonNames } from '../runs/scenarios/lessonOrder.ts';

export const builtInLesson = (language: Language, name: string): Lesson => ({ en, ko })[language](name);

/** Returns all built-in lessons by name, in the order of the course. */
export const builtInLessons = (language: Language): ReadonlyMap<string, Lesson> =>
  new Map(lessonNames.map((name) => [name, builtInLesson(language, name)]));
