// The built-in lessons by their names, which are those of their files.
import type { Language } from '../runs/share/languages';
import { describeMistake, isMistake } from '../runs/transcript';
import type { Lesson } from './lesson';
import { lessonNames } from './order';
import { parseLesson } from './parse';

const texts = import.meta.glob<string>('./*/*.md', { query: '?raw', import: 'default', eager: true });
const parsed = new Map<Language, ReadonlyMap<string, Lesson>>();

function read(file: string): Lesson {
  const text = texts[`./${file}`];
  if (text === undefined) throw new Error(`src/lessons/${file} is missing`);
  const lesson = parseLesson(text);
  if (isMistake(lesson)) throw new Error(`src/lessons/${file}: ${describeMistake(lesson)}`);
  return lesson;
}

/** In the order of the course. */
export function builtInLessons(language: Language): ReadonlyMap<string, Lesson> {
  const lessons =
    parsed.get(language) ?? new Map(lessonNames.map((name) => [name, read(`${language}/${name}.md`)]));
  parsed.set(language, lessons);
  return lessons;
}
