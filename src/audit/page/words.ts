// Merges the page's text catalogue with the audit's texts.
import { useMemo } from 'react';
import { texts as english } from '../texts/en/index.ts';
import type { AuditTexts } from '../texts/types.ts';
import type { Catalogue, Language } from '../../i18n/index.ts';
import { useWords } from '../../web/ui/words.tsx';
import { useYourCluster } from './state.ts';
import { auditTranslations } from './translations.ts';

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
