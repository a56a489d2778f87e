// The audit's texts in Korean.
import type { AuditTexts } from '../types';
import { findings } from './findings';
import { yours } from './panel';
import { report } from './report';

export const texts: AuditTexts = { yours, findings, report };
