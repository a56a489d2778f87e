// Flow's tiles and captions for the application's orders.
import { expect, test } from 'vitest';
import { catalogue as ko } from '../../i18n/ko/index.ts';
import type { FlowScene } from './shapes.ts';
import { after, flowOf } from './testdata/drawn.ts';

const world = (settings = 'rate=1 client-timeout=10s'): string =>
  `sentinel replicas=1 down-after-milliseconds=3000 app=orders ${settings}`;
const replyLost = ['run for=13.5s', 'cut n1 -> w1', 'run for=1s', 'kill n1'];
const phone = { width: 390, height: 520 };

const rowOf = ({ strips }: FlowScene, server: string): string =>
  strips.flatMap(({ key, tiles }) => (key === server ? tiles.map(({ text }) => text) : [])).join(' ');
const captionsIn = ({ texts }: FlowScene): string[] => texts.map(({ text }) => text);

test.for([undefined, phone])('[W19] a doubled order stays in sight until the next action: %o', (size) => {
  const lines = [world(), ...replyLost, 'run for=90s'];
  const scene = flowOf(after(...lines), size);
  expect(rowOf(scene, 'n2')).toMatch(/ (\d+) \1 .*…$/);
  expect(captionsIn(scene)).toContain('the same order');
  expect(scene.strokes.filter(({ kind }) => kind === 'bracket')).toHaveLength(1);
  expect(scene.strips.at(-1)?.spoken).toMatch(/^orders on n2, .*(\d+), \1, .*the same order$/);
  expect(rowOf(flowOf(after(...lines, 'heal', 'run for=1s'), size), 'n2')).toMatch(/ 10\d$/);
});

const sixRepliesLost = ['run for=13.5s', 'cut n1 -> w1', 'run for=6s', 'kill n1', 'run for=30s'];

test.for([undefined, phone])('captions count all marked orders, and one is in sight twice: %o', (size) => {
  const lines = [world('rate=1 client-timeout=60s'), ...sixRepliesLost];
  for (const run of [after(...lines), after(...lines, 'client c1 LRANGE orders 0 -1', 'run for=1s')]) {
    const scene = flowOf(run, size);
    expect(captionsIn(scene)).toContain(`${run.survey().totals.app?.ordersDoubled} orders placed twice`);
    expect(rowOf(scene, 'n2')).toMatch(/ (\d+) (\S+ )+\1 .*…$/);
  }
});

test('[W19] an order that was placed anyway stays in sight after an action while orders fail', () => {
  const run = after(world('rate=1 client-timeout=1s'), ...sixRepliesLost);
  expect(captionsIn(flowOf(run)).join()).toMatch(/failed.* placed/);
});

test('a dead server shows the order that it never confirmed', () => {
  const scene = flowOf(after(world(), ...replyLost, 'run for=1s'));
  expect(rowOf(scene, 'n1')).toBe(rowOf(scene, 'n2'));
  expect(scene.clients[0]?.lines.map(({ text }) => text)).toEqual(['my app']);
});

test('an order that failed but was placed is marked', () => {
  const run = after(world('rate=1 client-timeout=10s client-retry=no'), ...replyLost, 'run for=40s');
  expect(captionsIn(flowOf(run)).join()).toMatch(/order \d+ failed, but was placed/);
});

test('a lost order is named, for longer than a lost write', () => {
  const run = after(world(), 'run for=13.5s', 'cut n1 | n2', 'run for=1s', 'kill n1', 'run for=90s');
  expect(captionsIn(flowOf(run)).join()).toMatch(/order 1\d lost/);
  expect(captionsIn(flowOf(run, phone, ko)).join()).toMatch(/1\d번 주문 유실/);
});

test('many orders share a tile, and captions count orders', () => {
  const run = after(world('rate=50'), 'run for=5s', 'cut n1 | n2', 'run for=1s', 'kill n1', 'run for=9s');
  const scene = flowOf(run);
  expect(captionsIn(scene).join()).toMatch(/\d+ orders lost/);
  expect(rowOf(scene, 'n1')).toContain('×50 ×50');
});

test('a world that began with a fast workload numbers slow orders, and counts writes', () => {
  const run = after('replication rate=100', 'run for=3s', 'workload app=orders rate=1', 'run for=4.5s');
  expect(rowOf(flowOf(run), 'n1')).toMatch(/ 1 2 3 4/);
  expect(flowOf(run).strips[0]?.spoken).toMatch(/^writes on n1/);
});

test('a master does not count its list of orders as a key', () => {
  const { nodes } = flowOf(after(world('rate=50'), 'run for=5s'));
  expect(nodes[0]?.label?.lines[0]?.text).toBe('master');
});
