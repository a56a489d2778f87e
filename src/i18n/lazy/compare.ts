// The texts of the comparison, in all languages. They load with it.
import type { CompareTexts } from '../texts/panels/compare';
import { compare as en } from '../en/compare';
import { compare as ko } from '../ko/compare';
import { byLanguageAndTerms } from './byLanguageAndTerms';

export const compareTextsOf = byLanguageAndTerms<CompareTexts>({ en, ko });
