// What two compared scenarios say: the difference that matters most, and each world's losses.
import { expect, test } from 'vitest';
import type { Version } from '../../../src/engine/versions/index.ts';
import { catalogue as en } from '../../../src/i18n/en/index.ts';
import { catalogue as ko } from '../../../src/i18n/ko/index.ts';
import { compareTextsOf } from '../../../src/i18n/lazy/compare.ts';
import { rankOffers } from '../../../src/offers/suggestions/ranking.ts';
import { MOVE_SLOTS } from '../../../src/offers/actions/shellLines.ts';
import { forecastSentinels } from '../../../src/story/chapters/slotlessForecast.ts';
import { explainVersionDifference, isSameFailover } from '../../../src/story/compare/versionDifference.ts';
import { sentenceOf } from '../../../src/story/sentence/index.ts';
import { contextOf } from '../claims/offers/press.ts';
import { comparedOf, emptied, kill, order, scenarioAfter } from './comparedWorlds.ts';
import type { Steps } from './comparedWorlds.ts';
import type { Screen } from '../runs/screens.ts';

const both = (name: string, steps: Steps, own: Version = 'redis-7.0') =>
  [scenarioAfter(name, own, steps), scenarioAfter(name, 'valkey-9.1', steps)] as const;
const between = ([a, b]: readonly [Screen, Screen]) => explainVersionDifference(comparedOf(a), comparedOf(b));
const said = ({ look }: Screen, isCompared: boolean, words = en) =>
  sentenceOf(look, words, { mode: isCompared ? 'comparison' : 'playground' });

const lostDisk: Steps = [[0, kill('n1'), emptied('n1')], [7.8]];

test('the headline tells what an empty master has cost, compared or not', () => {
  const [a, b] = both('three-masters', lostDisk);
  expect(a.run.simulation.survey().totals).toMatchObject({ keysLost: 318, writesLost: 0 });
  for (const isCompared of [true, false]) {
    expect(said(a, isCompared).headline).toBe('318 keys are lost');
    expect(said(a, isCompared).line).toMatch(/^n1 starts over as a new node\. Its old slots are not served/);
    expect(said(a, isCompared, ko).headline).toBe('키 318개가 유실됐습니다');
    expect(said(b, isCompared).headline).toBe('n4 is the new master');
  }
});

test('in a comparison, a loss stays the headline until the next fault', () => {
  const forced: Steps = [...lostDisk, [8, order('n4', 'CLUSTER FAILOVER FORCE')], [10]];
  const repaired = scenarioAfter('three-masters', 'redis-7.0', forced);
  expect(said(repaired, false).headline).toBe('n4 is the new master');
  expect(said(repaired, true).headline).toBe('318 keys are lost');
  expect(said(repaired, true).line).toMatch(/^n4 is the new master\./);
  expect(said(repaired, true).line).not.toMatch(/lost/);
  const next = scenarioAfter('three-masters', 'redis-7.0', [...forced, [20, kill('n2')], [21]]);
  expect(said(next, true)).toEqual(said(next, false));
});

test('lost data comes before the time of an earlier failover', () => {
  const first: Steps = [[2, kill('n1')], [20]];
  expect(between(both('three-masters', first))?.rule).toBe('electionDelay');
  const worlds = both('three-masters', [...first, [21, kill('n2'), emptied('n2')], [28]]);
  const { keysLost, writesLost } = worlds[0].run.simulation.survey().totals;
  expect(said(worlds[0], true).headline).toBe(`${keysLost} keys and ${writesLost} writes are lost`);
  const found = between(worlds);
  expect(found).toMatchObject({ rule: 'strangerFails', node: 'n2', isEmptied: true });
  expect(found && compareTextsOf(en).why(found)).toMatch(/data was lost/);
});

test('the time of a failover is not the sentence when a larger difference has no rule', () => {
  const [a, b] = both('three-masters', [[2, kill('n1')], [20]]);
  const own = comparedOf(a);
  const other = comparedOf(b);
  expect(explainVersionDifference({ ...own, lost: own.lost + 200 }, other)).toBeNull();
  expect(explainVersionDifference(own, { ...other, unserved: other.unserved + 10_000_000 })).toBeNull();
});

test('the delay before an election still explains a partition', () => {
  expect(between(both('partition', [[25]], 'redis-8.8'))?.rule).toBe('electionDelay');
});

