// The markdown-it plugin. VitePress compiles its HTML as a Vue template, which takes neither a <script> nor an unknown element as it is.
import { escapeHtml } from '../../runs/escapeHtml.ts';
import { isMistake } from '../../runs/transcript/index.ts';
import type { Mistake } from '../../runs/transcript/index.ts';
import { LANGUAGE, createEmbedder, describeIn, locate } from './block.ts';
import type { EmbeddedFigure } from './block.ts';
import { LINK, STEPS, direct, locateLink, nearMissOf, register } from './links.ts';
import type { Link } from './links.ts';
import type { PluginOptions } from './options.ts';
import { warnIn } from './warn.ts';

/** The subset of markdown-it that is used, so that the package's types do not depend on it. */
interface MarkdownIt {
  readonly core: { readonly ruler: { push(name: string, rule: (state: State) => void): void } };
  readonly renderer: { readonly rules: object };
  render(source: string, env?: never): string;
}

interface State {
  readonly src: string;
  readonly env: unknown;
  readonly tokens: Token[];
  readonly Token: new (type: string, tag: string, nesting: 0) => Token;
}

interface Token {
  type: string;
  tag: string;
  content: string;
  readonly level: number;
  readonly nesting: number;
  readonly children: Token[] | null;
  readonly info: string;
  /** The token's attributes. VitePress moves {…} here from the info string. */
  attrs?: readonly (readonly (string | number)[])[] | null;
  readonly map: readonly number[] | null;
}

/** What VitePress says about a page. */
interface Env {
  readonly path?: string;
  readonly localeIndex?: string;
  readonly sfcBlocks?: unknown;
}

const written = (attributes: Readonly<Record<string, string>>): string =>
  Object.entries(attributes)
    .map(([name, value]) => `${name}="${escapeHtml(value).replaceAll('\n', '&#10;')}"`)
    .join(' ');

function htmlOf({ script, player, image, sources }: EmbeddedFigure, isVue: boolean): string {
  const src = written({ src: script });
  const loader = isVue ? `<component :is="'script'" async ${src} />` : `<script async ${src}></script>`;
  const img = `<img ${written(image)} />`;
  const others = sources.map((source) => `<source ${written(source)} />`).join('');
  const still = others ? `<picture>${others}${img}</picture>` : img;
  const element = `<hashslot-player ${isVue ? 'v-pre ' : ''}${written(player)}>${still}</hashslot-player>`;
  return `<div class="hashslot">${loader}${element}</div>\n`;
}

const linesIn = (text: string): number => text.split(/\r\n?|\n/).length;

const textIn = (tokens: readonly Token[]): string => tokens.map(({ content }) => content).join('');

interface Page {
  readonly figures: Map<string, EmbeddedFigure>;
  readonly isVue: boolean;
  /** Throws the error for a wrong link. `line` counts from 0, as in a token. */
  fail(message: string, link: Link, line: number): never;
  warn(message: string, link: Link, line: number): void;
}

/** Turns the links of one paragraph into elements. Returns the ids of the figures that it is a step of. */
function directIn(
  inlines: Token[],
  line: number,
  { figures, isVue, fail, warn }: Page,
  state: State,
): string[] {
  const stepped: string[] = [];
  for (const [index, open] of inlines.entries()) {
    if (open.type !== 'link_open') continue;
    const end = inlines.findIndex(({ type }, at) => at > index && type === 'link_close');
    const valueOf = (name: string): string => String(open.attrs?.find(([key]) => key === name)?.[1] ?? '');
    const link = {
      href: valueOf('href'),
      title: valueOf('title'),
      text: textIn(inlines.slice(index + 1, end)),
    };
    const made = direct(link, figures);
    const nearMiss = made === null && nearMissOf(link, figures);
    if (nearMiss) warn(nearMiss, link, line);
    if (made === null) continue;
    if (typeof made === 'string') return fail(made, link, line);
    if (made.warning) warn(made.warning, link, line);
    const attrs = Object.entries({ ...(isVue && { 'v-pre': '' }), ...made.attributes });
    Object.assign(open, { type: 'hashslot_open', tag: LINK, attrs });
    Object.assign(inlines[end] ?? {}, { type: 'hashslot_close', tag: LINK });
    if (made.text !== undefined)
      inlines.splice(index + 1, end - index - 1, tokenOf(state, 'text', made.text));
    if ('step' in made.attributes) stepped.push(link.href.slice(1));
  }
  return stepped;
}

