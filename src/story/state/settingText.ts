// Formats the value of a setting in plain words, for the Settings tab and the headline. Pure.
import type { Catalogue } from '../../i18n';
import type { SettingName, SettingValues } from '../../i18n/texts/stage/menus';
import { parseMemorySize } from './memorySize';

/** The value of `save` in a server that has not changed it. */
export const DEFAULT_SAVE_POINTS = '3600 1 300 100 60 10000';

const KB = 1024;
/** The longest time per command at which a server is described as having real speed. */
const MAX_REALISTIC_COMMAND_US = 10;

export function settingText(name: SettingName, values: SettingValues, words: Catalogue): string {
  const texts = words.menus.settings;
  const [value = '', second = ''] = Object.values(values);
  const kilobytes = parseMemorySize(value) / KB;
  const size = kilobytes < KB ? `${words.number(kilobytes)} kB` : `${words.number(kilobytes / KB)} MB`;
  switch (name) {
    case 'nodeTimeout':
    case 'downAfter':
      return words.length(Number(value) * 1000).replace('.0', '');
    case 'clientTimeout':
    case 'cacheTtl':
    case 'databaseTimeout':
      return words.length(Number(value)).replace(/\.0|\s0\D+$/, '');
    case 'clientRetry':
    case 'clientDiscovery':
      return texts.client[value] ?? value;
    case 'databaseRate':
      return words.number(Number(value));
    case 'coverage':
      return texts.coverage[value === 'yes' ? 'yes' : 'no'];
    case 'quorum':
    case 'minReplicas':
      return value;
    case 'priority':
      return texts.priority[value] ? `${value}: ${texts.priority[value]}` : value;
    case 'backlog':
      return size;
    case 'disk':
      if (second === 'yes') return texts.disk.log;
      if (value === DEFAULT_SAVE_POINTS) return texts.disk.snapshots;
      return value === '' ? texts.disk.nothing : value === '5 1' ? texts.disk.often : `save ${value}`;
    case 'fsync':
      return texts.fsync[value] ?? value;
    case 'memory':
      return kilobytes > 0 ? texts[second === 'noeviction' ? 'refuses' : 'evicts'](size) : texts.noLimit;
    case 'speed':
      return Number(value) <= MAX_REALISTIC_COMMAND_US
        ? texts.realSpeed
        : words.traffic.rate(Math.round(1e6 / Number(value)));
  }
}
