// "Build your own" begins with the world on the stage.
import { expect, test } from 'vitest';
import { answer, create, isConfigError, parseConfig, wrongInWorld } from '../engine/index.ts';
import type { Action, Config, DeploymentSnapshot, Instant } from '../engine/index.ts';
import { presets } from '../runs/scenarios/presets.ts';
import { baseFor, configOf, initialText } from '../web/panels/worlds/formConfig.ts';
import type { ChosenZones, Edits } from '../web/panels/worlds/formConfig.ts';
import { worldOnStage } from './stageWorld.ts';

function after(given: object, ...actions: readonly Action[]): DeploymentSnapshot {
  const simulation = create(parseConfig({ ...given }) as Config, 1);
  for (const action of actions) {
    expect(simulation.act(action)).toBeNull();
    simulation.runUntil((simulation.now + 9_000_000) as Instant);
  }
  return simulation.read((run) =>
    answer({ kind: 'deployment' }, { ...run, notes: [] }),
  ) as DeploymentSnapshot;
}

function built(stage: DeploymentSnapshot, edits: Edits = {}, zones: ChosenZones = {}): Config {
  const world = worldOnStage(stage);
  const config = configOf(baseFor(world, world.deployment), edits, zones);
  if (isConfigError(config)) throw new Error(JSON.stringify(config));
  expect(wrongInWorld(config)).toBeNull();
  return config;
}

const shapeOf = ({ survey, settings }: DeploymentSnapshot) =>
  Object.fromEntries([
    ...survey.nodes.map(({ name, master, slots, zone, version }) => {
      return [name, { master, slots, zone, version, settings: { ...settings.get(name), replicaof: master } }];
    }),
    ...survey.sentinels.map(({ name, follows, zone, quorum }) => [name, { follows, zone, quorum }]),
  ]) as unknown;

const command = (id: string, line: string): Action => ({ type: 'command', id, argv: line.split(' ') });

test('without a change, each scenario gives its own servers, settings and workload', () => {
  for (const { name, config } of presets) {
    const stage = after(config);
    const again = after(built(stage));
    expect(shapeOf(again), name).toEqual(shapeOf(stage));
    expect(again.survey.clients[0]?.workload, name).toEqual(stage.survey.clients[0]?.workload);
    expect(again.config.servers.length, name).toBe(stage.config.servers.length);
  }
});

test.each<[string, object, ...Action[]]>([
  ['a failover', { zones: 3 }, command('n4', 'CLUSTER FAILOVER')],
  ['a spare node', {}, { type: 'add' }],
  ['a new replica', { deployment: 'standalone' }, { type: 'add' }, command('n2', 'REPLICAOF 127.0.0.1 7000')],
  [
    'settings',
    {},
    command('*', 'CONFIG SET cluster-node-timeout 900'),
    command('n2', 'CONFIG SET maxmemory 9mb'),
  ],
  [
    'a failover by sentinels',
    { deployment: 'sentinel', 'down-after-milliseconds': 1000 },
    command('*', 'SENTINEL SET mymaster quorum 3'),
    { type: 'kill', id: 'n1' },
    { type: 'restart', id: 'n1' },
    { type: 'workload', rate: 7, app: 'cache', clientRetry: false },
  ],
])('it keeps %s', (_, config, ...actions) => {
  const stage = after(config, ...actions);
  const again = after(built(stage));
  expect(shapeOf(again)).toEqual(shapeOf(stage));
  expect(again.survey.clients.at(-1)?.workload).toEqual(
    stage.survey.clients.find((one) => one.workload)?.workload,
  );
});

test('a master that died and was replaced begins as a replica', () => {
  const { servers } = built(after({}, { type: 'kill', id: 'n1' }));
  expect(servers[0]).toMatchObject({ name: 'n1', master: 'n4', slots: [] });
});

test('a changed field holds for every server, and a chosen zone for one', () => {
  const stage = after({ zones: 2 }, command('n2', 'CONFIG SET maxmemory 9mb'));
  const config = built(stage, { maxmemory: '1.5' }, { n1: 'z3', n2: '' });
  expect(initialText('maxmemory', config)).toBe('1.5');
  const { nodes } = after(config).survey;
  expect(new Set(nodes.map(({ maxmemory }) => maxmemory))).toEqual(new Set([1.5 * 2 ** 20]));
  expect(nodes.map(({ zone }) => zone)).toEqual(['z3', null, 'z1', 'z2', 'z1', 'z2']);
  expect(after(built(stage, { masters: '2' })).survey.nodes).toHaveLength(4);
});

test('with another number of servers, those that remain keep their zones and settings', () => {
  const placed = built(after({ zones: 2 }), {}, { n1: 'z3' });
  const stage = after(placed, command('n2', 'CONFIG SET maxmemory 9mb'));
  const { nodes } = after(built(stage, { masters: '4' }, { n3: 'z4' })).survey;
  expect(nodes).toHaveLength(8);
  expect(nodes.slice(0, 3)).toMatchObject([{ zone: 'z3' }, { maxmemory: 9 * 2 ** 20 }, { zone: 'z4' }]);
  expect(built(stage, { zones: '1' }).servers.map(({ zone }) => zone)).toEqual(Array(6).fill('z1'));
});
