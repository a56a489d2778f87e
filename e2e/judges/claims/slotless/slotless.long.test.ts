// Headlines without a cluster in chosen runs: each says the right thing, and every claim on the way holds.
import { describe, expect, test } from 'vitest';
import type { Action, Config, Instant, TimedAction } from '../../../../src/engine/index.ts';
import { english } from '../../../../src/i18n/index.ts';
import type { SlotlessSituation } from '../../../../src/i18n/index.ts';
import { deploymentOf, presets } from '../../../../src/runs/scenarios/presets.ts';
import { isMistake, parseTranscript } from '../../../../src/runs/transcript/index.ts';
import type { SeededWorld } from '../../../../src/runs/transcript/index.ts';
import { scenarios } from '../../../../src/runs/scenarios/index.ts';
import { checkClaims } from '../checkClaims.ts';
import { actionOf } from '../../runs/randomRun.ts';
import type { RandomRun } from '../../runs/randomRun.ts';
import { screensOf } from '../../runs/screens.ts';
import { replay } from '../../runs/replay.ts';
import type { Screen } from '../../runs/screens.ts';
import { slotlessJudge, statementOf } from './index.ts';
import { SECOND } from './truth.ts';

/** Actions or their lines, and seconds that pass. */
type Steps = readonly (string | Action | number)[];

function runOf(
  { config, seed }: { config: Partial<Config>; seed: number },
  steps: Steps,
  before: readonly TimedAction[] = [],
): RandomRun {
  const timeline = [...before];
  let end = (before.at(-1)?.at ?? 0) + SECOND;
  for (const each of steps)
    if (typeof each === 'number') end += each * SECOND;
    else timeline.push({ at: end as Instant, action: typeof each === 'string' ? actionOf(each) : each });
  return replay({ config, seed, timeline, end: end as Instant });
}

function worldOf(lines: string): SeededWorld {
  const script = parseTranscript(lines);
  if (isMistake(script)) throw new Error(script.message);
  return script.world;
}

/** Judges every screen, and returns the words of the last one. */
function lastWords(run: RandomRun): string {
  let words = '';
  const statements = (screen: Screen) => {
    const found = slotlessJudge.statements(screen);
    words = found[0]?.text(english) ?? '';
    return found;
  };
  expect(checkClaims(run, [{ ...slotlessJudge, statements }])).toEqual([]);
  return words;
}

const watched = 'sentinel replicas=1 down-after-milliseconds=2000 rate=10 reads=50% seed=1';
const named = 'server cache-b 10.0.0.2:6379\nserver cache-a 10.0.0.1:6379 master=cache-b';
const looping =
  'repl-backlog-size=16kb client-output-buffer-limit=replica,32kb,0,0 rdb-key-save-delay=10000 repl-diskless-sync-delay=0';
const resets = ['s1', 's2', 's3'].map((name) => `node ${name} SENTINEL RESET mymaster`);

test.each<[words: string, world: string, steps: Steps]>([
  ['n2 refuses writes', `${watched} min-replicas-to-write=1`, ['kill n1', 7]],
  ['n1 is out of memory', 'replication replicas=1 maxmemory=1200kb rate=1000 reads=0% keys=100000', [6]],
  [
    'The full copy to n2 keeps starting over',
    `replication replicas=1 ${looping} rate=500 reads=0% keys=300`,
    ['kill n2', 1, 'restart n2', 8],
  ],
  ['No running sentinel watches it', `${watched} sentinels=1 quorum=1`, ['kill s1', 'kill n1', 3]],
  [
    'The sentinels watch an old address',
    watched,
    ['kill n1', 6, 'restart n1 port=7200', 'kill n2', 'restart n2 port=7201', 4],
  ],
  ['All clients write to n2 only', watched, ['cut n1 | *', 20]],
  ['Writes to one do not reach the other', watched, ['cut n1 w1 | *', 8]],
  ['n1 and n2 are masters at once', `${watched} quorum=1`, ['cut n1 s1 w1 | n2 s2 s3', 8]],
  ['n1 and n2 are masters at once', `${watched} sentinels=5`, ['cut n1 s1 s2 w1 | n2 s3 s4 s5', 8]],
  [
    'n2 has data that n1 lacks',
    'replication replicas=1 save=no rate=0 keys=40 preload=40 seed=1',
    ['kill n1', 0.1, 'restart n1', 0.5],
  ],
  [
    'n2 has data that n1 lacks, and will lose it',
    'replication replicas=1 save=no rate=10 seed=1',
    ['kill n1', 1, 'restart n1', 2],
  ],
  ['It still answers two sentinels', watched, ['cut s1 | n1', 5]],
  ['s1 leads a forced failover', watched, ['node s1 SENTINEL FAILOVER mymaster', 0.25]],
  ['SENTINEL RESET made them forget each other', watched, [...resets, 'kill n1', 4]],
  ['replica-priority 0', `${watched} replica-priority=0`, ['kill n1', 5]],
  ['lost its link long ago', watched, ['cut n1 | n2', 'node n2 CLIENT KILL TYPE master', 25, 'kill n1', 5]],
  [
    'A sentinel in TILT only watches',
    watched,
    ['freeze s1', 'freeze s2', 3, 'thaw s1', 'thaw s2', 1, 'kill n1', 5],
  ],
  ['The sentinels take n1 for the master', watched, ['node n1 FAILOVER', 3]],
  ['n1 is busy with DEBUG', `${watched} enable-debug-command=yes`, ['node n1 DEBUG SLEEP 5', 1]],
  ['Clients still use the old address of n1', 'standalone rate=10', ['kill n1', 'restart n1 port=7100', 2]],
  [
    'Clients still use the address of cache-b',
    `replication rate=10\n${named}`,
    [
      { type: 'kill', id: 'cache-b' },
      { type: 'command', id: 'cache-a', argv: ['REPLICAOF', 'NO', 'ONE'] },
      2,
    ],
  ],
  [
    'cache-a is the new master',
    `sentinel down-after-milliseconds=2000 rate=10\n${named}`,
    [{ type: 'kill', id: 'cache-b' }, 7],
  ],
])('%s', (words, world, steps) => {
  expect(lastWords(runOf(worldOf(world), steps))).toContain(words);
});