test('an open slot stays the reason after its move was finished', () => {
  const killed: Steps = [[2.7, kill('n3')], [13]];
  const [a, b] = both('reshard', killed, 'redis-8.8');
  expect(between([a, b])?.rule).toBe('replicatesOpenSlots');
  const owner = a.look.nodes.find(({ name }) => name === 'n6')?.id ?? '';
  const argv = [MOVE_SLOTS, 'n6', '15997', '--cluster-from', 'n6', '--cluster-to', 'n2', '--cluster-replace'];
  const rest = [
    order('n2', `CLUSTER SETSLOT 15997 NODE ${owner}`),
    { type: 'operate', argv, answers: ['yes'] },
  ] as const;
  const after = both('reshard', [...killed, [13, ...rest], [26]], 'redis-8.8');
  expect(after[0].look.nodes.flatMap(({ relations }) => relations.importing)).toEqual([]);
  expect(between(after)?.rule).toBe('replicatesOpenSlots');
});

test('sentinels of two versions take the same time', () => {
  const [a, b] = both('sentinel', [[3, kill('n1')], [15]]);
  expect(isSameFailover(comparedOf(a), comparedOf(b))).toBe(true);
});

test('a late SENTINEL FAILOVER finds no replica on Valkey, and its headline says why', () => {
  const waited: Steps = [[3.2, kill('n1')], [70]];
  expect(said(scenarioAfter('too-few-sentinels', 'valkey-9.1', waited), true).line).toMatch(/two sentinels/);
  const [a, b] = both('too-few-sentinels', [
    ...waited,
    [70, order('s1', 'SENTINEL FAILOVER mymaster')],
    [100],
  ]);
  expect(between([a, b])).toBeNull();
  expect(said(b, true).headline).toBe('No replica can replace n1');
  expect(said(b, true).line).toMatch(/lost its link long ago/);
});

test.each([2, 2.05, 2.3])(
  'a move that only one version finishes comes before the time of the failover (%d s)',
  (at) => {
    const worlds = both('atomic-migration', [[at, kill('n3')], [13]], 'redis-8.8');
    expect(between(worlds)).toMatchObject({ rule: 'retriesMigration', has: 'Redis 8.8' });
  },
);

test('a sentence on the time of a failover has no figure that the table could contradict', () => {
  const found = between(both('three-masters', [[2, kill('n1')], [20]])) ?? expect.fail();
  expect(found.rule).toBe('electionDelay');
  expect(compareTextsOf(en).why(found) + compareTextsOf(ko).why(found)).not.toMatch(/\d( s\b|초)/);
});

test('when the replicas are too far behind, the story says so, and each suggestion ends the outage', () => {
  const waited: Steps = [[1, kill('s1'), kill('s2'), kill('n1')], [70]];
  const offersOn = ({ run }: Screen) => rankOffers(contextOf(run.simulation), 'sentinel');
  const neverOn = ({ look }: Screen) =>
    forecastSentinels({ ...look, nodes: [...look.nodes, ...look.sentinels] }).never?.why;
  const before = scenarioAfter('sentinel', 'valkey-9.1', waited);
  expect(neverOn(before)).toBe('tooFewSentinels');
  expect(offersOn(before)[0]).toMatchObject({ kind: 'restart', who: 's1' });
  const ordered: Steps = [...waited, [70, order('s3', 'SENTINEL FAILOVER mymaster')], [75]];
  const stuck = scenarioAfter('sentinel', 'valkey-9.1', ordered);
  expect(said(stuck, true).headline).toBe('No replica can replace n1');
  expect.soft(neverOn(stuck)).toBe('replicaStale');
  const offers = offersOn(stuck);
  expect.soft(offers[0]?.kind).toBe('promote');
  for (const { kind, who, actions } of offers) {
    const { simulation } = scenarioAfter('sentinel', 'valkey-9.1', [...ordered, [75, ...actions], [90]]).run;
    const after = contextOf(simulation);
    expect(after.blockers, `${kind} ${who}`).toEqual([]);
    if (kind !== 'promote') continue;
    expect(after.sentinels.map(({ follows }) => follows)).toEqual([who, who, who]);
    expect(simulation.survey().totals.writesLost).toBe(0);
  }
});
