// Renders the HTML of the header and the search dialog for all static pages: lessons, articles, gallery,
// glossary and manual. Pure.
// Boundary: browser/ makes the search work. The ids here have a capital letter, so they never clash with a
// heading's anchor.
import { escapeHtml } from '../../runs/escapeHtml.ts';
import { languageCodes, languages } from '../../runs/languages.ts';
import type { Language } from '../../runs/languages.ts';
import { MANUAL_LINK } from '../../runs/urls/siteFiles.ts';
import { SITE_SCRIPT, SITE_STYLES, pathTo, playgroundPath, sectionsIn } from '../../runs/urls/sitePaths.ts';
import type { Section } from '../../runs/urls/sitePaths.ts';
import { siteTexts } from './texts.ts';

export const STATIC_PAGE_CSP = [
  ...['default-src', 'base-uri', 'form-action'].map((name) => `${name} 'none'`),
  ...['script-src', 'style-src', 'connect-src', 'frame-src'].map((name) => `${name} 'self'`),
  "img-src 'self' data:",
].join('; ');

/** The paths of Lucide's menu, search, moon and x. These pages are written without React. */
const icons = {
  menu: 'M4 5h16M4 12h16M4 19h16',
  search: 'm21 21-4.34-4.34M19 11a8 8 0 1 1-16 0 8 8 0 0 1 16 0',
  dark: 'M20.985 12.486a9 9 0 1 1-9.473-9.472c.405-.022.617.46.402.803a6 6 0 0 0 8.268 8.268c.344-.215.825-.004.803.401',
  close: 'M18 6 6 18M6 6l12 12',
};

const icon = (name: keyof typeof icons): string =>
  `<svg class="sign" viewBox="0 0 24 24" aria-hidden="true"><path d="${icons[name]}" /></svg>`;

export const iconButton = (name: keyof typeof icons, label: string): string =>
  `<button type="button" class="quiet icon ${name}" aria-label="${label}" title="${label}">${icon(name)}</button>`;

/**
 * Returns the tags that load the site's style sheet and script in the page at `here`. The script is small and
 * blocking, so that no button appears late.
 */
export const siteHeadTags = (here: string): string =>
  `<link rel="stylesheet" href="${pathTo(here, SITE_STYLES)}" />\n    <script src="${pathTo(here, SITE_SCRIPT)}"></script>`;

export interface SiteHeaderOptions {
  /** The page's path from the root of the site. */
  readonly here: string;
  readonly language: Language;
  readonly section: Section;
  /** Returns the path of the same page in another language. The default is the first page of its section. */
  readonly translation?: (language: Language) => string | undefined;
  /** The HTML of the page's own controls that go before the logo. */
  readonly before?: string;
  /** The HTML of the page's own controls that go after the search button. */
  readonly after?: string;
}

export function siteHeader({
  here,
  language,
  section,
  translation,
  before = '',
  after = '',
}: SiteHeaderOptions): string {
  const words = siteTexts[language];
  const to = (path: string): string => escapeHtml(pathTo(here, path));
  const home = to(playgroundPath(language));
  const links = Object.entries(sectionsIn(language)).map(([name, path]) => {
    const marks = `${name === section ? ' aria-current="true"' : ''}${name === 'manual' ? ` ${MANUAL_LINK}` : ''}`;
    return `<a href="${to(path)}"${marks}>${words.sections[name as Section]}</a>`;
  });
  const others = languageCodes
    .filter((other) => other !== language)
    .map((other) => {
      const path = translation?.(other) ?? sectionsIn(other)[section];
      return `<a class="language" href="${to(path)}" hreflang="${other}" lang="${other}">${languages[other].name}</a>`;
    });
  return `<header class="site" data-root="${to('')}">
      ${before}<a class="home" href="${home}">hash<b>slot</b></a>
      <nav aria-label="${words.navigation}">
        ${links.join('\n        ')}
      </nav>
      <button type="button" class="search" aria-label="${words.search}" aria-keyshortcuts="/ Control+K Meta+K">${icon('search')}<span>${words.search}</span><kbd>/</kbd></button>
      ${after}${others.join('')}
      <a class="button playground" href="${home}">${words.playground}</a>
    </header>
    <dialog class="finder" aria-label="${words.search}">
      <div>${icon('search')}<input role="combobox" aria-label="${words.search}" placeholder="${words.search}" aria-controls="Results" aria-expanded="false" aria-autocomplete="list" autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go" />${iconButton('close', words.close)}</div>
      <div id="Results" role="listbox" aria-label="${words.search}" hidden></div>
      <p role="status">${words.searchHint}</p>
      <p class="browse" hidden><a href="${to(sectionsIn(language).learn)}">${words.browse}</a></p>
    </dialog>`;
}
