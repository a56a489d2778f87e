// Maps the files of the repository to their paths on the site. Each path is relative to the root of one of
// the two. Pure.
import { isLanguage } from '../../runs/languages.ts';
import type { Language } from '../../runs/languages.ts';
import { sectionsIn } from '../../runs/urls/sitePaths.ts';
import { editorPath, galleryFolder } from '../../figures/gallery/paths.ts';

export const FIRST_PAGE = 'docs/README.md';

/** The list of all pages, which is also the source of the navigation. */
export const CONTENTS_FILE = 'docs/contents.md';

/** Matches the glossary's Markdown, which is generated. On the site, the glossary's own page stands for it. */
const GLOSSARY_FILE = /^docs\/(?:\w\w\/)?glossary\.md$/;

/** Matches files that are on the site anyway: the playground's pages, and what Vite copies from public/. */
const ALREADY_ON_SITE = /^(?:public\/|(?=(?:index|embed)\.html$))/;

/** The name of an article's Markdown file in public/, which becomes its folder's page. See example.ts. */
export const ARTICLE_FILE = 'article.md';

/**
 * Matches a Markdown file of the gallery. A README maps to the gallery's page, and any other file to the
 * editor with that figure.
 */
const GALLERY_FILE = /^src\/figures\/gallery\/\w+\/([\w-]+)\.md$/;

export const isManualPage = (source: string): boolean =>
  source.endsWith('.md') &&
  ![ALREADY_ON_SITE, GALLERY_FILE, GLOSSARY_FILE].some((other) => other.test(source));

/**
 * Whether a file is copied into the manual unchanged: a picture, or another file in docs/, such as an example
 * to download.
 */
export const isCopiedFile = (source: string): boolean =>
  !source.endsWith('.md') &&
  !ALREADY_ON_SITE.test(source) &&
  /^docs\/.*\.\w+$|\.(?:svg|png|webp|gif|jpe?g)$/.test(source);

/**
 * Returns the path on the site for a file of the repository, or null if it is not published, like a source
 * file.
 */
export function sitePath(source: string): string | null {
  if (ALREADY_ON_SITE.test(source))
    return source.replace(ALREADY_ON_SITE, '').replace(ARTICLE_FILE, 'index.html');
  if (GLOSSARY_FILE.test(source)) return sectionsIn(languageOfPath(source)).glossary;
  const [, name] = GALLERY_FILE.exec(source) ?? [];
  if (name === 'README') return `${galleryFolder(languageOfPath(source))}index.html`;
  if (name) return editorPath(name, languageOfPath(source));
  return isManualPage(source) || isCopiedFile(source) ? manualPath(source) : null;
}

/** Returns the end of a link on the site. The glossary's page has the terms' ids: #hash-tag is #hashTag. */
export const siteSuffix = ({ source, rest }: { source: string; rest: string }): string =>
  GLOSSARY_FILE.test(source) ? rest.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase()) : rest;

/** Returns the path of a file within the manual. Files from outside docs/ go under docs/project/. */
export const manualPath = (source: string): string =>
  (source.startsWith('docs/') ? source : `docs/project/${source}`)
    .replace(/\/README\.md$/, '/index.md')
    .replace(/\.md$/, '.html');

/**
 * Resolves a link in the file `from` to a file of the repository. `rest` is its query string and hash.
 * Returns null for a link to another site or within the page.
 */
export function resolveLink(from: string, href: string): { source: string; rest: string } | null {
  if (/^(?:[a-z][a-z\d+.-]*:|\/\/|#|$)/i.test(href)) return null;
  const { pathname, search, hash } = new URL(href, `file:///${from}`);
  return { source: decodeURIComponent(pathname.slice(1)), rest: search + hash };
}

/**
 * Returns the language that a path names, as in docs/ko/tutorial.md. The default is English.
 */
export const languageOfPath = (source: string): Language => source.split(/[/.]/).find(isLanguage) ?? 'en';
