// Flow at the end of short runs: its tiles as text, and that everything has room on any stage.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../i18n/en/index.ts';
import { catalogue as ko } from '../../i18n/ko/index.ts';
import { estimateTextWidth } from '../diagram/fontSizes.ts';
import { boxAround, distance, overlaps } from '../diagram/geometry.ts';
import { ballotBoxes } from '../diagram/nodes.ts';
import { pointAt } from '../diagram/paths.ts';
import { labelLineBoxes } from '../diagram/textBounds.ts';
import { flow } from './index.ts';
import type { FlowScene } from './shapes.ts';
import { after, flowOf } from './testdata/drawn.ts';

const told = ({ strips }: FlowScene): string[] =>
  strips.map(
    ({ key, tiles }) => `${key}: ${tiles.map(({ text, state }) => `${text} ${state}`.trim()).join(', ')}`,
  );

const set = (key: string): string => `client c1 SET ${key} 1\nrun for=1s`;
const pair = ['replication replicas=1 seed=7 rate=0', 'run until=1s', set('a'), 'cut n1 | n2', set('b')];

test('[W16] a write that no replica has is only on its master, and is lost with it', () => {
  expect(told(flowOf(after(...pair)))).toEqual(['n1: a copied, b only-here', 'n2: a copied, missing']);
  const scene = flowOf(
    after(
      ...pair,
      'kill n1',
      'run for=1s',
      'node n2 REPLICAOF NO ONE',
      'run for=1s',
      'node n2 SET c 1',
      'run for=1s',
    ),
  );
  expect(told(scene)).toEqual(['n1: a missing, b lost', 'n2: a only-here, c only-here']);
  const [old, promoted] = scene.strips.map(({ tiles }) => tiles.map(({ x }) => x));
  // No write stands below the lost one, where it would pass for a copy.
  expect([promoted?.[0], Math.sign((promoted?.[1] ?? 0) - (old?.[1] ?? 0))]).toEqual([old?.[0], 1]);
});

const split = after(
  'sentinel replicas=2 down-after-milliseconds=1000 rate=50 reads=0% seed=7',
  'run until=2s',
  'cut n1 w1 | n2 n3 s1 s2 s3',
  'run for=4s',
);

test('[W16] a partition is two islands, its tiles add up to the counter, and reading them changes nothing', () => {
  const before = split.checkpoint();
  const { layout, strips, clients } = flowOf(split);
  const atRisk = strips.flatMap(({ tiles }) => tiles.filter(({ state }) => state === 'at-risk'));
  expect([layout.islands.length, clients.map(({ names }) => names)]).toEqual([2, [['w1']]]);
  expect(atRisk.length).toBeGreaterThan(1);
  expect(atRisk.reduce((sum, { writes }) => sum + writes, 0)).toBe(split.survey().totals.writesAtRisk);
  expect(split.checkpoint()).toEqual(before);
});

test('in a split brain, the labels name both masters, also on a phone', () => {
  const roles = flowOf(split, { width: 390, height: 400 }).nodes.flatMap(({ crowned, label }) =>
    crowned ? (label?.lines[0]?.text.split(' · ')[0] ?? '') : [],
  );
  expect(roles).toEqual(['old master', 'new master']);
});

test('the clients beside a master reach it, although those beyond the cut do not', () => {
  const both = ['sentinel replicas=1', set('a'), 'client c2 SET b 1', 'cut n1 c1 | n2 c2 s1 s2 s3'];
  const { rays } = flowOf(after(...both, 'run for=5s'));
  expect(rays.map(({ server, kind }) => `${server} ${kind}`)).toEqual(['n1 request']);
});

const large = after(
  'cluster masters=15 replicas=1 seed=7 rate=50',
  'run until=500ms',
  'kill n2',
  'run for=100ms',
);

test('a large cluster shows the shard in trouble, and the other masters in one row', () => {
  const { strips, nodes, texts } = flowOf(large);
  expect(strips.map(({ key }) => key)).toEqual(['n2', 'n17']);
  expect([nodes.length > 12, texts.some(({ text }) => text === '14 other masters')]).toEqual([true, true]);
});

const cluster = after('cluster masters=3 replicas=1 seed=7 rate=100 reads=0%', 'run until=1s');

