// A still is only as high as its drawing.
import { expect, test } from 'vitest';
import { drawnBounds } from './drawnBounds.ts';
import { stillAfter } from './testdata/still.ts';

const write = ['client c1 SET a 1', 'run for=1s'];

test.for([
  ['flow', 'replication replicas=1'],
  ['shards', 'cluster masters=3 replicas=0'],
  ['ring', 'cluster'],
] as const)(
  '%s has a small margin above its drawing and its footer, and cuts nothing off',
  ([view, world]) => {
    const { svg, height } = stillAfter([world, ...write], { view, bare: false, headline: 'none' });
    const stage = /<g transform="translate\(0,-?\d+\)">.*<\/g>/.exec(svg)?.[0] ?? '';
    const { top = NaN, bottom = NaN } = drawnBounds(stage) ?? {};
    for (const margin of [top, height - bottom]) {
      expect(margin).toBeGreaterThan(0);
      expect(margin).toBeLessThan(50);
    }
  },
);
