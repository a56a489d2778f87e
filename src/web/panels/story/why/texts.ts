// The texts of "Why?". They load with the component, in both languages.
import type { WhyTexts } from '../../../../i18n';
import { why as en } from '../../../../i18n/en/why';
import { why as ko } from '../../../../i18n/ko/why';
import { byLanguageAndTerms } from '../../../../i18n/lazy/byLanguageAndTerms';
import { useWords } from '../../../ui/words';

const whyTextsOf = byLanguageAndTerms<WhyTexts>({ en, ko });

export const useWhyTexts = (): WhyTexts => whyTextsOf(useWords());
