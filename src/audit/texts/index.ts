// The audit's texts in all languages. The page loads one at a time instead: web/panels/yourCluster/lazyAudit.ts.
import type { Language } from '../../i18n';
import { texts as en } from './en';
import { texts as ko } from './ko';
import type { AuditTexts } from './types';

export const auditTexts: Readonly<Record<Language, AuditTexts>> = { en, ko };
