// What the page suggests in chosen runs, word for word.
import { expect, test } from 'vitest';
import type { Instant } from '../../../../src/engine/index.ts';
import { catalogue as words } from '../../../../src/i18n/en/index.ts';
import { noMetrics, statusContextOf, serverStatusOf } from '../../../../src/scene/diagram/status.ts';
import { offerText } from '../../../../src/offers/warnings/offerText.ts';
import { rankOffers } from '../../../../src/offers/suggestions/ranking.ts';
import { createOffer as made } from '../../../../src/offers/actions/offer.ts';
import { diffSurvey, createSentSurvey } from '../../../../src/worker/frames/surveyDiff.ts';
import { actionOf } from '../../runs/randomRun.ts';
import { cluster, replicas, screenAfter, watched } from '../labels/screenAfter.ts';
import { whyDestructive } from './lastCopy.ts';
import { contextOf, press } from './press.ts';

const lagging = `${replicas}; cut n1 | n2; run for=3s; kill n1; run for=1s`;
const diverged = `${lagging}; node n2 REPLICAOF NO ONE; run for=1s; repoint n2; run for=2s`;
const stuck = `${watched}; kill n1; run until=becameMaster; kill n3; run for=8s`;
const barred = `${watched}; cut n1 s1 w1 | n2 n3 s2 s3; run for=8s; freeze n1; run for=10s`;
const twoMasters = `${replicas}; node n2 REPLICAOF NO ONE; run for=1s; repoint n2; run for=5s; repoint n1`;
const chain = `${replicas}; node n1 CONFIG SET min-replicas-to-write 2; node n3 REPLICAOF 127.0.0.1 7001; run for=12s`;
const unwanted = `${watched}; node n2 CONFIG SET replica-priority 0; node n3 CONFIG SET replica-priority 0; run for=1s; kill n1; run for=15s`;
const warning = '(may lose data)';
const wipe = `Bring n1 back ${warning}`;

test.each<[what: string, lines: string, suggested: string[], preset?: string]>([
  ['a lagging replica behind a cut to its dead master', lagging, ['Make n3 the master', wipe]],
  ['a lagging replica that the guide names', lagging, ['Make n3 the master', wipe], 'replicas'],
  ['the promotion of the lagging replica', diverged, [`Make n3 a replica of n2 ${warning}`, wipe]],
  [
    'a replica that may not fail over',
    `${cluster}; node n4 CONFIG SET cluster-replica-no-failover yes; kill n1; run for=6s`,
    ['Make n4 the master', wipe],
  ],
  ['two dead masters', `${cluster}; kill n1; kill n2; run for=6s`, ['Make n4 the master', wipe]],
  [
    'the death of the replica that the sentinels chose',
    stuck,
    ['Force a failover of n1 without a vote', wipe],
  ],
  [
    'the promotion of the stale end of a chain',
    'replication replicas=4 rate=20; node n3 REPLICAOF 127.0.0.1 7001; node n4 REPLICAOF 127.0.0.1 7002; run for=12s; kill n2; run for=5s; kill n1; run for=1s; node n4 REPLICAOF NO ONE; run for=1s',
    [`Point the clients at n4 ${warning}`, wipe],
  ],
  ['a second master', `${replicas}; node n2 REPLICAOF NO ONE; run for=2s`, ['Make n2 a replica of n1']],
  [
    'a master that is back empty',
    `${replicas}; kill n1; run for=1s; restart n1; run for=1s`,
    ['Make n2 the master (may lose data and stop writes)'],
  ],
  [
    'a master of a cluster that is back empty',
    `${cluster}; kill n1; restart n1; run for=1s`,
    ['Make n4 the master'],
  ],
  ['a replica that is given another master', `${cluster}; node n4 CLUSTER REPLICATE <n2>; run for=1s`, []],
  [
    'a master and its stale replica are cut off',
    `${cluster}; cut n1 | n4; run for=3s; cut n1 n4 | n2 n3 n5 n6 w1; run for=5s`,
    [`Reconnect n1 ${warning}`],
  ],
  [
    'the freeze of a replaced master, with the clients behind its cut',
    barred,
    [`Heal the network ${warning}`, `Thaw n1 ${warning}`],
  ],
  [
    'more writes to the master that clients use',
    `${twoMasters}; run for=15s`,
    [`Make n2 a replica of n1 ${warning}`],
  ],
  ['more writes to the other master', `${twoMasters}; run for=0.5s`, [`Point the clients at n2 ${warning}`]],
  [
    'a chain that min-replicas-to-write does not count',
    chain,
    ['Make n3 a replica of n1', 'Let n1 take writes without replicas'],
  ],
  [
    'the death of a master whose replicas have no priority',
    unwanted,
    ['Raise the replica-priority of n2 from 0', wipe],
  ],
  [
    'a priority that is raised too late for the first failover',
    `${unwanted}; node n2 CONFIG SET replica-priority 100; run for=3s`,
    ['Force a failover of n1 without a vote', wipe],
  ],
  ['a split brain', `${watched}; cut n1 s1 w1 | n2 n3 s2 s3; run for=8s`, [`Heal the network ${warning}`]],
  ['a split cluster', `${cluster}; cut n1 w1 | n2 n3 n4 n5 n6; run for=8s`, [`Heal the network ${warning}`]],
])('after %s', (_, lines, suggested, preset) => {
  const screen = screenAfter(lines);
  const context = contextOf(screen.run.simulation);
  const next = rankOffers(context, preset ?? null);
  expect(next.map((offer) => offerText(offer, context, words.offers))).toEqual(suggested);
  expect(
    next.flatMap((offer, at) => whyDestructive(screen, offer, at === 0) ?? press(screen, offer) ?? []),
  ).toEqual([]);
});

