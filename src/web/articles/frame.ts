// What every written page has: the head with its addresses, and the site's header. Boundary: relative addresses, since the site may
// lie under any path. Search engines and previews need absolute ones, which exist only if the site's address is known.
import { languageCodes, languages } from '../../runs/share/languages';
import type { ArticleTexts, Language } from '../../i18n';
import { pathTo } from '../../runs/share/sitePaths';
import { siteFiles, siteHeader } from '../site/header';
import { escapeHtml } from '../../runs/share/escapeHtml';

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

interface Described extends Pick<Framed, 'language' | 'title' | 'description'> {
  /** Its address, from the root of the site. */
  readonly here: string;
  readonly type: 'website' | 'article';
}

/** The elements of the head that tell browsers, search engines and previews what a page is. */
export function describePage(
  { language, title, description, here, type }: Described,
  { address, icon }: Site,
): string[] {
  const meta = (property: string, content: string): string =>
    `<meta property="${property}" content="${escapeHtml(content)}" />`;
  const absolute =
    address === null
      ? []
      : [
          `<link rel="canonical" href="${escapeHtml(address + here)}" />`,
          meta('og:url', address + here),
          meta('og:image', `${address}failover.png`),
          '<meta name="twitter:card" content="summary_large_image" />',
        ];
  return [
    '<meta name="viewport" content="width=device-width, initial-scale=1" />',
    '<meta name="color-scheme" content="light dark" />',
    `<title>${escapeHtml(title)} · Hashslot</title>`,
    `<meta name="description" content="${escapeHtml(description)}" />`,
    meta('og:type', type),
    meta('og:site_name', 'Hashslot'),
    meta('og:title', title),
    meta('og:description', description),
    meta('og:locale', languages[language].locale),
    ...absolute,
    icon,
  ];
}

function headOf(page: Framed, site: Site): string {
  const { language, name } = page;
  const here = folderOf(language, name);
  const others = languageCodes.map((other) => {
    const folder = folderOf(other, name);
    const href = site.address === null ? pathTo(here, folder) : site.address + folder;
    return `<link rel="alternate" hreflang="${other}" href="${escapeHtml(href)}" />`;
  });
  return [
    '<meta charset="utf-8" />',
    ...describePage({ ...page, here, type: name === null ? 'website' : 'article' }, site),
    ...others,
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
