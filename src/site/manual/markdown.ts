// Renders one Markdown file as HTML for the site, with GitHub's anchors, rewritten links, highlighted code
// and live figures. Pure.
import Slugger from 'github-slugger';
import MarkdownIt from 'markdown-it';
import type { Token } from 'markdown-it';
import { markdownItHashslot } from '../../figures/codeBlock/markdownIt.ts';
import { escapeHtml } from '../../runs/escapeHtml.ts';
import { pathTo } from '../template/pageTemplate.ts';
import { highlight } from './highlight.ts';
import { languageOfPath, manualPath, resolveLink, sitePath, siteSuffix } from './paths.ts';
import { manualTexts } from './texts.ts';

export interface RenderedPage {
  /** The path of the Markdown file in the repository. */
  readonly source: string;
  readonly html: string;
  /**
   * The markdown-it tokens. Headings and table rows have an `id`, and a link has its target file in
   * `meta.source`.
   */
  readonly tokens: readonly Token[];
  /** The files of the repository that the page links to or shows. */
  readonly linked: readonly string[];
}

/**
 * A placeholder for the site's URL, which the plugin needs to be absolute. `renderMarkdown` replaces it with
 * a relative one.
 */
export const SITE_PLACEHOLDER = '/site/';

/**
 * The number of characters that fit in a line on a phone. Longer inline code may wrap, and a longer cell
 * widens its column.
 */
const PHONE_LINE_CHARS = 30;

const md = new MarkdownIt({ html: true });
// Saves each block's code, since the plugin replaces the content with its figure.
md.core.ruler.push('keepCode', ({ tokens }) => {
  for (const token of tokens) if (token.type === 'fence') token.meta = { code: token.content };
});
md.core.ruler.push('skipFigures', ({ tokens, env }) => {
  if (env['hasFigures']) return;
  for (const token of tokens)
    if (/^hashslot\b/.test(token.info)) Object.assign(token, { type: 'hashslot', content: '' });
});
md.use(markdownItHashslot, { src: SITE_PLACEHOLDER });
const { rules } = md.renderer;

// Whatever scrolls sideways is focusable, so that the keyboard can scroll it.
const codeBlock = (code: string, language: string): string =>
  `<div class="code"><pre tabindex="0"><code>${highlight(code, language)}</code></pre></div>\n`;

rules['fence'] = rules['code_block'] = (tokens, index) => {
  const { content = '', info = '' } = tokens[index] ?? {};
  return codeBlock(content, info.trim().split(' ')[0] ?? '');
};
rules['table_open'] = () => '<div class="table" tabindex="0"><table>\n';
rules['table_close'] = () => '</table></div>\n';

/** Returns the plain text of a token, without markup. */
export function tokenText(token: Token | undefined): string {
  if (!token || token.type === 'image') return '';
  if (token.children) return token.children.map(tokenText).join('');
  if (token.type.endsWith('break')) return ' ';
  if (token.type.startsWith('html')) return token.content.replaceAll(/<!--[^]*?-->|<[^>]*>/g, '');
  return /^(?:text|fence|code_)/.test(token.type) ? token.content : '';
}

/**
 * Renders a Markdown file of the repository as HTML. `hasFigures: false` skips the figures, which take most
 * of the time and are not needed for links or the search index.
 */
export function renderMarkdown(source: string, markdown: string, { hasFigures = true } = {}): RenderedPage {
  const here = manualPath(source);
  const language = languageOfPath(source);
  const env = { path: source, localeIndex: language, hasFigures };
  const tokens = md.parse(markdown, env);
  const linked: string[] = [];
  /** Converts a link's target to its URL on the site. Returns null if the file is not published. */
  const toSiteUrl = (href: string): string | null => {
    const target = resolveLink(source, href);
    if (!target) return href;
    linked.push(target.source);
    const path = sitePath(target.source);
    return path && encodeURI(pathTo(here, path)) + siteSuffix(target);
  };
  addIds(tokens, manualTexts[language].anchor);
  const all = tokens.flatMap((token) => [token, ...(token.children ?? [])]);
  for (const [index, token] of all.entries()) {
    const isMeasured = token.type === 'code_inline' || token.type === 'td_open';
    if (isMeasured && tokenText(token.nesting ? all[index + 1] : token).length > PHONE_LINE_CHARS)
      token.attrSet('class', 'long');
    if (token.children) rewriteLinks(token.children, source, toSiteUrl);
    if (token.type === 'image') token.attrSet('src', toSiteUrl(String(token.attrGet('src'))) ?? '');
    if (token.type === 'hashslot') {
      const figure = token.content.replaceAll(` src="${SITE_PLACEHOLDER}`, ` src="${pathTo(here, '')}`);
      // A paragraph that ends with a colon introduces the transcript itself.
      const before = tokens.slice(0, tokens.indexOf(token)).findLast(({ type }) => type === 'inline');
      const code = tokenText(before).endsWith(':') ? codeBlock(String(token.meta?.['code']), 'hashslot') : '';
      token.content = code + figure;
    }
    if (token.type.startsWith('html'))
      token.content = token.content.replaceAll(
        /(?<= (?:src|srcset)=")[^" ]+/g,
        (src) => toSiteUrl(src) ?? '',
      );
    // The Content Security Policy allows no inline style, so a cell's alignment becomes a class.
    const style = token.attrGet('style');
    if (style) token.attrs = [['class', String(style).replace('text-align:', '')]];
  }
  return { source, html: md.renderer.render(tokens, md.options, env), tokens, linked };
}

function addIds(tokens: readonly Token[], label: string): void {
  const headings = new Slugger();
  const rows = new Slugger();
  for (const [index, token] of tokens.entries()) {
    if (token.type === 'tr_open' && tokens[index + 1]?.type === 'td_open')
      token.attrSet('id', `row:${rows.slug(tokenText(tokens[index + 2]))}`); // no heading's anchor has a colon
    if (token.type !== 'heading_open') continue;
    const id = headings.slug(tokenText(tokens[index + 1]));
    token.attrSet('id', id);
    if (token.tag !== 'h1')
      tokens[index + 1]?.children?.push(
        ...parseInlineTokens(`<a class="anchor" href="#${id}" aria-label="${label}"></a>`),
      );
  }
}

/**
 * Rewrites the links among inline tokens to their URLs on the site. A link to an unpublished file becomes
 * plain text with the file's path.
 */
function rewriteLinks(
  inlines: readonly Token[],
  from: string,
  toSiteUrl: (href: string) => string | null,
): void {
  for (const [index, open] of inlines.entries()) {
    if (open.type !== 'link_open') continue;
    const href = String(open.attrGet('href'));
    const [address, source = ''] = [toSiteUrl(href), resolveLink(from, href)?.source];
    open.meta = { source };
    if (address !== null) {
      open.attrSet('href', address);
      continue;
    }
    const end = inlines.findIndex(({ type }, at) => at > index && type === 'link_close');
    const isNamed = inlines.slice(index, end).map(tokenText).join('').includes(source.replace(/\/$/, ''));
    const content = isNamed ? '' : ` (<code class="long">${escapeHtml(source)}</code>)`;
    Object.assign(open, { type: 'html_inline', content: '' });
    Object.assign(inlines[end] ?? {}, { type: 'html_inline', content });
  }
}

const parseInlineTokens = (html: string): Token[] => md.parseInline(html, {})[0]?.children ?? [];
