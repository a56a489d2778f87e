// The next acts keep the last copy of acknowledged writes, and end with one master whose replicas copy it.
import { expect, test } from 'vitest';
import { rankOffers } from '../../../../src/offers/suggestions/ranking.ts';
import { createOffer as made } from '../../../../src/offers/actions/offer.ts';
import { actionOf } from '../../runs/randomRun.ts';
import { cluster, replicas, screenAfter, watched } from '../labels/screenAfter.ts';
import { whyDestructive } from './lastCopy.ts';
import { contextOf, textOf } from './press.ts';

const pair = 'replication replicas=1 rate=10 seed=7; run until=2s';
const emptied = 'kill n1; restart n1 disk=no; run for=1s';
const password = 'node n1 CONFIG SET requirepass x; node n1 CLIENT KILL TYPE replica';

/** Presses the first next act until only a kill is left, and judges every suggestion on the way. */
function followed(lines: string) {
  const screen = screenAfter(lines);
  const { simulation } = screen.run;
  const pressed: string[] = [];
  for (let look = 0; look < 8; look++) {
    const next = rankOffers(contextOf(simulation), null).filter(({ kind }) => kind !== 'kill');
    expect(next.flatMap((offer, at) => whyDestructive(screen, offer, at === 0) ?? [])).toEqual([]);
    const [first] = next;
    if (!first) break;
    for (const action of first.actions) simulation.act(action);
    pressed.push(textOf(first));
    simulation.runUntil((simulation.now + 4_000_000) as typeof simulation.now);
  }
  return { pressed, simulation };
}

const switched = ['Point the clients at n2', 'Make n1 a replica of n2'];

test.each<[what: string, lines: string, pressed: string[]]>([
  [
    'an empty master behind a cut',
    `${pair}; cut n1 | n2; ${emptied}`,
    ['Detach n2 from n1', 'Heal the link between n1 and n2', ...switched],
  ],
  [
    'an empty master and a frozen replica',
    `${pair}; freeze n2; ${emptied}`,
    [
      'Freeze n1',
      'Thaw n2',
      'Make n2 the master',
      'Point the clients at n2',
      'Thaw n1',
      'Make n1 a replica of n2',
    ],
  ],
  [
    'an empty master that its replica cannot log in to',
    `${pair}; node n2 CONFIG SET masterauth x; run for=1s; ${emptied}`,
    ['Make n2 the master', 'Point the clients at n2'],
  ],
  [
    'a dead master without a disk',
    `${pair}; kill n1; run for=1s`,
    ['Make n2 the master', 'Point the clients at n2', 'Bring n1 back', 'Make n1 a replica of n2'],
  ],
  [
    'clients were pointed at an empty server',
    `${pair}; workload rate=0; run for=1s; kill n1; add; repoint n3; run for=1s`,
    [
      'Detach n2 from n1',
      'Point the clients at n2',
      'Make n3 a replica of n2',
      'Bring n1 back',
      'Make n1 a replica of n2',
      'Shut n3 down',
    ],
  ],
  ['two masters', `${pair}; kill n1; node n2 REPLICAOF NO ONE; run for=1s; restart n1; run for=1s`, switched],
  [
    'an empty master behind a cut, with sentinels',
    `${watched.replace('replicas=2', 'replicas=1')}; cut n1 | n2; ${emptied}`,
    ['Force a failover of n1 without a vote', 'Heal the link between n1 and n2'],
  ],
  [
    'an empty master behind a cut, in a cluster',
    `${cluster.replace('seed=7', 'save=no seed=7')}; cut n1 | n4; kill n1; restart n1; run for=5s`,
    ['Make n4 the master', 'Heal the link between n1 and n4'],
  ],
])('the writes from before %s survive', (_, lines, wanted) => {
  const { pressed, simulation } = followed(lines);
  expect(pressed).toEqual(wanted);
  expect(simulation.ledgerRows({ from: 1, count: 3 }).map(({ lost }) => lost)).toEqual(Array(3).fill(null));
  expect(simulation.service().blocker).toBeNull();
});

test('a detached replica is attached again, since the master has more', () => {
  expect(followed(`${replicas}; node n2 REPLICAOF NO ONE; run for=2s`).pressed).toEqual([
    'Make n2 a replica of n1',
  ]);
});

test.each([
  [`${pair}; ${password}`, 'n2'],
  [`${pair}; node n2 CONFIG SET masterauth x; node n1 CLIENT KILL TYPE replica`, 'n2'],
  [`${cluster}; ${password}`, 'n4'],
])('a wrong masterauth is corrected: %s', (lines, name) => {
  const { pressed, simulation } = followed(`${lines}; run for=3s`);
  expect(pressed).toEqual([`Correct the masterauth of ${name}`]);
  expect(simulation.survey().nodes.find((node) => node.name === name)?.linkUp).toBe(true);
});

test('an empty replica of a lost master is not promoted while it still suspects masters after a heal', () => {
  const healed =
    'cluster masters=5 replicas=1 cluster-node-timeout=3000 rate=20 save=no seed=7; run until=1s; kill n5; restart n5 disk=no; run until=10s; cut n1 n4 n8 n9 n10 | n2 n3 n5 n6 n7 w1; run until=33s; heal';
  const suggestedAfter = (time: string) =>
    rankOffers(contextOf(screenAfter(`${healed}; run for=${time}`).run.simulation), null).map(textOf);
  expect(suggestedAfter('20ms').join()).not.toContain('Make n10 the master');
  expect(suggestedAfter('10s').join()).toContain('Make n10 the master');
});

test('the judge rejects a heal that lets a replica copy an empty master', () => {
  const heal = made('healAll', {}, actionOf('heal'));
  expect(whyDestructive(screenAfter(`${pair}; cut n1 | n2; ${emptied}`), heal)).toContain('it destroys');
  expect(whyDestructive(screenAfter(`${pair}; cut n1 | n2; run for=1s`), heal)).toBeNull();
});
