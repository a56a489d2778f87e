// The shape of the audit's texts in one language.
import type { FindingTexts } from './findings';
import type { AuditPanelTexts } from './panel';
import type { ReportTexts } from './report';

export interface AuditTexts {
  readonly yours: AuditPanelTexts;
  readonly findings: FindingTexts;
  readonly report: ReportTexts;
}
