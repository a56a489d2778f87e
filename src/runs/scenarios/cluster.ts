// The scenarios of a cluster, except those about load.
import type { Duration, TimedAction } from '../../engine/record.ts';
import type { PlacedServer } from '../../engine/servers.ts';
import { NEWEST_VERSION } from '../../engine/versions/index.ts';
import type { Version } from '../../engine/versions/index.ts';
import { at, commandAt, killAndRestart, killOnly, noSteps, step } from './scenario.ts';
import type { Scenario, ScenarioWorld } from './scenario.ts';

const restartAt = (seconds: number, id: string, version?: Version): readonly TimedAction[] => [
  { at: at(seconds), action: { type: 'kill', id } },
  { at: at(seconds), action: { type: 'restart', id, ...(version && { version }) } },
];

/**
 * Returns the actions that upgrade the replicas and fail over to them. An old master then restarts, and needs
 * a full resync.
 */
export const upgradeScript = (version: Version): readonly TimedAction[] => [
  ...['n4', 'n5', 'n6'].flatMap((id, i) => restartAt(0.5 + i / 4, id, version)),
  ...['n4', 'n5', 'n6'].map((id, i) => commandAt(3.25 + i / 4, id, 'CLUSTER', 'FAILOVER')),
  ...restartAt(4.25, 'n1'),
];

const CART_SLOT = '15997'; // n3 owns it
const cartKeys = Array.from({ length: 12 }, (_, i) => `{cart}:${i + 1}`);

/** Returns a world in which a slot of twelve keys moves from n3 to n2, slowly enough for a client's reads to meet the move. */
const movingSlot = (move: TimedAction): ScenarioWorld => ({
  config: { version: 'redis-8.8', masters: 3, replicas: 1, rate: 100, latency: 20_000 as Duration },
  seed: 7,
  timeline: [
    commandAt(0.1, 'n3', 'CONFIG', 'SET', 'rdb-key-save-delay', '150000'),
    commandAt(0.2, 'c1', 'MSET', ...cartKeys.flatMap((key) => [key, '1'])),
    move,
    commandAt(2.9, 'c1', 'GET', '{cart}:12'),
    commandAt(3.3, 'n3', 'MGET', '{cart}:1', '{cart}:12'), // a client library would try again, at any master
    commandAt(6, 'c1', 'GET', '{cart}:1'),
  ],
  from: at(1),
});

const moveOptions = ['--cluster-from', 'n3', '--cluster-to', 'n2', '--cluster-pipeline', '1'];

const moveByOperator = (...options: string[]): TimedAction => ({
  at: at(2),
  action: { type: 'operate', argv: ['move-slots', 'n3', CART_SLOT, ...moveOptions, ...options] },
});

/**
 * The scenario's world for each kind of atomic slot migration: started at the target, or at the source. The
 * source needs the target's id, so that one uses valkey-cli, which looks the id up.
 */
export const atomicMigrations: Readonly<Record<'target' | 'source', ScenarioWorld>> = {
  target: movingSlot(commandAt(2, 'n2', 'CLUSTER', 'MIGRATION', 'IMPORT', CART_SLOT, CART_SLOT)),
  source: movingSlot(moveByOperator('--cluster-use-atomic-slot-migration')),
};

const slotThirds = [
  [0, 5460],
  [5461, 10_922],
  [10_923, 16_383],
] as const;

/** Three masters with one replica each, and n7 as a second replica of n1. */
const serversWithSpare = Array.from({ length: 7 }, (_, i): PlacedServer => ({
  name: `n${i + 1}`,
  ip: '127.0.0.1',
  port: 7000 + i,
  bus: 17_000 + i,
  master: i < 3 ? null : `n${(i % 3) + 1}`,
  slots: slotThirds.slice(i, i + 1),
  epoch: i < 3 ? i + 1 : 0,
  zone: null,
  host: null,
  parameters: {},
}));

/**
 * The commands that demonstrate hash tags: a SET for each master, then an MGET of two keys without a hash
 * tag, and one with it.
 */
const hashTagCommands = [
  'SET name Ada',
  'SET cart book',
  'SET score 7',
  'MGET name cart',
  'SET {name}:cart book',
  'MGET name {name}:cart',
];

