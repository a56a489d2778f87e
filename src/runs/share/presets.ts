// Named worlds to start with: for the first visit, the list on the page and `?scenario=`.
// Boundary: figures only; titles and descriptions belong to i18n, under these names.
import { configFields, withVersion } from '../../engine/config';
import type { Config } from '../../engine/config';
import type { Duration, TimedAction } from '../../engine/record';
import type { PlacedServer } from '../../engine/servers';
import { DEFAULT_VERSION, NEWEST_VERSION, traitsOf, versions } from '../../engine/versions';
import type { Version } from '../../engine/versions';
import { loadPresets } from './loadPresets';
import { at, presetNames, scenarioNames } from './preset';
import type { Preset, PresetName } from './preset';

export { presetNames, scenarioNames };
export type { PresetName };

/** The preset that opens when only a deployment is named. */
export const firstPresets = {
  standalone: 'alone',
  replication: 'replicas',
  sentinel: 'sentinel',
  cluster: 'three-masters',
} as const satisfies Record<Config['deployment'], PresetName>;

export const deploymentOf = ({ config }: Preset): Config['deployment'] => config.deployment ?? 'cluster';

/** What the worlds without slots have in common: the same seed, and a start after one second. */
const group = (
  name: PresetName,
  config: Preset['config'],
  timeline: readonly TimedAction[] = [],
  from = at(1),
): Preset => ({
  name,
  config: { masters: 1, rate: 100, ...config },
  seed: 7,
  timeline,
  from,
});

const alone = { deployment: 'standalone', replicas: 0, reads: 0.5 } as const;
const copied = { deployment: 'replication', replicas: 2 } as const;
const watched = { deployment: 'sentinel', replicas: 2, 'down-after-milliseconds': 5000 } as const;
const halfWrites = { ...watched, reads: 0.5 };

const follow = (id: string, port: number): TimedAction => ({
  at: at(0.5),
  action: { type: 'command', id, argv: ['REPLICAOF', '127.0.0.1', String(port)] },
});

/** The master with the clients on one side, sentinels and replicas on the other. */
const cutMaster: TimedAction = {
  at: at(4),
  action: { type: 'cut', from: ['n1', 'w1'], to: ['n2', 'n3', 's1', 's2', 's3'], oneWay: false },
};

/** The link between n1 and n2 is cut for that time. */
const interrupted = (from: number, until: number): readonly TimedAction[] => [
  { at: at(from), action: { type: 'cut', from: ['n1'], to: ['n2'], oneWay: false } },
  { at: at(until), action: { type: 'heal' } },
];

const restarted = (id: string, seconds: number, version?: Version): readonly TimedAction[] => [
  { at: at(seconds), action: { type: 'kill', id } },
  { at: at(seconds), action: { type: 'restart', id, ...(version && { version }) } },
];

/** Replicas first, then the failovers. The old masters are still to do when one of them needs a full copy. */
const rollTo = (version: Version): readonly TimedAction[] => [
  ...['n4', 'n5', 'n6'].flatMap((id, i) => restarted(id, 0.5 + i / 4, version)),
  ...['n4', 'n5', 'n6'].map((id, i): TimedAction => ({
    at: at(3.25 + i / 4),
    action: { type: 'command', id, argv: ['CLUSTER', 'FAILOVER'] },
  })),
  ...restarted('n1', 4.25),
];

const CART_SLOT = '15997'; // of n3
const cart = Array.from({ length: 12 }, (_, i) => `{cart}:${i + 1}`);
const order = (seconds: number, id: string, ...argv: string[]): TimedAction => ({
  at: at(seconds),
  action: { type: 'command', id, argv },
});

/** A slot of twelve keys goes from n3 to n2, slowly enough for a client's reads to meet the move. */
const movingCart = (name: PresetName, move: TimedAction): Preset => ({
  name,
  config: { version: 'redis-8.8', masters: 3, replicas: 1, rate: 100, latency: 20_000 as Duration },
  seed: 7,
  timeline: [
    order(0.1, 'n3', 'CONFIG', 'SET', 'rdb-key-save-delay', '150000'),
    order(0.2, 'c1', 'MSET', ...cart.flatMap((key) => [key, '1'])),
    move,
    order(2.9, 'c1', 'GET', '{cart}:12'),
    order(3.3, 'n3', 'MGET', '{cart}:1', '{cart}:12'), // a client library would try again, at any master
    order(6, 'c1', 'GET', '{cart}:1'),
  ],
  from: at(1),
});

const byKey = ['--cluster-from', 'n3', '--cluster-to', 'n2', '--cluster-pipeline', '1'];

