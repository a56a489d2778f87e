// What the rows of the playground's settings offer for a design, and what they show. Pure.
import type { SettingName, SettingValues } from '../i18n/texts/stage/menus.ts';
import { settingChoices } from '../offers/menus/settings.ts';
import type { SettingsContext } from '../offers/menus/settings.ts';
import { parseMemorySize } from '../story/state/memorySize.ts';
import { piecesWith } from './design.ts';
import type { Design } from './design.ts';
import { valueIn } from './settings.ts';

/** The limit that the row for memory offers while there is none. */
const USUAL_MAXMEMORY = '100mb';

export function contextOf(design: Design): SettingsContext {
  const { config } = design;
  const maxmemory = parseMemorySize(valueIn(design, 'maxmemory')) || parseMemorySize(USUAL_MAXMEMORY);
  const sentinels = piecesWith(design, 'sentinel');
  return { config, deployment: config.deployment, sentinels, servers: [{ memory: 0, maxmemory }] };
}

/** Returns the present values of a row's parameters. */
export function valuesOfRow(design: Design, name: SettingName): SettingValues {
  const [choice = {}] = settingChoices(name, contextOf(design));
  return Object.fromEntries(Object.keys(choice).map((parameter) => [parameter, valueIn(design, parameter)]));
}
