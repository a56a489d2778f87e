// The audit's texts in all languages. The page loads one at a time instead: audit/page/lazy.ts.
import type { Language } from '../../i18n/index.ts';
import { texts as en } from './en/index.ts';
import { texts as ko } from './ko/index.ts';
import type { AuditTexts } from './types.ts';

export const auditTexts: Readonly<Record<Language, AuditTexts>> = { en, ko };
