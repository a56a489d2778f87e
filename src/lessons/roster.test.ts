// A teacher's list of students, as it is typed or copied from a spreadsheet, and the rows that belong to them.
import { expect, test } from 'vitest';
import { seededShare } from '../engine';
import { readTask } from './handedIn';
import { ownLessonsIn } from './ownLessons';
import { matchOf, missingIn, readStudents } from './roster';

test.each([
  ['1 Ada King\n2. Grace\n\nLin', '1 Ada King|2 Grace|null Lin'],
  ['No.\tName\r\n1\tKing, Ada\r\n2\tGrace', '1 King, Ada|2 Grace'],
  ['sep=,\nClass B\nNumber,Name,Remarks\n1.0,Ada,', '1 Ada'],
  ['"Ada";12', '12 Ada'],
  ['번호,이름\n１번 김민수', '1 김민수'],
  ['Ada, Grace; Lin', 'null Ada|null Grace|null Lin'],
  ['1 20261234 Ada', 'null 1 20261234 Ada'],
  ['1,Ada,ada7@school.example\n2,Grace,', '1 Ada|2 Grace'],
])('%j', (text, students) => {
  expect(
    readStudents(text)
      .map(({ name, number }) => `${number} ${name}`)
      .join('|'),
  ).toBe(students);
});

const students = readStudents('1 Ada\n2 Ada King\n3 김민수\n4 김민수\n5 Lin');

test.each<[beside: string, number: number | null, found: string]>([
  ['KING, ada, 10:32', null, 'found 2'],
  ['Adam', null, 'none'],
  ['3반김민수'.normalize('NFD'), 4, 'found 4'],
  ['김민수', null, 'several'],
  ['Lin, for Ada', null, 'several'],
  ['Lin', 1, 'mixed 5'],
  ['', 5, 'found 5'],
])('%s with number %s: %s', (beside, number, found) => {
  const match = matchOf({ beside, number }, students);
  expect('student' in match ? `${match.kind} ${match.student.number}` : match.kind).toBe(found);
});

test('missing numbers are ranges, however many were given out', () => {
  const rows = [2, 2, 5].map((number) => ({ beside: '', number }));
  expect(missingIn(rows, { numbers: { first: 1, last: 1e9 } }).numbers.map(Object.values)).toEqual([
    [1, 1],
    [3, 4],
    [6, 1e9],
  ]);
});

test('no scraps make the readers of names, lessons and links throw', async () => {
  const scraps = [
    'Ada',
    '12',
    ' ',
    '\n',
    ',',
    '"',
    '번',
    '#l1:',
    '5.abcde',
    '%3a',
    '&no=',
    '&left=',
    '\ud800',
    '# ',
  ];
  for (let seed = 0; seed < 300; seed++) {
    const text = Array.from(
      { length: 12 },
      (_, i) => scraps[Math.floor(seededShare(seed, i) * scraps.length)],
    ).join('');
    for (const { name } of readStudents(text)) expect(name).not.toBe('');
    expect(readTask(`handed=own.1&${text}`)?.number ?? 0).toBeGreaterThanOrEqual(0);
    expect(await ownLessonsIn(text)).toBeDefined();
  }
});
