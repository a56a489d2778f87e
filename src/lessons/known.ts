// The built-in lessons by their names, which are those of their files.
import type { Language } from '../runs/share/languages';
import { describeMistake, isMistake } from '../runs/transcript';
import type { Lesson } from './lesson';
import { lessonNames } from './order';
import { parseLesson } from './parse';
import { rubricOf } from './rubric';
import type { Rubric } from './rubric';
import recorded from './versions.jsonl?raw';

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

export const recordedVersions = recorded
  .split(/\r?\n/)
  .filter((line) => line !== '')
  .map((line) => JSON.parse(line) as Rubric & { readonly lesson: string });

/** The recorded versions of a built-in lesson, oldest first, and then the lesson as it is today. None for another name. */
export function versionsOf(name: string): readonly Rubric[] {
  const today = builtInLessons('en').get(name);
  return [...recordedVersions.filter(({ lesson }) => lesson === name), ...(today ? [rubricOf(today)] : [])];
}
