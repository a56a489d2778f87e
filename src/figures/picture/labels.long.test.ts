// A label says nothing from which a beginner would conclude something wrong about a server.
import { expect, test } from 'vitest';
import type { Instant } from '../../engine/index.ts';
import { catalogue as ko } from '../../i18n/ko/index.ts';
import type { Scene } from '../../scene/diagram/shapes.ts';
import { flow } from '../../scene/flow/index.ts';
import { after, flowOf } from '../../scene/flow/testdata/drawn.ts';
import { ring } from '../../scene/ring/index.ts';
import { shards } from '../../scene/shards/index.ts';
import { pausedIn } from './testdata/paused.ts';

const desktop = { width: 1060, height: 670 };
const phone = { width: 390, height: 400 };
const watched = 'sentinel replicas=1 down-after-milliseconds=2000 repl-diskless-sync-delay=0 seed=7';

const labelOf = ({ nodes }: Pick<Scene, 'nodes'>, name: string): string =>
  (nodes.find((node) => node.name === name)?.label?.lines ?? []).map(({ text }) => text).join(' ');

test.for([1, 2, 3, 7])('a new master is not silent while the sentinels connect to it: seed %i', (seed) => {
  const run = after(
    `sentinel replicas=2 down-after-milliseconds=5000 seed=${seed}`,
    'run until=1200ms',
    'kill n1',
    'run until=+promoted-slave',
  );
  const silent = new Set<string>();
  for (let step = 0; step < 100; step++) {
    run.runUntil((run.now + 50_000) as Instant);
    const { nodes, sentinels } = run.survey();
    for (const { name, process, countdown } of nodes)
      if (process === 'up' && countdown?.kind === 'silence') silent.add(name);
    for (const { name, follows, isUnanswered } of sentinels)
      if (isUnanswered && follows !== 'n1') silent.add(`${follows} to ${name}`);
  }
  expect([...silent]).toEqual([]);
});

test('a new master that dies at once is silent', () => {
  const run = after(
    watched,
    'run for=3s',
    'kill n1',
    'run until=+switch-master',
    'kill n2',
    'run for=1600ms',
  );
  expect(run.survey().sentinels.some(({ follows, isUnanswered }) => follows === 'n2' && isUnanswered)).toBe(
    true,
  );
});

test("a former master's label has its name where it stands above its successor's crown", () => {
  const lines = ['cluster cluster-node-timeout=1000 seed=7', 'run for=1s', 'kill n1', 'run for=5s'];
  expect(labelOf(pausedIn(ring, lines, null, { width: 365, height: 260 }).scene, 'n1')).toMatch(/^n1.*dead/);
  expect(labelOf(pausedIn(ring, lines, null, desktop).scene, 'n1')).toBe('former master dead');
});

test('a replaced master that no sentinel can reach is still a master', () => {
  const run = after(watched, 'run for=3s', 'kill s3', 'cut n1 | s1 s2', 'run for=20s');
  expect(labelOf(flowOf(run, phone), 'n1')).toMatch(/^still master/);
  expect(labelOf(flowOf(run, phone, ko), 'n1')).toMatch(/^여전히 마스터/);
});

test('the last sentinel has too few votes, and no fraction that could be read as sentinels', () => {
  const run = after(watched, 'run for=3s', 'kill s1', 'kill s2', 'kill n1', 'run for=10s');
  expect(labelOf(flowOf(run, phone), 's3')).toMatch(/too few votes|needs 2 votes/);
});

test.for([desktop, phone])('a replica with lost writes says that it was the master: $width px', (size) => {
  const split = ['run for=3s', 'cut n1 c1 | n2 s1 s2 s3', 'client c1 SET a 1', 'run for=10s'];
  const lines = [watched, 'client c1 SET b 1', ...split, 'heal', 'run for=30s'];
  for (const scene of [
    pausedIn(flow, lines, null, size).scene,
    pausedIn(ring, lines, null, size).scene,
    pausedIn(shards, lines, null, size).scene,
  ])
    expect(labelOf(scene, 'n1')).toContain('was master');
});

test('a writable replica that has lost its own writes was no master', () => {
  const own = ['node n2 CONFIG SET replica-read-only no', 'node n2 SET a 1', 'run for=1s'];
  const lines = ['replication replicas=2', 'run for=1s'];
  const run = after(...lines, ...own, 'kill n2', 'restart n2', 'run for=8s');
  expect(run.data(run.survey().nodes).lost.map(({ name }) => name)).toContain('n2');
  expect(labelOf(flowOf(run), 'n2')).not.toContain('was master');
});

test('the tile of older writes says in Korean what is older, or has no word', () => {
  const run = after('sentinel replicas=2 rate=100 preload=1000', 'run for=2s');
  const texts = [300, 390, 510, 700, 1060].flatMap((width) =>
    flowOf(run, { width, height: 500 }, ko).strips.flatMap(({ tiles }) => tiles.map(({ text }) => text)),
  );
  expect(texts).not.toContain('이전');
});

test('the word "promoted" does not stand beside a dead sentinel', () => {
  const world = ['sentinel replicas=1 down-after-milliseconds=5000 seed=7', 'client c1 SET cart book'];
  const kills = ['client c1 SET owner Ada', 'run until=3s', 'kill s1', 'kill s2', 'run for=1s', 'kill n1'];
  const lines = [...world, ...kills, 'run for=10s', 'restart s1', 'run until=+switch-master within=60s'];
  for (const height of [180, 200, 215, 230]) {
    const { scene, arrows } = pausedIn(
      flow,
      [...lines, 'run for=2s'],
      null,
      { width: 390, height },
      { texts: ko.slotless.stage },
    );
    const { x = 0, y = 0, r = 0 } = scene.nodes.find(({ name }) => name === 's2') ?? {};
    const beside = arrows
      .flatMap(({ kind, words }) => (kind === 'promoted' && words ? words.box : []))
      .filter(({ top, bottom, right }) => top < y + r && bottom > y - r && right > x - 3 * r);
    expect(beside).toEqual([]);
  }
});
