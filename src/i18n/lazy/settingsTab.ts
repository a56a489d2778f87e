// The texts of the Settings tab, in all languages. They load with it.
import { byLanguage } from '../catalogue';
import type { SettingsTabTexts } from '../texts/stage/menus';
import { settingsTab as en } from '../en/settingsTab';
import { settingsTab as ko } from '../ko/settingsTab';

export const settingsTabTextsOf = byLanguage<SettingsTabTexts>({ en, ko });
