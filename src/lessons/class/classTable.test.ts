// The columns of a class's table, and the name in a row.
import { expect, test } from 'vitest';
import { classTexts as texts } from '../../i18n/en/class.ts';
import type { Remark } from './marks.ts';
import type { Row } from './verdict.ts';
import { cellsOf, fixedColumns, linesOf, tableOf } from './classTable.ts';

const rowOf = (lesson: string, number: number, remarks: readonly Remark[] = []): Row => ({
  row: number,
  beside: '',
  link: '',
  line: number,
  number,
  verdict: {
    kind: 'judged',
    lesson,
    version: 1,
    part: 1,
    seed: number,
    reached: true,
    goal: 'reached',
    predictions: [],
    answers: [],
    solutionSeen: false,
    actions: 1,
    remarks,
  },
});

const linesFor = (...lessons: string[]) =>
  linesOf(
    lessons.map((lesson, i) =>
      rowOf(lesson, i + 1, i > 0 ? [{ kind: 'otherTask' }, { kind: 'again', row: 1 }] : []),
    ),
    texts,
    [],
    ({ lesson }) => lesson,
  );

test('the lesson has a column only where the links have several, and never among the fixed ones', () => {
  const mixed = linesFor('lost', 'slots');
  expect(tableOf(mixed, texts).map((cells) => cells[2])).toEqual(['Lesson', 'lost', 'slots']);
  expect(tableOf(linesFor('lost', 'lost'), texts)[0]).not.toContain('Lesson');
  expect(tableOf(mixed, texts, fixedColumns)[0]).not.toContain('Lesson');
});

test('a link of a second lesson is not remarked on', () => {
  expect(linesFor('lost', 'slots')[1]?.remarks).toBe('');
  expect(linesFor('lost', 'lost')[1]?.remarks).toMatch(/another lesson or part.*another link of the student/);
});

test('a link without a name gets the one that the list has for its number, and says so', () => {
  expect(cellsOf(rowOf('lost', 12), texts, [{ name: 'Ada Lovelace', number: 12 }])).toMatchObject({
    beside: 'Ada Lovelace',
    remarks: 'name from your list, by the number',
  });
});