export const clusterScenarios = {
  // The first page: a usual small cluster, whose traffic already flows.
  'three-masters': {
    topic: 'failover',
    isMain: true,
    view: 'ring',
    guide: killOnly('n1'),
    world: {
      config: { masters: 3, replicas: 1, rate: 100, 'slot-table': 'empty' },
      seed: 7,
      timeline: [],
      from: at(2),
    },
  },
  // Each master has two candidates, so ranks can be equal and votes can split.
  'six-masters-two-replicas': {
    topic: 'failover',
    view: 'ring',
    guide: killAndRestart('n1'),
    world: { config: { masters: 6, replicas: 2, rate: 200 }, seed: 7, timeline: [], from: at(1) },
  },
  // The smallest cluster that redis-cli creates. The masters agree on a failure, but no replica can take over.
  smallest: {
    topic: 'failover',
    view: 'ring',
    guide: killAndRestart('n1'),
    world: { config: { masters: 3, replicas: 0, rate: 100 }, seed: 7, timeline: [], from: at(1) },
  },
  // Both replicas of n1 fall behind on lossy links. n5 lags less, so it has the better rank.
  'lagging-replica': {
    topic: 'loss',
    view: 'flow',
    formerView: 'ring',
    guide: killOnly('n1'),
    world: {
      config: { masters: 3, replicas: 2, rate: 200, reads: 0.5 },
      seed: 7,
      timeline: [
        { at: at(1), action: { type: 'link', from: 'n1', to: 'n4', loss: 0.7 } },
        { at: at(1), action: { type: 'link', from: 'n1', to: 'n5', loss: 0.5 } },
      ],
      from: at(5),
    },
  },
  // Clients reach both sides, so the minority acknowledges writes that will not survive.
  partition: {
    topic: 'partition',
    view: 'flow',
    guide: noSteps,
    world: {
      config: { masters: 3, replicas: 1, rate: 100, reads: 0.5 },
      seed: 7,
      timeline: [
        {
          at: at(4),
          action: { type: 'cut', from: ['n1'], to: ['n2', 'n3', 'n4', 'n5', 'n6'], oneWay: false },
        },
      ],
      from: at(3),
    },
  },
  // Each of three zones has a master, so any one zone may fail.
  zones: {
    topic: 'failover',
    view: 'shards',
    guide: killAndRestart('z1'),
    world: { config: { masters: 3, replicas: 1, zones: 3, rate: 100 }, seed: 7, timeline: [], from: at(1) },
  },
  // With this seed, n7 has a smaller id than n4, so n7 is the replica that migrates.
  'spare-replica': {
    topic: 'operations',
    isMain: true,
    view: 'shards',
    figureView: 'shards',
    guide: { ...killOnly('n5'), awaitsReplicaMigration: true },
    world: {
      config: { servers: serversWithSpare, rate: 100, parameters: { 'repl-diskless-sync-delay': '0' } },
      seed: 2,
      timeline: [],
      from: at(1),
    },
  },
  // A restarted replica gets its full copy at once, so it is in sync long before its failover.
  upgrade: {
    topic: 'operations',
    view: 'ring',
    guide: { steps: [step('upgrade', 'n1')] },
    world: {
      config: {
        masters: 3,
        replicas: 1,
        rate: 100,
        reads: 0.5,
        parameters: { 'repl-diskless-sync-delay': '0' },
      },
      seed: 7,
      timeline: upgradeScript(NEWEST_VERSION),
      from: at(0.25),
      isUpgrade: true,
    },
  },
  'hash-tags': {
    topic: 'slots',
    isMain: true,
    view: 'shards',
    figureView: 'shards',
    guide: noSteps,
    world: {
      config: { masters: 3, replicas: 0, preload: 0 },
      seed: 7,
      timeline: hashTagCommands.map((line, i) => commandAt(2 + i, 'c1', ...line.split(' '))),
      from: at(1),
    },
  },
  reshard: {
    topic: 'growth',
    view: 'shards',
    guide: noSteps,
    world: movingSlot(moveByOperator()),
  },
  'atomic-migration': {
    topic: 'growth',
    view: 'shards',
    guide: noSteps,
    world: { ...atomicMigrations.target, isAtomic: true },
  },
} satisfies Record<string, Scenario>;
