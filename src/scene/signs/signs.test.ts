// A failover has the same streams and the same arrows in every view.
import { describe, expect, test } from 'vitest';
import { catalogue } from '../../i18n/en/index.ts';
import { distance, touchesCircle } from '../diagram/geometry.ts';
import { meshLines } from '../diagram/mesh.ts';
import type { StageInput } from '../diagram/input.ts';
import { createStageState, updateStageState } from '../stage/stageState.ts';
import { trafficAfter } from '../testdata/afterTranscript.ts';
import { estimateTextWidth, fontSizesFor } from '../diagram/fontSizes.ts';
import type { StageView } from '../stage/view.ts';
import { flow } from '../flow/index.ts';
import { ring } from '../ring/index.ts';
import { shards } from '../shards/index.ts';
import { REQUEST_DOT_EM, freezeStreams } from './traffic.ts';

const calm = 'cluster masters=3 replicas=1 rate=90 cluster-node-timeout=3000 seed=7; run until=2s';
const killed = `${calm}; kill n1`;
const watched = 'sentinel replicas=2 rate=20 down-after-milliseconds=1000 seed=7; run until=2s; kill n1';

const after = (transcript: string): StageInput => ({
  ...trafficAfter(...transcript.split('; ')),
  texts: catalogue.stage,
});

function drawn(transcript: string, view: StageView = ring, size = { width: 1060, height: 670 }) {
  const staging = createStageState(size, estimateTextWidth, view);
  const { scene } = updateStageState(staging, after(transcript), 1);
  const { streams, arrows } = staging;
  return {
    scene,
    streams,
    paths: arrows.map(({ path }) => path),
    flowing: streams.flatMap(({ server, dots, isStopped }) => (dots.length > 0 && !isStopped ? server : [])),
    crossed: streams.flatMap(({ server, crosses }) => (crosses.length > 0 ? server : [])),
    arrows: arrows
      .filter(({ isLeftOut }) => !isLeftOut)
      .map(({ from, kind, to, isBlocked }) => `${from} ${kind} ${to}${isBlocked ? ' in vain' : ''}`)
      .toSorted(),
    labelOf: (name: string) =>
      scene.nodes
        .find((node) => node.name === name)
        ?.label?.lines.map(({ text }) => text)
        .join(' '),
  };
}

describe.for<StageView>([ring, shards, flow])('$name', (view) => {
  // During a fault, Flow folds the other masters into one line, without streams or arrows among them.
  const bystanders = view === flow ? [] : ['n2', 'n3'];

  test('[V9] one stream breaks at the dead master, then all stop, then the first turns to the new master', () => {
    expect(drawn(calm, view)).toMatchObject({ flowing: ['n1', 'n2', 'n3'], crossed: [] });
    expect(drawn(`${killed}; run for=2s`, view)).toMatchObject({ flowing: bystanders, crossed: ['n1'] });
    expect(drawn(`${killed}; run until=electionStarted`, view).flowing).toEqual([]);
    expect(drawn(`${killed}; run until=promoted; run for=2s`, view)).toMatchObject({
      flowing: [...bystanders, 'n4'],
      crossed: [],
    });
  });

  test('just after the promotion, nothing is left of the outage', () => {
    const { streams, crossed, arrows } = drawn(`${killed}; run until=promoted; run for=200ms`, view);
    expect(streams.map(({ server }) => server)).toEqual([...bystanders, 'n4']);
    expect([...crossed, ...arrows]).toEqual([]);
  });

  test('[V11] silence and reports give way to requests, these to votes, and the promotion ends them', () => {
    const arrowsAt = (note: string) => drawn(`${killed}; run until=${note}`, view).arrows;
    // A view with lanes leaves a report out if its lane is taken.
    const reports = view === ring ? [expect.stringContaining('report')] : [];
    expect(arrowsAt('fail')).toEqual(
      expect.arrayContaining(['n2 noAnswer n1', 'n3 noAnswer n1', ...reports]),
    );
    expect(arrowsAt('electionStarted')).toEqual(['n4 voteRequest n2', 'n4 voteRequest n3']);
    expect(arrowsAt('voteCounted')).toEqual(['n2 vote n4', 'n3 vote n4']);
    expect(arrowsAt('promoted; run for=1s')).toEqual([]);
  });

  test('[V11] sentinels point at the silent master, and then at their leader', () => {
    expect(drawn(`${watched}; run until=+sdown`, view).arrows).toEqual(
      ['s1', 's2', 's3'].map((name) => `${name} noAnswer n1`),
    );
    expect(drawn(`${watched}; run until=+elected-leader`, view).arrows.join()).toMatch(
      /^s\d vote (s\d),s\d vote \1$/,
    );
  });

  test('two replicas show their rank, and two masters their epoch', () => {
    const replicas = drawn(
      `${killed.replace('replicas=1', 'replicas=2')}; run until=fail; run for=200ms`,
      view,
    );
    for (const name of ['n4', 'n5']) expect(replicas.labelOf(name)).toMatch(/rank \d/);
    const masters = drawn(`${calm}; cut n1 | *; run for=7s`, view);
    expect(masters.labelOf('n1')).toMatch(/master.*epoch 1/);
    expect(masters.labelOf('n4')).toMatch(/master.*epoch 7/);
  });
});

