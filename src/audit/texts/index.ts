// The audit's texts in each language. They are lazy-loaded with the audit, so the playground's catalogue does
// not have them.
import type { Language } from '../../i18n';
import { findings } from './en/findings';
import { report } from './en/report';
import { yours } from './en/panel';
import type { FindingTexts } from './findings';
import { findings as findingsKo } from './ko/findings';
import { report as reportKo } from './ko/report';
import { yours as yoursKo } from './ko/panel';
import type { ReportTexts } from './report';
import type { AuditPanelTexts } from './panel';

export interface AuditTexts {
  readonly yours: AuditPanelTexts;
  readonly findings: FindingTexts;
  readonly report: ReportTexts;
}

export const auditTexts: Readonly<Record<Language, AuditTexts>> = {
  en: { yours, findings, report },
  ko: { yours: yoursKo, findings: findingsKo, report: reportKo },
};
