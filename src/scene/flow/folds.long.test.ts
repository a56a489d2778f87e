// What stays readable when a strip is full, and what Flow leaves out.
import { assert, expect, test } from 'vitest';
import { estimateTextWidth } from '../diagram/fontSizes.ts';
import { distance } from '../diagram/geometry.ts';
import { flow } from './index.ts';
import { after, flowOf } from './testdata/drawn.ts';

const sizes = [
  { width: 985, height: 500 },
  { width: 390, height: 400 },
];
const watched = 'sentinel rate=1 reads=0% distribution=alphabet keys=26 down-after-milliseconds=2000 seed=7';

test.for([44, 85])('the writes after a wide loss are counted on their tile at %i s', (seconds) => {
  const split = ['run until=3500ms', 'cut n1 w1 | n2 s1 s2 s3', 'run until=15s', 'heal'];
  const run = after(`${watched} replicas=1`, ...split, `run until=${seconds}s`);
  for (const size of sizes) {
    const folded = flowOf(run, size).strips.flatMap(({ tiles }) => tiles.filter(({ place }) => place < 0));
    expect(folded.length).toBeGreaterThan(0);
    expect(folded.map(({ text }) => text)).toEqual(folded.map(({ writes }) => `+${writes}`));
  }
});

test('the last writes of a killed server stay in sight until the next action', () => {
  const killed = [`${watched} replicas=2`, 'run until=4500ms', 'kill n1', 'run for=40s'];
  const textsAfter = (...lines: string[]) =>
    flowOf(after(...killed, ...lines), sizes[0]).strips.map(({ tiles }) =>
      tiles.map(({ text }) => text).join(' '),
    );
  const [dead, alive] = textsAfter();
  expect(dead).toMatch(/c d e$/);
  expect(alive).toMatch(/c d e( [a-z])+ \+\d+$/);
  expect(textsAfter('restart n1', 'run for=1s')[1]).toMatch(/^\+\d+( [a-z])+$/);
});

test.for(sizes)('a ribbon runs from the edge of the clients’ card to the rim of the master: %o', (size) => {
  const scene = flowOf(after('replication rate=1 reads=0%', 'run for=2100ms'), size);
  const { points = [] } =
    flow.streamTo('n1', scene, { type: scene.layout.type, measure: estimateTextWidth })?.path ?? {};
  const [start, end, card, master] = [points[0], points.at(-1), scene.clients[0]?.box, scene.nodes[0]];
  assert(start && end && card && master);
  expect(size.width > 600 ? start.x - card.right : start.y - card.bottom).toBe(0);
  expect(distance(end, master)).toBeCloseTo(master.r);
});

test('a cache has no struck tiles', () => {
  const world = 'standalone app=cache rate=200 preload=1000 save=no';
  const { strips } = flowOf(after(world, 'run for=2s', 'kill n1', 'restart n1', 'run for=1s'));
  expect(strips.flatMap(({ tiles }) => tiles.map(({ state }) => state))).not.toContain('lost');
});
