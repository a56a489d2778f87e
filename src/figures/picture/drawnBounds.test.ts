// The box around printed SVG elements.
import { expect, test } from 'vitest';
import { drawnBounds } from './drawnBounds.ts';

function edgesOf(markup: string): number[] | null {
  const box = drawnBounds(markup);
  return box && [box.left, box.top, box.right, box.bottom].map((edge) => Math.round(edge) + 0);
}

test.each([
  ['a rectangle', '<rect x="10" y="20" width="30" height="5"/>', [10, 20, 40, 25]],
  ['a circle in a group', '<g transform="translate(50,60) scale(2)"><circle r="5"/></g>', [40, 50, 60, 70]],
  ['a shape after a group', '<g transform="translate(9,9)"></g><line x2="4" y2="3"/>', [0, 0, 4, 3]],
  ['a turned line', '<path transform="rotate(90)" d="M0,0L10,0"/>', [0, 0, 0, 10]],
  ['relative segments', '<path d="M10 10h5v-20l-10,3Zm1 1v4"/>', [5, -10, 15, 15]],
  ['the upper half of a circle', '<path d="M0,50A50,50,0,0,1,100,50"/>', [0, 0, 100, 50]],
  ['three quarters of a circle', '<path d="M50,0A50,50,0,1,1,0,50"/>', [0, 0, 100, 100]],
  ['the height of a text', '<text x="5" y="100">n1</text>', [5, 86, 5, 114]],
  ['nothing', '', null],
])('%s', (_, markup, edges) => {
  expect(edgesOf(markup)).toEqual(edges);
});
