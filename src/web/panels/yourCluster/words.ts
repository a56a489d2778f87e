// The page's texts together with the audit's.
import { useMemo } from 'react';
import { auditTexts } from '../../../audit/texts';
import type { AuditTexts } from '../../../audit/texts';
import type { Catalogue } from '../../../i18n';
import { useWords } from '../../ui/words';

export type AuditWords = Catalogue & AuditTexts;

export const withAuditTexts = (words: Catalogue): AuditWords => ({ ...words, ...auditTexts[words.language] });

export function useAuditWords(): AuditWords {
  const words = useWords();
  return useMemo(() => withAuditTexts(words), [words]);
}
