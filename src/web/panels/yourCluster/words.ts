// Merges the page's text catalogue with the audit's texts.
import { useMemo } from 'react';
import { texts as english } from '../../../audit/texts/en';
import type { AuditTexts } from '../../../audit/texts/types';
import type { Catalogue, Language } from '../../../i18n';
import { useWords } from '../../ui/words';
import { useYourCluster } from './state';
import { auditTranslations } from './translations';

export type AuditWords = Catalogue & AuditTexts;

export const auditTextsIn = (language: Language): AuditTexts => auditTranslations.get(language) ?? english;

export const withAuditTexts = (words: Catalogue): AuditWords => ({
  ...words,
  ...auditTextsIn(words.language),
});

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
