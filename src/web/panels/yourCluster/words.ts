// Merges the page's text catalogue with the audit's texts.
import { useMemo } from 'react';
import { auditTexts } from '../../../audit/texts';
import type { AuditTexts } from '../../../audit/texts';
import type { Catalogue } from '../../../i18n';
import { useWords } from '../../ui/words';
import { useYourCluster } from './state';

export type AuditWords = Catalogue & AuditTexts;

export const withAuditTexts = (words: Catalogue): AuditWords => ({ ...words, ...auditTexts[words.language] });

export function useAuditWords(): AuditWords {
  const words = useWords();
  const logs = useYourCluster((state) => state.logs);
  const servers = useYourCluster(({ audit }) => audit?.model.topology.servers);
  return useMemo(() => {
    const all = withAuditTexts(words);
    if (!logs || !servers) return all;
    const { story, reader } = logs;
    return {
      ...all,
      findings: reader.withLoggedReasons(all.findings, { story, servers }, reader.logTexts[words.language]),
    };
  }, [words, logs, servers]);
}
