// Reads and changes the settings of a design. Pure.
import type { Config } from '../engine/config.ts';
import type { SettingName, SettingValues } from '../i18n/texts/stage/menus.ts';
import { defaultOf } from '../offers/menus/numericSettings.ts';
import { clientSettingValues, withSetting } from '../offers/menus/settings.ts';
import { DEFAULT_SAVE_POINTS } from '../story/state/settingText.ts';
import { majorityOf, piecesWith, timeoutMsOf } from './design.ts';
import type { Design } from './design.ts';

/** Returns the value of a parameter of redis.conf or of a config field, as the rows of Settings have it. */
export function valueIn(design: Design, parameter: string): string {
  const { config, quorum } = design;
  const fields: SettingValues = {
    ...clientSettingValues(config),
    'cluster-node-timeout': `${timeoutMsOf(design)}`,
    'down-after-milliseconds': `${timeoutMsOf(design)}`,
    quorum: `${quorum ?? majorityOf(piecesWith(design, 'sentinel').length)}`,
    'cluster-require-full-coverage': config['cluster-require-full-coverage'] ? 'yes' : 'no',
    'command-time': `${config['command-time']}`,
  };
  return fields[parameter] ?? config.parameters[parameter] ?? defaultOf(parameter, config.version) ?? '';
}

const without = (lines: Config['parameters'], isDropped: (name: string) => boolean): Config['parameters'] =>
  Object.fromEntries(Object.entries(lines).filter(([name]) => !isDropped(name)));

/** Changes a setting for all servers. A line that has Redis's default goes. */
export function changeSetting(design: Design, name: SettingName, values: SettingValues): Design {
  const [value] = Object.values(values);
  if (name === 'quorum') return { ...design, quorum: Number(value) };
  const pieces = design.pieces.map((piece) => {
    const { parameters = {} } = piece.details;
    return {
      ...piece,
      details: { ...piece.details, parameters: without(parameters, (one) => one in values) },
    };
  });
  if (name === 'nodeTimeout' || name === 'downAfter') return { ...design, pieces, timeoutMs: Number(value) };
  const config = withSetting(design.config, name, values);
  const isDefault = (one: string): boolean => one in values && values[one] === defaultOf(one, config.version);
  return { ...design, pieces, config: { ...config, parameters: without(config.parameters, isDefault) } };
}

const disks = {
  nothing: { save: '', appendonly: 'no' },
  snapshot: { save: DEFAULT_SAVE_POINTS, appendonly: 'no' },
  log: { save: DEFAULT_SAVE_POINTS, appendonly: 'yes' },
} as const;

export type Disk = keyof typeof disks;
export const diskChoices = Object.keys(disks) as readonly Disk[];

export const diskOf = (design: Design): Disk =>
  valueIn(design, 'appendonly') === 'yes' ? 'log' : valueIn(design, 'save') === '' ? 'nothing' : 'snapshot';

export const withDisk = (design: Design, disk: Disk): Design => changeSetting(design, 'disk', disks[disk]);

export const writesOnlyWithReplica = (design: Design): boolean =>
  ['min-replicas-to-write', 'min-replicas-max-lag'].every((name) => Number(valueIn(design, name)) > 0);

export const withWritesOnlyWithReplica = (design: Design, isOn: boolean): Design =>
  changeSetting(design, 'minReplicas', {
    'min-replicas-to-write': isOn ? '1' : '0',
    'min-replicas-max-lag': isOn ? '2' : '10',
  });

export const withOrderLists = (design: Design, lists: Config['order-lists']): Design => ({
  ...design,
  config: { ...design.config, 'order-lists': lists },
});