/** By the end that is told. The source needs the target's id, which valkey-cli looks up. */
const atomicMoves: Readonly<Record<'target' | 'source', TimedAction>> = {
  target: order(2, 'n2', 'CLUSTER', 'MIGRATION', 'IMPORT', CART_SLOT, CART_SLOT),
  source: {
    at: at(2),
    action: {
      type: 'operate',
      argv: ['move-slots', 'n3', CART_SLOT, ...byKey, '--cluster-use-atomic-slot-migration'],
    },
  },
};

const thirds = [
  [0, 5460],
  [5461, 10_922],
  [10_923, 16_383],
] as const;

/** The usual six servers, and n7 as a second replica of n1. */
const withSpare = Array.from({ length: 7 }, (_, i): PlacedServer => ({
  name: `n${i + 1}`,
  ip: '127.0.0.1',
  port: 7000 + i,
  bus: 17_000 + i,
  master: i < 3 ? null : `n${(i % 3) + 1}`,
  slots: thirds.slice(i, i + 1),
  epoch: i < 3 ? i + 1 : 0,
  zone: null,
  host: null,
  parameters: {},
}));

/** One key for each master, then two keys in one command: without a hash tag, and with one. */
const tagging = [
  'SET name Ada',
  'SET cart book',
  'SET score 7',
  'MGET name cart',
  'SET {name}:cart book',
  'MGET name {name}:cart',
];

