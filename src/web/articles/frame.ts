// What every written page has: the head with its addresses, and the site's header. Boundary: relative addresses, since the site may
// lie under any path. Search engines and previews need absolute ones, which exist only if the site's address is known.
import type { ArticleTexts, Language } from '../../i18n';
import { pathTo } from '../../runs/share/sitePaths';
import { topics } from '../../runs/share/topics';
import { siteFiles, siteHeader } from '../site/header';
import { escapeHtml } from '../../runs/share/escapeHtml';
import { metadataTags, type PageMetadata } from '../site/metadata';
import { siteTexts } from '../site/texts';

export interface Site {
  /** The address of the built site, with a slash at its end; null if the build does not know it. */
  readonly address: string | null;
  /** The element for the pages' icon. */
  readonly icon: string;
}

export interface Framed {
  readonly language: Language;
  readonly texts: ArticleTexts;
  /** The lesson, or null for the table of contents. */
  readonly name: string | null;
  readonly title: string;
  readonly description: string;
  readonly main: string;
}

/** The folder of a page in the site, with a slash at its end. */
export const folderOf = (language: Language, name: string | null): string =>
  `learn/${language === 'en' ? '' : `${language}/`}${name === null ? '' : `${name}/`}`;

export { pathTo };

/** The elements of the head that say what a page is. Every title names Redis. */
export function describePage(page: PageMetadata, { address, icon }: Site): string[] {
  const title = page.title.includes('Redis')
    ? page.title
    : `${page.title} · ${siteTexts[page.language].product}`;
  return [
    '<meta name="viewport" content="width=device-width, initial-scale=1" />',
    '<meta name="color-scheme" content="light dark" />',
    `<title>${escapeHtml(title)} · Hashslot</title>`,
    `<meta name="description" content="${escapeHtml(page.description)}" />`,
    ...metadataTags({ ...page, title }, address),
    icon,
  ];
}

function headOf(page: Framed, site: Site): string {
  const { language, name } = page;
  const here = folderOf(language, name);
  const translation = (other: Language): string => folderOf(other, name);
  const topic = topics.find(({ lessons }) => name !== null && lessons.includes(name))?.name;
  return [
    '<meta charset="utf-8" />',
    ...describePage({ ...page, here, translation, topic, type: name === null ? 'website' : 'article' }, site),
    siteFiles(here),
    `<link rel="stylesheet" href="${pathTo(here, 'learn/learn.css')}" />`,
    ...(name === null ? [] : [`<script async src="${pathTo(here, 'hashslot.js')}"></script>`]),
  ].join('\n    ');
}

export function framed(page: Framed, site: Site): string {
  const { language, name, main } = page;
  const here = folderOf(language, name);
  const translation = (other: Language): string => folderOf(other, name);
  return `<!doctype html>
<html lang="${language}">
  <head>
    ${headOf(page, site)}
  </head>
  <body>
    ${siteHeader({ here, language, section: 'learn', translation })}
    <main>
${main}
    </main>
  </body>
</html>
`;
}
