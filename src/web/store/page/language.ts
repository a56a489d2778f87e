// The language that the page shows. It differs from the chosen one while that is loading, or if it cannot be
// loaded.
// Boundary: web/ui/loading/languageLoading.ts loads the texts.
import { create } from 'zustand';
import { englishCatalogues, languageFor } from '../../../i18n/index.ts';
import type { Catalogue, Language } from '../../../i18n/index.ts';
import type { ByTerms } from '../../../i18n/terminology.ts';
import type { State } from '../state.ts';
import { useStore } from '../stores.ts';

interface LanguageState {
  /** The catalogues of the language that the page shows. */
  readonly catalogues: ByTerms<Catalogue>;
  /** The language whose download has failed, until it loads or another is chosen. */
  readonly failed: Language | null;
}

export const useLanguageStore = create<LanguageState>(() => ({
  catalogues: englishCatalogues,
  failed: null,
}));

export const chosenLanguage = ({ settings }: State = useStore.getState()): Language =>
  languageFor(settings.lang, navigator.languages);

/** Chooses a language for this page, without saving the choice. */
export function setChosenLanguage(lang: Language): void {
  useLanguageStore.setState({ failed: null });
  useStore.setState(({ settings }) => ({ settings: { ...settings, lang } }));
}
