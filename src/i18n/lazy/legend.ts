// The texts of the legend, in all languages. They load with it.
import type { LegendTexts } from '../texts/panels/topics';
import { legend as en } from '../en/legend';
import { legend as ko } from '../ko/legend';
import { byLanguageAndTerms } from './byLanguageAndTerms';

export const legendTextsOf = byLanguageAndTerms<LegendTexts>({ en, ko });
