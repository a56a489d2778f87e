// What the rules say about a loss, and that a run agrees with them.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isConfigError, parseConfig } from '../../engine';
import type { Config } from '../../engine';
import { yours } from '../../i18n/en/yours';
import { yours as korean } from '../../i18n/ko/yours';
import { changed } from './changed';
import { planLosses } from './planLosses';
import type { Question } from './planLosses';
import { judge } from './losses';
import { summarise } from './summary';
import { runTrial } from './trial';

function world(input: Readonly<Record<string, unknown>>): Config {
  const config = parseConfig({ 'cluster-node-timeout': 1000, ...input });
  if (isConfigError(config)) throw new Error(`${config.field}: ${config.value}`);
  return config;
}

/** The placement of the example on the page: two masters in zone a. */
const cache = world({
  servers: [
    { name: 'cache-0', zone: 'a', slots: [[0, 5460]] },
    { name: 'cache-1', zone: 'a', slots: [[5461, 10_922]] },
    { name: 'cache-2', zone: 'b', slots: [[10_923, 16_383]] },
    { name: 'cache-3', zone: 'b', master: 'cache-0' },
    { name: 'cache-4', zone: 'c', master: 'cache-1' },
    { name: 'cache-5', zone: 'a', master: 'cache-2' },
  ],
});

const rulings = (config: Config): readonly string[] =>
  planLosses({ config }).map(
    ({ loss: { of, zone, cases }, today: { ruling } }) =>
      `${of}${zone && ` ${zone}`}: ${cases.length} ${ruling.rule}`,
  );

describe('losses of six servers in three zones', () => {
  test('a zone with two of three masters takes the majority along', () => {
    expect(judge(cache, new Set(['cache-0', 'cache-1', 'cache-5']))).toEqual({
      rule: 'noMajority',
      voters: 'masters',
      masters: ['cache-0', 'cache-1'],
      have: 1,
      need: 2,
    });
  });
  test('losses that end alike are one row, and a pair counts only if neither of the two stops anything alone', () => {
    expect(rulings(cache)).toEqual([
      'zone a: 1 noMajority',
      'zone b: 1 open',
      'zone c: 1 served',
      'master: 3 open',
      'replica: 3 served',
      'pair: 3 noMajority',
      'pair: 3 noReplica',
    ]);
  });
});

test('sentinels: the page says what brings a master without slots back', () => {
  const servers = [
    { name: 'm' },
    { name: 'r', master: 'm' },
    ...['s1', 's2', 's3'].map((name) => ({ name })),
  ];
  const watched = world({ deployment: 'sentinel', servers });
  const said = (...lost: readonly string[]): string => {
    const { loss, effect } = firstRow({ config: watched, chosen: lost });
    return `${yours.effect(effect, loss)} ${yours.todo(effect)}`;
  };
  expect(said('m', 's1', 's2')).toMatch(
    /^Down until the master or enough sentinels return.*REPLICAOF NO ONE/,
  );
  expect(said('m', 'r')).toMatch(/^Down until it returns\. Start the lost master/);
});

test.each<[string, Config]>([
  ['two masters, two replicas each', world({ masters: 2, replicas: 2 })],
  ['three masters, one without a replica', cacheWithout('cache-4')],
  ['writes need the only replica', { ...cache, parameters: { 'min-replicas-to-write': '1' } }],
  [
    'writes need both replicas',
    world({ masters: 3, replicas: 2, parameters: { 'min-slaves-to-write': '2' } }),
  ],
  [
    'writes need a replica, and others can spare one',
    world({ masters: 3, replicas: 2, parameters: { 'min-replicas-to-write': '1' } }),
  ],
  ['partial coverage', { ...cache, 'cluster-require-full-coverage': false }],
])('the run ends as the rules say: %s', (_, input) => {
  const config = input.servers.length > 0 ? input : listed(input);
  for (const {
    today: { lost, ruling },
  } of planLosses({ config })) {
    const { outage } = runTrial({ config, lost }, 3);
    const ends = outage === null ? 'stays down' : outage > 0 ? 'comes back' : 'goes on';
    const expected = {
      served: 'goes on',
      open: 'comes back',
      noMajority: 'stays down',
      noReplica: 'stays down',
      minReplicas: 'stays down',
    };
    expect([lost, ends]).toEqual([lost, expected[ruling.rule]]);
  }
});

