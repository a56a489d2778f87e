// The sentence of a result, for numbers that are given.
import { expect, test } from 'vitest';
import type { ComparisonResult, Costs, SideResult } from '../../runs/comparison/result.ts';
import { cluster, command, kill, runOf, sentinel } from '../../runs/comparison/testdata/runs.ts';
import { describeNextBasis, describeRanges, describeResult } from './resultText.ts';

const en = { language: 'en', terms: 'master' } as const;
const ko = { ...en, language: 'ko' } as const;
const names = ['Sentinel', 'Cluster'] as const;
const runsWith = (downAfter: number) =>
  [
    runOf({ ...sentinel, 'down-after-milliseconds': downAfter }, [2, kill('n1')]),
    runOf({ ...cluster, 'cluster-node-timeout': 15_000 }, [2, kill('n1')]),
  ] as const;
const runs = runsWith(30_000);
// prettier-ignore
const free: Costs = {
  failed: 0, outage: 0, writesLost: 0, writesAtRisk: 0, keysLost: 0, ordersLost: 0, ordersDoubled: 0, ordersPlacedAnyway: 0, databaseQueries: 0,
};
const sideOf = (costs: Partial<Costs>, deployment: 'sentinel' | 'cluster'): SideResult => ({
  costs: { ...free, ...costs },
  requests: { made: [], failed: [], lost: [], waiting: [] },
  ownKeys: { kept: [], lost: [] },
  hasRecovered: true,
  blocker: null,
  isDatabaseBehind: false,
  limit: null,
  deployed: { deployment, replicas: 2, 'down-after-milliseconds': 30_000 },
  servers: 3,
  sentinels: 0,
  targets: [],
});
const resultOf = (a: Partial<Costs>, b: Partial<Costs>): ComparisonResult => ({
  job: 'orders',
  from: 2_000_000,
  until: 13_000_000,
  hasEarlierHarm: false,
  sides: [sideOf(a, 'sentinel'), sideOf(b, 'cluster')],
});
const uneven = resultOf({ failed: 600 }, { failed: 100 });

test.for<[Partial<Costs>, Partial<Costs>, string]>([
  [{ failed: 600 }, { failed: 100 }, 'With Cluster, fewer orders fail'],
  [{ failed: 600 }, { failed: 400 }, 'No clear difference in failed or lost orders'],
  [{ failed: 1 }, { failed: 4, ordersLost: 1 }, 'No clear difference in failed or lost orders'],
  [{ ordersLost: 850 }, { ordersLost: 55, failed: 787 }, 'With Cluster, orders fail instead of getting lost'],
  [
    { ordersLost: 890 },
    { ordersLost: 127, failed: 670 },
    'With Cluster, fewer orders are lost, but orders fail',
  ],
  [{ failed: 90 }, { ordersLost: 9 }, 'With Cluster, orders get lost instead of failing'],
  [{ ordersLost: 9, failed: 90 }, { failed: 30 }, 'With Cluster, no order is lost, and fewer orders fail'],
  [{ failed: 4, outage: 6e6 }, { failed: 2, outage: 2.5e6 }, 'With Cluster, the outage is shorter'],
  [{ ordersDoubled: 2 }, { failed: 6 }, 'With Cluster, no order is placed twice, but orders fail'],
])('%j against %j', ([a, b, sentence]) => {
  expect(describeResult(resultOf(a, b), runs, names, en).sentence).toBe(sentence);
});

test.for([
  ['Redis 7.0 · Sentinel', 'Redis 8.8 · Sentinel', 'With Redis 8.8, '],
  ['without a replica', 'with a replica', 'With a replica, '],
  ['appendonly no, save ""', 'appendonly yes, save 1', 'With appendonly yes and save 1, '],
  ['Main', 'Kill n2 at 0:04', 'With “Kill n2 at 0:04”, '],
] as const)('beside %s, the side %s is named in the sentence', ([a, b, start]) => {
  expect(describeResult(uneven, runs, [a, b], en).sentence).toBe(`${start}fewer orders fail`);
});

test.for([
  ['none', true, 'No clear difference in failed requests or lost data'],
  ['none', false, 'No clear difference in downtime or lost data'],
  ['cache', true, 'No clear difference in failed pages'],
] as const)('a draw names what was measured (job %s, requests %s)', ([job, hasRequests, sentence]) => {
  const side = { ...sideOf({}, 'cluster'), ...(!hasRequests && { requests: null }) };
  expect(describeResult({ ...uneven, job, sides: [side, side] }, runs, names, en).sentence).toBe(sentence);
});

test('no totals are compared while a side has not recovered', () => {
  const [a, b] = uneven.sides;
  const result = { ...uneven, sides: [a, { ...b, hasRecovered: false }] } as const;
  expect(describeResult(result, runs, names, en).sentence).toBe(
    'With Cluster, service has not recovered by the end',
  );
});

test('a result says when its numbers include an earlier fault', () => {
  expect(describeResult({ ...uneven, hasEarlierHarm: true }, runs, names, en).detail).toBe(
    'A master is killed. The numbers include earlier faults.',
  );
});

test('the range of other seeds is about what the sentence names', () => {
  const range = {
    low: { ...free, ordersLost: 42, failed: 700 },
    high: { ...free, ordersLost: 59, failed: 700 },
  };
  expect(describeRanges(resultOf({ ordersLost: 850 }, {}), [range, range], en)[0]).toBe(
    'other runs: 42 to 59 lost',
  );
  expect(describeRanges(uneven, [range, range], en)[0]).toBe('other runs: 700 failed');
});

test('a changed timeout is no default while its result is on its way', () => {
  const changed = { side: 0, field: 'down-after-milliseconds', value: 5000 } as const;
  expect(describeNextBasis(uneven, runsWith(5000), [changed], names, en).text).toContain(
    '5 s for Sentinel and 15 s for Cluster. Redis’s defaults are 30 s and 15 s.',
  );
});

test('Korean joins two differences, and names the deployments in Korean', () => {
  const { sentence, restsOn } = describeResult(
    resultOf({ ordersDoubled: 2 }, { failed: 6 }),
    runs,
    ['센티널', '클러스터'],
    ko,
  );
  expect(sentence).toBe('클러스터 쪽은 중복 접수되는 주문이 없지만 실패하는 주문이 있습니다');
  expect(restsOn.text).toContain('센티널 30초 / 클러스터 15초');
});

test.for([
  ['GET cart:42', 'A master is killed.'],
  ['CLUSTER NODES', 'A master is killed.'],
  ['CLUSTER FAILOVER FORCE', 'The master n1 is killed. 1 s later, CLUSTER FAILOVER FORCE is sent.'],
] as const)('after a fault, a command is told only if it acts on the servers: %s', ([line, told]) => {
  const run = runOf(cluster, [1, command('c1', 'SET a 1')], [2, kill('n1')], [3, command('n4', line)]);
  expect(describeResult(uneven, [run, run], names, en).detail).toBe(told);
});
