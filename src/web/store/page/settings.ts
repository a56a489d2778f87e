// Loads and saves the settings in localStorage. Storage throws inside a sandbox and may hold anything; both
// count as "nothing saved".
import type { Settings } from '../state.ts';
import { languageCodes } from '../../../runs/languages.ts';
import { readJsonItem, writeItem } from '../browserStorage.ts';

const KEY = 'hashslot.settings';

const oneOf =
  (...words: readonly unknown[]) =>
  (value: unknown): boolean =>
    words.includes(value);

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A validator for each setting. An invalid value counts as not saved. */
const settingValidators: { readonly [K in keyof Settings]: (value: unknown) => boolean } = {
  theme: oneOf('auto', 'light', 'dark', 'projector'),
  lang: oneOf('auto', ...languageCodes),
  heartbeats: oneOf(true, false),
  motion: oneOf('auto', 'full', 'reduced'),
  panels: (value) => isObject(value) && Object.values(value).every(oneOf(true, false)),
  panelWidth: (value) => value === null || Number.isFinite(value),
  shortcuts: oneOf(true, false),
};

export function loadSettings(): Partial<Settings> {
  const saved = readJsonItem('localStorage', KEY);
  if (!isObject(saved)) return {};
  const valid = Object.entries(settingValidators).filter(([name, isAllowed]) => isAllowed(saved[name]));
  return Object.fromEntries(valid.map(([name]) => [name, saved[name]]));
}

export function saveSettings(settings: Partial<Settings>): void {
  writeItem('localStorage', KEY, JSON.stringify(settings));
}
