// Loads the texts of a language: its catalogue, and the long texts of the lazy panels that have been opened, such as
// the audit. Those have a file for each language, so that nobody downloads a language that they do not read.
// Boundary: short texts of lazy panels come with their code, in all languages (i18n/lazy).
import { loadCatalogue } from '../../i18n';
import type { Catalogue, Language } from '../../i18n';

type TextLoader = (language: Language) => Promise<unknown>;

const textLoaders = new Set<TextLoader>();
const loadedLanguages = new Set<Language>();

/** Resolves with the catalogue once the page can be shown in this language. */
export async function loadLanguage(language: Language): Promise<Catalogue> {
  const catalogue = await loadCatalogue(language);
  // oxlint-disable-next-line no-await-in-loop -- so that a loader that is added meanwhile is called too
  for (const loadTexts of textLoaders) await loadTexts(language);
  loadedLanguages.add(language);
  return catalogue;
}

/**
 * Loads a panel's code together with its texts. From then on a change of language waits for those texts too, so
 * the panel can read them synchronously.
 */
export async function importWithTexts<Module>(
  importCode: () => Promise<Module>,
  loadTexts: TextLoader,
): Promise<Module> {
  textLoaders.add(loadTexts);
  const [module] = await Promise.all([importCode(), Promise.all([...loadedLanguages].map(loadTexts))]);
  return module;
}
