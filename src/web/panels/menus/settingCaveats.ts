// Finds what the one value that the Settings tab shows would hide about the single servers. Pure.
import type { ServerSettings } from '../../../engine';
import type { SettingValues } from '../../../i18n/menus';
import { isNothingOnDisk } from '../../../story/menus/settings';

/** The names of the servers for which a shown setting is not the whole truth. */
export interface SettingCaveats {
  /** They have another value. */
  readonly differing: readonly string[];
  /** They have the shown value, but their redis.conf has another. */
  readonly unsaved: readonly string[];
  /** The shown value keeps nothing on disk, but they would load keys from a file. */
  readonly withOldFile: readonly string[];
}

export interface ShownSetting {
  readonly values: SettingValues;
  /** Puts values into words. Two values differ only if their words do. */
  readonly textOf: (values: SettingValues) => string;
}

export function findSettingCaveats(
  { values: shown, textOf }: ShownSetting,
  servers: readonly ServerSettings[],
  dead: readonly string[],
): SettingCaveats {
  const isShown = (own: SettingValues): boolean =>
    textOf(Object.fromEntries(Object.entries(shown).map(([name, value]) => [name, own[name] ?? value]))) ===
    textOf(shown);
  const namesOf = (test: (server: ServerSettings) => boolean) => servers.filter(test).map(({ name }) => name);
  return {
    differing: namesOf(({ values }) => !isShown(values)),
    unsaved: namesOf(({ values, inFile }) => isShown(values) && !isShown(inFile)),
    withOldFile: isNothingOnDisk(shown)
      ? namesOf(
          ({ name, values, hasKeysOnDisk }) => hasKeysOnDisk && (isShown(values) || dead.includes(name)),
        )
      : [],
  };
}