test.for<StageView>([ring, flow])(
  'dots do not touch each other in $name, however many requests there are',
  (view) => {
    const { streams } = drawn('standalone rate=900 seed=7; run until=2s', view);
    const dots = streams.flatMap((stream) => stream.dots);
    const gaps = dots.flatMap((dot, index) => dots.slice(index + 1).map((other) => distance(dot, other)));
    expect(dots.length).toBeGreaterThan(10);
    expect(Math.min(...gaps)).toBeGreaterThan(REQUEST_DOT_EM * fontSizesFor(1060, 'auto').facts);
  },
);

test('a master keeps its lane between two requests', () => {
  const { streams } = drawn('cluster masters=3 replicas=0 rate=1 seed=7; run until=2500ms');
  expect(streams.map(({ server }) => server)).toEqual(['n1', 'n2', 'n3']);
});

test('[V11] a vote that a cut prevents is seen to be missing', () => {
  const { arrows } = drawn(`${killed}; run until=fail; run for=50ms; cut n4 | n3; run for=2s`);
  expect(arrows).toEqual(['n2 vote n4', 'n4 voteRequest n3 in vain']);
});

test('a failure report is not drawn across a cut', () => {
  const reported = `${killed}; run until=fail`;
  const reportsAfter = (transcript: string) =>
    drawn(transcript).arrows.filter((one) => one.includes('report'));
  expect(reportsAfter(reported)).not.toEqual([]);
  for (const name of ['n2', 'n3'])
    expect(reportsAfter(`${reported}; cut ${name} | *; run for=100ms`)).toEqual([]);
});

test('[V11] a master that refuses sends nothing, and its label says why', () => {
  const twice = `${calm.replace('replicas=1', 'replicas=2')}; node n4 CLUSTER FAILOVER FORCE; node n5 CLUSTER FAILOVER FORCE`;
  const { labelOf } = drawn(
    `${twice.replace('seed=7', 'latency=200ms seed=7')}; run until=voteRefused; run for=100ms`,
  );
  expect(labelOf('n2')).toContain('no vote: voted recently');
});

test('above twelve nodes, votes are counted', () => {
  const { arrows, scene } = drawn(`${killed.replace('masters=3', 'masters=7')}; run until=voteCounted`);
  expect(arrows).toEqual([]);
  expect(scene.nodes.flatMap(({ votes }) => votes ?? [])).toEqual([{ have: 1, need: 4 }]);
});

test('a screen reader hears of failing requests and of arrows', () => {
  const [n1, n2] = drawn(`${killed}; run until=pfail`).scene.nodes;
  expect(n1?.described).toMatch(/\d+ requests\/s fail/);
  expect(n2?.described).toContain('arrow to n1: no answer');
});

