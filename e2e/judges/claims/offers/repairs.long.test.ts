// The suggested repair ends the outage, and keeps the data.
import { describe, expect, test } from 'vitest';
import type { Instant } from '../../../../src/engine/index.ts';
import { clusterPromotionOffers } from '../../../../src/offers/available/clusterOffers.ts';
import { rankOffers } from '../../../../src/offers/suggestions/ranking.ts';
import { cluster, replicas, screenAfter, watched } from '../labels/screenAfter.ts';
import { contextOf, followNextActs, textOf } from './press.ts';

const password = (replica: string): string =>
  `node n1 CONFIG SET requirepass x; kill ${replica}; run for=1s; restart ${replica}; run for=5s`;
const suggested = (lines: string): string[] =>
  rankOffers(contextOf(screenAfter(lines).run.simulation), null).map(textOf);
const three =
  'sentinel replicas=2 sentinels=3 quorum=2 down-after-milliseconds=5000 rate=10 seed=7; run until=2s';

test('a replica that the masters have forgotten is not offered as the next master', () => {
  const forget = 'node n2 CLUSTER FORGET <n4>; node n3 CLUSTER FORGET <n4>';
  const context = contextOf(screenAfter(`${cluster}; ${forget}; kill n1; run for=16s`).run.simulation);
  expect(context.servers.flatMap((node) => clusterPromotionOffers(node, context)).map(textOf)).not.toContain(
    'Make n4 the master',
  );
});

test('no kill is suggested while a replica has the wrong password', () => {
  expect(suggested(`${replicas}; ${password('n2')}`)).toEqual(['Correct the masterauth of n2']);
});

describe('the death of a master with an open slot', () => {
  const opened = (slot: number): string =>
    `${cluster}; node n2 CLUSTER SETSLOT ${slot} IMPORTING <n3>; node n3 CLUSTER SETSLOT ${slot} MIGRATING <n2>`;
  const cancel = 'Cancel the slot migration on n2';

  test('after the failover, the act that ends the outage is suggested', () => {
    const { simulation } = screenAfter(`${opened(12_182)}; kill n3; run for=10s`).run;
    const offer = rankOffers(contextOf(simulation), null).find((one) => textOf(one) === cancel);
    for (const action of offer?.actions ?? []) simulation.act(action);
    simulation.runUntil((simulation.now + 8_000_000) as Instant);
    expect(simulation.survey().ring.filter(({ served }) => !served)).toEqual([]);
  });

  test('without a failover it would not help', () => {
    expect(suggested(`${opened(10_923)}; kill n6; kill n3; run for=10s`)).not.toContain(cancel);
  });
});

test.each([
  ['before the cluster is created', 'cluster formed=no rate=20; run for=1s; kill n2; run for=3s'],
  [
    'while their owner is frozen',
    'cluster masters=1 replicas=0 spares=1 rate=20; run for=9s; freeze n1; run for=4s',
  ],
])('a server outside the cluster is not told to take all slots %s', (_, lines) => {
  expect(suggested(lines)).toEqual([expect.stringMatching(/^(Bring n2 back|Thaw n1)$/)]);
});

test('empty servers are made a cluster by the first suggestion', () => {
  const { pressed, blocker } = followNextActs(screenAfter('cluster formed=no rate=20; run for=1s'));
  expect(pressed).toEqual(['Create the cluster']);
  expect(blocker).toBeNull();
});

describe('after a master has returned without its disk', () => {
  const emptied = `${cluster}; run for=10s; kill n1; run for=0.3s; restart n1 disk=no; run for=0.3s`;

  test('the next acts keep all writes, and bring it into the cluster', () => {
    const { simulation } = screenAfter(emptied).run;
    expect(simulation.survey().totals.writesAtRisk).toBeGreaterThan(0);
    for (const wanted of ['Make n4 the master', 'Add n1 to the cluster']) {
      const next = rankOffers(contextOf(simulation), null);
      expect(next.map(textOf)[0]).toBe(wanted);
      expect(next.map(({ kind }) => kind)).not.toContain('assign');
      for (const action of next[0]?.actions ?? []) simulation.act(action);
      simulation.runUntil((simulation.now + 3_000_000) as Instant);
    }
    expect(simulation.survey().totals).toMatchObject({ writesLost: 0, writesAtRisk: 0 });
    expect(simulation.survey().nodes[0]?.knows).toBeGreaterThan(1);
  });

  test('its slots are kept for a frozen replica', () => {
    expect(suggested(`${emptied}; freeze n4`)).toEqual(['Thaw n4']);
  });
});

test.each([
  ['Thaw n2', `${replicas}; freeze n2; kill n3; kill n1; run for=9s`],
  ['Thaw n2', `${watched}; freeze n2; kill n3; kill n1; run for=9s`],
  ['Thaw n4', `${cluster}; freeze n4; kill n1; run for=9s`],
  ['Heal the network', `${cluster}; cut n4 | *; kill n1; run for=9s`],
])('"%s" comes before the restart of a master that would wipe its last copy', (first, lines) => {
  expect(suggested(lines)[0]).toBe(first);
});

test.each([26, 30, 35, 60])(
  'the first suggestion ends an outage that sentinels sit out, at %i s',
  (seconds) => {
    const screen = screenAfter(
      `sentinel replicas=2 appendonly=yes rate=10 down-after-milliseconds=5000 seed=7; run until=2s; kill n1; run until=15s; kill n2; kill n3; run until=25s; restart n1; run until=${seconds}s`,
    );
    expect(followNextActs(screen)).toEqual({ pressed: ['Bring n3 back'], blocker: null });
  },
);

test('one more sentinel is not suggested while the others wait to retry', () => {
  const screen = screenAfter(`${three}; kill n1; kill s1; kill s2; run until=55s; restart s1; run for=8s`);
  expect(followNextActs(screen)).toEqual({
    pressed: ['Force a failover of n1 without a vote'],
    blocker: null,
  });
});
