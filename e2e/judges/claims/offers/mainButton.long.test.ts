// In an outage the first button ends it. After an interrupted move of slots, a button finishes the move.
import { expect, test } from 'vitest';
import { answer } from '../../../../src/engine';
import type { Instant } from '../../../../src/engine';
import { catalogue as en } from '../../../../src/i18n/en';
import { reshardActionFor } from '../../../../src/offers/gestures/gestures';
import { rankOffers } from '../../../../src/offers/suggestions/ranking';
import { restOfMove, restOfRebalance } from '../../../../src/offers/gestures/restOfMove';
import { sentenceOf } from '../../../../src/story/sentence';
import { screenAfter } from '../labels/screenAfter';
import { contextOf, textOf } from './press';

const world = 'cluster masters=3 replicas=1 rate=20 reads=50% preload=1000 seed=7; run until=1s';

test.each([
  ['freeze n1; run for=1s; cut n5 | *; run for=1s; kill n3', 'Thaw n1'],
  ['kill n1; cut n5 | *; kill n3', 'Make n4 the master without a vote'],
  ['kill n1; freeze n5; kill n3', 'Make n4 the master without a vote'],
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

test.each([
  [`at 1100ms kill n1; ${reshard}`, [5561, 10_922]],
  [`at 1101ms kill op; ${reshard}`, [5561, 10_922]],
  [`at 1102ms kill n1; ${reshard}`, [5561, 10_922]],
  [`at 1101ms kill n2; ${reshard}`, [5561, 10_922]],
  [`at 1103ms kill n2; ${reshard}`, [5561, 10_922]],
  [`at 1100ms kill n2; operator move-slots n2 10823-10922 ${ends}`, [5461, 10_822]],
])('after %s, the buttons leave the source exactly %j', (lines, range) => {
  const { simulation, notes } = screenAfter(`${world}; ${lines}; run for=12s`).run;
  const question = { kind: 'reshard', withFixes: true } as const;
  for (let press = 0; press < 4; press++) {
    const context = contextOf(simulation);
    const seen = simulation.read((read) => answer(question, { ...read, notes }));
    const rest = seen?.kind === 'reshard' ? restOfMove(seen, context) : null;
    const [next] = rankOffers(context, null).filter(({ kind }) => kind !== 'kill');
    for (const action of rest ? [reshardActionFor(rest, context)] : (next?.actions ?? []))
      simulation.act(action);
    simulation.runUntil((simulation.now + 10_000_000) as Instant);
  }
  expect(simulation.survey().nodes.map(({ slots }) => slots)).toContainEqual([range]);
});

test('one button brings back a cluster of which no node runs', () => {
  const { simulation } = screenAfter(`${world}; kill n1; kill n2; kill n3; kill n4; kill n5; kill n6`).run;
  const first = rankOffers(contextOf(simulation), null)[0] ?? expect.fail();
  expect(textOf(first)).toBe('Bring all back');
  for (const action of first.actions) simulation.act(action);
  simulation.runUntil((simulation.now + 3_000_000) as Instant);
  expect(simulation.service().blocker).toBeNull();
});

test('the buttons finish a rebalance that was stopped', () => {
  const rebalance = 'operator rebalance n1 --cluster-weight n1=1.03 --cluster-threshold 0.1';
  const { simulation, notes } = screenAfter(`${world}; at 1101ms kill op; ${rebalance}; run for=1s`).run;
  const ask = () =>
    simulation.read((read) => answer({ kind: 'reshard', withFixes: true }, { ...read, notes }));
  expect(ask()).toMatchObject({ state: 'stopped' });
  for (let press = 0; press < 2; press++) {
    const context = contextOf(simulation);
    const seen = ask();
    const rest = seen?.kind === 'reshard' && restOfRebalance(seen, context);
    const repair = rankOffers(context, null).find(({ kind }) => kind === 'repair');
    for (const action of rest ? [rest] : (repair?.actions ?? [])) simulation.act(action);
    simulation.runUntil((simulation.now + 2_000_000) as Instant);
  }
  expect(ask()).toMatchObject({ state: 'done' });
});

test('a replica from another shard has no data that its new master lacks', () => {
  const { look } = screenAfter(`${world}; node n6 CLUSTER REPLICATE <n1>; ${reshard}; run for=50ms`);
  expect(sentenceOf(look, en, { mode: 'playground' }).line).not.toContain('lacks');
});
