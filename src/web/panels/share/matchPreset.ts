// Adapts the configuration of an opened link or file to the page, and finds the preset that it matches.
import { isConfigError, parseConfig } from '../../../engine/config.ts';
import type { Config } from '../../../engine/config.ts';
import type { TimedAction } from '../../../engine/record.ts';
import { presets } from '../../../runs/scenarios/presets.ts';

/**
 * Returns the configuration with DEBUG disabled, unless it sets `enable-debug-command` itself. The page
 * allows DEBUG by default, but a transcript has to ask for it.
 */
export const withTranscriptDefaults = (config: Config): Config => ({
  ...config,
  parameters: { 'enable-debug-command': 'no', ...config.parameters },
});

const actionKey = ({ at, action }: TimedAction): string =>
  JSON.stringify([at, Object.entries(action).toSorted(([a], [b]) => a.localeCompare(b))]);

/** Whether `timeline` starts with exactly the actions of `start`, in the same order. */
const beginsWith = (timeline: readonly TimedAction[], start: readonly TimedAction[]): boolean =>
  timeline.slice(0, start.length).map(actionKey).join() === start.map(actionKey).join();

/**
 * Returns the name of the preset with the same configuration and first actions, or null. The run may have
 * other initial data, other key names, another version and more redis.conf directives. If several presets match, the one with
 * the most directives wins.
 */
export function findMatchingPreset(config: Config, timeline: readonly TimedAction[]): string | null {
  if (config.lab) return 'lab';
  const { parameters, preload: _, version: _version, 'key-names': _names, ...fields } = config;
  const shape = JSON.stringify(fields);
  const matching = presets.filter((preset) => {
    const parsed = parseConfig(preset.config);
    if (isConfigError(parsed) || !beginsWith(timeline, preset.timeline)) return false;
    const {
      parameters: presetParameters,
      preload: __,
      version: _own,
      'key-names': _ownNames,
      ...others
    } = parsed;
    const isSame = Object.entries(presetParameters).every(([name, value]) => parameters[name] === value);
    return isSame && JSON.stringify(others) === shape;
  });
  const countDirectives = (preset: (typeof presets)[number]): number =>
    Object.keys(preset.config.parameters ?? {}).length;
  return matching.toSorted((a, b) => countDirectives(b) - countDirectives(a))[0]?.name ?? null;
}

const topologyFields = ['deployment', 'masters', 'replicas', 'spares', 'zones', 'sentinels'] as const;

/**
 * Returns the name of a preset that has the same servers and no scripted actions, or null. That name
 * describes what the stage shows.
 */
export function findPresetWithSameServers(config: Config): string | null {
  if (config.lab) return 'lab';
  const found = presets.find((preset) => {
    const parsed = parseConfig(preset.config);
    if (isConfigError(parsed) || preset.timeline.length > 0) return false;
    const isSame = Object.entries(parsed.parameters).every(
      ([name, value]) => config.parameters[name] === value,
    );
    return isSame && topologyFields.every((field) => parsed[field] === config[field]);
  });
  return found?.name ?? null;
}
