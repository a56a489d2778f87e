// "Make it the master" is pressed for a random replica of a random world. That replica must end as the master, the
// servers that reach it must follow, the settings must be as before, and no write may be lost without a warning.
import { expect, test } from 'vitest';
import { sweep } from '../../../../scripts/seeds.ts';
import { totals } from '../../../../src/engine/survey/observers.ts';
import { catalogue as words } from '../../../../src/i18n/en/index.ts';
import { chanceFrom } from '../../../../src/node/cli/swarm/faults.ts';
import type { Offer } from '../../../../src/offers/actions/offer.ts';
import { nodeMenuOffers } from '../../../../src/offers/menus/nodeMenu.ts';
import { offerText } from '../../../../src/offers/warnings/offerText.ts';
import { wait } from '../../runs/menuWalk.ts';
import { oneOf } from '../../runs/randomWorld.ts';
import { fork } from '../../runs/screens.ts';
import type { Screen } from '../../runs/screens.ts';
import { cluster, screenAfter, watched } from '../labels/screenAfter.ts';
import { truthOf } from '../labels/truth.ts';
import type { Truth } from '../labels/truth.ts';
import { carryOut } from './carryOut.ts';
import { contextOf, press } from './press.ts';

function entryOf({ run: { simulation } }: Screen, name: string) {
  const context = contextOf(simulation);
  const node = context.servers.find((one) => one.name === name) ?? expect.fail(`there is no ${name}`);
  // A phone shows six entries.
  const entries = nodeMenuOffers(node, context, null).slice(0, 6);
  const offer =
    entries.find(({ kind, who }) => kind === 'promote' && who === name) ?? expect.fail('no entry');
  return { offer, text: offerText(offer, context, words.offers) };
}

function settingsIn({ named, server, group }: Truth) {
  const priorities = named('server').map((name) => server(name).parameters['replica-priority']);
  return [priorities, named('sentinel').map((name) => group(name)?.downAfter)];
}

function expectSwitch(screen: Screen, name: string, frameUs?: number): string {
  const { offer, text } = entryOf(screen, name);
  expect(text.replace(/ \(may .*/, '')).toBe(`Make ${name} the master`);
  const before = truthOf(screen.run.simulation);
  const { simulation } = fork(screen);
  carryOut(simulation, offer, undefined, frameUs);
  wait(simulation, 15);
  const after = truthOf(simulation);
  const reaches = (other: string): boolean => after.isUp(other) && !after.isApart(other, name);
  const rootOf = (one: string): string => {
    const master = after.masterOf(one);
    return master === null ? one : rootOf(master);
  };
  expect(after.server(name).master).toBeNull();
  if (after.slotted) expect(after.slots(name)).not.toEqual([]);
  expect(after.named('server').filter((one) => reaches(one) && rootOf(one) !== name)).toEqual([]);
  for (const sentinel of after.named('sentinel').filter(reaches))
    expect(after.at(after.group(sentinel)?.address ?? expect.fail())).toBe(name);
  expect(settingsIn(after)).toEqual(settingsIn(before));
  if (!text.includes('lose data'))
    expect(totals(simulation.state).writesLost).toBe(totals(before.state).writesLost);
  return text;
}

function drawWorld(seed: number) {
  const chance = chanceFrom(seed);
  const common = `rate=20 version=${oneOf(chance, ['redis-7.0', 'redis-8.8', 'valkey-9.1'])} seed=${seed}`;
  const fault = oneOf(chance, ['', '', '', 'kill n1', 'freeze n1', 'cut n1 | *']);
  const trouble = fault && `${fault}; run for=${oneOf(chance, [100, 700])}ms`;
  const frameUs = oneOf(chance, [30_000, 200_000, 1_000_000]);
  if (seed % 6 === 0) return { lines: [`cluster ${common}; run for=2s`, trouble], name: 'n4', frameUs };
  const replicas = 1 + chance(3);
  const names = Array.from({ length: replicas }, (_, index) => `n${index + 2}`);
  const hasSentinels = seed % 6 > 2;
  const downAfter = `down-after-milliseconds=${oneOf(chance, [2000, 5000, 30_000])}`;
  const lines = [
    `${hasSentinels ? `sentinel ${downAfter}` : 'replication'} replicas=${replicas} ${common}`,
    ...names.map(
      (one) => `node ${one} CONFIG SET replica-priority ${oneOf(chance, [100, 100, 100, 10, 1, 0])}`,
    ),
    replicas > 1 && chance(3) === 0 ? 'node n3 REPLICAOF 127.0.0.1 7001' : '',
    `link n1 n2 latency=${oneOf(chance, [1, 1, 40])}ms; run for=12s`,
    hasSentinels ? oneOf(chance, ['', '', 'kill s1', 'cut s1 | *']) : '',
    trouble,
  ];
  return { lines, name: oneOf(chance, names), frameUs };
}

test.each(sweep(240, 48))('the chosen replica ends as the master: seed %i', (seed) => {
  const { lines, name, frameUs } = drawWorld(seed);
  expectSwitch(screenAfter(lines.filter(Boolean).join('; ')), name, frameUs);
});

const inLab = (line: string): string => `lab seed=1; $ ${line}; run for=12s`;
const labServers = [7001, 7002].map((port) => `redis-server --port ${port} --replicaof 127.0.0.1 7000 &`);

test.each([
  ['an old master that is back', `${watched}; kill n1; run for=8s; restart n1; run for=25s`, 'n1', ''],
  [
    'a master that would stay writable',
    `${watched}; node n1 CONFIG SET replica-read-only no; run for=1s`,
    'n2',
    '',
  ],
  ['too few sentinels for a vote', `${watched}; kill s1; kill s2; kill n1; run for=5s`, 'n3', ''],
  [
    'a replica that cannot reach its master',
    `${watched}; cut n1 | n2; run for=40s`,
    'n2',
    ' (may lose data)',
  ],
  ['a cluster without a majority', `${cluster}; kill n1; kill n2; run for=5s`, 'n4', ''],
  ['the lab', inLab(`redis-server --port 7000 & ${labServers.join(' ')}`), '7002', ' (may stop writes)'],
])('%s', (_, lines, name, warning) => {
  expect(expectSwitch(screenAfter(lines), name)).toBe(`Make ${name} the master${warning}`);
});

test('the judge finds an offer that leaves the choice to the sentinels', () => {
  const screen = screenAfter(watched);
  const withoutPriorities = (offer: Offer): Offer => ({
    ...offer,
    steps: offer.steps?.filter(({ type }) => type === 'sentinelFailover') ?? [],
  });
  const offers = ['n2', 'n3'].map((name) => entryOf(screen, name).offer);
  expect(offers.map((offer) => press(screen, offer))).toEqual([null, null]);
  expect(offers.map((offer) => press(screen, withoutPriorities(offer)))).toContain('nothing comes of it');
});
