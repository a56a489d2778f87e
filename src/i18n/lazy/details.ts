// The texts of Details, in all languages. They load with the panels that show them.
import type { DetailsTexts } from '../texts/panels/details';
import { details as en } from '../en/details';
import { details as ko } from '../ko/details';
import { byLanguageAndTerms } from './byLanguageAndTerms';

export const detailsTextsOf = byLanguageAndTerms<DetailsTexts>({ en, ko });
