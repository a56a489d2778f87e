// Every lesson holds under many seeds: right answers come true, and goals can be reached. lessons.test.ts compares the translations.
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { bundled } from '../../scripts/run-ts.mjs';
import type * as Checks from './check';
import { builtInLessons } from './known';

const SEEDS = 40;

/** From a bundle, in which these thousands of runs take two thirds of the time: vitest looks up what is imported at each use. */
let checkLesson: typeof Checks.checkLesson;
beforeAll(async () => {
  const { href } = pathToFileURL(await bundled('src/lessons/check.ts'));
  ({ checkLesson } = (await import(/* @vite-ignore */ href)) as typeof Checks);
}, 60_000);

test.for([...builtInLessons('en')])(`%s holds under ${SEEDS} seeds`, { timeout: 120_000 }, ([, lesson]) => {
  for (let seed = 1; seed <= SEEDS; seed++) expect(checkLesson(lesson, seed)).toEqual([]);
});
