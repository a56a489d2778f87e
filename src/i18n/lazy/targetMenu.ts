// The texts of a target's menu, in all languages. They load with it.
import { byLanguage } from '../catalogue';
import type { TargetMenuTexts } from '../texts/stage/menus';
import { targetMenu as en } from '../en/targetMenu';
import { targetMenu as ko } from '../ko/targetMenu';

export const targetMenuTextsOf = byLanguage<TargetMenuTexts>({ en, ko });
