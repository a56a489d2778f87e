// Every lesson is lived through: what is asked happens, and goals can be reached. Its translation does the same.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { bundled } from '../../scripts/run-ts.mjs';
import { describeMistake, isMistake } from '../runs/transcript';
import type * as Checks from './check';
import type { Lesson } from './lesson';
import { parseLesson } from './parse';

const SEEDS = 40;

/** From a bundle, in which these thousands of runs take two thirds of the time: vitest looks up what is imported at each use. */
let checkLesson: typeof Checks.checkLesson;
beforeAll(async () => {
  const { href } = pathToFileURL(await bundled('src/lessons/check.ts'));
  ({ checkLesson } = (await import(/* @vite-ignore */ href)) as typeof Checks);
}, 60_000);

const filesIn = (language: string): readonly string[] =>
  readdirSync(join(import.meta.dirname, language)).filter((file) => file.endsWith('.md'));

function read(language: string, file: string): Lesson {
  const lesson = parseLesson(readFileSync(join(import.meta.dirname, language, file), 'utf8'));
  if (isMistake(lesson)) throw new Error(`${language}/${file}: ${describeMistake(lesson)}`);
  return lesson;
}

/** What happens in a lesson, without its words. */
const happenings = ({ minutes, parts }: Lesson): object => ({
  minutes,
  parts: parts.map(({ world, steps }) => ({
    world: world.lines,
    steps: steps.map(({ question, does, challenge }) => ({
      answers: question?.answers.map(({ isRight, fact }) => ({ isRight, fact: fact?.fact })),
      does: does?.lines,
      goal: challenge?.goal.map(({ fact }) => fact),
      hints: challenge?.hints.length,
      solution: challenge?.solution.lines,
    })),
  })),
});

test.for(filesIn('en'))('%s holds under 40 seeds', { timeout: 120_000 }, (file) => {
  const lesson = read('en', file);
  for (let seed = 1; seed <= SEEDS; seed++) expect(checkLesson(lesson, seed)).toEqual([]);
});

test('each lesson exists in each language', () => {
  expect(filesIn('ko')).toEqual(filesIn('en'));
});

test.for(filesIn('ko'))('%s does the same in Korean', (file) => {
  expect(happenings(read('ko', file))).toEqual(happenings(read('en', file)));
});
