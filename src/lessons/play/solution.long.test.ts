// A shown solution is done as it is written: its lines are typed in a shell, and its buttons pressed.
import { expect, test } from 'vitest';
import { create } from '../../engine/index.ts';
import type { Instant } from '../../engine/index.ts';
import { isMistake, printTimed, runTranscript } from '../../runs/transcript/index.ts';
import { checkLesson } from './check.ts';
import { SHOP } from '../../runs/scenarios/lessonOrder.ts';
import { builtInLessons } from '../builtIn.ts';
import type { Lesson } from '../lesson.ts';
import { isMissedForGood } from './missed.ts';
import { parseFact } from '../format/facts.ts';
import { puzzleOf } from '../format/puzzle.ts';
import { lessonFor, rotate } from './rotate.ts';
import { beginnings } from './beginnings.ts';
import { scriptOf } from './script.ts';
import { lengthsFrom, movesOf, withIds } from './solution.ts';
import type { Move } from './solution.ts';

/** A puzzle and a level have no terminal, and a tour has no task. */
const lessons = new Map(
  [...builtInLessons('en')].filter(([name, lesson]) => !puzzleOf(lesson) && !lesson.isTour && name !== SHOP),
);

function taskOf({ parts }: Lesson) {
  const part = parts.at(-1);
  const step = part?.steps.at(-1);
  if (!part || !step?.challenge) throw new Error('it does not end with a task');
  return { part, step, challenge: step.challenge };
}

function shownSolution(lesson: Lesson, seed: number): readonly Move[] {
  const { part, step } = taskOf(lesson);
  const script = scriptOf(part, { steps: part.steps.length, solved: true, seed });
  const done = isMistake(script) ? script : runTranscript(script);
  if (isMistake(done)) throw new Error(done.message);
  const { nodes, sentinels } = create(done.triple.config, seed).survey();
  const lengths = lengthsFrom(done.instants, beginnings(part).at(-1) ?? 0);
  return movesOf(part, step, lengths, [...nodes, ...sentinels]);
}

/** A student needs a second for each line, and waits until `sleep` is over. */
function asStudent(move: Move): readonly string[] {
  if (move.type === 'await') return ['run until=promoted within=60s'];
  if (move.type === 'wait') return [`run for=${move.seconds}s`];
  if (move.type === 'slide') return [`workload rate=${move.rate}`, 'run for=1s'];
  if (move.type === 'press')
    return [
      ...move.actions.map((action) => printTimed({ at: 0 as Instant, action }).replace(/^\S+ /, '')),
      'run for=1s',
    ];
  return move.lines.flatMap((line) => [
    `$ ${line}`,
    `run for=${1 + Number(/^sleep (\d+)/.exec(line)?.[1] ?? 0)}s`,
  ]);
}

test.for([...lessons].map(([name, lesson], i) => ({ name, lesson, seed: 20 + i })))(
  'the shown solution of $name reaches the goal, with the number $seed',
  ({ lesson: written, seed }) => {
    const { rotation: _, ...lesson } = lessonFor(written, seed);
    const { part, step, challenge } = taskOf(lesson);
    const lines = [...shownSolution(lesson, seed).flatMap(asStudent), 'run for=15s'];
    const typed = { ...step, challenge: { ...challenge, solution: { line: 1, lines } } };
    expect(
      checkLesson(
        { ...lesson, parts: [{ ...part, steps: part.steps.with(part.steps.length - 1, typed) }] },
        seed,
      ),
    ).toEqual([]);
  },
);

test('ids, addresses, quotes and waits are written for the shell', () => {
  const lesson = lessons.get('growing') as Lesson;
  const { part, challenge } = taskOf(lesson);
  const lines = [
    'node n1 CLUSTER SETSLOT 2780 NODE <n4>',
    'run for=1500ms',
    `client c1 SET "it's me" "김'$"`,
    'operator reshard n1 --cluster-to n4 answers=yes',
    'kill n1',
    'run for=1s',
  ];
  const servers = [
    { name: 'n1', address: '127.0.0.1:7000' },
    { name: 'n4', address: '10.0.0.4:7003' },
  ];
  const id = '$(redis-cli -h 10.0.0.4 -p 7003 CLUSTER MYID)';
  expect(
    movesOf(part, { challenge: { ...challenge, solution: { line: 1, lines } } }, [0, 1_500_000], servers),
  ).toEqual([
    {
      type: 'type',
      lines: [
        `redis-cli -p 7000 CLUSTER SETSLOT 2780 NODE ${id}`,
        'sleep 2',
        String.raw`redis-cli -c -p 7000 SET "it's me" '김'\''$'`,
        `redis-cli --cluster reshard 127.0.0.1:7000 --cluster-to ${id}`,
        'yes',
      ],
    },
    { type: 'press', label: null, actions: [{ type: 'kill', id: 'n1' }] },
  ]);
});

test('CLUSTER FAILOVER solves one lesson, and is a step of the upgrade', () => {
  const names = [...lessons].filter(([, lesson]) =>
    taskOf(lesson).challenge.solution.lines.some((line) => line.includes('CLUSTER FAILOVER')),
  );
  expect(names.map(([name]) => name)).toEqual(['failover', 'upgrade']);
});

test('neighbours in a class get different servers in a case, and the stored names stay', () => {
  const lesson = lessons.get('case-night') as Lesson;
  const faulty = [1, 2, 3, 4].map((seed) => taskOf(lessonFor(lesson, seed)).challenge.solution.lines[0]);
  expect(faulty.map((line) => line?.split(' ')[1])).toEqual(['n2', 'n3', 'n1', 'n2']);
  expect(lessonFor(lesson, null)).toEqual(lesson);
});

test('Korean particles follow the rotated name', () => {
  expect(rotate('n1과 n2가 n3으로, n1이다', [['n1', 'n2', 'n3']], 1)).toBe('n2와 n3이 n1로, n2이다');
});

test.for([
  ['lost = 0', 1, true],
  ['lost < 60', 59, false],
  ['lost < 60', 60, true],
  ['promoted = 1', 0, false],
  ['promoted = 1', 2, true],
  ['at-risk = 0', 5, false],
  ['masters = 1', 2, false],
  ['n1 keys = 0', 3, false],
] as const)('%s with %d is missed for good: %s', ([text, number, isMissed]) => {
  expect(isMissedForGood(parseFact(text), number)).toBe(isMissed);
});

test('the id of a dead server is written out, since the server cannot be asked', () => {
  const n4 = { name: 'n4', address: '127.0.0.1:7003', id: 'ab12' };
  expect(withIds('CLUSTER FORGET <n4>', [{ ...n4, process: 'dead' }])).toBe('CLUSTER FORGET ab12');
  expect(withIds('<n4>', [{ ...n4, process: 'up' }])).toBe('$(redis-cli -p 7003 CLUSTER MYID)');
});