const worlds: readonly Preset[] = [
  group('alone', { ...alone, parameters: { save: '', appendonly: 'no' } }),
  group('alone-rdb', { ...alone, parameters: { save: '5 1', appendonly: 'no' } }, [], at(7)), // it has saved once
  group('alone-aof', { ...alone, parameters: { save: '', appendonly: 'yes' } }),
  group('replicas', { ...copied, reads: 0.5 }),
  group(
    'stale-reads', // n3 gets its data two seconds late
    { ...copied, reads: 0.5, 'read-from': 'any' },
    [{ at: at(1), action: { type: 'link', from: 'n1', to: 'n3', latency: 2_000_000 as Duration } }],
    at(5),
  ),
  group('chain', { ...copied, replicas: 4 }, [follow('n3', 7001), follow('n4', 7002)], at(3)),
  group('min-replicas', {
    ...copied,
    replicas: 1,
    reads: 0.5,
    parameters: { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '3' },
  }),
  group(
    'catching-up', // the smallest backlog is freed in blocks, and holds three to seven of these writes
    {
      ...copied,
      replicas: 1,
      rate: 1,
      reads: 0,
      keys: 26,
      distribution: 'alphabet',
      preload: 0,
      'value-size': 5000,
      'repl-ping-replica-period': 1,
      parameters: { 'repl-backlog-size': '16384', 'repl-timeout': '2', 'repl-diskless-sync-delay': '0' },
    },
    [...interrupted(2.7, 5.7), ...interrupted(9.7, 17.7)],
  ),
  group('sentinel', { ...watched, sentinels: 3, quorum: 2 }),
  group('split-brain', halfWrites, [cutMaster], at(3)),
  group(
    'split-brain-limited',
    { ...halfWrites, parameters: { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '3' } },
    [cutMaster],
    at(3),
  ),
  group(
    'too-few-sentinels', // one of two is no majority, whatever the quorum
    { ...watched, sentinels: 2, quorum: 1 },
    [{ at: at(2), action: { type: 'kill', id: 's2' } }],
    at(3),
  ),
  group('sentinel-zones', { ...watched, sentinels: 3, quorum: 2, zones: 3 }),
  {
    name: 'three-masters', // the first page: a usual small cluster with traffic, which already flows
    config: { masters: 3, replicas: 1, rate: 100, 'slot-table': 'empty' },
    seed: 7,
    timeline: [],
    from: at(2),
  },
  {
    name: 'six-masters-two-replicas', // two candidates for each master: equal ranks, split votes
    config: { masters: 6, replicas: 2, rate: 200 },
    seed: 7,
    timeline: [],
    from: at(1),
  },
  {
    name: 'smallest', // the smallest that redis-cli creates: a failure is agreed on, but no replica can take over
    config: { masters: 3, replicas: 0, rate: 100 },
    seed: 7,
    timeline: [],
    from: at(1),
  },
  {
    name: 'lagging-replica', // both replicas of n1 fall behind on lossy links, n5 less: it has the better rank, writes get lost
    config: { masters: 3, replicas: 2, rate: 200, reads: 0.5 },
    seed: 7,
    timeline: [
      { at: at(1), action: { type: 'link', from: 'n1', to: 'n4', loss: 0.7 } },
      { at: at(1), action: { type: 'link', from: 'n1', to: 'n5', loss: 0.5 } },
    ],
    from: at(5),
  },
  {
    name: 'partition', // clients reach both sides, so the minority acknowledges writes that will not survive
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
  {
    name: 'zones', // with a master in each of three zones, any one of them may fail
    config: { masters: 3, replicas: 1, zones: 3, rate: 100 },
    seed: 7,
    timeline: [],
    from: at(1),
  },
  {
    name: 'spare-replica', // with this seed, n7 has a smaller id than n4, so it is the one that migrates
    config: { servers: withSpare, rate: 100, parameters: { 'repl-diskless-sync-delay': '0' } },
    seed: 2,
    timeline: [],
    from: at(1),
  },
  {
    name: 'upgrade', // a restarted replica gets its full copy at once, so it is in sync long before its failover
    config: {
      masters: 3,
      replicas: 1,
      rate: 100,
      reads: 0.5,
      parameters: { 'repl-diskless-sync-delay': '0' },
    },
    seed: 7,
    timeline: rollTo(NEWEST_VERSION),
    from: at(0.25),
    isUpgrade: true,
  },
  {
    name: 'hash-tags',
    config: { masters: 3, replicas: 0, preload: 0 },
    seed: 7,
    timeline: tagging.map((line, i) => order(2 + i, 'c1', ...line.split(' '))),
    from: at(1),
  },
  movingCart('reshard', {
    at: at(2),
    action: { type: 'operate', argv: ['move-slots', 'n3', CART_SLOT, ...byKey] },
  }),
  { ...movingCart('atomic-migration', atomicMoves.target), isAtomic: true },
  ...loadPresets,
];

const KEYS = configFields.keys.preset as number;

/** Unless it says otherwise, each begins with all keys of its workload, so that reads return values. */
export const presets: readonly Preset[] = worlds.map((world) => ({
  ...world,
  config: { ...world.config, preload: world.config.preload ?? KEYS },
}));

const lab: Preset = { name: 'lab', config: { lab: true }, seed: 7, timeline: [], from: at(0) };

export const presetNamed = (name: string): Preset | null =>
  [...presets, lab].find((preset) => preset.name === name) ?? null;

/** The preset with so many keys at time 0, and a workload that uses them all. Null leaves it as it is. */
export const preloaded = (preset: Preset, preload: number | null): Preset =>
  preload === null
    ? preset
    : { ...preset, config: { ...preset.config, preload, ...(preload > KEYS && { keys: preload }) } };

/** An upgrade cannot lead to 7.0, and 7.0 has no atomic migration. */
export const runsOn = (preset: Preset | null, version: Version): boolean =>
  version !== DEFAULT_VERSION || !(preset?.isUpgrade ?? preset?.isAtomic);

/** The version that it has, or leads to, if none is chosen. */
export const ownVersion = ({ config, isUpgrade }: Preset): Version =>
  isUpgrade ? NEWEST_VERSION : (config.version ?? DEFAULT_VERSION);

/** The preset on that version. Null leaves it as it is. */
export function versioned(preset: Preset, version: Version | null | undefined): Preset {
  if (!version) return preset;
  if (preset.isAtomic) {
    const starter = traitsOf({ version }).migrationStarter;
    if (!starter) return preset;
    const { timeline } = movingCart(preset.name, atomicMoves[starter]);
    return { ...preset, config: withVersion(preset.config, version), timeline };
  }
  if (!preset.isUpgrade) return { ...preset, config: withVersion(preset.config, version) };
  return version === DEFAULT_VERSION ? preset : { ...preset, timeline: rollTo(version) };
}

// Which settings stay when another world takes the place of this one or stands beside it: see compared.ts.

/** The same world, but its masters soon refuse writes that would reach no replica. */
export const GUARDED = 'guarded';
/** A version stands for the same world on that one. */
export type Comparable = PresetName | typeof GUARDED | Version;
export const comparables: readonly Comparable[] = [...presetNames, GUARDED, ...versions];

/** The settings of clients. */
const work = [
  'rate',
  'keys',
  'preload',
  'value-size',
  'reads',
  'distribution',
  'read-from',
  'client-timeout',
  'connections',
  'pool-timeout',
] as const;
/**
 * The directives for durability and memory. Rules such as min-replicas-to-write are not among them: they are what is compared.
 */
export const kept = ['save', 'appendonly', 'appendfsync', 'maxmemory', 'maxmemory-policy'];

export const picked = (config: Config, fields: readonly (keyof Config)[]): Partial<Config> =>
  Object.fromEntries(fields.map((field) => [field, config[field]]));

/** The settings of clients in that world, to use in another one. */
export const workOf = (config: Config): Partial<Config> => picked(config, work);
