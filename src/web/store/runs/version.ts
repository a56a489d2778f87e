// Pure functions that find a world's Redis version for the version menu, and convert a run to another
// version.
import { isConfigError, parseConfig, versionedIn } from '../../../engine/config.ts';
import type { Config } from '../../../engine/config.ts';
import { versionsAmong } from '../../../engine/versions/index.ts';
import type { Version } from '../../../engine/versions/index.ts';
import { onVersion, versionsOfPreset } from '../../../runs/scenarios/compared.ts';
import { presetNamed } from '../../../runs/scenarios/presets.ts';
import { translateAction } from '../../../offers/actions/translation.ts';
import type { ComparedCluster } from '../../../offers/actions/translation.ts';
import type { Opening } from '../connection/session.ts';
import type { State } from '../state.ts';

/**
 * Returns the version that all servers have now, or to which the scenario upgrades them. Returns null if
 * versions are mixed.
 */
export function chosenVersion({ opened, nodes }: Pick<State, 'opened' | 'nodes'>): Version | null {
  if (!opened) return null;
  const { world } = opened;
  const goal = presetNamed(world.preset ?? '')?.isUpgrade && versionsOfPreset(world).at(-1);
  if (goal) return goal;
  const config = parseConfig({ ...(world.config as Partial<Config>) });
  if (isConfigError(config)) return null;
  const [first = null, second] = versionsAmong(nodes.length > 0 ? nodes : versionedIn(config));
  return second ? null : first;
}

/**
 * Returns an opening converted to another Redis version, with its actions translated to that version's
 * commands. `running` is the running cluster, or null for another deployment.
 */
export function convertOpeningToVersion(
  opening: Opening,
  version: Version,
  running: ComparedCluster | null,
): Opening {
  const world = onVersion(opening, version);
  if (!running) return world;
  const other = { version, servers: running.servers.map((node) => ({ ...node, version })), notes: [] };
  const timeline = world.timeline.map((timed) => ({
    ...timed,
    action: translateAction(timed.action, running, other, timed.at),
  }));
  return { ...world, timeline };
}

/**
 * Counts the actions that a conversion to another version has changed. A scenario's own actions do not count,
 * since it has a script for each version.
 */
export function countChangedActions(before: Opening, after: Opening): number {
  const script = versionsOfPreset(before).length > 0 ? presetNamed(before.preset ?? '')?.timeline : null;
  return before.timeline.filter(
    (timed, i) => i >= (script?.length ?? 0) && JSON.stringify(timed) !== JSON.stringify(after.timeline[i]),
  ).length;
}
