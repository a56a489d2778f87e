// Where the numbers of keys and writes stand, and that they stay there.
import { expect, test } from 'vitest';
import { stage as texts } from '../../i18n/en/stage';
import { createStill } from '../draw/still';
import { boxAround, overlaps } from './geometry';
import { metricStride } from './metrics';
import { promptSpot } from './promptSpot';
import { boxAt, shownIn } from './spot';
import type { StageInput } from './stage';
import { inputAfter, sceneOn } from './testdata/played';
import { roughly, typeScale } from './type';

const laptop = { width: 1060, height: 680 };
const cut = {
  ...inputAfter(
    'cluster masters=3 replicas=1 rate=10 reads=0% seed=7',
    'run until=3s',
    'cut n1 | n4',
    'run for=3s',
  ),
  texts,
};

function counting(count: number): StageInput {
  const metrics = cut.metrics.map((figure, at) => (at % metricStride === 2 ? count : figure));
  const unreplicated = [{ name: 'n1', writes: count, isPartial: false }];
  return { ...cut, metrics, data: cut.data ? { ...cut.data, unreplicated } : null };
}

test.each([laptop, { width: 390, height: 420 }])('nothing moves as numbers grow, at $width px', (size) => {
  const places = [1, 42, 999].map((count) => {
    const { nodes, data } = sceneOn(counting(count), size);
    return [
      nodes.map(({ label }) => [label?.x, label?.y, label?.lines.length]),
      data?.piles.map(({ box }) => box),
    ];
  });
  expect(places).toEqual([places[0], places[0], places[0]]);
});

test('a master tells its keys and its pile, also to a screen reader and in a still', () => {
  const { scene, svg } = createStill(laptop)(counting(334), '');
  expect(scene.nodes[0]?.spoken).toMatch(/, 334 keys, 334 writes only on n1$/);
  for (const part of ['334 keys', 'only on n1', 'stroke-opacity="0.4"']) expect(svg).toContain(part);
});

test.each([1366, 986, 390])('a pile and the red button leave a one-way cut readable, at %i px', (width) => {
  const world = 'cluster masters=3 replicas=1 rate=100 preload=1000 seed=7';
  const input = { ...inputAfter(world, 'run until=2s', 'cut n2 -> n5', 'run for=2s'), texts };
  const scene = sceneOn(input, { width, height: 560 });
  const places = {
    ...scene.layout,
    shown: shownIn(scene, { type: typeScale(width, 'light'), measure: roughly }),
  };
  const size = { width: 80, height: 32 };
  const boxes = [scene.data?.piles[0]?.box, boxAt(promptSpot(places, 'n2', size), size)];
  const marks = scene.walls.flatMap(({ signs, words }) => [signs, words ?? []].flat());
  expect(marks.length).toBeGreaterThan(0);
  for (const { x, y } of marks)
    expect(boxes.map((box) => box && overlaps(box, boxAround({ x, y, r: 7 })))).toEqual([false, false]);
});
