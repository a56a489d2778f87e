// A version in the address: of a scenario, of the world beside it, and of a figure's transcript.
import { expect, test } from 'vitest';
import { create } from '../../engine/index.ts';
import { versions } from '../../engine/versions/index.ts';
import { isMistake } from '../transcript/index.ts';
import { isSameWorld, queryOf } from '../urls/address.ts';
import { onVersion, otherWorld } from '../scenarios/compared.ts';
import { parseFigureScript } from '../transcript/figureScript.ts';
import { presetNamed, presets, versioned } from '../scenarios/presets.ts';
import { parseQuery, printQuery } from '../urls/query.ts';

test.each([
  ['valkey', 'valkey-9.1'],
  ['Redis+8', 'redis-8.8'],
  ['redis-8).', 'redis-8.8'],
  ['7.0', 'redis-7.0'],
])('version=%s is %s', (value, version) => {
  expect(parseQuery(`version=${value}`)).toMatchObject({ version, problems: [] });
  expect(parseQuery(`compare=${value}`)).toMatchObject({ compare: version, problems: [] });
});

test('a release in between gets the nearest rules, anything else the default, and both are reported', () => {
  const between = parseQuery('version=valkey-8.1');
  const other = parseQuery('version=keydb');
  expect(between).toMatchObject({ version: 'valkey-9.1', problems: [{ nearest: 'valkey-9.1' }] });
  expect([other.version, other.problems.map(({ nearest }) => nearest)]).toEqual([null, [undefined]]);
});

test('the address names a scenario on one version beside the same on another', () => {
  const preset = presets.find(({ name }) => name === 'partition') ?? expect.fail();
  const world = { ...versioned(preset, 'redis-8.8'), preset: preset.name };
  expect(printQuery(queryOf(world, otherWorld('valkey-9.1', world)) ?? {})).toBe(
    'scenario=partition&version=redis-8.8&compare=valkey-9.1',
  );
  expect(otherWorld('sentinel', world)?.config.version).toBe('redis-8.8');
});

test.each(presets.map((preset) => [preset.name, preset] as const))(
  'the address of %s opens the world that the menu does, on each version',
  (name, preset) => {
    for (const version of versions) {
      const world = onVersion({ ...preset, preset: name }, version);
      const query = queryOf(world, null) ?? expect.fail(version);
      expect(isSameWorld({ ...versioned(preset, query.version), preset: name }, world)).toBe(true);
    }
  },
);

test.each(['redis-8.8', 'valkey-9.1'] as const)('the atomic migration ends well on %s', (version) => {
  const { config, seed, timeline } = versioned(presetNamed('atomic-migration') ?? expect.fail(), version);
  const types = new Set<string>();
  const run = create({ ...config, rate: 0 }, seed, {
    listener: { note: ({ type }) => void types.add(type) },
  });
  for (const { at, action } of timeline) {
    run.runUntil(at);
    expect(run.act(action)).toBeNull();
  }
  expect(run.survey().ring.find(({ first }) => first === 15_997)?.owner).toBe('n2');
  expect([...types].join()).toMatch(/migration/i);
});

test("a figure's version takes the place of the one in its transcript", () => {
  const script = parseFigureScript('# a figure\ncluster version=redis-8.8 seed=3\nkill n1', {
    version: 'valkey-9.1',
  });
  expect(!isMistake(script) && script.world).toMatchObject({ config: { version: 'valkey-9.1' }, seed: 3 });
});

test('a scenario that does not run on 7.0 says so, and is not compared with it', () => {
  expect(parseQuery('scenario=atomic-migration&version=7.0').problems).toMatchObject([
    { field: 'version', instead: 'redis-8.8' },
  ]);
  expect(parseQuery('scenario=upgrade&version=7.0').problems).toMatchObject([{ instead: 'valkey-9.1' }]);
  expect(parseQuery('scenario=upgrade&compare=redis-7.0')).toMatchObject({
    compare: null,
    problems: [{ field: 'compare' }],
  });
});
