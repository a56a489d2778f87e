// Where the files of the repository are on the site. All paths begin at the root of the one or the other. Pure.
import { isLanguage } from '../../runs/share/languages';
import type { Language } from '../../runs/share/languages';
import { editorPath, galleryFolder } from '../gallery/addresses';

export const CONTENTS = 'docs/README.md';

/** The pages of the playground, and what Vite copies from public/. */
const ON_SITE = /^(?:public\/|(?=(?:index|embed)\.html$))/;

/** In public/, the Markdown of its folder's page: see example.ts. */
export const ARTICLE = 'article.md';

/** A README stands for the gallery's page, and any other file for the editor with that figure. */
const IN_GALLERY = /^src\/web\/gallery\/\w+\/([\w-]+)\.md$/;

export const isPage = (source: string): boolean =>
  source.endsWith('.md') && !ON_SITE.test(source) && !IN_GALLERY.test(source);

/** Pictures, and files that lie among the pages, such as an example to download. */
export const isCopied = (source: string): boolean =>
  !isPage(source) && !ON_SITE.test(source) && /^docs\/.*\.\w+$|\.(?:svg|png|webp|gif|jpe?g)$/.test(source);

/** Null for a file that is not published, such as a source file. */
export function sitePath(source: string): string | null {
  if (ON_SITE.test(source)) return source.replace(ON_SITE, '').replace(ARTICLE, 'index.html');
  const [, name] = IN_GALLERY.exec(source) ?? [];
  if (name === 'README') return `${galleryFolder(languageOf(source))}index.html`;
  if (name) return editorPath(name, languageOf(source));
  return isPage(source) || isCopied(source) ? manualPath(source) : null;
}

export const manualPath = (source: string): string =>
  (source.startsWith('docs/') ? source : `docs/project/${source}`)
    .replace(/\/README\.md$/, '/index.md')
    .replace(/\.md$/, '.html');

/** The file that a link in `from` names, and its query and anchor. Null for a link to another site, or within the page. */
export function resolve(from: string, href: string): { source: string; rest: string } | null {
  if (/^(?:[a-z][a-z\d+.-]*:|\/\/|#|$)/i.test(href)) return null;
  const { pathname, search, hash } = new URL(href, `file:///${from}`);
  return { source: decodeURIComponent(pathname.slice(1)), rest: search + hash };
}

/** As in docs/ko/tutorial.md or README.ko.md. */
export const languageOf = (source: string): Language => source.split(/[/.]/).find(isLanguage) ?? 'en';
