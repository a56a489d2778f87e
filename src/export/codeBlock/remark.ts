// The remark plugin. It describes its elements in `data`, which remark-rehype and MDX both turn into HTML without raw HTML.
import { isMistake } from '../../runs/transcript';
import { LANGUAGE, createEmbedder, describeIn, locate } from './block';
import type { PluginOptions } from './options';

/** As much of mdast and vfile as is used, so that the package's types need neither. */
interface Tree {
  readonly type: string;
  readonly lang?: string | null | undefined;
  readonly meta?: string | null | undefined;
  readonly value?: unknown;
  readonly position?: { readonly start: { readonly line: number } } | undefined;
  children?: Tree[] | undefined;
  readonly data?: unknown;
}

interface File {
  readonly path?: string | undefined;
  toString(): string;
  fail(reason: string, place: { line: number; column: number }): never;
}

const element = (tagName: string, properties: object, ...children: object[]) => ({
  type: 'element',
  tagName,
  properties: { ...properties },
  children,
});

/** Turns each ```hashslot block into `<hashslot-player>` with its still. A mistake in a block fails the build. */
export function remarkHashslot(options?: PluginOptions | null): (tree: Tree, file: File) => void {
  const embed = createEmbedder(options ?? {});

  function figureFor({ meta, value, position }: Tree, file: File): Tree {
    const block = { info: meta ?? '', transcript: String(value) };
    const made = embed(block);
    if (isMistake(made)) {
      const mistake = locate(made, block, file.toString(), position?.start.line ?? 1);
      return file.fail(describeIn(file.path, mistake), { line: mistake.line, column: mistake.column });
    }
    // When a reader follows a link within a React site, React runs only the async scripts of the new page.
    const hChildren = [
      element('script', { async: true, src: made.script }),
      element('hashslot-player', made.player, element('img', made.image)),
    ];
    const data = { hName: 'div', hProperties: { className: ['hashslot'] }, hChildren };
    return { type: 'paragraph', children: [], position, data };
  }

  return function transform(tree, file) {
    tree.children?.forEach((child, index, children) => {
      if (child.type === 'code' && child.lang === LANGUAGE) children[index] = figureFor(child, file);
      else transform(child, file);
    });
  };
}
