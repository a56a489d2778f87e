// The HTML template of a manual page: header, navigation, table of contents, and links to the previous and
// next page.
// Boundary: browser/ adds what needs a script. The ids here have a capital letter, so they never clash with a
// heading's anchor.
import { escapeHtml } from '../../runs/escapeHtml.ts';
import type { Language } from '../../runs/languages.ts';
import { headTagsFor } from '../template/pageTemplate.ts';
import { inLanguage, pathTo } from '../../runs/urls/sitePaths.ts';
import { STATIC_PAGE_CSP, iconButton, siteHeadTags, siteHeader } from '../template/header.ts';
import type { SiteConfig } from '../template/pageTemplate.ts';
import { renderMarkdown } from './markdown.ts';
import type { RenderedPage } from './markdown.ts';
import type { Move } from './movedPages.ts';
import { headingsOf, summaryOf, titleOf } from './outline.ts';
import type { NavigationEntry, NavigationGroup } from './outline.ts';
import { CONTENTS_FILE, languageOfPath, manualPath } from './paths.ts';
import { manualTexts } from './texts.ts';
import type { ManualTexts } from './texts.ts';

const hrefOf = (from: string, to: string): string => encodeURI(pathTo(manualPath(from), manualPath(to)));

const titleHtml = ({ source, title }: NavigationEntry): string =>
  `<span lang="${languageOfPath(source)}">${escapeHtml(title)}</span>`;

function navigationHtml(here: string, groups: readonly NavigationGroup[], words: ManualTexts): string {
  const item = (entry: NavigationEntry): string =>
    `<li><a href="${hrefOf(here, entry.source)}"${entry.source === here ? ' aria-current="page"' : ''}>${titleHtml(entry)}</a></li>`;
  const lists = groups.map(
    ({ title, entries }) =>
      `<li><b lang="${languageOfPath(entries[0]?.source ?? '')}">${escapeHtml(title)}</b><ul>${entries.map(item).join('')}</ul></li>`,
  );
  return `<nav class="pages" aria-label="${words.manual}"><ul>${lists.join('\n')}</ul></nav>`;
}

/** Renders a page's table of contents twice: beside the text, and collapsed above it for narrow screens. */
function outlineHtml(page: RenderedPage, words: ManualTexts): { beside: string; above: string } {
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

function neighboursHtml(here: string, groups: readonly NavigationGroup[], words: ManualTexts): string {
  const order = groups.flatMap(({ entries }) => entries);
  const index = order.findIndex(({ source }) => source === here);
  const link = (entry: NavigationEntry | undefined, rel: string, label: string): string =>
    entry
      ? `<a rel="${rel}" href="${hrefOf(here, entry.source)}"><span class="quiet">${label}</span> ${titleHtml(entry)}</a>`
      : '';
  const links = link(order[index - 1], 'prev', words.before) + link(order[index + 1], 'next', words.next);
  return index < 0 ? '' : `<nav class="neighbours" aria-label="${words.neighbours}">${links}</nav>`;
}

const movesHtml = (here: string, moves: readonly Move[]): string =>
  moves
    .map(
      ({ anchor, source, hash }) =>
        `<a hidden data-moved="${anchor}" href="${hrefOf(here, source)}${hash}"></a>`,
    )
    .join('');

/** The page at an address that is gone. It has no canonical address, which keeps it out of the sitemap. */
export function movedPage(
  source: string,
  groups: readonly NavigationGroup[],
  site: SiteConfig,
  moves: readonly Move[],
): string {
  const whole = moves.find(({ anchor }) => anchor === '');
  if (!whole) throw new Error(`${source} is gone, so movedPages.ts needs a row for the whole page`);
  const { moved, newPlace } = manualTexts[languageOfPath(source)];
  const page = renderMarkdown(source, `# ${moved}\n[${newPlace}](/${whole.source}${whole.hash})`);
  return manualPage(page, groups, { ...site, address: null }, moves).replace(
    '</head>',
    '<meta name="robots" content="noindex" /></head>',
  );
}

export function manualPage(
  page: RenderedPage,
  groups: readonly NavigationGroup[],
  site: SiteConfig,
  moves: readonly Move[] = [],
): string {
  const { source, html } = page;
  const here = manualPath(source);
  const language = languageOfPath(source);
  const words = manualTexts[language];
  const root = pathTo(here, '');
  const metadata = {
    language,
    title: titleOf(page),
    description: summaryOf(page),
    type: 'article',
  } as const;
  const { beside, above } = outlineHtml(page, words);
  const before = `<a class="skip" href="#Text">${words.skip}</a>${iconButton('menu', words.menu)}`;
  const translation = (other: Language): string | undefined => {
    const wanted = source.replace(/^docs\/(?:\w\w\/)?/, inLanguage('docs/', other));
    return groups.some(({ entries }) => entries.some((entry) => entry.source === wanted))
      ? manualPath(wanted)
      : undefined;
  };
  return `<!doctype html>
<html lang="${language}">
  <head>
    <meta charset="utf-8" />
    <meta http-equiv="Content-Security-Policy" content="${STATIC_PAGE_CSP}" />
    ${headTagsFor({ ...metadata, here, translation }, site).join('\n    ')}
    ${siteHeadTags(here)}
    <link rel="stylesheet" href="${root}docs/manual.css" />
    <script src="${root}docs/manual.js"></script>
  </head>
  <body>
    ${siteHeader({ here, language, section: 'manual', translation, before, after: iconButton('dark', words.dark) })}
    <div class="columns">
      ${navigationHtml(source, groups, words)}
      <main id="Text">
${html.replace('</h1>', () => `</h1>${above}`)}
        ${neighboursHtml(source, groups, words)}${movesHtml(source, moves)}
      </main>
      ${beside}
    </div>
    <dialog class="drawer" aria-label="${words.menu}"><div><a href="${hrefOf(source, CONTENTS_FILE)}">${words.contents}</a>${iconButton('close', words.close)}</div></dialog>
  </body>
</html>
`;
}
