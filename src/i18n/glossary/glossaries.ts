// The glossary in each language. It is not in the catalogues, which a first visit downloads.
import { glossary as en } from '../en/glossary';
import { glossary as ko } from '../ko/glossary';
import { byLanguageAndTerms } from '../lazy/byLanguageAndTerms';
import type { Glossary } from '../texts/panels/reading';

export const glossaryOf = byLanguageAndTerms<Glossary>({ en, ko });