/** The lines, and then the actions of the first suggestion. */
function afterFirstSuggestion(lines: string) {
  const screen = screenAfter(lines);
  const { simulation } = screen.run;
  const [first] = rankOffers(contextOf(simulation), null);
  expect(first && whyDestructive(screen, first, true)).toBeNull();
  for (const action of first?.actions ?? []) simulation.act(action);
  simulation.runUntil((simulation.now + 3_000_000) as Instant);
  return { first, context: contextOf(simulation) };
}

test('the first suggestion ends the outage of a node whose import has missed a failover', () => {
  const { first, context } = afterFirstSuggestion(
    `${cluster}; node n2 CLUSTER SETSLOT 100 IMPORTING <n1>; node n1 CLUSTER SETSLOT 100 MIGRATING <n2>; kill n1; run for=20s`,
  );
  expect(first).toMatchObject({ kind: 'closeSlots', who: 'n2' });
  expect(context.blockers).toEqual([]);
});

const writable = `${replicas}; node n2 CONFIG SET replica-read-only no; repoint n2; run for=10s`;

test('a replica that takes the writes becomes a master, and then gets the old one as its replica', () => {
  const { first, context } = afterFirstSuggestion(writable);
  expect(first).toMatchObject({ kind: 'detach', who: 'n2' });
  expect(rankOffers(context, null)[0]).toMatchObject({ kind: 'follow', who: 'n1', whom: 'n2' });
});

test('pointing the clients away from a replica that takes the writes has a warning', () => {
  const context = contextOf(screenAfter(writable).run.simulation);
  const back = made('repoint', { who: 'n1' }, actionOf('repoint n1'));
  expect(offerText(back, context, words.offers)).toBe(`Point the clients at n1 ${warning}`);
});

test('the judge rejects the promotion of a lagging replica, and the restart of an empty heir', () => {
  const promotion = made('promote', { who: 'n2' }, actionOf('node n2 REPLICAOF NO ONE'));
  expect(whyDestructive(screenAfter(lagging), promotion)).toBe('n3 has writes that it lacks');
  const restart = made('restart', { who: 'n3' }, actionOf('restart n3'));
  expect(whyDestructive(screenAfter(stuck), restart)).toContain('it destroys');
});

test('the page learns the offset that a replica reaches after its master has gone', () => {
  const { simulation } = screenAfter(`${replicas}; link n1 n3 latency=1s; run for=2s; freeze n1`).run;
  const sent = createSentSurvey();
  diffSurvey(sent, simulation.survey());
  simulation.runUntil((simulation.now + 1_500_000) as Instant);
  const survey = simulation.survey();
  diffSurvey(sent, survey);
  expect(sent.nodes.get(2)).toMatchObject({ name: 'n3', offset: survey.nodes[2]?.offset });
});

test('a replica with writes that the new master lacks is not called behind', () => {
  const context = contextOf(screenAfter(diverged).run.simulation);
  const world = statusContextOf(context, 'replication');
  const kinds = context.servers.map(
    (node) => serverStatusOf(node, { ...noMetrics, behind: node.behind }, null, world).kind,
  );
  expect(kinds).not.toContain('behind');
});

function labelsAfter(lines: string): readonly string[] {
  const context = contextOf(screenAfter(lines).run.simulation);
  const world = statusContextOf(context, context.deployment);
  return context.servers.map(
    (node) => serverStatusOf(node, { ...noMetrics, behind: node.behind }, null, world).kind,
  );
}

test('a new master says that a cut keeps the clients from it', () => {
  expect(labelsAfter(barred)).toContain('barred');
});

test('a replica does not fall further behind a dead master', () => {
  const kinds = labelsAfter(`${lagging}; run for=10s`);
  expect(kinds).toContain('lacksWrites');
  expect(kinds).not.toContain('behind');
});
