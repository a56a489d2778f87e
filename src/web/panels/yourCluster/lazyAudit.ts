// Loads the audit's code together with its texts in the page's language. The English ones come with the code.
import type { AuditTexts } from '../../../audit/texts/types';
import type { Language } from '../../../i18n';
import { importWithTexts } from '../../ui/languageLoading';

const importers: Readonly<Record<Exclude<Language, 'en'>, () => Promise<{ readonly texts: AuditTexts }>>> = {
  ko: () => import('../../../audit/texts/ko'),
};
export const auditTranslations = new Map<Language, AuditTexts>();

async function loadTranslation(language: Language): Promise<void> {
  if (language !== 'en') auditTranslations.set(language, (await importers[language]()).texts);
}

export const importAuditControls = () => importWithTexts(() => import('./controls'), loadTranslation);
export const importAuditTool = () => importWithTexts(() => import('./YourClusterTool'), loadTranslation);
