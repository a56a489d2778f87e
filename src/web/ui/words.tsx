// Internationalization: the React context with the texts in the page's language.
import { createContext, useContext, useEffect, useMemo, useState } from 'react';
import type { ReactNode } from 'react';
import { DEFAULT_VERSION } from '../../engine/versions';
import { languageFor } from '../../i18n';
import type { Catalogue } from '../../i18n';
import { withProgramsOf } from '../../i18n/programs';
import type { Terminology } from '../../i18n/terminology';
import { recordPageLanguage } from '../offline/usage';
import { lazyImport, reportLoadFailure, useStore } from '../store';
import { loadLanguage } from './languageLoading';

const CatalogueContext = createContext<Catalogue | null>(null);

/** Returns the catalogue of texts in the page's language. */
export function useWords(): Catalogue {
  const words = useContext(CatalogueContext);
  if (!words) throw new Error('a panel is outside <LanguageProvider>');
  return words;
}

/**
 * Provides the texts in the chosen language, and lazy loads others when the choice changes. `first` is
 * already loaded, so the page always has texts.
 */
export function LanguageProvider({
  first,
  terms,
  children,
}: {
  readonly first: Catalogue;
  /** The page's terminology, if it can change. The document's title follows it. */
  readonly terms?: Terminology;
  readonly children: ReactNode;
}) {
  const chosen = useStore((state) => state.settings.lang);
  const [words, setWords] = useState(first);
  const language = languageFor(chosen, navigator.languages);
  useEffect(() => {
    if (language === words.language) return;
    let isActive = true;
    const load = () => loadLanguage(language);
    void lazyImport(load, () => isActive && reportLoadFailure('language')).then(
      (loaded) => isActive && setWords(loaded),
    );
    return () => {
      isActive = false;
    };
  }, [language, words]);
  useEffect(() => {
    document.documentElement.lang = words.language;
    document.title = words.labels.page.title;
    recordPageLanguage(words.language);
  }, [words, terms]);
  const version = useStore(({ run }) => run?.config.version ?? DEFAULT_VERSION);
  const withProgramNames = useMemo(() => withProgramsOf(version, words), [version, words]);
  return <CatalogueContext value={withProgramNames}>{children}</CatalogueContext>;
}
