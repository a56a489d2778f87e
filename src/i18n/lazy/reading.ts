// The texts of the ledger and the list of keys, in all languages. They load with the panels that show them.
import { byLanguage } from '../catalogue';
import type { ReadingTexts } from '../texts/panels/reading';
import { reading as en } from '../en/reading';
import { reading as ko } from '../ko/reading';

export const readingTextsOf = byLanguage<ReadingTexts>({ en, ko });
