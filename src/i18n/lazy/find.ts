// The texts of the list above the key field, in all languages. They load with it.
import { byLanguage } from '../catalogue.ts';
import { find as en } from '../en/find.ts';
import { find as ko } from '../ko/find.ts';
import type { FindTexts } from '../texts/panels/find.ts';

export const findTextsOf = byLanguage<FindTexts>({ en, ko });
