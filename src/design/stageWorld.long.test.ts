// The board begins with the world on the stage.
import { expect, test } from 'vitest';
import { answer, create, parseConfig, wrongInWorld } from '../engine/index.ts';
import type { Action, Config, DeploymentSnapshot, Instant } from '../engine/index.ts';
import { presets } from '../runs/scenarios/presets.ts';
import { addPiece, movePiece } from './edits.ts';
import { changeSetting } from './settings.ts';
import { worldOnStage } from './stageWorld.ts';
import { configOf, designOf } from './world.ts';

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

function built(stage: DeploymentSnapshot): Config {
  const config = parseConfig({ ...worldOnStage(stage) }) as Config;
  expect(config).toHaveProperty('deployment');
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

const designOn = (stage: DeploymentSnapshot) => designOf({ config: built(stage), seed: 1 });

test('a changed setting holds for every server, and a chosen zone for one', () => {
  const design = designOn(after({ zones: 2 }, command('n2', 'CONFIG SET maxmemory 9mb')));
  const changed = movePiece(changeSetting(design, 'memory', { maxmemory: '2mb' }), 'n1', 'z3');
  const { nodes } = after({ ...configOf(changed) }).survey;
  expect(new Set(nodes.map(({ maxmemory }) => maxmemory))).toEqual(new Set([2 * 2 ** 20]));
  expect(nodes.map(({ zone }) => zone)).toEqual(['z3', 'z2', 'z1', 'z2', 'z1', 'z2']);
});

test('with another number of servers, those that remain keep their zones and settings', () => {
  const design = designOn(after({ zones: 2 }, command('n2', 'CONFIG SET maxmemory 9mb')));
  const { nodes } = after({ ...configOf(addPiece(movePiece(design, 'n1', 'z3'), 'master', 'z3')) }).survey;
  expect(nodes).toHaveLength(7);
  expect(nodes.slice(0, 3)).toMatchObject([{ zone: 'z3' }, { maxmemory: 9 * 2 ** 20 }, { zone: 'z1' }]);
});
