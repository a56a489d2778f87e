// What Shards draws while a deployment grows: its ribbons, its bar, a moved replica, and a card with many own keys.
import { describe, expect, test } from 'vitest';
import { boxAt, sceneObstacles } from '../../scene/diagram/boxPlacement.ts';
import { overlaps } from '../../scene/diagram/geometry.ts';
import { pointAt } from '../../scene/diagram/paths.ts';
import { placePrompt } from '../../scene/diagram/promptPlacement.ts';
import { after, afterFollowing, drawn, lettersOf, textsOf } from './testdata/shards.ts';

const SLOWED = 'version=redis-8.8 command-time=10ms connections=4';
const three = [`cluster replicas=0 ${SLOWED} rate=30 preload=1000`, 'run until=1s'];
const before = after(...three);
const scaledOut = after(...three, 'add', 'operator scale-out', 'run for=1s');
const withSpare = [
  'cluster seed=2 cluster-node-timeout=1000',
  'server n1 slots=0-5460',
  'server n2 slots=5461-10922',
  'server n3 slots=10923-16383',
  ...['n1', 'n2', 'n3', 'n1'].map((master, at) => `server n${at + 4} master=${master}`),
  'run until=1s',
  'kill n5',
  'run for=10s',
];
const migrated = after(...withSpare);
const names = ['name', 'city', 'favourite:pet', 'favourite:colour', 'favourite:language', 'shopping:cart'];
const typed = afterFollowing(
  'name',
  `standalone ${SLOWED} rate=30 preload=1000`,
  ...names.map((name) => `client c1 SET ${name} 1`),
);

const asked = after(
  'cluster masters=3 replicas=0 spares=1',
  'client c1 MSET user:7 Ada {user:7}:a 1',
  'node n4 CLUSTER MEET 127.0.0.1 7000',
  'run for=8s',
  'node n4 CLUSTER SETSLOT 2780 IMPORTING <n1>',
  'node n1 CLUSTER SETSLOT 2780 MIGRATING <n4>',
  'node n1 MIGRATE 127.0.0.1 7003 user:7 0 1000',
  'client c1 GET user:7',
);
const busy = [`cluster replicas=0 ${SLOWED} rate=200 preload=1000`, 'run until=1s'];
const relieved = after(...busy, 'add', 'operator scale-out', 'run for=2s');
const spedUp = after(
  `standalone ${SLOWED} rate=140`,
  'run until=4s',
  'cpu n1 command-time=5ms',
  'run for=5s',
);
const untouched = [`standalone ${SLOWED} rate=30 preload=1000`, 'cluster rate=30 preload=1000'].map(
  (world) => [
    after(world, 'run until=1s'),
    afterFollowing('name', world, 'run until=1s', 'client c1 SET name 1'),
  ],
);

describe.each(['laptop', 'phone', 'projector'] as const)('on a %s', (stage) => {
  test('a new master makes no square larger, and each of its ranges has a ribbon', () => {
    const [old, now] = [before, scaledOut].map((input) => drawn(input, stage).scene);
    expect(now?.squares[0]?.pitch).toBeLessThanOrEqual(old?.squares[0]?.pitch ?? 0);
    const ranges = now?.bar.filter(({ shard }) => shard === 3).length ?? 0;
    expect(ranges).toBeGreaterThan(1);
    expect(now?.areas.filter(({ kind, shard }) => kind === 'ribbon' && shard === 3)).toHaveLength(ranges);
    expect(now?.vessels).toEqual([]);
  });

  test('the request that follows ASK leaves the bar at the slot of its key', () => {
    const { rays, pins } = drawn(asked, stage).scene;
    const toTarget = rays.filter(({ server }) => server === 'n4');
    expect(toTarget.map(({ path, gap }) => gap && pointAt(path, gap[1]).x)).toEqual([
      expect.closeTo(pins[0]?.x ?? NaN, 0),
    ]);
  });

  test('each master tells the keys that it gave or got, and its requests stay out of other ribbons', () => {
    const { scene, streams } = drawn(relieved, stage);
    const states = scene.nodes.map(({ label }) => label?.lines.at(-1)?.text.split(' ')[0]);
    expect(states).toEqual(['gave', 'gave', 'gave', 'got']);
    const { left = 0 } = scene.cards[3]?.box ?? {};
    const dots = streams.find(({ server }) => server === 'n4')?.dots ?? [];
    expect(dots).not.toEqual([]);
    expect(dots.filter(({ x, y }) => y > (scene.layout.bar?.bottom ?? 0) && x < left - 20)).toEqual([]);
  });

  test('a queue that has drained leaves an outline with its length', () => {
    const { scene } = drawn(spedUp, stage);
    expect(scene.areas.map(({ kind }) => kind)).toEqual(['drained']);
    expect(textsOf(scene).join()).toMatch(/\d+ were waiting/);
  });

  test('a command with a key does not move the clients', () => {
    for (const inputs of untouched) {
      const [old, now] = inputs.map((input) => drawn(input, stage).scene.clients[0]?.box.bottom ?? NaN);
      expect(Math.abs((now ?? NaN) - (old ?? NaN))).toBeLessThan(1);
    }
  });

  test('a replica that has migrated leaves an outline and an arrow', () => {
    const { scene } = drawn(migrated, stage);
    expect(textsOf(scene)).toContain('n7 was here');
    expect(scene.areas.filter(({ kind }) => kind === 'vacated')).toHaveLength(1);
    expect(scene.lines.map(({ kind }) => kind)).toEqual(['replica']);
  });

  test('a card counts the keys that it has no room to name, and a suggested button covers no name', () => {
    const { scene } = drawn(typed, stage);
    const keys = scene.cards.flatMap((card) => card.keys);
    expect(textsOf(scene).some((text) => text.startsWith('+'))).toBe(keys.length < names.length);
    const shown = sceneObstacles(scene, lettersOf(scene));
    const size = { width: 80, height: 36 };
    const button = boxAt(placePrompt({ ...scene.layout, shown }, 'n1', size) ?? expect.unreachable(), size);
    expect(keys.filter(({ box }) => overlaps(box, button))).toEqual([]);
  });
});

test('the outline of a replica ends with the next action', () => {
  expect(textsOf(drawn(after(...withSpare, 'restart n5')).scene)).not.toContain('n7 was here');
});

test('scattered slots without an owner are one piece of the bar, without ribbons', () => {
  const slots = Array.from({ length: 40 }, (_, at) => at * 100).join(' ');
  const { bar, areas } = drawn(
    after('cluster masters=1 replicas=0', `node n1 CLUSTER DELSLOTS ${slots}`),
  ).scene;
  expect(bar.map(({ title }) => title?.text)).toEqual(['not all slots are assigned']);
  expect(areas.filter(({ kind }) => kind === 'ribbon')).toEqual([]);
});

test('among many keys, those that a reshard moves have no names', () => {
  const move = 'operator reshard n1 --cluster-from n1 --cluster-to n2 --cluster-slots 200 --cluster-yes';
  const moved = after('cluster replicas=0 preload=300', 'run until=1s', move);
  expect(drawn(moved, 'phone').scene.cards.flatMap(({ keys }) => keys)).toEqual([]);
});
