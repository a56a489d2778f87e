// A level in a lesson's text, and what its author is told about a wrong one.
import { expect, test } from 'vitest';
import { isMistake } from '../../runs/transcript/index.ts';
import { checkLevels } from '../play/checkLevels.ts';
import { rubricOf, stepsIn } from '../rubric.ts';
import text from '../testdata/own-level.txt?raw';
import { parseLesson } from './parse.ts';

const GOAL = 'crash lost = 0, servers <= 1';

function lessonOf(written: string) {
  const lesson = parseLesson(written);
  if (isMistake(lesson)) throw new Error(lesson.message);
  return lesson;
}

test('a level has its rows, limits, hints and explanation', () => {
  const written = text
    .replace('faults: crash', 'faults: rush, crash')
    .replace(GOAL, 'rush failed<=1,500, servers ≤ 2');
  const lesson = lessonOf(written);
  expect(lesson.parts[1]?.steps[0]).toMatchObject({
    text: ['Lose nothing in a crash.'],
    because: ['The file has every order.'],
    level: {
      goal: [
        { fault: 'rush', count: 'failed', max: 1500 },
        { fault: null, count: 'servers', max: 2 },
      ],
      hints: ['Think of a diary.'],
    },
  });
  expect(stepsIn(rubricOf(lesson))[1]).toEqual({
    name: null,
    faults: ['crash', 'rush'],
    goal: ['rush failed <= 1,500', 'servers ≤ 2'],
  });
});

test('a sentence that begins with the marker stays text', () => {
  const lesson = lessonOf(text.replace('Redis keeps', 'faults: Redis keeps'));
  expect(lesson.parts[0]?.steps[0]?.text).toEqual(['faults: Redis keeps its data in memory.']);
});

test.for([
  ['faults: crash', 'faults: crash, fire', 13, 16, 'expected crash, power, split or rush, not fire'],
  ['faults: crash', '', 18, 1, 'expected the faults above the goal'],
  [GOAL, 'servers <= 1, power lost = 0', 18, 15, 'expected servers, or a fault of this level: crash'],
  [GOAL, 'crash gone = 0', 18, 7, 'expected failed, lost or doubled'],
  [GOAL, 'crash lost < 5', 18, 12, 'expected <= or = 0'],
  [GOAL, 'crash lost <= few', 18, 15, 'expected a whole number'],
  [GOAL, 'crash lost <=', 18, 14, 'expected a whole number'],
  [GOAL, 'crash lost = 0 servers <= 1', 18, 16, 'expected a comma'],
  [GOAL, '', 9, 1, 'expected a goal below the faults'],
  ['```solution\nstandalone appendonly=yes\n```', '', 9, 1, 'a level needs a solution'],
  ['appendonly=yes', 'appendonly=yes\nkill n1', 23, 1, 'only a first line and server lines'],
  ['seed=3', 'seed=3\nrun for=1s', 5, 1, 'only a first line and server lines'],
  ['standalone appendonly=yes', 'lab', 22, 1, 'expected a design'],
  ['hint:', 'chips: `ROLE`\nhint:', 9, 1, 'a level has only text'],
  [
    'every order.',
    'every order.\n---\n```goal\nn1 dead\n```\n```solution\nkill n1\n```',
    27,
    1,
    'no other task',
  ],
] as const)('%j as %j is a mistake', ([right, wrong, line, column, message]) => {
  expect(parseLesson(text.replace(right, wrong))).toEqual({
    line,
    column,
    message: expect.stringContaining(message),
  });
});

test.for([
  ['', '', []],
  ['appendonly=yes', 'appendonly=no', ['18:1 the solution does not reach crash lost = 0']],
  ['standalone appendonly=yes', 'replication', ['18:17 the solution does not reach servers <= 1']],
  ['appendonly=yes', 'min-replicas-to-write=1', ['22:1 in the solution, orders fail before any fault']],
  ['save=""', 'appendonly=yes', ['4:1 the goal is reached before anything has been done']],
] as const)('the check of a level with %j as %j', ([right, wrong, expected]) => {
  const found = checkLevels(lessonOf(text.replace(right, wrong)));
  expect(found.map(({ line, column, message }) => `${line}:${column} ${message}`)).toEqual(expected);
});
