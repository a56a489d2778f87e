// Every offer does what it says, and the next acts bring service back.
import { describe, expect, test } from 'vitest';
import { hasSlots } from '../../../../src/story/state/servers.ts';
import {
  applicableAllowedActions,
  parseAllowedActions,
} from '../../../../src/offers/available/allowedActions.ts';
import { missingStepOffer } from '../../../../src/offers/suggestions/missingStep.ts';
import { rankOffers } from '../../../../src/offers/suggestions/ranking.ts';
import {
  isInOfferGroup,
  createOffer as made,
  replicasOf,
  serverNamed,
} from '../../../../src/offers/actions/offer.ts';
import type { Offer, OfferContext } from '../../../../src/offers/actions/offer.ts';
import { applicationOffers } from '../../../../src/offers/available/applicationOffers.ts';
import { topOffersForNode } from '../../../../src/offers/available/offers.ts';
import { urgentRescueOffers } from '../../../../src/offers/available/rescues.ts';
import { actionOf } from '../../runs/randomRun.ts';
import {
  allMoved,
  cluster,
  full,
  named,
  noReplicas,
  replicas,
  screenAfter,
  watched,
} from '../labels/screenAfter.ts';
import { outcomes } from './outcomes.ts';
import { allOffers, contextOf, followNextActs, press, textOf } from './press.ts';

const after = (lines: string): OfferContext => contextOf(screenAfter(lines).run.simulation);

const outages: [what: string, lines: string, pressed: string[]][] = [
  ['a dead master', `${replicas}; kill n1`, ['Make n2 the master', 'Point the clients at n2']],
  [
    'a dead master with a name',
    `${named}; kill cache-0`,
    ['Make cache-1 the master', 'Point the clients at cache-1'],
  ],
  [
    'a planned failover',
    `${replicas}; node n1 FAILOVER TO 127.0.0.1 7002; run for=2s`,
    ['Point the clients at n3'],
  ],
  ['too few sentinels', `${watched}; kill s2; kill s3; kill n1; run for=5s`, ['Bring s2 back']],
  [
    'sentinels that return too late',
    'sentinel replicas=1 down-after-milliseconds=500 rate=10 seed=7; run for=3s; kill s1; kill s2; kill s3; kill n1; run for=7s; restart s1; restart s2; restart s3; run for=2s',
    ['Make n2 the master'],
  ],
  ['too few replicas', noReplicas, ['Bring n1 back']],
  ['a dead master with an isolated replica', `${replicas}; kill n1; cut n2 | *`, ['Make n3 the master']],
  [
    'a failover during an import',
    `${cluster}; node n2 CLUSTER SETSLOT 0 IMPORTING <n1>; node n4 CLUSTER FAILOVER; run for=5s`,
    ['Cancel the slot migration on n2'],
  ],
  [
    'servers that are no cluster yet',
    'cluster masters=3 replicas=0 formed=no rate=10; run for=1s',
    ['Create the cluster'],
  ],
  ['no memory', full, ['Scale up: give n1 twice the memory']],
  ['a cut link', `${cluster}; cut w1 | n1; run for=1s`, ['Heal the link between n1 and the client']],
  ['a slow link', `${replicas}; link w1 n1 latency=3s`, ['Restore the link between n1 and the client']],
  ['a pause', `${replicas}; node n1 CLIENT PAUSE 900000 WRITE`, ['End the pause of n1']],
  [
    'a password',
    `${replicas}; node n1 CONFIG SET requirepass x; node n1 CLIENT KILL TYPE normal; run for=1s`,
    ['Let n1 accept all clients'],
  ],
  [
    'a password that locks us out',
    `${replicas}; node n1#2 CONFIG SET requirepass x; node n1#2 CLIENT KILL TYPE normal; run for=1s`,
    ['Restart n1 with its redis.conf'],
  ],
  ['six dead nodes', `${cluster}; kill n1; kill n2; kill n3; kill n4; kill n5; kill n6`, ['Bring all back']],
  ['new addresses', allMoved, ['Introduce the nodes to each other', 'Restart n4 at its old address']],
  [
    'a slot without an owner',
    `${cluster}; node n2 CLUSTER DELSLOTS 6000; run for=1s`,
    ['Give n2 the slots that no node claims'],
  ],
  [
    'half a migration',
    `${cluster}; node n1 CLUSTER SETSLOT 0 MIGRATING <n2>`,
    ['Check the slots and repair them'],
  ],
];