test.for([
  [320, 300],
  [390, 340],
  [760, 440],
] as const)('on a stage of %i by %i nothing lies on anything else, or outside', ([width, height]) => {
  for (const [at, simulation] of [split, large, cluster].entries()) {
    const { nodes, strips, clients, layout } = flowOf(simulation, { width, height }, at % 2 === 0 ? ko : en);
    const letters = { type: layout.type, measure: estimateTextWidth };
    const boxes = [
      ...nodes.flatMap((node) => [
        boxAround(node),
        ...(node.label ? labelLineBoxes(node.label, letters) : []),
      ]),
      ...strips.flatMap(({ tiles }) =>
        tiles.map(({ x, y, ...size }) => ({
          left: x,
          top: y,
          right: x + size.width,
          bottom: y + size.height,
        })),
      ),
      ...clients.map(({ box }) => box),
    ].map((box) => ({ ...box, bottom: box.bottom - 0.01 }));
    expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual([]);
    expect(
      boxes.filter((box) => box.left < 0 || box.top < 0 || box.right > width || box.bottom > height),
    ).toEqual([]);
  }
});

test.for(['n1 | n2, n1 | s1, n1 | s2', 'n1 | s2, n1 | s3, n2 | s1, n2 | s3'])(
  'the crosses of %s are clear of each other and of the clients’ arrow',
  (links) => {
    const cuts = links.split(', ').map((link) => `cut ${link}`);
    const run = after(
      'sentinel replicas=1 down-after-milliseconds=2000 seed=7',
      'run for=3s',
      ...cuts,
      'run for=6s',
    );
    for (const size of [{ width: 380, height: 300 }, { width: 390, height: 200 }, undefined]) {
      const { walls, rays } = flowOf(run, size);
      const signs = walls.flatMap((wall) => wall.signs);
      const arrows = rays.flatMap(({ path }) => [0, 0.3, 0.5, 0.7, 1].map((at) => pointAt(path, at)));
      expect(signs.length).toBeGreaterThan(1);
      for (const [at, sign] of signs.entries()) {
        for (const other of signs.slice(at + 1)) expect(distance(sign, other)).toBeGreaterThan(17);
        for (const point of arrows) expect(distance(sign, point)).toBeGreaterThan(11);
      }
    }
  },
);

const numbersIn = (path = ''): number[] => path.match(/-?[\d.]+/g)?.map(Number) ?? [];

test('the line of a partition is interrupted at the scissors of each arrow that crosses it', () => {
  const { walls, links } = flowOf(
    after('replication replicas=2', 'run for=1s', 'cut n1 | n2 n3', 'run for=1s'),
  );
  const pieces = (walls[0]?.path ?? '').split('M').slice(1).map(numbersIn);
  const isOnLine = (x: number): boolean => pieces.some(([from = 0, , to = 0]) => from < x + 9 && x - 9 < to);
  expect(pieces.length).toBeGreaterThan(2);
  expect(links.map(({ middle }) => isOnLine(middle.x))).toEqual([false, false]);
});

test('a sentinel that is cut off from the master has a cut branch, and the others keep their lines', () => {
  const run = after('sentinel down-after-milliseconds=2000', 'run for=2s', 'cut n1 | s1', 'run for=4s');
  const { walls, lines, layout } = flowOf(run);
  expect(lines?.map(({ ends }) => ends)).toEqual([['s2', 's3', 'n1']]);
  expect(numbersIn(walls[0]?.path).at(-2)).toBeCloseTo(layout.positions.get('s1')?.x ?? 0, 0);
});

test('the arrow from a master without a majority begins below its circles', () => {
  const { nodes, links } = flowOf(after('cluster seed=7', 'cut n1 n4 | n2 n3 n5 n6', 'run for=20s'));
  const [circles] = nodes.filter(({ name }) => name === 'n1').flatMap(ballotBoxes);
  const top = links.find(({ master }) => master === 'n1')?.path.points[0]?.y;
  expect(top).toBeGreaterThan(circles?.bottom ?? Infinity);
});

test('the ribbon from clients beyond a partition stops on its line', () => {
  const scene = flowOf(after('replication rate=20', 'run for=2s', 'cut n1 | n2 w1', 'run for=2s'));
  const course = flow.streamTo('n1', scene, { type: scene.layout.type, measure: estimateTextWidth });
  expect(course && pointAt(course.path, course.stop).y).toBeCloseTo(scene.walls[0]?.signs[0]?.y ?? 0, -1);
});

test('one strip says what the number on a tile counts', () => {
  const { texts } = flowOf(after('replication replicas=2 rate=100 reads=0%', 'run for=2s'));
  expect(texts.filter(({ text }) => text === '1 tile = up to 50 writes')).toHaveLength(1);
});
