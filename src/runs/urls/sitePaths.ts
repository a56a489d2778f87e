// Where the sections of the site are, from its root. Pure.
import type { Language } from '../languages.ts';

export type Section = 'learn' | 'articles' | 'figures' | 'glossary' | 'manual';

/**
 * Returns a section's folder for a language. English pages are in the section's own folder, and the others in
 * a subfolder.
 */
export const inLanguage = (folder: string, language: Language): string =>
  language === 'en' ? folder : `${folder}${language}/`;

export const sectionsIn = (language: Language): Readonly<Record<Section, string>> => ({
  learn: inLanguage('learn/', language),
  articles: `${inLanguage('example/', language)}cluster/`,
  figures: inLanguage('editor/gallery/', language),
  glossary: inLanguage('glossary/', language),
  manual: `${inLanguage('docs/', language)}index.html`,
});

/**
 * Returns the path of the playground with these parameters. It does not name English, so that the browser's
 * language decides.
 */
export function playgroundPath(language: Language, query: Readonly<Record<string, string>> = {}): string {
  const search = new URLSearchParams({ ...query, ...(language !== 'en' && { lang: language }) }).toString();
  return search && `?${search}`;
}

export const SITE_SCRIPT = 'site/site.js';
export const SITE_STYLES = 'site/site.css';

/**
 * Returns the path of a language's search index. The manual has a file of its own, since a copy of the site
 * may lack it.
 */
export const searchIndex = (language: Language): string => `site/search-${language}.json`;
export const MANUAL_INDEX = 'docs/search.json';

/** Returns the relative path from one folder or file of the site to another. */
export const pathTo = (from: string, to: string): string => '../'.repeat(from.split('/').length - 1) + to;
