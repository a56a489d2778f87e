// What the rules say about a loss, and that a run agrees with them.
import { describe, expect, test } from 'vitest';
import { isConfigError, parseConfig } from '../../engine';
import type { Config } from '../../engine';
import { yours } from '../../i18n/en/yours';
import { judge, lossesOf } from './losses';
import { runTrial } from './trial';

function world(given: Readonly<Record<string, unknown>>): Config {
  const config = parseConfig({ 'cluster-node-timeout': 1000, ...given });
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
  lossesOf(config).map(
    ({ of, zone, cases, ruling }) => `${of}${zone && ` ${zone}`}: ${cases.length} ${ruling.rule}`,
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

test('sentinels: the reader is told what brings a master without slots back', () => {
  const servers = [
    { name: 'm' },
    { name: 'r', master: 'm' },
    ...['s1', 's2', 's3'].map((name) => ({ name })),
  ];
  const watched = world({ deployment: 'sentinel', servers });
  const said = (...lost: readonly string[]): string => {
    const effect = { ruling: judge(watched, new Set(lost)), summary: null };
    return `${yours.effect(effect)} ${yours.todo(effect)}`;
  };
  expect(said('m', 's1', 's2')).toMatch(
    /^Down until the master or enough sentinels return.*REPLICAOF NO ONE/,
  );
  expect(said('m', 'r')).toMatch(/^Down until it returns\. Start the lost master/);
});

test.each<[string, Config]>([
  ['two masters, two replicas each', world({ masters: 2, replicas: 2 })],
  ['three masters, one without a replica', cacheWithout('cache-4')],
  ['partial coverage', { ...cache, 'cluster-require-full-coverage': false }],
])('the run ends as the rules say: %s', (_, given) => {
  const config = given.servers.length > 0 ? given : listed(given);
  for (const { cases, ruling } of lossesOf(config)) {
    const [lost = []] = cases;
    const { outage } = runTrial({ config, lost }, 3);
    const ends = outage === null ? 'stays down' : outage > 0 ? 'comes back' : 'goes on';
    const expected = {
      served: 'goes on',
      open: 'comes back',
      noMajority: 'stays down',
      noReplica: 'stays down',
    };
    expect([lost, ends]).toEqual([lost, expected[ruling.rule]]);
  }
});

function cacheWithout(name: string): Config {
  return world({ servers: cache.servers.filter((server) => server.name !== name) });
}

/** The same world as a list of its servers. */
function listed({ masters, replicas }: Config): Config {
  const each = 16_384 / masters;
  const names = Array.from({ length: masters }, (_, i) => `m-${i}`);
  return world({
    servers: [
      ...names.map((name, i) => ({ name, slots: [[i * each, (i + 1) * each - 1]] })),
      ...names.flatMap((master) =>
        Array.from({ length: replicas }, (_, i) => ({ name: `${master}-${i}`, master })),
      ),
    ],
  });
}
