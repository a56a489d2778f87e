// The configuration of a run that was brought to the page: by what name the page knows it, and what differs there.
import { isConfigError, parseConfig } from '../../../engine/config';
import type { Config } from '../../../engine/config';
import { presets } from '../../../runs/share/presets';

/** The page allows DEBUG, which a transcript has to ask for. */
export const onPage = (config: Config): Config => ({
  ...config,
  parameters: { 'enable-debug-command': 'no', ...config.parameters },
});

/** The preset with the same configuration, for its name. More directives of redis.conf make no difference. */
export function presetOf(config: Config): string | null {
  const { parameters, ...fields } = config;
  const shape = JSON.stringify(fields);
  const found = presets.find((preset) => {
    const parsed = parseConfig(preset.config);
    if (isConfigError(parsed)) return false;
    const { parameters: own, ...others } = parsed;
    const isSame = Object.entries(own).every(([name, value]) => parameters[name] === value);
    return isSame && JSON.stringify(others) === shape;
  });
  return found?.name ?? null;
}

const servers = ['deployment', 'masters', 'replicas', 'spares', 'zones', 'sentinels'] as const;

/** The preset with the same servers, in which nothing happens by itself: its name says what there is to see. */
export function sceneOf(config: Config): string | null {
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
