// A request's line comes down beside the pins and texts in its way.
import { expect, test } from 'vitest';
import { xBeside } from './routes.ts';

const span = (left: number, right: number) => ({ left, right, top: 0, bottom: 10 });

test.for([
  { name: 'stays where nothing is in its way', boxes: [span(70, 90)], x: 50 },
  { name: 'takes the nearer side of a box', boxes: [span(40, 80)], x: 35 },
  { name: 'takes the farther side if the nearer is beyond the edge', boxes: [span(2, 92)], x: 97 },
  { name: 'does not squeeze between two boxes', boxes: [span(30, 52), span(56, 90)], x: 25 },
  { name: 'stays if the whole edge is covered', boxes: [span(0, 100)], x: 50 },
])('a line $name', ({ boxes, x }) => {
  expect(xBeside(boxes, 50, span(0, 100), 5)).toBe(x);
});
