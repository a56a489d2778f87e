// The markers of a tour, and the form of the built-in one. tour.long.test.ts checks what it says.
import { expect, test } from 'vitest';
import { languageCodes } from '../runs/languages.ts';
import { parseQuery } from '../runs/urls/query.ts';
import { builtInLessons } from './builtIn.ts';
import { versionsOf } from './versions.ts';
import { parseBlocks, parseLines, plainText } from './format/markdown.ts';
import { markupReader, preparedParser } from './format/markup.ts';
import { parseLesson } from './format/parse.ts';
import { stepsIn } from './rubric.ts';
import { tableIn } from './format/table.ts';
import { markdownIn, prepareMarkup, tourIn } from './tour.ts';

const lesson = (...lines: readonly string[]) =>
  parseLesson(['# Mine (1 minute)', '```world', 'standalone', '```', ...lines].join('\n'));

test('style: tour makes a tour, and view: card a card', () => {
  expect(lesson('style: tour', 'One.', '---', 'view: card', 'Two.')).toMatchObject({
    isTour: true,
    parts: [{ steps: [{ text: ['One.'] }, { text: ['Two.'], isCard: true }] }],
  });
  expect(lesson('style: bold')).not.toHaveProperty('isTour');
});

test('view: shards holds until its part ends, and before the first world for each part', () => {
  const views = (...lines: readonly string[]) => {
    const read = parseLesson(['# Mine (1 minute)', ...lines].join('\n'));
    return 'parts' in read && read.parts.flatMap(({ steps }) => steps.map(({ view }) => view === 'shards'));
  };
  const steps = (view: string) => [
    '```world',
    'cluster',
    '```',
    'A',
    '---',
    view,
    'B',
    '---',
    'C',
    '## D',
    'E',
  ];
  expect(views(...steps('view: shards'))).toEqual([false, true, true, false]);
  expect(views('view: shards', ...steps('view: ring'))).toEqual([true, false, false, true]);
});

test('a tour with a question is refused', () => {
  expect(lesson('style: tour', '? Why?', '- * So')).toMatchObject({
    message: 'a tour has no questions and no tasks',
  });
});

test('a table needs its rule', () => {
  expect(tableIn('| a | b |\n|---|:-:|\n| 1 | |')).toEqual({ head: ['a', 'b'], rows: [['1', '']] });
  expect(tableIn('| a | b |\n| 1 | 2 |')).toBeNull();
});

test('?tour names the lesson, unless the address names another', () => {
  expect(['?tour', '?tour&lesson=lost'].map((each) => parseQuery(each).lesson)).toEqual(['tour', 'lost']);
});

test('each step of the first version still has its name', () => {
  const versions = versionsOf('tour').map((each) => stepsIn(each).map(({ name }) => name));
  expect(versions.at(-1)).toEqual(versions[0]);
});

test.for(languageCodes)('the tour has at most 22 steps, of two sentences each, in %s', (language) => {
  const { parts = [] } = builtInLessons(language).get('tour') ?? {};
  const steps = parts.flatMap((part) => part.steps);
  expect(steps.length).toBeLessThanOrEqual(22);
  for (const { name, text } of steps)
    expect(plainText(text.join('\n\n')).match(/[.?](?: |$)/g)?.length, `${name}`).toBeLessThanOrEqual(2);
});

test.for(languageCodes)('the prepared markup of the tour is what the parser makes, in %s', (language) => {
  const prepared = markupReader(preparedParser(prepareMarkup()));
  const tour = tourIn(language);
  const texts = markdownIn(tour);
  const lines = texts.filter((text) => !text.includes('\n'));
  expect(texts.some((text) => text.includes('**'))).toBe(true);
  expect(prepared.parseBlocks(texts)).toEqual(texts.flatMap((text) => parseBlocks([text], tour)));
  expect(prepared.parseLines(lines)).toEqual(lines.flatMap((text) => parseLines([text], tour)));
});
