// Changes to the pieces of a design, and how replicas get their masters.
import { expect, test } from 'vitest';
import { piecesWith, timeoutMsOf } from './design.ts';
import type { Design } from './design.ts';
import { addPiece, chooseMaster, movePiece, removePiece, withCounts } from './edits.ts';
import { isTooLarge } from './faults.ts';
import { mastersOf } from './replicas.ts';
import { diskOf, withDisk, withWritesOnlyWithReplica } from './settings.ts';
import { designIn, textOf, texts } from './testdata/designs.ts';
import { worldOf } from './world.ts';

const serversOf = (design: Design) => worldOf(design)?.config.servers ?? [];
const dealt = (design: Design) => Object.fromEntries(mastersOf(design));

test('the deployment follows from the pieces, and a cluster has no sentinels', () => {
  const replicated = addPiece(designIn(texts.alone), 'replica', 'z2');
  const watched = addPiece(replicated, 'sentinel', 'z3');
  const cluster = addPiece(watched, 'master', 'z3');
  expect([replicated, watched, cluster].map((one) => worldOf(one)?.config.deployment)).toEqual([
    'replication',
    'sentinel',
    'cluster',
  ]);
  expect(piecesWith(cluster, 'sentinel')).toEqual([]);
  expect(addPiece(cluster, 'sentinel', 'z1')).toBe(cluster);
  expect(serversOf(cluster).flatMap(({ slots }) => slots)).toEqual([
    [0, 8191],
    [8192, 16_383],
  ]);
  expect(worldOf(removePiece(replicated, 'n1'))).toBeNull();
});

test('the quorum is the majority unless it is set, and sentinels are numbered without gaps', () => {
  expect(worldOf(addPiece(designIn('sentinel'), 'sentinel', 'z1'))?.config.quorum).toBe(3);
  const fewer = removePiece(designIn(texts.sentinel), 's2');
  expect(worldOf(fewer)?.config.quorum).toBe(2);
  expect(piecesWith(fewer, 'sentinel').map(({ name }) => name)).toEqual(['s1', 's2', 's3', 's4']);
});

test('the timeout stays when the deployment changes, if that allows it', () => {
  const timeoutAsCluster = (text: string) =>
    worldOf(addPiece(designIn(text), 'master', 'z2'))?.config['cluster-node-timeout'];
  expect([texts.sentinel, 'sentinel', texts.patient].map(timeoutAsCluster)).toEqual([3000, 15_000, 15_000]);
  expect(timeoutMsOf(designIn(texts.alone))).toBeNull();
});

test('replicas are dealt evenly to masters in other zones, until one is chosen', () => {
  const design = designIn('cluster');
  expect(dealt(design)).toEqual({ n4: 'n1', n5: 'n2', n6: 'n3' });
  const moved = movePiece(design, 'n4', 'z1');
  const zoneOf = (name: string | null) => moved.pieces.find((piece) => piece.name === name)?.zone;
  expect(serversOf(moved).filter(({ zone, master }) => zone === zoneOf(master))).toEqual([]);
  expect(new Set(mastersOf(moved).values()).size).toBe(3);
  expect(dealt(chooseMaster(moved, 'n4', 'n1'))).toMatchObject({ n4: 'n1' });
  expect(dealt(removePiece(chooseMaster(moved, 'n4', 'n1'), 'n1'))['n4']).not.toBe('n1');
});

test('a spare gets no replica', () => {
  const zones = ['z1', 'z2', 'z3', 'z1', 'z2'];
  const design = zones.reduce((one, zone) => addPiece(one, 'replica', zone), designIn(texts.spares));
  expect(new Set(mastersOf(design).values())).toEqual(new Set(['n1', 'n2', 'n3']));
});

test('a new piece forms a cluster that was not formed', () => {
  expect(
    serversOf(addPiece(designIn(texts.unformed), 'replica', 'z1')).flatMap(({ slots }) => slots),
  ).toHaveLength(3);
});

test('a chain of replicas stays, except in a cluster', () => {
  const chain = designIn(texts.chain);
  expect(dealt(addPiece(chain, 'sentinel', 'east'))).toEqual({ b: 'a', c: 'b' });
  expect(dealt(removePiece(chain, 'b'))).toEqual({ c: 'a' });
  expect(dealt(addPiece(chain, 'master', 'east'))).toEqual({ b: 'a', c: 'n1' });
});

test('pasted servers keep their names, addresses, slots and settings', () => {
  const pasted = designIn(texts.pasted);
  const servers = serversOf(addPiece(pasted, 'replica', 'eu-1c'));
  expect(servers).toMatchObject([
    ...serversOf(pasted).map(({ epoch: _, ...server }) => server),
    { name: 'n2', master: 'cache-1', zone: 'eu-1c' },
  ]);
});

test('sentinels that a list leaves out are pieces too', () => {
  const design = designIn(texts.unlistedSentinels);
  expect(piecesWith(design, 'sentinel').map(({ zone }) => zone)).toEqual(['z1', 'z2', 'z3']);
  expect(worldOf(design)?.config).toMatchObject({ sentinels: 3, quorum: 2 });
});

test('a setting replaces those of single servers, and leaves no line at its default', () => {
  const bare = withDisk(designIn(texts.pasted), 'nothing');
  expect(diskOf(bare)).toBe('nothing');
  expect(textOf(bare)).not.toContain('appendonly');
  const design = designIn(texts.replication);
  expect(textOf(withWritesOnlyWithReplica(withWritesOnlyWithReplica(design, true), false))).toBe(
    textOf(design),
  );
});

test('the counters choose the deployment, or name what is wrong', () => {
  const large = designIn('cluster masters=10');
  expect(withCounts(large, { masters: 1, replicas: 0 })).toMatchObject({
    config: { deployment: 'standalone' },
  });
  expect(withCounts(large, { masters: 20, replicas: 2 })).toHaveProperty('pieces.length', 60);
  expect(withCounts(large, { masters: 0, replicas: 2 })).toMatchObject({ field: 'masters' });
});

test.each([
  'cluster masters=50 zones=6 cluster-node-timeout=3000',
  'cluster masters=6 cluster-node-timeout=1',
  'sentinel replicas=99 sentinels=5 down-after-milliseconds=500',
  'sentinel replicas=11 sentinels=15 down-after-milliseconds=500',
])('%s can be scored', (text) => {
  expect(isTooLarge(designIn(text))).toBe(false);
});
