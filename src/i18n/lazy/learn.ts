// The texts of the lessons, in all languages. They load with the panels that show them.
import { byLanguage } from '../catalogue';
import type { LearnTexts } from '../texts/panels/learn';
import { learn as en } from '../en/learn';
import { learn as ko } from '../ko/learn';

export const learnTextsOf = byLanguage<LearnTexts>({ en, ko });
