// The glossary in each language. It is not in the catalogues, which a first visit downloads.
import type { Language } from '../runs/share/languages';
import { glossary as en } from './en/glossary';
import { glossary as ko } from './ko/glossary';
import type { Glossary } from './reading';

export const glossaries: Readonly<Record<Language, Glossary>> = { en, ko };
