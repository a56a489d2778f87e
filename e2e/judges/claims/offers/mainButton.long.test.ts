// In an outage the first button ends it.
import { expect, test } from 'vitest';
import type { Instant } from '../../../../src/engine/index.ts';
import { catalogue as en } from '../../../../src/i18n/en/index.ts';
import { rankOffers } from '../../../../src/offers/suggestions/ranking.ts';
import { sentenceOf } from '../../../../src/story/sentence/index.ts';
import { screenAfter } from '../labels/screenAfter.ts';
import { contextOf, textOf } from './press.ts';

const world = 'cluster masters=3 replicas=1 rate=20 reads=50% preload=1000 seed=7; run until=1s';

test.each([
  ['freeze n1; run for=1s; cut n5 | *; run for=1s; kill n3', 'Thaw n1'],
  ['kill n1; cut n5 | *; kill n3', 'Make n4 the master'],
  ['kill n1; freeze n5; kill n3', 'Make n4 the master'],
])('after %s, the first button is %s, and nothing is lost', (faults, text) => {
  const { simulation } = screenAfter(`${world}; ${faults}; run for=10s`).run;
  const context = contextOf(simulation);
  const first = rankOffers(context, 'three-masters')[0] ?? expect.fail();
  expect(textOf(first)).toBe(text);
  for (const action of first.actions) simulation.act(action);
  simulation.runUntil((simulation.now + 15_000_000) as Instant);
  expect(simulation.service().blocker).toBeNull();
  expect(simulation.survey().totals).toMatchObject({ writesLost: 0, keysLost: 0 });
});

const ends = '--cluster-from n2 --cluster-to n1';
const reshard = `operator reshard n2 ${ends} --cluster-slots 100 --cluster-yes`;

test('one button brings back a cluster of which no node runs', () => {
  const { simulation } = screenAfter(`${world}; kill n1; kill n2; kill n3; kill n4; kill n5; kill n6`).run;
  const first = rankOffers(contextOf(simulation), null)[0] ?? expect.fail();
  expect(textOf(first)).toBe('Bring all back');
  for (const action of first.actions) simulation.act(action);
  simulation.runUntil((simulation.now + 3_000_000) as Instant);
  expect(simulation.service().blocker).toBeNull();
});

test('a replica from another shard has no data that its new master lacks', () => {
  const { look } = screenAfter(`${world}; node n6 CLUSTER REPLICATE <n1>; ${reshard}; run for=50ms`);
  expect(sentenceOf(look, en, { mode: 'playground' }).line).not.toContain('lacks');
});
