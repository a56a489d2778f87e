// What strips say about amounts, names, losses and migrated keys. The judges `tiles` and `backlog` try random runs.
import { expect, test } from 'vitest';
import type { Instant } from '../../engine/index.ts';
import type { FlowScene } from './shapes.ts';
import { after, flowOf } from './testdata/drawn.ts';

const phone = { width: 390, height: 400 };
const told = ({ strips }: FlowScene): string[] =>
  strips.map(({ tiles }) => tiles.map(({ text, state }) => `${text} ${state}`).join(', '));

test('a tile keeps its number of writes while a full strip folds, and equal copies have equal tiles', () => {
  const run = after('replication replicas=2 rate=100 reads=0%');
  for (const seconds of [2, 12]) {
    run.act({ type: 'workload', rate: 100 });
    run.runUntil((seconds * 1e6) as Instant);
    run.act({ type: 'workload', rate: 0 });
    run.runUntil(((seconds + 1) * 1e6) as Instant);
    const { strips } = flowOf(run, phone);
    const looks = strips.map(({ tiles }) => tiles.map(({ x, width, writes }) => [x, width, writes]).join());
    expect(strips.map(({ writesPerTile }) => writesPerTile)).toEqual([50, 50, 50]);
    expect(new Set(looks).size).toBe(1);
  }
});

test.for([
  ['latency=2s', 'link delay 2.0 s'],
  ['loss=50%', '50% packet loss'],
] as const)('a replica behind a link with %s has a caption that says so', ([setting, caption]) => {
  const { texts } = flowOf(after('replication replicas=2', `link n1 n3 ${setting}`, 'run for=1s'));
  const said = texts.map(({ captionOf, text }) => `${captionOf}: ${text}`).join();
  expect(said).toContain(`n3: ${caption}`);
});

test('a tile grows to fit its key, and a full strip folds its oldest writes', () => {
  const sets = ['user:1', 'cart:42', 'session'].map((key) => `client c1 SET ${key} 1`);
  const first = (...lines: string[]) => told(flowOf(after('replication', ...lines, 'run for=1s'), phone))[0];
  expect(first(...sets)).toBe('user:1 copied, cart:42 copied, session copied');
  expect(first(...sets, ...sets)).toMatch(/^\+\d copied, .*cart:42 copied, session copied$/);
});

test('[W16] every wiped copy shows the loss, and the master counts it', () => {
  const world = 'replication replicas=2 save=no repl-diskless-sync-delay=0 preload=30';
  const run = after(world, 'client c1 SET a 1', 'run for=1s', 'kill n1', 'restart n1', 'run for=4s');
  expect(told(flowOf(run))).toEqual([
    '30 keys lost, a lost',
    '30 keys dropped, a dropped',
    '30 keys dropped, a dropped',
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
  [['run for=2s'], /^2 writes only here 2 writes behind$/],
  [['run for=12s'], /backlog.*12 writes behind/], // its connection still has them
  [['node n2 CLIENT KILL TYPE master', 'run for=2s'], /backlog.*still in the backlog/],
  [['node n2 CLIENT KILL TYPE master', 'run for=12s'], /backlog.*beyond the backlog/],
] as const)('[W17] after a cut and %j, the notes say %s', ([lines, notes]) => {
  const world = 'replication rate=1 reads=0% keys=26 value-size=5000 repl-backlog-size=16384';
  const { texts } = flowOf(after(world, 'run for=2700ms', 'cut n1 | n2', ...lines));
  expect(texts.map(({ text }) => text).join(' ')).toMatch(notes);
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

test('a loss keeps the tiles that it had at risk, before the writes that replace it', () => {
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
    const { strips, texts } = flowOf(run);
    const own = strips[0]?.tiles ?? [];
    const tiles = own.filter(({ state }) => state === (seconds === 8 ? 'at-risk' : 'lost'));
    const caption = texts.find(({ pile }) => pile === (seconds === 8 ? 'atRisk' : 'lost'));
    return { count: tiles.length, isLast: tiles.at(-1) === own.at(-1), captionOf: caption?.captionOf };
  });
  expect(atRisk?.count).toBeGreaterThan(1);
  for (const each of lost) expect(each).toEqual({ count: atRisk?.count, isLast: false, captionOf: 'n1' });
});

test('after a restart from a snapshot, the lost writes stand between the loaded and the newer ones', () => {
  const run = after(
    'standalone rate=50 reads=0% keys=100000',
    'run for=2s',
    'node n1 SAVE',
    'run for=1500ms',
    'kill n1',
    'restart n1',
    'run for=2s',
  );
  const [memory = [], disk = []] = flowOf(run).strips.map(({ tiles }) => tiles);
  expect([...new Set(memory.map(({ state }) => state))]).toEqual(['copied', 'lost', 'only-here']);
  expect(disk.map(({ x }) => x)).toEqual(memory.flatMap(({ x, state }) => (state === 'copied' ? x : [])));
});

test('a tile of many writes shows their number, and is at least 28 px on a phone', () => {
  const { strips } = flowOf(
    after('replication rate=100 reads=0%', 'run for=2s', 'workload rate=0', 'run for=1s'),
    phone,
  );
  const tiles = strips[0]?.tiles ?? [];
  expect(tiles.map(({ text }) => text)).toEqual(tiles.map(({ writes }) => `×${writes}`));
  expect(tiles[0]?.text).toBe('×50');
  expect(Math.min(...tiles.flatMap(({ width, height }) => [width, height]))).toBeGreaterThanOrEqual(28);
  expect(tiles[0]?.x).toBeLessThan(phone.width * 0.15);
});

test('no tile reads like the name of a server', () => {
  const letters = after('replication rate=1 reads=0% distribution=alphabet keys=1000', 'run for=40.5s');
  expect(told(flowOf(letters, phone))[0]).toContain('m·2 copied, n·2 copied');
  expect(told(flowOf(after('replication', 'client c1 SET n2 1', 'run for=1s')))[0]).toBe('"n2" copied');
});

test('folded writes that differ from the oldest have a tile of their own, which counts them', () => {
  const run = after('replication preload=100 rate=100 reads=0%', 'run for=1s', 'kill n2', 'run for=20s');
  const scene = flowOf(run, phone);
  expect(told(scene)[0]).toMatch(/^100 keys copied, (\+\d+|…) only-here, ×50 only-here/);
  expect(new Set(scene.strips[0]?.tiles.slice(1).map(({ width }) => Math.round(width))).size).toBe(1);
});

test('just after a restart, the unsaved writes are called new', () => {
  const run = after('standalone rate=50 reads=0% preload=100', 'node n1 SAVE', 'kill n1', 'restart n1');
  const [soon, later] = [2, 12].map((seconds) => {
    run.runUntil((seconds * 1e6) as Instant);
    return flowOf(run)
      .texts.map(({ text }) => text)
      .join(' ');
  });
  expect(soon).toMatch(/\d+ new writes since restart/);
  expect(later).toMatch(/\d+ writes not on disk/);
});
