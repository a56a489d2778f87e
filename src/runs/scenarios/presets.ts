// Presets are the worlds of the scenarios, ready to open: for the first visit, the catalogue and `?scenario=`.
// Boundary: scenarios/ has the rows from which they are made.
import { configFields, withVersion } from '../../engine/config.ts';
import type { Config } from '../../engine/config.ts';
import { DEFAULT_VERSION, NEWEST_VERSION, traitsOf, versions } from '../../engine/versions/index.ts';
import type { Version } from '../../engine/versions/index.ts';
import { scenarioNames, scenarios } from './index.ts';
import type { PresetName } from './index.ts';
import { atomicMigrations, upgradeScript } from './cluster.ts';
import type { ScenarioWorld } from './scenario.ts';

export type { PresetName };

export interface Preset extends ScenarioWorld {
  readonly name: PresetName;
}

/** The preset that opens when only a deployment is named. */
export const firstPresets = {
  standalone: 'alone',
  replication: 'replicas',
  sentinel: 'sentinel',
  cluster: 'three-masters',
} as const satisfies Record<Config['deployment'], PresetName>;

export const deploymentOf = ({ config }: Preset): Config['deployment'] => config.deployment ?? 'cluster';

const KEYS = configFields.keys.preset as number;

/** Returns a scenario's world. Unless its row says otherwise, it begins with all keys of its workload, so that reads return values. */
export function presetFor(name: PresetName): Preset {
  const { world } = scenarios[name];
  const { config } = world;
  return { name, ...world, config: config.lab ? config : { ...config, preload: config.preload ?? KEYS } };
}

const presetsWithLab = scenarioNames.map(presetFor);

/** All presets except the lab, which shows nothing by itself. */
export const presets: readonly Preset[] = presetsWithLab.filter(({ config }) => !config.lab);
export const presetNames: readonly PresetName[] = presets.map(({ name }) => name);

export const presetNamed = (name: string): Preset | null =>
  presetsWithLab.find((preset) => preset.name === name) ?? null;

/**
 * Returns the preset with `preload` keys at time 0, and a workload that uses them all. With null, it is
 * unchanged.
 */
export const preloaded = (preset: Preset, preload: number | null): Preset =>
  preload === null
    ? preset
    : { ...preset, config: { ...preset.config, preload, ...(preload > KEYS && { keys: preload }) } };

/**
 * Returns the preset with these names for the keys of its workload. By default they are the playground's,
 * which leave a tutorial's keys, such as user:1, free for the person.
 */
export const withKeyNames = (preset: Preset, names: Config['key-names'] = 'background'): Preset => ({
  ...preset,
  config: { ...preset.config, 'key-names': names },
});

/** Whether a preset can run on a version. An upgrade cannot lead to 7.0, and 7.0 has no atomic migration. */
export const runsOn = (preset: Preset | null, version: Version): boolean =>
  version !== DEFAULT_VERSION || !(preset?.isUpgrade ?? preset?.isAtomic);

/** Returns the version that a preset has, or upgrades to, if none is chosen. */
export const ownVersion = ({ config, isUpgrade }: Preset): Version =>
  isUpgrade ? NEWEST_VERSION : (config.version ?? DEFAULT_VERSION);

/** Returns the preset adapted to a Redis or Valkey version. Without a version, it is unchanged. */
export function versioned(preset: Preset, version: Version | null | undefined): Preset {
  if (!version) return preset;
  if (preset.isAtomic) {
    const starter = traitsOf({ version }).migrationStarter;
    if (!starter) return preset;
    const { timeline } = atomicMigrations[starter];
    return { ...preset, config: withVersion(preset.config, version), timeline };
  }
  if (!preset.isUpgrade) return { ...preset, config: withVersion(preset.config, version) };
  return version === DEFAULT_VERSION ? preset : { ...preset, timeline: upgradeScript(version) };
}

// Which settings stay when another world takes the place of this one or stands beside it: see compared.ts.

/**
 * The name of the comparison with the same world plus `min-replicas-to-write 1`, whose masters soon refuse
 * writes that would reach no replica.
 */
export const GUARDED = 'guarded';
/** The name of what a world can be compared with. A version means the same world on that version. */
export type ComparisonName = PresetName | typeof GUARDED | Version;
export const comparables: readonly ComparisonName[] = [...presetNames, GUARDED, ...versions];

/** The names of the config fields that describe the clients and their workload. */
const work = [
  'rate',
  'keys',
  'preload',
  'value-size',
  'reads',
  'distribution',
  'key-names',
  'read-from',
  'client-timeout',
  'client-retry',
  'client-discovery',
  'app',
  'cache-ttl',
  'database-rate',
  'database-timeout',
  'order-lists',
  'connections',
  'pool-timeout',
] as const;
/**
 * The redis.conf directives for durability and memory, which a compared world takes over from the first.
 * Rules such as min-replicas-to-write are not among them: they are what is compared.
 */
export const kept = ['save', 'appendonly', 'appendfsync', 'maxmemory', 'maxmemory-policy'];

export const picked = (config: Config, fields: readonly (keyof Config)[]): Partial<Config> =>
  Object.fromEntries(fields.map((field) => [field, config[field]]));

/** The settings of clients in that world, to use in another one. */
export const workOf = (config: Config): Partial<Config> => picked(config, work);
