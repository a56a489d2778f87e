// The texts of the sequence diagram, in all languages. They load with it.
import type { SequenceTexts } from '../texts/stage/sequence.ts';
import { sequence as en } from '../en/sequence.ts';
import { sequence as ko } from '../ko/sequence.ts';
import { byLanguageAndTerms } from './byLanguageAndTerms.ts';

export const sequenceTextsOf = byLanguageAndTerms<SequenceTexts>({ en, ko });
