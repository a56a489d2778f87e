// A line begins and ends on its ports, and meets each edge at a right angle.
import { expect, test } from 'vitest';
import { distance } from './geometry.ts';
import type { Point } from './geometry.ts';
import { gateAt, lineBetween, portOf, portOnRim } from './lines.ts';
import type { Port } from './lines.ts';

const upper = { left: 0, right: 100, top: 0, bottom: 40 };
const lower = { left: 300, right: 400, top: 100, bottom: 140 };

/** Returns the port that a line has at its first point. */
function portAtStart([start, next]: readonly Point[]): unknown {
  if (!start || !next) throw new Error('the line is too short');
  const length = distance(start, next);
  const [dx, dy] = [(next.x - start.x) / length, (next.y - start.y) / length];
  return {
    x: expect.closeTo(start.x),
    y: expect.closeTo(start.y),
    dx: expect.closeTo(dx),
    dy: expect.closeTo(dy),
  };
}

test.for<[string, Port, Port]>([
  ['an S', portOf(upper, 'bottom'), portOf(lower, 'top')],
  ['an elbow', portOf(upper, 'bottom'), portOf(lower, 'left')],
  ['a bracket', portOf(upper, 'bottom'), portOf(lower, 'bottom')],
  ['an arc', portOnRim({ x: 50, y: 20, r: 20 }, 2), portOf(lower, 'top', 320)],
])('%s leaves both its ports in their directions', ([, from, to]) => {
  const { points } = lineBetween(from, to, { reach: 20 });
  expect([from, to]).toEqual([portAtStart(points), portAtStart(points.toReversed())]);
});

test('a line between ports that are in line is straight', () => {
  expect(lineBetween(portOf(upper, 'right', 30), portOf(lower, 'left', 30)).points).toHaveLength(2);
});

test('a bracket swings out by its reach beyond the farther port', () => {
  const { points } = lineBetween(portOf(upper, 'bottom'), portOf(lower, 'bottom'), { reach: 20 });
  expect(Math.max(...points.map(({ y }) => y))).toBeCloseTo(160);
});

test('a line passes its gates', () => {
  const { points } = lineBetween(portOf(upper, 'bottom'), portOf(lower, 'left'), { via: [gateAt(280, 80)] });
  expect(points).toContainEqual({ x: 280, y: 80 });
});
