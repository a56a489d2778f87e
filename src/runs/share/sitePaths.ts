// Where the parts of the site are, from its root. Pure.
import type { Language } from './languages';

export type Section = 'learn' | 'articles' | 'figures' | 'glossary' | 'manual';

/** English pages are in their section's folder, and the others in a folder of their language within it. */
export const inLanguage = (folder: string, language: Language): string =>
  language === 'en' ? folder : `${folder}${language}/`;

export const sectionsIn = (language: Language): Readonly<Record<Section, string>> => ({
  learn: inLanguage('learn/', language),
  articles: `${inLanguage('example/', language)}cluster/`,
  figures: inLanguage('editor/gallery/', language),
  glossary: inLanguage('glossary/', language),
  manual: `${inLanguage('docs/', language)}index.html`,
});

/** The playground with these parameters. English is left to the browser. */
export function playgroundPath(language: Language, query: Readonly<Record<string, string>> = {}): string {
  const search = new URLSearchParams({ ...query, ...(language !== 'en' && { lang: language }) }).toString();
  return search && `?${search}`;
}

export const SITE_SCRIPT = 'site/site.js';
export const SITE_STYLES = 'site/site.css';

/** The passages of the search. The manual has a file of its own, since a copy of the site may lack it. */
export const searchIndex = (language: Language): string => `site/search-${language}.json`;
export const MANUAL_INDEX = 'docs/search.json';

/** From one folder or file of the site to another. */
export const pathTo = (from: string, to: string): string => '../'.repeat(from.split('/').length - 1) + to;