describe('the next acts', () => {
  test.each(outages)('end the outage of %s', (_, lines, first) => {
    const { pressed, blocker } = followNextActs(screenAfter(lines));
    expect(pressed.slice(0, first.length)).toEqual(first);
    expect(pressed.join()).not.toContain('Kill');
    expect(blocker).toBeNull();
  });

  test('keep min-replicas-to-write while a replica catches up', () => {
    const screen = screenAfter(
      'replication replicas=1 min-replicas-to-write=1 rate=10; run for=2s; kill n2; run for=1s',
    );
    expect(followNextActs(screen)).toEqual({ pressed: ['Bring n2 back'], blocker: null });
  });

  test('keep to the guide, whatever else was done', () => {
    const context = after(`${replicas}; freeze n2; thaw n2; freeze n2; thaw n2; kill n1`);
    expect(rankOffers(context, 'stale-reads').map(textOf)).toEqual(['Make n2 the master', 'Bring n1 back']);
  });

  test('keep to the replica that was ahead when the late one has caught up', () => {
    const killed = `${replicas}; link n1 n3 latency=2s; run for=5s; kill n1`;
    const [early, late] = ['0.1s', '2.8s'].map((time) => after(`${killed}; run for=${time}`));
    expect(late?.servers[2]?.offset).toBe(late?.servers[1]?.offset);
    for (const context of [early, late])
      expect(context && rankOffers(context, 'stale-reads').map(textOf)[0]).toBe('Make n2 the master');
  });
});

describe('a menu', () => {
  const menu = (name: string, context: OfferContext): string[] =>
    context.nodes
      .filter((node) => node.name === name)
      .flatMap((node) => topOffersForNode(node, context, 4).map(textOf));

  test('heals a cut link from both of its ends', () => {
    const context = after(`${cluster}; cut n1 | n4`);
    expect(menu('n1', context)[0]).toBe('Heal the link between n1 and n4');
    expect(menu('n4', context)[0]).toBe('Heal the link between n4 and n1');
  });

  test('promotes through the sentinels, since clients would not find another master', () => {
    const context = after(`${watched}; kill s2; kill s3; kill n1; run for=12s`);
    expect(menu('n1', context)).toEqual(['Bring n1 back', 'Force a failover of n1 without a vote']);
  });
});

test('a figure shows an allowed heal while it would heal something', () => {
  const lines = ['heal', 'heal n1 | *', 'heal n2 | n1', 'heal n3 | *', 'kill n1', 'restart n1'];
  const allowed = parseAllowedActions(lines);
  const shown = (run: string) =>
    applicableAllowedActions(allowed, after(run)).map((each) => lines[allowed.indexOf(each)]);
  expect(shown(cluster)).toEqual(['kill n1']);
  expect(shown(`${cluster}; cut n1 | n2; kill n1`)).toEqual([
    'heal',
    'heal n1 | *',
    'heal n2 | n1',
    'restart n1',
  ]);
});

test('the judge rejects an offer that is refused, and one that does something else', () => {
  const screen = screenAfter(watched);
  expect(press(screen, made('repoint', { who: 'n1' }, actionOf('repoint n1')))).toContain('refuses');
  expect(press(screen, made('promote', { who: 'n2' }, actionOf('node n2 REPLICAOF NO ONE')))).toBe(
    'nothing comes of it',
  );
});

const fewSlots = 200; // more would take the test a minute

/**
 * Returns the offers, but only the first of those that differ just in which of several similar nodes they are
 * about.
 */
function distinct(context: OfferContext): Offer[] {
  const kindOf = (name: string): string => {
    const node = context.nodes.find((one) => one.name === name);
    return node ? `${node.role} ${node.state} ${hasSlots(node)} ${replicasOf(node, context).length > 0}` : '';
  };
  const keyed = allOffers(context).map(
    (offer) => [`${offer.kind} ${kindOf(offer.who)} ${kindOf(offer.whom)} ${offer.amount}`, offer] as const,
  );
  return [...new Map(keyed.toReversed()).values()];
}

function isQuick({ kind, who }: Offer, context: OfferContext): boolean {
  const slotsOf = (name: string): number =>
    (serverNamed(context, name)?.slots ?? []).reduce((sum, [first, last]) => sum + last - first + 1, 0);
  if (kind === 'empty') return slotsOf(who) < fewSlots;
  const masters = context.servers.filter(({ role, knows }) => role === 'master' && knows > 1);
  return (
    kind === 'rebalance' &&
    masters.every(({ name }) => slotsOf(name) > 0 && slotsOf(name) < 16_384 / 3 + fewSlots)
  );
}

/** Three masters, the second and the third from these slots on. */
const shared = (second: number, third: number): string =>
  [
    'cluster masters=3 replicas=0 formed=no',
    `node n1 CLUSTER ADDSLOTSRANGE 0 ${second - 1}`,
    `node n2 CLUSTER ADDSLOTSRANGE ${second} ${third - 1}`,
    `node n3 CLUSTER ADDSLOTSRANGE ${third} 16383`,
    'node n1 CLUSTER MEET 127.0.0.1 7001; node n1 CLUSTER MEET 127.0.0.1 7002; run for=10s',
  ].join('; ');