describe('servers that are already dead', () => {
  test('a master whose replica is dead has a row of its own, and the dead replica is in none', () => {
    expect(titles({ config: cache, dead: ['cache-4'] })).toEqual([
      'Lose zone a: noMajority',
      'Lose zone b: open',
      'Lose any one of 2 masters: open',
      'Lose cache-1: noReplica',
      'Lose any one of 2 replicas: served',
      'Lose cache-0 and cache-2: noMajority',
      'Lose a master with its last replica at once: 2 pairs: noReplica',
    ]);
  });
  test('they are killed once in each plan, also when they are chosen', () => {
    expect(
      firstRow({ config: cache, dead: ['cache-4'], chosen: ['cache-0', 'cache-4'] }).effect.lost,
    ).toEqual(['cache-4', 'cache-0']);
  });
});

test('a quorum above the majority: the master cannot be lost with any sentinel, and runs agree', () => {
  expect(titles({ config: watchedBy(3, 3) })).toContain(
    'Lose a master and a sentinel at once: 3 pairs: noMajority',
  );
  expect(titles({ config: watchedBy(3, 2) }).join()).not.toContain('noMajority');
  expect(runTrial({ config: watchedBy(3, 3), lost: ['m', 's1'] }, 1).outage).toBeNull();
  expect(runTrial({ config: watchedBy(3, 2), lost: ['m', 's1'] }, 1).outage).toBeGreaterThan(0);
});

test('plain replication does not wait for sentinels', () => {
  const config = world({ deployment: 'replication', servers: [{ name: 'm' }, { name: 'r', master: 'm' }] });
  const { effect, loss } = firstRow({ config });
  expect(yours.effect(effect, loss)).toBe(
    'Down until the master returns, or until you promote a replica and point the clients at it.',
  );
  expect(judge(config, new Set(['m', 'r'])).rule).toBe('noReplica');
});

test('a promotion splits the masters: only the one that steps down can then be lost without an interruption', () => {
  const rows = planLosses({ config: cache, changed: changed(cache, { promoted: ['cache-3'] }) as Config });
  expect(
    rows
      .filter(({ loss }) => loss.of === 'master')
      .map((row) => [row.loss.cases.join(), row.changed?.ruling.rule]),
  ).toEqual([
    ['cache-0', 'served'],
    ['cache-1,cache-2', 'open'],
  ]);
});

describe('pairs', () => {
  test.each([31, 500])('are found among %i masters with a replica each', (masters) => {
    expect(titles({ config: listed(world({ masters, replicas: 1 })) }).at(-1)).toBe(
      `Lose a master with its last replica at once: ${masters} pairs: noReplica`,
    );
  });
  test('are the same as when every pair is judged', () => {
    const upTo = (max: number) => fc.integer({ min: 1, max });
    const configs = fc.oneof(
      fc.record({ masters: upTo(7), replicas: upTo(3) }).map((size) => listed(world(size))),
      fc.tuple(upTo(5), upTo(5)).map(([count, quorum]) => watchedBy(count, quorum)),
    );
    const some = fc.array(fc.nat(12), { maxLength: 3 });
    const parameters = { 'cluster-replica-no-failover': 'yes', 'replica-priority': '0' };
    fc.assert(
      fc.property(configs, some, some, (plain, down, barred) => {
        const config = {
          ...plain,
          servers: plain.servers.map((server, i) =>
            barred.includes(i) ? { ...server, parameters } : server,
          ),
        };
        const names = config.servers.map(({ name }) => name);
        const dead = names.filter((_, i) => down.includes(i));
        const stops = (...lost: string[]) => judge(config, new Set([...dead, ...lost])).rule.startsWith('no');
        const expected = names.flatMap((a, i) =>
          names.slice(i + 1).flatMap((b) => (stops(a, b) && !stops(a) && !stops(b) ? [`${a},${b}`] : [])),
        );
        const found = planLosses({ config, dead }).flatMap(({ loss }) =>
          loss.of === 'pair' ? loss.cases : [],
        );
        expect(found.map(String).toSorted()).toEqual(expected.toSorted());
      }),
      { seed: 1, numRuns: 400 },
    );
  });
});

