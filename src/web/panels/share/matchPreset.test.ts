import { expect, test } from 'vitest';
import { create } from '../../../engine/index.ts';
import type { Instant, TimedAction } from '../../../engine/index.ts';
import { presets } from '../../../runs/scenarios/presets.ts';
import { findMatchingPreset } from './matchPreset.ts';

const kill: TimedAction = { at: 9_000_000 as Instant, action: { type: 'kill', id: 'n2' } };

test.each(presets.filter(({ timeline }) => timeline.length > 0))(
  'a run is $name only if it begins with its timeline',
  ({ name, timeline, ...preset }) => {
    const { config } = create(preset.config, preset.seed);
    expect(findMatchingPreset(config, [kill])).not.toBe(name);
    expect(findMatchingPreset(config, [])).not.toBe(name);
    expect(findMatchingPreset(config, [...timeline, kill])).toBe(name);
    expect(findMatchingPreset({ ...config, 'key-names': 'background' }, timeline)).toBe(name);
  },
);
