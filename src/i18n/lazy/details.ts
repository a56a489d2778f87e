// The texts of Details, in all languages. They load with the panels that show them.
import { byLanguage } from '../catalogue';
import type { DetailsTexts } from '../details';
import { details as en } from '../en/details';
import { details as ko } from '../ko/details';

export const detailsTextsOf = byLanguage<DetailsTexts>({ en, ko });
