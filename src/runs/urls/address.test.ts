// The address of a world opens the same world again.
import { describe, expect, test } from 'vitest';
import { parseConfig } from '../../engine/config.ts';
import type { Config } from '../../engine/config.ts';
import { isSameWorld, queryOf, runOf, setKeyNamesParameter } from './address.ts';
import { otherWorld } from '../scenarios/compared.ts';
import type { RunStart } from '../scenarios/compared.ts';
import { SENTINEL_OR_CLUSTER } from '../scenarios/sentinelOrCluster.ts';
import { comparables, presetNamed, presetNames, presets, withKeyNames } from '../scenarios/presets.ts';
import type { PresetName } from '../scenarios/presets.ts';
import { parseQuery, printQuery } from './query.ts';

function worldNamed(name: PresetName, change: Partial<RunStart> = {}): RunStart {
  const preset = presetNamed(name);
  if (!preset) throw new Error(name);
  return { ...preset, preset: name, ...change };
}

/** As the page opens it. */
function opened(search: string): readonly [RunStart, RunStart | null] {
  const { scenario, seed, t, compare } = parseQuery(search);
  const first = worldNamed(scenario ?? 'three-masters');
  const world = { ...first, seed: seed ?? first.seed, from: t ?? first.from };
  const other = compare && compare !== SENTINEL_OR_CLUSTER ? otherWorld(compare, world) : null;
  return [world, other && { ...other, from: world.from }];
}

describe('the address of a world', () => {
  test.each(presetNames)('names the preset %s, with seed and instant where they differ', (name) => {
    const world = worldNamed(name);
    expect(printQuery(queryOf(world, null) ?? {})).toBe(`scenario=${name}`);
    const changed = { ...world, seed: 123, from: 12_500_000 };
    const query = printQuery(queryOf(changed, null) ?? {});
    expect(query).toBe(`scenario=${name}&seed=123&t=12.5s`);
    expect(opened(query)).toEqual([changed, null]);
  });

  test.each([
    ['', 'background', ''],
    ['', 'app', 'key-names=app'],
    ['follow=pet', 'background', 'follow=pet&key-names=background'],
    ['follow=user&key-names=background', 'app', 'follow=user'],
    ['key-names=app', null, ''],
  ] as const)('“%s” with the key names %s becomes “%s”', (before, names, after) => {
    const params = new URLSearchParams(before);
    setKeyNamesParameter(params, names);
    expect(params.toString()).toBe(after);
  });

  test.each(presets)(
    'is short for $name in the playground, whose comparison has the same key names',
    (preset) => {
      const world = { ...withKeyNames(preset), preset: preset.name };
      const other = otherWorld('sentinel', world);
      expect(other?.config['key-names']).toBe('background');
      expect(queryOf(world, other)).toMatchObject({ scenario: preset.name, compare: 'sentinel' });
    },
  );

  test('names the world beside it', () => {
    for (const choice of comparables) {
      const world = worldNamed('sentinel');
      const found = otherWorld(choice, world);
      const other = found && { ...found, from: world.from };
      const query = printQuery(queryOf(world, other) ?? {});
      expect(query, choice).toMatch(/^scenario=sentinel&compare=/);
      const [first, second] = opened(query);
      expect(isSameWorld(first, world)).toBe(true);
      expect(second && other && isSameWorld(second, other), choice).toBe(true);
    }
  });

  test('is the same when the engine has filled in every field', () => {
    const parameters = { 'enable-debug-command': 'local' };
    for (const { name, config } of presets) {
      const whole = parseConfig({ ...config, parameters: { ...parameters, ...config.parameters } }) as Config;
      expect(queryOf(worldNamed(name, { config: whole }), null)).toMatchObject({ scenario: name });
    }
  });

  test.each([
    ['other settings', { config: { masters: 4 } }],
    ['an action', { timeline: [{ at: 1, action: { type: 'kill', id: 'n1' } }] }],
    ['no preset', { preset: null }],
    ['an instant that no query may name', { from: 3_600_000_001 }],
  ])('is a link for a world with %s', (_, change) => {
    const world = worldNamed('three-masters', change as Partial<RunStart>);
    expect(queryOf(world, null)).toBeNull();
    const view = { playing: true, speed: 1, director: true, selection: null, panels: [] };
    expect(runOf(world, view)).toMatchObject({ seed: 7, timeline: world.timeline, at: world.from });
  });
});
