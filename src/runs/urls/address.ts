// The address that opens a world again: the query for a preset, a link for anything else. Boundary: values in and out; the page
// writes the address. What a person did since the world was opened is not part of it.
import { isConfigError, parseConfig } from '../../engine/config.ts';
import type { Config } from '../../engine/config.ts';
import { DEFAULT_VERSION } from '../../engine/versions/index.ts';
import { otherWorld, versionsOfPreset } from '../scenarios/compared.ts';
import type { RunStart } from '../scenarios/compared.ts';
import { SENTINEL_OR_CLUSTER, sentinelOrCluster } from '../scenarios/sentinelOrCluster.ts';
import { comparables, preloaded, presetNamed, versioned, withKeyNames } from '../scenarios/presets.ts';
import { MAX_START_US, defaultKeyNames, parseKey } from './query.ts';
import type { Query } from './query.ts';
import { RULES } from '../share/rules.ts';
import type { SharedRun } from '../share/run.ts';
import type { SharedView } from '../share/sharedView.ts';

/** The URL parameters that say which run the page opens. */
export const namingFields = [
  'scenario',
  'deployment',
  'version',
  'compare',
  'seed',
  'preload',
  'key-names',
  't',
  'lesson',
  'step',
  'moves',
  'beat',
  'design',
] as const satisfies readonly (keyof Query)[];

/**
 * The redis.conf directive that is ignored when worlds are compared. Every page allows DEBUG, so no URL needs
 * to name it.
 */
const ALLOWED = 'enable-debug-command';

/** Returns a valid config without the directive that every page adds, or null. */
export function plainConfig(given: unknown): Config | null {
  const config = parseConfig(given as Readonly<Record<string, unknown>>);
  if (isConfigError(config)) return null;
  const own = Object.entries(config.parameters).filter(([name]) => name !== ALLOWED);
  return { ...config, parameters: Object.fromEntries(own.toSorted(([a], [b]) => (a < b ? -1 : 1))) };
}

/** Whether two worlds differ in nothing but seed and first instant. */
export const isSameWorld = (a: RunStart, b: RunStart): boolean =>
  JSON.stringify([plainConfig(a.config), a.timeline]) === JSON.stringify([plainConfig(b.config), b.timeline]);

/** Returns the query of "Sentinel or Cluster?", or null unless these are its worlds as they begin. */
function sentinelOrClusterQueryOf(world: RunStart, other: RunStart): Partial<Query> | null {
  const { version = DEFAULT_VERSION } = world.config;
  const [sentinel, cluster] = sentinelOrCluster({ version });
  if (world.seed !== other.seed || !isSameWorld(world, sentinel) || !isSameWorld(other, cluster)) return null;
  return {
    compare: SENTINEL_OR_CLUSTER,
    version: version === DEFAULT_VERSION ? null : version,
    seed: world.seed === sentinel.seed ? null : world.seed,
  };
}

/**
 * Returns the URL query that opens a world and the one that it is compared with, or null if only a link can
 * name them. `setKeyNamesParameter` completes it, once the rest of the address is known.
 */
export function queryOf(world: RunStart, other: RunStart | null): Partial<Query> | null {
  const named = other && sentinelOrClusterQueryOf(world, other);
  if (named) return named;
  const preset = presetNamed(world.preset ?? '');
  const { preload = 0, 'key-names': keyNames = 'app' } = world.config;
  const fitting = versionsOfPreset(world);
  const version = fitting.includes(preset?.config.version ?? DEFAULT_VERSION) ? null : fitting[0];
  const isNamed =
    preset &&
    isSameWorld(world, {
      ...versioned(preloaded(withKeyNames(preset, keyNames), preload), version),
      preset: preset.name,
    });
  if (!isNamed || world.from > MAX_START_US) return null;
  const compare = comparables.find((choice) => {
    const found = other && otherWorld(choice, world);
    return found && found.seed === other.seed && isSameWorld(found, other);
  });
  if (other && !compare) return null;
  return {
    scenario: preset.name,
    ...(version && { version }),
    ...(compare && { compare }),
    seed: world.seed === preset.seed ? null : world.seed,
    ...(preload !== preset.config.preload && { preload }),
    t: world.from === preset.from ? null : world.from,
  };
}

/**
 * Makes an address of the playground open its scenario with these key names. The parameter is written only if
 * the default, which depends on `follow`, differs. Pass null if the address does not name a scenario.
 */
export function setKeyNamesParameter(params: URLSearchParams, names: Config['key-names'] | null): void {
  const usual = defaultKeyNames('playground', parseKey(params.get('follow')));
  if (names === null || names === usual) params.delete('key-names');
  else params.set('key-names', names);
}

/**
 * Returns the start of a world as a run to share. Null if its configuration is not valid: then no run was
 * opened.
 */
export function runOf({ config, seed, timeline, from }: RunStart, view: SharedView): SharedRun | null {
  const plain = plainConfig(config);
  return plain && { rules: RULES, config: plain, seed, timeline, at: from, hash: null, view };
}