const moments = [
  'cluster masters=3 replicas=1 spares=1 zones=3 rate=10; run for=2s',
  'cluster masters=3 replicas=1 spares=1 ip=::1; run for=2s',
  `${cluster}; kill n1; run for=1s`,
  `${cluster}; kill n1; run for=15s`,
  `${cluster}; cut n1 | *; freeze n5; run for=1s`,
  `${cluster}; kill n1; restart n1 version=valkey-9.1; run for=1s`,
  `${cluster}; node n3 SET cart a; node n2 CLUSTER SETSLOT 15997 IMPORTING <n3>; node n3 MIGRATE 127.0.0.1 7001 cart 0 1000; run for=1s`,
  shared(84, 8000),
  shared(5600, 11_000),
  'standalone rate=10; run for=2s',
  'standalone rate=10; add; run for=2s',
  'cluster masters=3 replicas=0 spares=1 cluster-node-timeout=1000; operator add-node n4 n1; run for=4s',
  'cluster masters=3 replicas=0 cluster-node-timeout=1000; add; operator add-node n4 n1; run for=3s; operator move-slots n1 0 --cluster-from n1 --cluster-to n4; run for=1s',
  'standalone; add; node n2 REPLICAOF 127.0.0.1 7000; run for=7s',
  `${watched}; add; node n4 REPLICAOF 127.0.0.1 7000; run for=12s; node n4 SHUTDOWN; run for=3s`,
  replicas,
  'replication replicas=2 ip=::1; run for=2s',
  'replication replicas=2 replica-announce-ip=localhost; run for=2s',
  `${replicas}; kill n1; run for=1s`,
  `${replicas}; kill n1; node n2 REPLICAOF NO ONE; run for=1s`,
  `${replicas}; node n2 CONFIG SET masterauth x; node n1 CLIENT KILL TYPE replica; run for=2s`,
  `${replicas}; kill n1; run for=1s; restart n1; run for=1s`,
  `${replicas}; freeze n2; run for=1s; node n1 FAILOVER TO 127.0.0.1 7001 TIMEOUT 500 FORCE; run for=1s`,
  named,
  `${watched}; node s3 SENTINEL REMOVE mymaster`,
  `${watched}; node n2 CONFIG SET replica-priority 0; run for=1s`,
  `${watched}; node n2 CONFIG SET replica-priority 50; node n3 CONFIG SET replica-read-only no; node n3 SET own 1; run for=11s; kill n1; run for=200ms`,
];

const slowed = 'version=redis-8.8 command-time=10ms connections=4 preload=100 repl-diskless-sync-delay=0';
const underLoad = [
  'standalone rate=20; run for=1s; cpu n1 command-time=250ms; run for=3s',
  'standalone rate=20; run for=1s; node n1 CONFIG SET maxmemory 1; run for=1s',
  `standalone ${slowed} rate=50; run for=1s`,
  `standalone ${slowed} rate=50 keys=100 value-size=1000 maxmemory=9mb; run for=1s`,
  `standalone ${slowed} rate=150; run for=2s`,
  `cluster masters=3 replicas=0 ${slowed} rate=400; run for=2s`,
  `standalone ${slowed} rate=30; run for=1s; workload distribution=hot; run for=1s`,
  `standalone ${slowed} rate=30; run for=1s; node n1 CONFIG SET maxmemory 2mb; run for=1s`,
];

const withJob = [
  'standalone app=cache rate=200; run for=4s',
  'sentinel replicas=1 down-after-milliseconds=1000 app=orders rate=5 client-discovery=fixed; run for=2s; kill n1; run for=5s',
];

test('every offer is accepted, and does what it says', () => {
  const carried = new Set<string>();
  const settings = new Set<string>();
  const wrong = [...moments, ...outages.map(([, lines]) => lines), ...underLoad, ...withJob].flatMap(
    (lines) => {
      const screen = screenAfter(lines);
      const context = contextOf(screen.run.simulation);
      const offers = moments.includes(lines)
        ? [...distinct(context), ...urgentRescueOffers(context)]
        : [...rankOffers(context, null), ...distinct(context).filter(({ kind }) => !carried.has(kind))];
      const missingStep = missingStepOffer(context, screen.run.notes, null) ?? [];
      const forApp = withJob.includes(lines)
        ? applicationOffers(context).filter(({ kind }) => kind !== 'job')
        : [];
      return offers.concat(missingStep, forApp).flatMap((offer) => {
        // The effect of a setting does not depend on the state of the world.
        const setting = `${context.deployment} ${offer.kind} ${offer.amount}`;
        if ((isInOfferGroup('promises', offer) || isInOfferGroup('machine', offer)) && settings.has(setting))
          return [];
        settings.add(setting);
        carried.add(offer.kind);
        const why = press(screen, offer, isQuick(offer, context));
        return why === null ? [] : `${lines}: ${textOf(offer)}: ${why}`;
      });
    },
  );
  expect(wrong).toEqual([]);
  expect([...carried].toSorted()).toEqual(Object.keys(outcomes).toSorted());
});
