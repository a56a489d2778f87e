// Published figures point at the instants of the presets' failovers, so the data that presets begin with must not move them.
import { describe, expect, test } from 'vitest';
import { create } from '../../engine/index.ts';
import type { Instant, Note, TimedAction } from '../../engine/record.ts';
import { createPlayer, runUntil } from '../timeline/index.ts';
import { presets } from './presets.ts';

type Preset = (typeof presets)[number];

const isStep = ({ type }: Note): boolean =>
  /^(?:pfail|fail|election\w+|vote\w+|promoted|cluster(?:Up|Down)|[+-].*|writeLost)$/.test(type);

function stepsOf({ config, timeline, from }: Preset, seed: number, after: number, more = {}): string[] {
  const steps: string[] = [];
  const note = (each: Note) => {
    if (isStep(each)) steps.push(`${each.at} ${each.process} ${each.type}`);
  };
  const kill: TimedAction = { at: (from + after) as Instant, action: { type: 'kill', id: 'n1' } };
  const actions = [...timeline, kill].toSorted((a, b) => a.at - b.at);
  const simulation = create({ ...config, ...more }, seed, { listener: { note } });
  for (const { at, action } of actions) {
    simulation.runUntil(at);
    simulation.act(action);
  }
  simulation.runUntil((kill.at + 10_000_000) as Instant);
  return steps;
}

describe.each(presets.filter(({ config }) => config.rate && config.reads !== 0 && config.app !== 'orders'))(
  '$name',
  (preset) => {
    test('begins with all keys of its workload', () => {
      const player = createPlayer(create, { config: create(preset.config, 7).config, seed: 7, actions: [] });
      runUntil(player, 0);
      const masters = player.simulation.survey().nodes.filter(({ role }) => role === 'master');
      expect(masters.reduce((sum, { keys }) => sum + keys, 0)).toBe(player.simulation.config.keys);
    });
  },
);

// An upgrade copies the data, which takes time, and a cache's data decide its traffic. Neither was ever published
// without them.
describe.each(presets.filter(({ name, config }) => name !== 'upgrade' && config.app !== 'cache'))(
  '$name',
  (preset) => {
    test.each([
      [7, 2_000_000],
      [1, 0],
      [42, 731_000],
    ])('fails over at the same instants as without data: seed %i, a kill after %i µs', (seed, after) => {
      expect(stepsOf(preset, seed, after)).toEqual(stepsOf(preset, seed, after, { preload: 0 }));
    });
  },
);
