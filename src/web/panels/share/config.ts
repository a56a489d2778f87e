// The configuration of a run that was brought to the page: by what name the page knows it, and what differs there.
import { isConfigError, parseConfig } from '../../../engine/config';
import type { Config } from '../../../engine/config';
import type { TimedAction } from '../../../engine/record';
import { presets } from '../../../runs/share/presets';

/** The page allows DEBUG, which a transcript has to ask for. */
export const onPage = (config: Config): Config => ({
  ...config,
  parameters: { 'enable-debug-command': 'no', ...config.parameters },
});

const textOf = ({ at, action }: TimedAction): string =>
  JSON.stringify([at, Object.entries(action).toSorted(([a], [b]) => a.localeCompare(b))]);

/** Whether a run has all actions of a preset, in their order, and none before the last of them. */
const beginsWith = (timeline: readonly TimedAction[], start: readonly TimedAction[]): boolean =>
  timeline.slice(0, start.length).map(textOf).join() === start.map(textOf).join();

/**
 * The preset with the same configuration and the same beginning, for its name.
 * A run may begin with other data or another version, and have more directives of redis.conf. The preset that has most of them wins.
 */
export function presetOf(config: Config, timeline: readonly TimedAction[]): string | null {
  if (config.lab) return 'lab';
  const { parameters, preload: _, version: _version, ...fields } = config;
  const shape = JSON.stringify(fields);
  const fitting = presets.filter((preset) => {
    const parsed = parseConfig(preset.config);
    if (isConfigError(parsed) || !beginsWith(timeline, preset.timeline)) return false;
    const { parameters: own, preload: __, version: _own, ...others } = parsed;
    const isSame = Object.entries(own).every(([name, value]) => parameters[name] === value);
    return isSame && JSON.stringify(others) === shape;
  });
  const directives = (preset: (typeof presets)[number]): number =>
    Object.keys(preset.config.parameters ?? {}).length;
  return fitting.toSorted((a, b) => directives(b) - directives(a))[0]?.name ?? null;
}

const servers = ['deployment', 'masters', 'replicas', 'spares', 'zones', 'sentinels'] as const;

/** The preset with the same servers, in which nothing happens by itself: its name says what there is to see. */
export function sceneOf(config: Config): string | null {
  if (config.lab) return 'lab';
  const found = presets.find((preset) => {
    const parsed = parseConfig(preset.config);
    if (isConfigError(parsed) || preset.timeline.length > 0) return false;
    const isSame = Object.entries(parsed.parameters).every(
      ([name, value]) => config.parameters[name] === value,
    );
    return isSame && servers.every((field) => parsed[field] === config[field]);
  });
  return found?.name ?? null;
}
