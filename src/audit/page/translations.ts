// Loads and holds the audit's texts in other languages than English, which comes with the audit's code.
import type { AuditTexts } from '../texts/types.ts';
import type { Language } from '../../i18n/index.ts';

const importers: Readonly<Record<Exclude<Language, 'en'>, () => Promise<{ readonly texts: AuditTexts }>>> = {
  ko: () => import('../texts/ko/index.ts'),
};
export const auditTranslations = new Map<Language, AuditTexts>();

export async function loadTranslation(language: Language): Promise<void> {
  if (language !== 'en') auditTranslations.set(language, (await importers[language]()).texts);
}
