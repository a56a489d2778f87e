// What strips say about amounts, names, losses and migrated keys. The judges `tiles` and `backlog` try random runs.
import { expect, test } from 'vitest';
import type { Instant } from '../../engine';
import { stripScaleOf } from './scale';
import type { FlowScene } from './shapes';
import { after, flowOf } from './testdata/drawn';

const phone = { width: 390, height: 400 };
const told = ({ strips }: FlowScene): string[] =>
  strips.map(({ tiles }) => tiles.map(({ text, state }) => `${text} ${state}`).join(', '));

test.for(['few', 'surge', 'many'] as const)('at the pace %s, more writes are never shorter', (pace) => {
  const ruler = { pace, isPartial: false, room: 300, cell: 30, named: 50, fold: 35 };
  for (const before of [0, 3, 80, 10_000]) {
    const lengths = [1, 2, 5, 6, 20, 123, 231, 375, 5000].map((latest) => {
      const scale = stripScaleOf(ruler, before + latest, latest);
      const whole = scale.at(before + latest);
      return { whole: Math.round(whole), latest: Math.round(whole - scale.at(before)) };
    });
    expect(lengths).toEqual(lengths.toSorted((a, b) => a.whole - b.whole));
    expect(lengths).toEqual(lengths.toSorted((a, b) => a.latest - b.latest));
    expect(lengths.at(-1)?.whole).toBeLessThanOrEqual(ruler.room);
    expect(lengths[6]?.latest).toBeGreaterThan(2 * ruler.cell);
  }
});

test('a tile grows to fit its key, and a full strip folds its oldest writes', () => {
  const sets = ['user:1', 'cart:42', 'session'].map((key) => `client c1 SET ${key} 1`);
  const first = (...lines: string[]) => told(flowOf(after('replication', ...lines, 'run for=1s'), phone))[0];
  expect(first(...sets)).toBe('user:1 copied, cart:42 copied, session copied');
  expect(first(...sets, ...sets)).toMatch(/^\+\d copied, .*cart:42 copied, session copied$/);
});

test('after a loss, a write on the disk is still below the same write in memory', () => {
  const crash = ['node n1 SET a 1', 'kill n1', 'restart n1', 'run for=1s'];
  const { strips } = flowOf(after('standalone', ...crash, 'node n1 SET b 1', 'node n1 SAVE', 'run for=1s'));
  const [memory, disk] = strips.map(
    ({ tiles }) => tiles.find(({ text }) => text === 'b')?.x ?? expect.fail(),
  );
  expect(disk).toBe(memory);
});

test('[W16] every wiped copy shows the loss, and one of them counts it', () => {
  const world = 'replication replicas=2 save=no repl-diskless-sync-delay=0 preload=30';
  const run = after(world, 'client c1 SET a 1', 'run for=1s', 'kill n1', 'restart n1', 'run for=4s');
  expect(told(flowOf(run)).toSorted()).toEqual([
    'older writes dropped, a dropped',
    'older writes dropped, a lost',
    'older writes lost, a dropped',
  ]);
});

test.for([
  [
    'node n2 CLUSTER SETSLOT 12182 IMPORTING <n3>',
    'node n3 CLUSTER SETSLOT 12182 MIGRATING <n2>',
    'node n3 MIGRATE 127.0.0.1 7001 foo 0 1000',
  ],
  ['node n2 CLUSTER MIGRATION IMPORT 12182 12182'],
])('[W16] a migrated key leaves its strip for that of the target: %s', (move) => {
  const world = ['cluster replicas=0 version=redis-8.8', 'client c1 SET foo 1', 'client c1 SET a 1'];
  const run = after(...world, 'run for=1s', ...move, 'run for=2s');
  expect(told(flowOf(run))).toEqual(['', 'foo only-here', 'foo moved, a only-here']);
});

test.for([
  [['run for=2s'], /backlog.*2 writes behind/],
  [['run for=12s'], /backlog.*12 writes behind/], // its connection still has them
  [['node n2 CLIENT KILL TYPE master', 'run for=2s'], /backlog.*still in the backlog/],
  [['node n2 CLIENT KILL TYPE master', 'run for=12s'], /backlog.*beyond the backlog/],
] as const)('[W17] after a cut and %j, the notes say %s', ([lines, notes]) => {
  const world = 'replication rate=1 reads=0% keys=26 value-size=5000 repl-backlog-size=16384';
  const { texts } = flowOf(after(world, 'run for=2700ms', 'cut n1 | n2', ...lines));
  expect(texts.map(({ text }) => text).join()).toMatch(notes);
});

test('a backlog of three blocks frames three writes, and a full copy sends every tile', () => {
  const run = after(
    'replication rate=1 reads=0% distribution=alphabet keys=26 value-size=20480 repl-backlog-size=60kb repl-diskless-sync-delay=0',
    'cut n1 | n2',
    'node n2 CLIENT KILL TYPE master',
  );
  const framed = [2.9, 3.9, 4.9, 5.9].map((seconds) => {
    run.runUntil((seconds * 1e6) as Instant);
    const { tiles, backlog } = flowOf(run, phone).strips[0] ?? expect.fail();
    return tiles.flatMap(({ x, text }) => (backlog && x >= backlog.left ? text : [])).join('');
  });
  expect(framed).toEqual(['abc', 'bcd', 'cde', 'def']);
  run.act({ type: 'workload', rate: 0 });
  run.act({ type: 'heal' });
  const copy = () => flowOf(run).strips[1]?.tiles ?? [];
  while (copy().some(({ state }) => state === 'missing')) run.step();
  expect(copy().filter(({ isSent }) => isSent)).toHaveLength(6);
});

test('a loss stays as large as it was at risk, and no other strip has writes in its place', () => {
  const run = after(
    'replication rate=50 reads=0%',
    'run for=2s',
    'node n2 REPLICAOF NO ONE',
    'run for=4s',
    'repoint n2',
    'node n1 REPLICAOF 127.0.0.1 7001',
  );
  const [atRisk, ...lost] = [8, 15, 30].map((seconds) => {
    run.runUntil((seconds * 1e6) as Instant);
    const [own = [], other = []] = flowOf(run).strips.map(({ tiles }) => tiles);
    const tiles = own.filter(({ state }) => state === (seconds === 8 ? 'at-risk' : 'lost'));
    const first = tiles[0] ?? expect.fail();
    const last = tiles.at(-1) ?? expect.fail();
    const size = [Math.round(last.x + last.width - first.x), first.height];
    return { size, isAlone: other.every(({ x }) => x < first.x) };
  });
  for (const each of lost) expect(each).toEqual({ size: atRisk?.size, isAlone: true });
});
