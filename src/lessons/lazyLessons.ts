// Loads the built-in lessons for a page, one language at a time. builtIn.ts has all languages, for Node.
import type { Language } from '../runs/languages.ts';
import type { Lesson } from './lesson.ts';
import { lessonNames } from '../runs/scenarios/lessonOrder.ts';
import type { LessonReader } from './reader.ts';

const importers: Readonly<Record<Language, () => Promise<{ readonly readLesson: LessonReader }>>> = {
  en: () => import('./en/index.ts'),
  ko: () => import('./ko/index.ts'),
};
const readers = new Map<Language, LessonReader>();

export async function loadLessons(language: Language): Promise<void> {
  readers.set(language, (await importers[language]()).readLesson);
}

/** Returns a built-in lesson. Throws unless `loadLessons` has loaded its language. */
export function loadedLesson(language: Language, name: string): Lesson {
  const readLesson = readers.get(language);
  if (!readLesson) throw new Error(`the lessons are not loaded in ${language}`);
  return readLesson(name);
}

/** Returns all built-in lessons by name, in the order of the course. */
export const loadedLessons = (language: Language): ReadonlyMap<string, Lesson> =>
  new Map(lessonNames.map((name) => [name, loadedLesson(language, name)]));