test.each([
  [0, 'Back after 5 s (1–9). No write lost.', '5초 뒤 복구(1~9초). 유실된 쓰기 없음.'],
  [
    1,
    'Back after 5 s (1–9). Stayed down in 1 of 10 runs.',
    '5초 뒤 복구(1~9초). 10번 중 1번은 복구되지 않았습니다.',
  ],
  [
    4,
    'Back after 5 s (1 s to never). Stayed down in 4 of 10 runs.',
    '5초 뒤 복구(1초~복구 안 됨). 10번 중 4번은 복구되지 않았습니다.',
  ],
  [6, 'Stayed down in 6 of 10 runs.', '10번 중 6번은 복구되지 않았습니다.'],
  [10, 'Stayed down in all 10 runs.', '10번 모두 복구되지 않았습니다.'],
])('%i of 10 runs never recover, and the page counts them', (stuck, en, ko) => {
  const outcomes = Array.from({ length: 10 }, (_, seed) => ({
    seed,
    outage: seed < 10 - stuck ? (seed + 1) * 1_000_000 : null,
    agreement: null,
    writesLost: 0,
    elected: [],
  }));
  const { loss, effect } = firstRow({ config: cache, chosen: ['cache-0'] });
  const measured = { ...effect, summary: summarise(outcomes) };
  expect([yours.effect(measured, loss), korean.effect(measured, loss)]).toEqual([en, ko]);
  expect(yours.todo(measured).startsWith('You need not step in')).toBe(stuck === 0);
});

function titles(question: Question): readonly string[] {
  return planLosses(question).map(({ loss, today }) => `${yours.loss(loss)}: ${today.ruling.rule}`);
}

function firstRow(question: Question) {
  const [row] = planLosses(question);
  if (!row) throw new Error('nothing can be lost');
  return { loss: row.loss, effect: { ...row.today, summary: null } };
}

function watchedBy(count: number, quorum: number): Config {
  const sentinels = Array.from({ length: count }, (_, i) => ({ name: `s${i + 1}` }));
  const servers = [{ name: 'm' }, { name: 'r', master: 'm' }, ...sentinels];
  return world({
    deployment: 'sentinel',
    servers,
    quorum,
    'down-after-milliseconds': 1000,
    'failover-timeout': 3000,
  });
}

function cacheWithout(name: string): Config {
  return world({ servers: cache.servers.filter((server) => server.name !== name) });
}

/** The same world as a list of its servers. */
function listed({ masters, replicas }: Config): Config {
  const start = (i: number): number => Math.floor((i * 16_384) / masters);
  const names = Array.from({ length: masters }, (_, i) => `m-${i}`);
  return world({
    servers: [
      ...names.map((name, i) => ({ name, slots: [[start(i), start(i + 1) - 1]] })),
      ...names.flatMap((master) =>
        Array.from({ length: replicas }, (_, i) => ({ name: `${master}-${i}`, master })),
      ),
    ],
  });
}

test('a new master without a replica answers reads, and never takes a write', () => {
  const config = { ...cache, parameters: { 'min-replicas-to-write': '1' } };
  const summary = summarise([runTrial({ config, lost: ['cache-0'] }, 1)]);
  expect(summary).toMatchObject({ stuck: 1, outage: { median: null } });
  expect(summary?.readOutage?.median).toBeGreaterThan(1_000_000);
  expect(summary?.agreement.median).toBeGreaterThan(1_000_000);
  expect(summary?.readOutage?.median).toBeLessThan(4_000_000);
});
