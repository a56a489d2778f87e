// Loads the texts of a language: its catalogue, and the long texts of the lazy panels that have been opened, such as
// the audit. Those have a file for each language, so that nobody downloads a language that they do not read.
// The page shows a language only when it has all of these texts.
// Boundary: short texts of lazy panels come with their code, in all languages (i18n/lazy).
import { loadCatalogues } from '../../../i18n/index.ts';
import type { Language } from '../../../i18n/index.ts';
import { controls, lazyImport } from '../../store/index.ts';
import { chosenLanguage, setChosenLanguage, useLanguageStore } from '../../store/page/language.ts';

type TextLoader = (language: Language) => Promise<unknown>;

const textLoaders = new Set<TextLoader>();
let firstLanguageLoaded: Promise<unknown> = Promise.resolve();

const shownLanguage = (): Language => useLanguageStore.getState().catalogues.master.language;

async function loadLanguage(language: Language) {
  const catalogues = await loadCatalogues(language);
  // oxlint-disable-next-line no-await-in-loop -- so that a loader that is added meanwhile is called too
  for (const loadTexts of textLoaders) await loadTexts(language);
  return catalogues;
}

/** Loads a language, and shows the page in it if it is still the chosen one. */
async function showLanguage(language: Language): Promise<void> {
  const catalogues = await loadLanguage(language);
  if (language === chosenLanguage()) useLanguageStore.setState({ catalogues, failed: null });
}

/** Loads the chosen language at startup. If that fails, the page stays in English. */
export function loadFirstLanguage(): Promise<unknown> {
  firstLanguageLoaded = showLanguage(chosenLanguage()).catch(() => undefined); // LanguageProvider tries again
  return firstLanguageLoaded;
}

/** Resolves with the language that the page shows, once startup has decided it. */
export const pageLanguage = (): Promise<Language> => firstLanguageLoaded.then(shownLanguage);

/** Shows the page in a language, and retries a failed download for as long as it is the chosen one. */
export const showLanguageWhenLoaded = (language: Language): Promise<void> =>
  lazyImport(
    () => showLanguage(language),
    () => {
      useLanguageStore.setState({ failed: language });
      return language === chosenLanguage();
    },
  );

/** Switches to the language that the user has picked. The choice is saved only when it has loaded. */
export async function chooseLanguage(lang: Language): Promise<void> {
  setChosenLanguage(lang);
  await showLanguageWhenLoaded(lang);
  if (lang === chosenLanguage()) controls.changeSettings({ lang });
}

/**
 * Loads a panel's texts in the page's language. If they are missing there, the page falls back to English. From
 * then on a change of language waits for those texts too, so the panel can read them synchronously.
 */
export async function loadPanelTexts(loadTexts: TextLoader): Promise<void> {
  const language = await pageLanguage();
  textLoaders.add(loadTexts);
  try {
    await loadTexts(language);
  } catch (error) {
    if (language === 'en') throw error;
    useLanguageStore.setState({ catalogues: await loadLanguage('en'), failed: language });
  }
}

/** Loads a panel's code together with its texts. */
export async function importWithTexts<Module>(
  importCode: () => Promise<Module>,
  loadTexts: TextLoader,
): Promise<Module> {
  const [module] = await Promise.all([importCode(), loadPanelTexts(loadTexts)]);
  return module;
}
