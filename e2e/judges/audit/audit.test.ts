// The first seeds of `npm run judge -- verdicts`, and seeds that once found a fault. The long tests go on from there.
import { expect, test } from 'vitest';
import { checkOpenSlot, checkTwoImporters, checkUndoneMove } from './openSlot';
import { checkPasting } from './pasting';
import {
  checkDeadShard,
  checkHalfUpgraded,
  checkMixedShard,
  checkRecovery,
  checkReloadedReplicas,
  checkRestartedReplica,
} from './recovery';
import { checkRoundTrip } from './roundTrip';
import { checkScenarios } from './scenarios';
import { checkVersions } from './versions';

test.each([1, 2, 3, 62, 198, 207, 219])(
  'losses end as in the world that printed the text, seed %i',
  (seed) => {
    const counts = new Map<string, number>();
    expect(checkRoundTrip(seed, counts)).toEqual([]);
    expect(counts.get('same')).toBeGreaterThan(0);
  },
);

test.each([6, 52])('rules and trials agree with whole runs, seed %i', (seed) => {
  const counts = new Map<string, number>();
  expect(checkScenarios(seed, counts)).toEqual([]);
  expect(counts.get('crash')).toBeGreaterThan(1);
});

test.each([1, 2, 3, 4, 92, 214, 218, 257, 283])(
  'recovery advice brings the service back with its data, seed %i',
  (seed) => {
    const counts = new Map<string, number>();
    expect(checkRecovery(seed, counts)).toEqual([]);
    expect(counts.size).toBeGreaterThan(0);
  },
);

test('half way through an upgrade, the advice leaves no replica empty', () => {
  const counts = new Map<string, number>();
  expect(checkHalfUpgraded(2, counts)).toEqual([]);
  expect(counts.get('findings')).toBe(1);
});

test.each([2, 4, 6, 268])('no empty or stale replica is promoted, seed %i', (seed) => {
  const counts = new Map<string, number>();
  expect(checkRestartedReplica(seed, counts).map(({ kind }) => kind)).toEqual([]);
  expect(counts.get('findings')).toBeGreaterThan(0);
});

test.each([1, 2, 3, 4, 241])('a replica that was restarted with its data is not wiped, seed %i', (seed) => {
  const counts = new Map<string, number>();
  expect(checkReloadedReplicas(seed, counts).map(({ kind }) => kind)).toEqual([]);
  expect(counts.get('findings')).toBeGreaterThan(0);
});

test.each([2, 4, 6, 205, 214])(
  'the files of a dead replica are not wiped by its empty master, seed %i',
  (seed) => {
    const counts = new Map<string, number>();
    expect(checkDeadShard(seed, counts).map(({ kind }) => kind)).toEqual([]);
    expect(counts.get('findings')).toBeGreaterThan(0);
  },
);

test.each([9, 24, 43, 51, 64, 67])(
  'a shard whose servers save in different ways keeps its keys, seed %i',
  (seed) => {
    const counts = new Map<string, number>();
    expect(checkMixedShard(seed, counts).map(({ kind }) => kind)).toEqual([]);
    expect(counts.get('findings')).toBeGreaterThan(0);
  },
);

test.each([1, 4, 60, 232, 238, 265, 274])(
  'texts that are pasted one by one say what they say together, seed %i',
  (seed) => {
    const counts = new Map<string, number>();
    expect(checkPasting(seed, counts)).toEqual([]);
    expect(counts.get('two instants')).toBeGreaterThan(0);
  },
);

test.each([2, 3, 4, 5])('the advice ends a move with all its keys, seed %i', (seed) => {
  const counts = new Map<string, number>();
  expect(checkOpenSlot(seed, counts)).toEqual([]);
  expect(counts.get('in order')).toBeGreaterThan(0);
});

test.each([1, 2])('[R27] a move to an older target is undone without loss, seed %i', (seed) => {
  expect(checkUndoneMove(seed)).toEqual([]);
});

test.each([1, 2])('the keys of two importers come together, seed %i', (seed) => {
  expect(checkTwoImporters(seed)).toEqual([]);
});

test.each([207, 210])('what is said of the versions is true, seed %i', (seed) => {
  const counts = new Map<string, number>();
  expect(checkVersions(seed, counts)).toEqual([]);
  expect(counts.size).toBeGreaterThan(0);
});