// ../load/journeys.long.test.ts presses the steps of the scenarios about load, and
// src/offers/suggestions/nextScenario.long.test.ts those of the scenarios with a job.
test.each(
  presets.filter(
    (preset) =>
      deploymentOf(preset) !== 'cluster' &&
      !preset.config.connections &&
      !preset.config.app &&
      scenarios[preset.name].guide.steps.length > 0,
  ),
)('the steps that $name suggests end with service', ({ name, config, seed, timeline }) => {
  const { steps } = scenarios[name].guide;
  const master = steps.find(({ kind }) => kind === 'promote')?.who ?? 'n1';
  const lines = steps.flatMap(({ kind, who }) => {
    const commands: Partial<Record<typeof kind, string>> = {
      promote: `node ${who} REPLICAOF NO ONE`,
      follow: `node ${who} REPLICAOF 127.0.0.1 ${6999 + Number(master.slice(1))}`,
      healAll: 'heal',
    };
    return [9, commands[kind] ?? `${kind} ${who}`];
  });
  const run = runOf({ config: { ...config, rate: 10 }, seed }, [...lines, 25], timeline);
  expect(lastWords(run)).toMatch(/back|new master|is a replica of|goes on/);
  expect(run.simulation.service().blocker).toBe(null);
});

describe('a change of master is charged only with its own cost', () => {
  const typed = (...lines: string[]): Steps =>
    lines.flatMap((line) => [{ type: 'type', id: 't1', line } as const, line.includes('127') ? 8 : 1]);
  const lossInLab = typed(
    'redis-server & redis-server --port 6380 &',
    'redis-cli set a 1',
    'redis-cli -p 6380 mset mine 2 other 3',
    'redis-cli -p 6380 set third 2',
    'redis-cli -p 6380 replicaof 127.0.0.1 6379',
  );
  const promote = 'redis-cli -p 6380 replicaof no one';
  const follow = 'redis-cli replicaof 127.0.0.1 6380';
  const write = typed('redis-cli -p 6380 set moved 1');
  const noLoss = 'No further acknowledged write was lost.';

  test.each([
    ['REPLICAOF', typed(promote, 'redis-cli -p 6380 set z 1', follow)],
    ['REPLICAOF, the old master first', typed(follow, promote, 'redis-cli ping')],
    ['FAILOVER', [...typed('redis-cli failover'), 2]],
  ])('in the lab, by %s', (_, steps) => {
    const words = lastWords(runOf({ config: { lab: true }, seed: 1 }, [...lossInLab, ...steps, ...write]));
    expect(words).toContain('6380 is the new master');
    expect(words).toContain(noLoss);
  });

  const pair = 'replication replicas=1 save=no rate=0 seed=1';
  const guarded = 'sentinel replicas=1 down-after-milliseconds=2000 save=no rate=0 seed=1';
  const loss = ['node n1 SET a 1', 1, 'kill n1', 0.5, 'restart n1', 25];
  const byHand = ['node n2 REPLICAOF NO ONE', 1, 'node n1 REPLICAOF 127.0.0.1 7001'];

  test.each<[how: string, world: string, steps: Steps]>([
    ['REPLICAOF', pair, [...byHand, { type: 'repoint', id: 'n2' }, 8]],
    ['FAILOVER', pair, ['node n1 FAILOVER', 2, { type: 'repoint', id: 'n2' }, 2]],
    ['SENTINEL FAILOVER', guarded, ['node s1 SENTINEL FAILOVER mymaster', 25]],
    [
      'sentinels that miss a busy master',
      `${guarded} enable-debug-command=yes`,
      ['node n1 DEBUG SLEEP 8', 30],
    ],
  ])('after a crash, by %s', (_, world, steps) => {
    const words = lastWords(runOf(worldOf(world), [...loss, ...steps]));
    expect(words).toContain('n2 is the new master');
    expect(words).toContain(noLoss);
  });

  test('the writes that a switchover loses are its own', () => {
    const steps = typed(promote, 'redis-cli set z 1', follow);
    expect(lastWords(runOf({ config: { lab: true }, seed: 1 }, [...lossInLab, ...steps, ...write]))).toMatch(
      /(1|One) further acknowledged write was lost/,
    );
  });
});

describe('the judge rejects', () => {
  const node = 'n1';
  test.each<[why: string, steps: Steps, said: SlotlessSituation]>([
    ['it does not answer these', ['cut s1 | n1', 5], { type: 'sdown', node, by: null, have: 1, need: 2 }],
    [
      'it counts as down',
      ['node s1 SENTINEL FAILOVER mymaster', 0.25],
      { type: 'odown', node, alone: null, soon: false },
    ],
    [
      'clients are served',
      ['node n1 CONFIG SET maxmemory 1', 1],
      { type: 'watched', node, sentinels: 3, need: 2, ready: true },
    ],
    [
      'a replica would take over',
      ['kill n2', 1],
      { type: 'watched', node, sentinels: 3, need: 2, ready: true },
    ],
  ])('a false claim that %s', (why, steps, said) => {
    const screen = [...screensOf(runOf(worldOf(watched), steps))].at(-1) as Screen;
    const statement = statementOf(said, screen);
    expect(statement.check() ?? statement.checkInFork?.()).toContain(why);
  });
});
