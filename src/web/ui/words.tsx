// Internationalization: the React context with the texts in the page's language.
import { createContext, useContext, useEffect, useLayoutEffect, useMemo } from 'react';
import type { ReactNode } from 'react';
import { DEFAULT_VERSION } from '../../engine/versions/index.ts';
import type { Catalogue } from '../../i18n/index.ts';
import { withProgramsOf } from '../../i18n/programs.ts';
import type { Terminology } from '../../i18n/terminology.ts';
import { recordPageLanguage } from '../offline/usage.ts';
import { useStore } from '../store/index.ts';
import { chosenLanguage, useLanguageStore } from '../store/page/language.ts';
import { useComparisonTitle } from '../store/runs/openRuns.ts';
import { showLanguageWhenLoaded } from './loading/languageLoading.ts';

const CatalogueContext = createContext<Catalogue | null>(null);

/** Returns the catalogue of texts in the page's language. */
export function useWords(): Catalogue {
  const words = useContext(CatalogueContext);
  if (!words) throw new Error('a panel is outside <LanguageProvider>');
  return words;
}

/** Provides the texts in the page's language, and lazy loads the chosen language if that is another. */
export function LanguageProvider({
  terms = 'master',
  children,
}: {
  /** The word that the page's texts have for a master. */
  readonly terms?: Terminology;
  readonly children: ReactNode;
}) {
  const chosen = useStore(chosenLanguage);
  const words = useLanguageStore((state) => state.catalogues[terms]);
  useEffect(() => {
    if (chosen !== words.language) void showLanguageWhenLoaded(chosen);
  }, [chosen, words]);
  useEffect(() => {
    document.documentElement.lang = words.language;
    recordPageLanguage(words.language);
  }, [words]);
  const title = useComparisonTitle();
  useLayoutEffect(() => {
    document.title = title ? `${title} · Hashslot` : words.labels.page.title;
  }, [title, words]);
  const version = useStore(({ run }) => run?.config.version ?? DEFAULT_VERSION);
  const withProgramNames = useMemo(() => withProgramsOf(version, words), [version, words]);
  return <CatalogueContext value={withProgramNames}>{children}</CatalogueContext>;
}
