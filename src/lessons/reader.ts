// Parses each file of a built-in lesson once, when it is first asked for. A mistake in one is a bug, so it throws.
import type { Language } from '../runs/languages.ts';
import { describeMistake, isMistake } from '../runs/transcript/index.ts';
import type { Lesson } from './lesson.ts';
import { parseLesson } from './format/parse.ts';

/** A function that returns a parsed lesson by its name. */
export type LessonReader = (name: string) => Lesson;

/** Returns the reader of a language, whose `texts` are by name. */
export function lessonReader(language: Language, texts: Readonly<Record<string, string>>): LessonReader {
  const parsed = new Map<string, Lesson>();
  return (name) => {
    const text = texts[name];
    if (text === undefined) throw new Error(`src/lessons/${language}/index.ts does not list ${name}.md`);
    const lesson = parsed.get(name) ?? parseLesson(text);
    if (isMistake(lesson)) throw new Error(`src/lessons/${language}/${name}.md: ${describeMistake(lesson)}`);
    parsed.set(name, lesson);
    return lesson;
  };
}
