// A single server's memory, snapshot and log in Flow.
import { expect, test } from 'vitest';
import { sweep } from '../../../scripts/seeds.ts';
import { keyCopies } from '../../engine/index.ts';
import { flow } from '../../scene/flow/index.ts';
import { pausedIn, ran } from './testdata/paused.ts';

function drawnAfter(...lines: string[]) {
  const { texts, storage } = pausedIn(flow, lines).scene;
  const keys = (wanted: string) => storage.flatMap(({ kind, text = '' }) => (kind === wanted ? text : []));
  const commands = (wanted: string) =>
    texts.flatMap(({ isMono, tone, text }) => (isMono && tone === wanted ? text : []));
  const words = Object.fromEntries(texts.map(({ key, text }) => [key, text]));
  return {
    memory: keys('key'),
    saved: keys('saved'),
    lost: keys('lost'),
    safe: commands('ink'),
    unsafe: commands('suspected'),
    words,
  };
}

const counted = [
  'standalone appendonly=yes',
  'node n1 SET a 1',
  'node n1 SAVE',
  'run until=4.2s',
  'node n1 INCR a',
  'node n1 INCRBY a 5',
];

test('[V13] memory has keys, the snapshot has an age, and the log has commands', () => {
  expect(drawnAfter(...counted)).toMatchObject({
    memory: ['a 7'],
    saved: ['a 1'],
    safe: ['SET a 1', 'INCR a'],
    unsafe: ['INCRBY a 5'],
    words: { 'rdb age': '4 s old' },
  });
});

test('a restart loads the log, and not the snapshot beside it', () => {
  expect(drawnAfter(...counted, 'unplug n1', 'restart n1', 'run for=1s')).toMatchObject({
    memory: ['a 2'],
    safe: ['SET a 1', 'INCR a'],
    words: { 'to aof': 'loaded at restart', 'to rdb': 'now and then' },
  });
});

test('a rewrite replaces the commands by a base', () => {
  expect(drawnAfter(...counted, 'node n1 BGREWRITEAOF', 'node n1 SET b 1', 'run for=2s')).toMatchObject({
    safe: ['SET b 1'],
    words: { 'aof 0': 'base: 1 key' },
  });
});

test('a key that no file has is struck out after a kill', () => {
  const lines = ['standalone', 'node n1 SET a 1', 'node n1 SAVE', 'node n1 SET b 1', 'kill n1', 'run for=1s'];
  expect(drawnAfter(...lines)).toMatchObject({ memory: [], saved: ['a 1'], lost: ['b'] });
});

test('the RDB of a full resync is on the link to the replica', () => {
  const emptied = [
    'replication replicas=2 preload=9 repl-diskless-sync-delay=0',
    'kill n2',
    'restart n2 disk=no',
  ];
  const { links } = pausedIn(flow, [...emptied, 'run until=replicaLinkUp', 'run for=500ms']).scene;
  expect(links.filter(({ file }) => file).map(({ key }) => key)).toEqual(['n2']);
});

const worlds = [
  '',
  ...['everysec', 'no', 'always', 'everysec'].map((policy) => `appendonly=yes appendfsync=${policy}`),
];
const events = [
  ['node n1 BGSAVE'],
  [],
  ['node n1 BGREWRITEAOF'],
  [],
  ['kill n1', 'restart n1', 'run for=200ms'],
  ['disk n1 stall=900ms'],
  [],
];

test.each(sweep(70, 15))(
  '[V13] a power cut leaves what is drawn as safe, and nothing that is drawn as unsafe: seed %i',
  (seed) => {
    const world = worlds[seed % worlds.length];
    const steps = [1, 2, 3, 4, 5].flatMap((step) => [
      ...(events[(seed * step + step * step) % events.length] ?? []),
      `run for=${(seed * step * 131) % 700}ms`,
      `node n1 SET k${step} 1`,
    ]);
    const lines = [`standalone ${world} seed=${seed}`, 'node n1 SET k0 1', 'node n1 SAVE', ...steps];
    const { safe, unsafe, saved } = drawnAfter(...lines);
    const { state } = ran([...lines, 'unplug n1', 'restart n1', 'run for=1s']).simulation;
    const survives = (text: string): boolean =>
      Boolean(keyCopies(state, /k\d/.exec(text)?.[0] ?? '')[0]?.stored);
    const kept = world ? safe : saved;
    expect([...kept, ...unsafe]).not.toEqual([]);
    expect(kept.filter((text) => !survives(text))).toEqual([]);
    expect(unsafe.filter(survives)).toEqual([]);
  },
);
