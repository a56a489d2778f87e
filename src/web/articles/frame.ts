// What every written page has: the head with its addresses, and the line at the top. Boundary: relative addresses, since the site may
// lie under any path. Search engines and previews need absolute ones, which exist only if the site's address is known.
import { languageCodes, languages } from '../../runs/share/languages';
import type { ArticleTexts, Language } from '../../i18n';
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

/** From one folder or file of the site to another. */
export const pathTo = (from: string, to: string): string => '../'.repeat(from.split('/').length - 1) + to;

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
    `<link rel="stylesheet" href="${pathTo(here, 'learn/learn.css')}" />`,
    ...(name === null ? [] : [`<script async src="${pathTo(here, 'hashslot.js')}"></script>`]),
  ].join('\n    ');
}

export function framed(page: Framed, site: Site): string {
  const { language, name, main } = page;
  const here = folderOf(language, name);
  const others = languageCodes
    .filter((other) => other !== language)
    .map(
      (other) =>
        `<a href="${pathTo(here, folderOf(other, name))}" hreflang="${other}" lang="${other}">${languages[other].name}</a>`,
    );
  const all =
    name === null ? [] : [`<a href="${pathTo(here, folderOf(language, null))}">${page.texts.lessons}</a>`];
  return `<!doctype html>
<html lang="${language}">
  <head>
    ${headOf(page, site)}
  </head>
  <body>
    <header><a class="home" href="${pathTo(here, '')}">hash<b>slot</b></a><nav>${[...all, ...others].join(' ')}</nav></header>
    <main>
${main}
    </main>
  </body>
</html>
`;
}