test('a master that suspects a node has other words on its arrow than one that still waits', () => {
  const world = 'cluster masters=3 replicas=0 cluster-node-timeout=3000 seed=7';
  const { nodes } = drawn(`${world}; run until=2s; kill n1; run until=pfail`).scene;
  const words = nodes.flatMap(
    ({ described }) => /arrow to n1: (no answer|suspects it)/.exec(described)?.[1] ?? [],
  );
  expect(words.toSorted()).toEqual(['no answer', 'suspects it']);
});

test('with reduced motion, a stream keeps its dots until it breaks', () => {
  const before = drawn(calm).streams;
  const later = freezeStreams(before, drawn(`${killed}; run for=2s`).streams);
  expect(later.map((stream) => before.includes(stream))).toEqual([false, true, true]);
});

test('the lines of a MEET spread from one node to all', () => {
  const met = `${calm}; add; run for=1s; node n7 CLUSTER MEET 127.0.0.1 7000`;
  const linesAfter = (wait: string) => {
    const transcript = `${met}; run for=${wait}`;
    const lines = meshLines({ ...after(transcript), hasMesh: true }, drawn(transcript).scene.layout);
    return lines.filter(({ names }) => names.includes('n7')).length;
  };
  expect(linesAfter('1us')).toBe(0);
  expect(linesAfter('10s')).toBe(6);
});

test('the tour’s mesh joins only the masters', () => {
  const lines = meshLines({ ...after(calm), hasMesh: 'masters' }, drawn(calm).scene.layout);
  expect(lines.map(({ names }) => names.join(' '))).toEqual(['n1 n2', 'n1 n3', 'n2 n3']);
});

test('the arrows to a silent master go around the ring, and not through its slots', () => {
  const { scene, paths } = drawn(`${killed}; run for=2900ms`);
  const { geometry } = scene.layout;
  const radii = paths.flatMap(({ points }) => points.map((point) => distance(point, geometry ?? point)));
  expect(paths).toHaveLength(2);
  expect(Math.min(...radii)).toBeGreaterThan(geometry?.ring ?? Infinity);
});

test('among ten nodes, a phone draws two of the four arrows to a silent master', () => {
  const silent = `${killed.replace('masters=3', 'masters=5')}; run for=2900ms`;
  expect(drawn(silent).arrows).toHaveLength(4);
  expect(drawn(silent, ring, { width: 390, height: 340 }).arrows).toHaveLength(2);
});

test('"no answer" does not stay at a failed master that has no replica', () => {
  const { arrows } = drawn(`${killed.replace('replicas=1', 'replicas=0')}; run for=10s`);
  expect(arrows.filter((arrow) => arrow.includes('noAnswer'))).toEqual([]);
});

test('two masters that report a failure to each other share one arrow in the ring', () => {
  const { arrows, paths } = drawn(`${killed}; run until=fail; run for=400ms`);
  expect(paths).toHaveLength(4);
  expect(arrows.filter((arrow) => arrow.includes('report'))).toHaveLength(1);
});

test('no dot lies under the label of its stream', () => {
  const shared = 'replication replicas=1 rate=260 reads=90% read-from=any; run for=1s';
  const labelled = drawn(shared, shards, { width: 390, height: 400 }).streams.filter(({ label }) => label);
  expect(labelled.length).toBeGreaterThan(0);
  for (const { label, dots } of labelled)
    expect(dots.filter((dot) => label && touchesCircle(label.box, { ...dot, r: 1 }))).toEqual([]);
});

test('a dead node among mixed versions says "dead", also without room for its version', () => {
  const mixed = `${calm}; kill n4; restart n4 version=valkey-9.1; run for=4s; node n4 CLUSTER FAILOVER; run for=2s`;
  const { labelOf } = drawn(`${mixed}; kill n1; kill n4; run for=6s`, ring, { width: 390, height: 400 });
  expect(labelOf('n4')).toContain('dead');
});
