// Lessons, examples and languages are imported one by one. Each list has all that its folder has.
import { globSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { builtInLessons } from './lessons/builtIn.ts';
import { languageCodes } from './runs/languages.ts';
import { exampleNames } from './figures/gallery/examples.ts';
import { startTexts } from './figures/page/player/startTexts.ts';

const namesIn = (folder: string) => new Set(globSync(`${folder}/*.md`).map((file) => basename(file, '.md')));

test.each(languageCodes)('every lesson and every example in %s is listed', (language) => {
  expect(new Set(builtInLessons(language).keys())).toEqual(namesIn(`src/lessons/${language}`));
  expect(new Set([...exampleNames, 'README'])).toEqual(namesIn(`src/figures/gallery/${language}`));
});

test('every language has the texts with which a page starts', () => {
  expect(startTexts.map(({ language }) => language)).toEqual(languageCodes);
});
