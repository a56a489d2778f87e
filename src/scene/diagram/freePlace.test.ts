// A text takes the first place that is on the stage and free.
import { expect, test } from 'vitest';
import { freePlace, placesAlong } from './freePlace.ts';
import type { Obstacle } from './freePlace.ts';
import { centreOf, centredBox } from './geometry.ts';
import { measurePath } from './paths.ts';

const stage = { width: 200, height: 100 };
const boxAt = (x: number) => centredBox({ x, y: 50 }, 20, 10);
const lineAt = (x: number) => measurePath([0, 100].map((y) => ({ x, y })));

test.for<[string, Obstacle]>([
  ['a box', boxAt(65)],
  ['a circle', { x: 65, y: 50, r: 8 }],
  ['a line that passes close by', lineAt(62)],
])('a place gives way to %s', ([, obstacle]) => {
  expect(freePlace([50, 120, 160].map(boxAt), [obstacle], stage)).toEqual(boxAt(120));
});

test('there is no place beyond the edge of the stage', () => {
  expect(freePlace([5, 195].map(boxAt), [], stage)).toBeUndefined();
});

test('the places along a line begin at its middle: on it, and then beside it', () => {
  const places = placesAlong(lineAt(100), { width: 20, height: 10 }, [0, 1]).map(centreOf);
  expect(places[0]).toEqual({ x: 100, y: 50 });
  expect([...new Set(places.map(({ x }) => Math.round(x)))]).toEqual([100, 110]);
  const away = places.slice(0, places.length / 2).map(({ y }) => Math.round(Math.abs(y - 50)));
  expect(away).toEqual(away.toSorted((a, b) => a - b));
});
