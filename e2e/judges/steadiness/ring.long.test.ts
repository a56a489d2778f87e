// The ring holds still: from one frame to the next, its radius, its nodes and their labels keep their places.
import { expect, test } from 'vitest';
import { sweep } from '../../../scripts/seeds.ts';
import { parseConfig } from '../../../src/engine/index.ts';
import type { Config } from '../../../src/engine/index.ts';
import { presetFor } from '../../../src/runs/scenarios/presets.ts';
import type { PresetName } from '../../../src/runs/scenarios/presets.ts';
import { boxAround } from '../../../src/scene/diagram/geometry.ts';
import type { Box, Point } from '../../../src/scene/diagram/geometry.ts';
import { ring } from '../../../src/scene/ring/index.ts';
import type { RingScene } from '../../../src/scene/ring/shapes.ts';
import { actionOf, randomRun } from '../runs/randomRun.ts';
import { unexplainedChanges } from './compareFrames.ts';
import type { FrameGeometry } from './compareFrames.ts';
import { playFrames } from './playFrames.ts';
import type { RunToPlay } from './playFrames.ts';

const SECOND = 1_000_000;

const boxAt = ({ x, y }: Point): Box => boxAround({ x, y, r: 0 });

/** Returns the point at which each label is anchored. Labels that give way to others are left out. */
function labelAnchors({ nodes, layout }: RingScene): [string, Box][] {
  return nodes.flatMap(({ name, label }): [string, Box][] => {
    const place = layout.labels.get(name);
    if (!label?.kept || !place || !layout.labelsAll) return [];
    const y = label.kept.top + (label.kept.bottom - label.kept.top) * place.verticalAnchor;
    return [[`the label of ${name}`, boxAt({ x: label.x, y })]];
  });
}

function geometryOf(scene: RingScene): FrameGeometry {
  const { geometry, positions } = scene.layout;
  const boxes = new Map([
    ['the ring', boxAround({ ...geometry, r: geometry.ring })],
    ...[...positions.values()].map((position): [string, Box] => [position.name, boxAt(position)]),
    ...labelAnchors(scene),
    ...(scene.data?.stores ?? []).map(({ kind, box }): [string, Box] => [kind, box]),
  ]);
  return { boxes, marks: new Map(), amounts: new Map() };
}

/** The ring as it is during playback. A paused ring has no memory, and puts each shard at its current slots. */
const playingRing: typeof ring = {
  ...ring,
  createLayout() {
    const layoutOf = ring.createLayout();
    return (request) => layoutOf({ ...request, input: { ...request.input, playing: true } });
  },
};

/** Returns the first few unexplained changes on each stage. In the ring, a promotion explains none. */
const findingsIn = (run: RunToPlay): string[] =>
  playFrames(run, { view: playingRing, geometryOf }).flatMap(({ stage, frames }) =>
    frames
      .flatMap((frame, at) =>
        unexplainedChanges({ ...(frames[at - 1] ?? frame), servers: frame.servers }, frame)
          .filter((change) => !/^the label .* from nowhere/.test(change))
          .map((change) => `${stage}, ${frame.at / SECOND} s: ${change}`),
      )
      .slice(0, 3),
  );

/** Returns a scenario's run with further actions, each given with its second. */
function scenario(name: PresetName, seconds: number, ...actions: [number, string][]): RunToPlay {
  const { config, seed, timeline } = presetFor(name);
  const added = actions.map(([at, line]) => ({ at: at * SECOND, action: actionOf(line) }));
  return {
    config: parseConfig(config) as Config,
    seed,
    timeline: [...timeline, ...added] as RunToPlay['timeline'],
    end: seconds * SECOND,
  };
}

const runs: Record<string, RunToPlay> = {
  'a failover': scenario('three-masters', 11, [1, 'kill n1']),
  'a failover that loses a followed key': scenario(
    'three-masters',
    12,
    [0.2, 'cut n1 | n4'],
    [0.5, 'client c1 SET pet cat'],
    [2, 'kill n1'],
  ),
  'a failover by sentinels': scenario('sentinel', 11, [1, 'kill n1']),
  'a split brain': scenario('split-brain', 20),
  'a new master that gets slots': scenario('scale-out', 12, [7, 'add'], [7, 'operator scale-out']),
  'a single server that restarts': scenario('grow', 5, [1, 'kill n1'], [2, 'restart n1']),
};

test.for(Object.entries(runs))('%s holds still', ([, run]) => {
  expect(findingsIn(run)).toEqual([]);
});

test.for(sweep(40, 3))('a random run holds still: seed %i', (seed) => {
  const run = randomRun(seed, { profile: seed % 2 === 0 ? 'plain' : 'data' });
  const { config } = run.simulation;
  const end = 20 * SECOND;
  while (run.simulation.now < end && run.step(end));
  expect(findingsIn({ config, seed, timeline: run.timeline, end })).toEqual([]);
});
