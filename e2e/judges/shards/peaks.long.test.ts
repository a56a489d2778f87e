// A cache outlines the keys that it has had, no more and no fewer.
import { expect, test } from 'vitest';
import { create, parseConfig } from '../../../src/engine/index.ts';
import type { Config, Instant } from '../../../src/engine/index.ts';
import { shards } from '../../../src/scene/shards/index.ts';
import type { ShardsScene } from '../../../src/scene/shards/shapes.ts';
import { actionOf } from '../runs/randomRun.ts';
import { sceneOf } from '../signs/judgeSigns.ts';
import { checkShards } from './checkShards.ts';
import { countPeaks } from './peaks.ts';
import { wrongTraces } from './squares.ts';

test.for([{ deployment: 'standalone' }, { deployment: 'cluster', masters: 3, replicas: 0 }])(
  'the outlines of a cache reach its peak: $deployment',
  (world) => {
    const config = parseConfig({ ...world, app: 'cache', rate: 100, preload: 600 }) as Config;
    const simulation = create(config, 7);
    const peaks = new Map<string, number>();
    // The traffic rests before the kill, since the engine samples the keys only now and then.
    for (const line of ['workload rate=0', 'kill n1', 'restart n1', 'workload rate=20']) {
      const end = (simulation.now + 2_000_000) as Instant;
      while (simulation.step(end)) countPeaks(peaks, simulation);
      simulation.runUntil(end);
      expect(simulation.act(actionOf(line))).toBeNull();
    }
    simulation.runUntil((simulation.now + 1_000_000) as Instant);
    countPeaks(peaks, simulation);
    const scene = sceneOf({ simulation, notes: [] }, shards, { width: 1060, height: 670 }) as ShardsScene;
    const { count = 0, outlines = 0, unit = 1 } = scene.squares.find(({ server }) => server === 'n1') ?? {};
    expect(outlines).toBeGreaterThan(0);
    expect(count + outlines).toBe(Math.ceil((peaks.get('n1') ?? 0) / unit));
    expect(wrongTraces(scene, [], peaks)).toEqual([]);
    expect(wrongTraces(scene, [], new Map([...peaks, ['n1', (count + outlines - 1) * unit]]))).toEqual([
      'no key has left n1',
    ]);
  },
);

test.for([2, 7, 8])('a random run with a cache outlines only keys that it has had: seed %i', (seed) => {
  expect(checkShards(seed, 'app', new Map())).toEqual([]);
});
