// The markdown-it plugin. VitePress compiles its HTML as a Vue template, which takes neither a <script> nor an unknown element as it is.
import { escapeHtml } from '../../runs/share/escapeHtml';
import { isMistake } from '../../runs/transcript';
import { LANGUAGE, createEmbedder, describeIn, locate } from './block';
import type { Embedded } from './block';
import type { PluginOptions } from './options';

/** As much of markdown-it as is used, so that the package's types do not need it. */
interface MarkdownIt {
  readonly core: { readonly ruler: { push(name: string, rule: (state: State) => void): void } };
  readonly renderer: { readonly rules: object };
  render(source: string, env?: never): string;
}

interface State {
  readonly src: string;
  readonly env: unknown;
  readonly tokens: readonly Token[];
}

interface Token {
  type: string;
  content: string;
  readonly info: string;
  /** VitePress takes {…} out of the info string. */
  readonly attrs?: readonly (readonly (string | number)[])[] | null;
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

function htmlOf({ script, player, image }: Embedded, isVue: boolean): string {
  const src = written({ src: script });
  const loader = isVue ? `<component :is="'script'" async ${src} />` : `<script async ${src}></script>`;
  const element = `<hashslot-player ${isVue ? 'v-pre ' : ''}${written(player)}><img ${written(image)} /></hashslot-player>`;
  return `<div class="hashslot">${loader}${element}</div>\n`;
}

const linesIn = (text: string): number => text.split(/\r\n?|\n/).length;

/** Turns each ```hashslot block into `<hashslot-player>` with its still. A mistake in a block fails the build. */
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
  md.core.ruler.push(LANGUAGE, ({ src, env, tokens }) => {
    const { path, sfcBlocks, localeIndex: locale } = (env ?? {}) as Env;
    for (const token of tokens) {
      const [, language, info = ''] = /^\s*(\S+)\s*(.*)$/.exec(token.info) ?? [];
      if (token.type !== 'fence' || language !== LANGUAGE) continue;
      const braced = (token.attrs ?? []).map(([name, value]) => (value ? `${name}="${value}"` : name));
      const block = {
        info: [info, ...braced].join(' ').trim(),
        transcript: token.content.replace(/\n$/, ''),
        locale,
      };
      const made = embed(block);
      if (isMistake(made)) {
        const fence = (token.map?.[0] ?? 0) + 1 + linesIn(whole ?? src) - linesIn(src);
        throw new Error(describeIn(path, locate(made, block, whole ?? src, fence)));
      }
      token.type = LANGUAGE;
      token.content = htmlOf(made, sfcBlocks !== undefined);
    }
  });
  Object.assign(md.renderer.rules, {
    [LANGUAGE]: (tokens: readonly Token[], index: number) => tokens[index]?.content ?? '',
  });
}
