import { expect, test } from 'vitest';
import { TURN } from '../../scene/diagram/geometry.ts';
import { bentSegmentOutline } from './bend.ts';

const bar = { left: 10, right: 410, top: 20, bottom: 40 };
const ring = { x: 200, y: 200, ring: 100, ringInner: 80 };

test.each([
  [0, [10, 110, 20, 40]],
  [1, [200, 300, 100, 200]],
])('the first quarter begins on the bar and ends on the ring (%i)', (share, extent) => {
  const points = bentSegmentOutline({ from: 0, to: TURN / 4 }, bar, ring, share);
  const axes = [points.map(({ x }) => x), points.map(({ y }) => y)];
  expect(axes.flatMap((all) => [Math.min(...all), Math.max(...all)]).map(Math.round)).toEqual(extent);
});
