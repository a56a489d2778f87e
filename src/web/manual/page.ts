// A whole page of the manual around its text. Boundary: browser/ adds what needs a script. The ids here have a capital letter,
// which no heading's anchor has.
import { escapeHtml } from '../../runs/share/escapeHtml';
import { describePage, pathTo } from '../articles/frame';
import type { Site } from '../articles/frame';
import type { Rendered } from './markdown';
import { headingsOf, summaryOf, titleOf } from './outline';
import type { Entry, Group } from './outline';
import { CONTENTS, languageOf, manualPath } from './paths';
import { texts } from './texts';
import type { Texts } from './texts';

export const POLICY = [
  ...['default-src', 'base-uri', 'form-action'].map((name) => `${name} 'none'`),
  ...['script-src', 'style-src', 'connect-src', 'frame-src'].map((name) => `${name} 'self'`),
  "img-src 'self' data:",
].join('; ');

const icons = {
  menu: 'M3 5h14M3 10h14M3 15h14',
  search: 'M14 8.5a5.5 5.5 0 1 1-11 0 5.5 5.5 0 0 1 11 0M12.5 12.5 17 17',
  dark: 'M17 11.5A7 7 0 1 1 8.5 3a5.6 5.6 0 0 0 8.5 8.5z',
  close: 'm5 5 10 10M15 5 5 15',
};

const icon = (name: keyof typeof icons): string =>
  `<svg viewBox="0 0 20 20" aria-hidden="true"><path d="${icons[name]}" /></svg>`;

const iconButton = (name: keyof typeof icons, words: Texts): string =>
  `<button type="button" class="icon ${name}" aria-label="${words[name]}" title="${words[name]}">${icon(name)}</button>`;

const hrefOf = (from: string, to: string): string => encodeURI(pathTo(manualPath(from), manualPath(to)));

const inLanguage = ({ source, title }: Entry): string =>
  `<span lang="${languageOf(source)}">${escapeHtml(title)}</span>`;

function navigation(here: string, groups: readonly Group[], words: Texts): string {
  const item = (entry: Entry): string =>
    `<li><a href="${hrefOf(here, entry.source)}"${entry.source === here ? ' aria-current="page"' : ''}>${inLanguage(entry)}</a></li>`;
  const lists = groups.map(
    ({ title, entries }) =>
      `<li><b lang="${languageOf(entries[0]?.source ?? '')}">${escapeHtml(title)}</b><ul>${entries.map(item).join('')}</ul></li>`,
  );
  return `<nav class="pages" aria-label="${words.manual}"><ul>${lists.join('\n')}</ul></nav>`;
}

/** Twice: beside the text, and folded above it where there is no room. */
function outline(page: Rendered, words: Texts): { beside: string; above: string } {
  const items = headingsOf(page)
    .filter(({ tag }) => tag === 'h2' || tag === 'h3')
    .map(({ tag, id, text }) => `<li class="${tag}"><a href="#${id}">${escapeHtml(text)}</a></li>`);
  if (items.length < 2) return { beside: '', above: '' };
  const list = `<ul>${items.join('')}</ul>`;
  return {
    beside: `<nav class="outline" aria-label="${words.onThisPage}"><b>${words.onThisPage}</b>${list}</nav>`,
    above: `<details class="outline"><summary>${words.onThisPage}</summary>${list}</details>`,
  };
}

function neighbours(here: string, groups: readonly Group[], words: Texts): string {
  const order = [{ source: CONTENTS, title: texts.en.contents }, ...groups.flatMap(({ entries }) => entries)];
  const place = order.findIndex(({ source }) => source === here);
  const link = (entry: Entry | undefined, rel: string, label: string): string =>
    entry
      ? `<a rel="${rel}" href="${hrefOf(here, entry.source)}"><span class="quiet">${label}</span> ${inLanguage(entry)}</a>`
      : '';
  const links = link(order[place - 1], 'prev', words.before) + link(order[place + 1], 'next', words.next);
  return place < 0 ? '' : `<nav class="neighbours" aria-label="${words.neighbours}">${links}</nav>`;
}

const searchDialog = (words: Texts): string => `<dialog class="finder" aria-label="${words.search}">
      <div>${icon('search')}<input role="combobox" aria-label="${words.search}" placeholder="${words.search}" aria-controls="Results" aria-expanded="false" aria-autocomplete="list" autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go" />${iconButton('close', words)}</div>
      <div id="Results" role="listbox" aria-label="${words.search}" hidden></div>
      <p role="status">${words.searchHint}</p>
    </dialog>`;

export function manualPage(page: Rendered, groups: readonly Group[], site: Site): string {
  const { source, html } = page;
  const [here, language] = [manualPath(source), languageOf(source)];
  const [words, root] = [texts[language], pathTo(here, '')];
  const described = {
    language,
    title: titleOf(page),
    description: summaryOf(page),
    type: 'article',
  } as const;
  const { beside, above } = outline(page, words);
  return `<!doctype html>
<html lang="${language}" data-root="${root}">
  <head>
    <meta charset="utf-8" />
    <meta http-equiv="Content-Security-Policy" content="${POLICY}" />
    ${describePage({ ...described, here: here.replace(/\/index\.html$/, '/') }, site).join('\n    ')}
    <link rel="stylesheet" href="${root}docs/manual.css" />
    <script src="${root}docs/manual.js"></script>
  </head>
  <body>
    <header>
      <a class="skip" href="#Text">${words.skip}</a>
      ${iconButton('menu', words)}
      <a class="home" href="${root}">hash<b>slot</b></a>
      <a class="manual" href="${hrefOf(source, CONTENTS)}">${words.manual}</a>
      <button type="button" class="search" aria-label="${words.search}" aria-keyshortcuts="/ Control+K Meta+K">${icon('search')}<span>${words.search}</span><kbd>/</kbd></button>
      ${iconButton('dark', words)}
      <a class="playground" href="${root}">${words.playground}</a>
    </header>
    <div class="columns">
      ${navigation(source, groups, words)}
      <main id="Text">
${html.replace('</h1>', () => `</h1>${above}`)}
        ${neighbours(source, groups, words)}
      </main>
      ${beside}
    </div>
    <dialog class="drawer" aria-label="${words.menu}"><div><a href="${hrefOf(source, CONTENTS)}">${words.contents}</a>${iconButton('close', words)}</div></dialog>
    ${searchDialog(words)}
  </body>
</html>
`;
}