const tokenOf = (state: State, type: string, content: string): Token =>
  Object.assign(new state.Token(type, '', 0), { content });

/** Puts a box around a figure and all that follows it, up to its last step. */
function boxSteps(state: State, figure: Token, lastStep: Token): void {
  const { tokens } = state;
  const from = tokens.indexOf(figure);
  const step = tokens.indexOf(lastStep);
  const to = tokens.findIndex(({ level, nesting }, at) => at >= step && level <= figure.level && nesting < 0);
  if (to < from || tokens.slice(from, to + 1).some(({ level }) => level < figure.level)) return;
  tokens.splice(to + 1, 0, tokenOf(state, 'html_block', '</div>\n'));
  tokens.splice(from, 0, tokenOf(state, 'html_block', `<div class="${STEPS}">\n`));
}

/**
 * Turns all links that direct figures into elements, and returns the ids of the figures with steps. `blocks`
 * are the figures' tokens, by id.
 */
function directAll(state: State, page: Page, blocks: ReadonlyMap<string | undefined, Token>): string[] {
  const lastSteps = new Map<string, Token>();
  let line = 0;
  for (const token of state.tokens) {
    line = token.map?.[0] ?? line;
    for (const id of directIn(token.children ?? [], line, page, state)) lastSteps.set(id, token);
  }
  for (const [id, step] of lastSteps) boxSteps(state, blocks.get(id) ?? step, step);
  return [...lastSteps.keys()];
}

/** Turns each ```hashslot block into `<hashslot-player>` with its still, and links to it into `<hashslot-link>`. A mistake fails the build. */
export function markdownItHashslot(md: MarkdownIt, options?: PluginOptions): void {
  const embed = createEmbedder(options ?? {});
  // Other plugins cut the front matter off before the parser sees it, but line numbers count it.
  let whole: string | null = null;
  const render = md.render.bind(md);
  md.render = (source, env) => {
    whole = source;
    try {
      return render(source, env);
    } finally {
      whole = null;
    }
  };
  md.core.ruler.push(LANGUAGE, (state) => {
    const { src, env, tokens } = state;
    const { path, sfcBlocks, localeIndex: locale } = (env ?? {}) as Env;
    const source = whole ?? src;
    const isVue = sfcBlocks !== undefined;
    const lineOf = (index: number): number => index + 1 + linesIn(source) - linesIn(src);
    const figures = new Map<string, EmbeddedFigure>();
    const blocks = new Map<string | undefined, Token>();
    const found = tokens.flatMap((token) => {
      const [, language, info = ''] = /^\s*(\S+)\s*(.*)$/.exec(token.info) ?? [];
      if (token.type !== 'fence' || language !== LANGUAGE) return [];
      const braced = (token.attrs ?? []).map(([name, value]) => (value ? `${name}="${value}"` : name));
      const block = {
        info: [info, ...braced].join(' ').trim(),
        transcript: token.content.replace(/\n$/, ''),
        locale,
      };
      const made = register(figures, embed(block));
      const located = (mistake: Mistake) => locate(mistake, block, source, lineOf(token.map?.[0] ?? 0));
      if (isMistake(made)) throw new Error(describeIn(path, located(made)));
      blocks.set(made.player['id'], token);
      return { made, located, token };
    });
    const fail: Page['fail'] = (message, link, line) => {
      throw new Error(describeIn(path, locateLink(message, link, source, lineOf(line))));
    };
    const warn: Page['warn'] = (message, link, line) =>
      warnIn(path, locateLink(message, link, source, lineOf(line)));
    const stepped = figures.size > 0 ? directAll(state, { figures, isVue, fail, warn }, blocks) : [];
    for (const { made, located, token } of found) {
      const figure = made.animated(stepped.includes(made.player['id'] ?? ''));
      for (const warning of figure.warnings) warnIn(path, located(warning));
      Object.assign(token, { type: LANGUAGE, content: htmlOf(figure, isVue) });
    }
  });
  Object.assign(md.renderer.rules, {
    [LANGUAGE]: (tokens: readonly Token[], index: number) => tokens[index]?.content ?? '',
  });
}
