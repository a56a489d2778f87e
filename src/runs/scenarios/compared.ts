// The worlds with which a world can be compared: another preset with the same seed, clients, network, disks and timeout, or the
// same world with one more rule. Also the pairs to compare first. Boundary: values only, as presets.ts.
import type { Config } from '../../engine/config.ts';
import { parseConfig, withVersion } from '../../engine/config.ts';
import type { TimedAction } from '../../engine/record.ts';
import { DEFAULT_VERSION, isVersion, versions } from '../../engine/versions/index.ts';
import type { Version } from '../../engine/versions/index.ts';
import { GUARDED, deploymentOf, kept, picked, presetNamed, versioned, workOf } from './presets.ts';
import type { ComparisonName, PresetName } from './presets.ts';

export const guard = { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '2' };

/** The suggested pairs of worlds to compare, named after what each pair shows. */
export const pairs = {
  clusterGuarded: ['partition', GUARDED],
  aloneSentinel: ['alone', 'sentinel'],
  aloneCluster: ['too-busy', 'three-masters'],
  reshardAtomic: ['reshard', 'atomic-migration'],
  rdbAof: ['alone-rdb', 'alone-aof'],
} as const satisfies Readonly<Record<string, readonly [PresetName, ComparisonName]>>;
/** sentinelOrCluster.ts has the worlds of `sentinelCluster`. */
export type PairName = 'sentinelCluster' | keyof typeof pairs;

export interface RunStart {
  readonly config: Partial<Config>;
  readonly seed: number;
  readonly preset: string | null;
  readonly timeline: readonly TimedAction[];
  /** The instant (µs) to show first. */
  readonly from: number;
}

/**
 * The config keys that every deployment has. A comparison copies their values from the first world to the
 * second.
 */
const sharedSettings = [
  'version',
  'zones',
  'latency',
  'jitter',
  'loss',
  'duplicate',
  'command-time',
  'elements-per-ms',
  'failover-timeout',
  'parallel-syncs',
  'cluster-replica-validity-factor',
  'cluster-require-full-coverage',
  'repl-ping-replica-period',
] as const;
/** The name of each deployment's setting for how long a process may be silent before it counts as down. */
export const patience = { cluster: 'cluster-node-timeout', sentinel: 'down-after-milliseconds' } as const;
const isPatient = (deployment: Config['deployment']): deployment is keyof typeof patience =>
  Object.hasOwn(patience, deployment);

type ScriptedStart = Pick<RunStart, 'preset' | 'timeline'> & { readonly config: unknown };

/**
 * Returns the Redis or Valkey versions on which the world's preset has this world's version and script. A
 * preset's script may depend on the version, and so may its servers.
 */
export function versionsOfPreset({ preset: name, config, timeline }: ScriptedStart): readonly Version[] {
  const preset = presetNamed(name ?? '');
  const own = (config as Partial<Config>).version ?? DEFAULT_VERSION;
  return versions.filter((version) => {
    const one = preset && versioned(preset, version);
    const script = JSON.stringify(timeline.slice(0, one?.timeline.length));
    return one && (one.config.version ?? DEFAULT_VERSION) === own && JSON.stringify(one.timeline) === script;
  });
}

/** The version that a world has, or is upgraded to by its preset. */
export const versionOfWorld = (world: ScriptedStart): Version =>
  versionsOfPreset(world).at(-1) ?? (world.config as Partial<Config>).version ?? DEFAULT_VERSION;

/** The version to which its preset upgrades a world. Null if it does not. */
export function upgradeOf(world: ScriptedStart): Version | null {
  const version = versionOfWorld(world);
  return version === ((world.config as Partial<Config>).version ?? DEFAULT_VERSION) ? null : version;
}

/** Returns the action with this version, if it starts a server with a version of its own. */
function startingAs(timed: TimedAction, version: Version): TimedAction {
  const { action } = timed;
  const isOther =
    (action.type === 'restart' || action.type === 'add') && (action.version ?? version) !== version;
  return isOther ? { ...timed, action: { ...action, version } } : timed;
}

/**
 * The same world on another version, also for the servers that its actions start: Redis 8.8 and Valkey cannot share a cluster.
 * A preset gets its script for that version.
 */
export function onVersion<World extends ScriptedStart>(world: World, version: Version): World {
  const config = world.config as Partial<Config>;
  const preset = presetNamed(world.preset ?? '');
  const [present] = versionsOfPreset(world);
  const actionsFrom = (first: number) =>
    world.timeline.slice(first).map((timed) => startingAs(timed, version));
  if (!preset || !present)
    return { ...world, config: withVersion(config, version), timeline: actionsFrom(0) };
  const before = versioned(preset, present);
  const after = versioned(preset, version);
  return {
    ...world,
    config: withVersion(config, after.config.version ?? DEFAULT_VERSION),
    timeline: [...after.timeline, ...actionsFrom(before.timeline.length)],
  };
}

/**
 * Returns the world with which `world` is compared for a choice, or null if there is no world of that name.
 */
export function otherWorld(choice: ComparisonName, world: RunStart): RunStart | null {
  const { config, seed } = world;
  if (choice === GUARDED)
    return { ...world, config: { ...config, parameters: { ...config.parameters, ...guard } } };
  if (isVersion(choice)) return onVersion(world, choice);
  const other = presetNamed(choice);
  if (!other) return null;
  const first = parseConfig(config) as Config; // valid, since it is that of a running world or of a preset
  const deployment = deploymentOf(other);
  const patient = isPatient(first.deployment) && isPatient(deployment);
  const parameters = Object.entries(first.parameters).filter(([name]) => kept.includes(name));
  // Both worlds have the same clients, so with a pool they share the scenario's changes of the workload.
  const script = first.connections > 0 ? (presetNamed(world.preset ?? '')?.timeline ?? []) : [];
  const rush = script.filter(({ action }) => action.type === 'workload');
  return {
    config: {
      ...picked(first, sharedSettings),
      ...other.config,
      ...workOf(first),
      ...(patient && { [patience[deployment]]: first[patience[first.deployment]] }),
      parameters: { ...Object.fromEntries(parameters), ...other.config.parameters },
    },
    seed,
    preset: other.name,
    timeline: other.timeline.length > 0 ? other.timeline : rush,
    from: other.from,
  };
}
