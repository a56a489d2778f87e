// The texts of the Writes tool, in all languages. They load with the panels that show them.
import { byLanguage } from '../catalogue';
import type { WritesTexts } from '../texts/panels/writes';
import { writes as en } from '../en/writes';
import { writes as ko } from '../ko/writes';

export const writesTextsOf = byLanguage<WritesTexts>({ en, ko });
