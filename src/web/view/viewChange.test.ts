import { expect, test } from 'vitest';
import { poseBetween } from './viewChange.ts';

const ring = {
  width: 400,
  positions: new Map([['n1', { x: 300, y: 100, r: 30 }]]),
  geometry: { x: 200, y: 200, ring: 100, ringInner: 80 },
};
const shards = {
  width: 400,
  positions: new Map([
    ['n1', { x: 100, y: 200, r: 10 }],
    ['n2', { x: 200, y: 200, r: 10 }],
  ]),
  bar: { left: 10, right: 390, top: 20, bottom: 40 },
};

test('a server moves to its new place, and one that had none grows there', () => {
  expect([...poseBetween(ring, shards, 0.5).positions.values()]).toEqual([
    { x: 200, y: 150, r: 20 },
    { x: 200, y: 200, r: 5 },
  ]);
});

test('a ring that is partly unrolled rolls up from there', () => {
  const onTheWay = poseBetween(ring, shards, 0.25);
  expect([0, 1].map((share) => poseBetween(onTheWay, ring, share).bend)).toEqual([0.75, 1]);
  expect(poseBetween(onTheWay, ring, 0).bar).toEqual(shards.bar);
});

test('nothing bends on the way to a view without slots', () => {
  const flow = { width: 400, positions: ring.positions };
  expect(poseBetween(poseBetween(ring, shards, 0.5), flow, 0)).not.toHaveProperty('bend');
});

test('a stage that is scaled differently begins at the same place on the screen', () => {
  const { positions, geometry } = poseBetween(ring, { ...shards, width: 200 }, 0);
  expect(positions.get('n1')).toEqual({ x: 150, y: 50, r: 15 });
  expect(geometry).toEqual({ x: 100, y: 100, ring: 50, ringInner: 40 });
});
