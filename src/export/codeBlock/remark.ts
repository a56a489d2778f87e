// The remark plugin. It describes its elements in `data`, which remark-rehype and MDX both turn into HTML without raw HTML.
import { isMistake } from '../../runs/transcript';
import type { Mistake } from '../../runs/transcript';
import { LANGUAGE, createEmbedder, describeIn, locate } from './block';
import type { Embedded } from './block';
import { LINK, STEPS, direct, locateLink, nearMissOf, register } from './links';
import type { PluginOptions } from './options';
import { warnIn } from './warn';

/** As much of mdast and vfile as is used, so that the package's types need neither. */
interface Tree {
  readonly type: string;
  readonly lang?: string | null | undefined;
  readonly meta?: string | null | undefined;
  readonly value?: unknown;
  readonly url?: string | undefined;
  readonly title?: string | null | undefined;
  readonly identifier?: string | undefined;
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

const fail = (file: File, mistake: Mistake): never =>
  file.fail(describeIn(file.path, mistake), { line: mistake.line, column: mistake.column });

/** A node and all below it, each with its parent's list of children. */
const placesIn = ({ children = [] }: Tree): (readonly [node: Tree, siblings: Tree[]])[] =>
  children.flatMap((child) => [[child, children] as const, ...placesIn(child)]);

function replace(siblings: Tree[], node: Tree, other: Tree): Tree {
  siblings[siblings.indexOf(node)] = other;
  return other;
}

const textIn = ({ value, children = [] }: Tree): string =>
  typeof value === 'string' ? value : children.map(textIn).join('');

function figureFor({ script, player, image, narrow }: Embedded, { position }: Tree): Tree {
  const img = element('img', image);
  const { srcset: srcSet, ...source } = narrow ?? {};
  // When a reader follows a link within a React site, React runs only the async scripts of the new page.
  const hChildren = [
    element('script', { async: true, src: script }),
    element(
      'hashslot-player',
      player,
      narrow ? element('picture', {}, element('source', { ...source, srcSet }), img) : img,
    ),
  ];
  const data = { hName: 'div', hProperties: { className: ['hashslot'] }, hChildren };
  return { type: 'paragraph', children: [], position, data };
}

/** Turns links into elements. Returns the last step of each figure that has some, by id. */
function directAll(
  tree: Tree,
  figures: ReadonlyMap<string, Embedded>,
  file: File,
): ReadonlyMap<string, Tree> {
  const places = placesIn(tree);
  const lastSteps = new Map<string, Tree>();
  for (const [node, siblings] of places) {
    const target =
      node.type === 'linkReference'
        ? places.find(
            ([{ type, identifier }]) => type === 'definition' && identifier === node.identifier,
          )?.[0]
        : node.type === 'link' && node;
    if (!target) continue;
    const link = { href: target.url ?? '', title: target.title ?? '', text: textIn(node) };
    const made = direct(link, figures);
    const located = (message: string) =>
      locateLink(message, link, file.toString(), target.position?.start.line ?? 1);
    const nearMiss = made === null && nearMissOf(link, figures);
    if (nearMiss) warnIn(file.path, located(nearMiss));
    if (made === null) continue;
    if (typeof made === 'string') return fail(file, located(made));
    const children = made.text === undefined ? node.children : [{ type: 'text', value: made.text }];
    const data = { hName: LINK, hProperties: made.attributes };
    const directing = replace(siblings, node, { type: 'emphasis', children, position: node.position, data });
    if ('step' in made.attributes) lastSteps.set(link.href.slice(1), directing);
  }
  return lastSteps;
}

/** Puts a box around a figure and all that follows it, up to its last step. */
function boxSteps(figure: Tree, siblings: Tree[], lastStep: Tree): void {
  const from = siblings.indexOf(figure);
  const to = siblings.findIndex((sibling) => placesIn(sibling).some(([node]) => node === lastStep));
  if (from < 0 || to < from) return;
  const data = { hName: 'div', hProperties: { className: [STEPS] } };
  siblings.splice(from, 0, { type: 'blockquote', children: siblings.splice(from, to - from + 1), data });
}

/** Turns each ```hashslot block into `<hashslot-player>` with its still, and links to it into `<hashslot-link>`. A mistake fails the build. */
export function remarkHashslot(options?: PluginOptions | null): (tree: Tree, file: File) => void {
  const embed = createEmbedder(options ?? {});
  return (tree, file) => {
    const figures = new Map<string, Embedded>();
    const blocks = new Map<string | undefined, readonly [Tree, Tree[]]>();
    for (const [node, siblings] of placesIn(tree)) {
      if (node.type !== 'code' || node.lang !== LANGUAGE) continue;
      const block = { info: node.meta ?? '', transcript: String(node.value) };
      const made = register(figures, embed(block));
      const located = (mistake: Mistake) =>
        locate(mistake, block, file.toString(), node.position?.start.line ?? 1);
      if (isMistake(made)) return fail(file, located(made));
      for (const warning of made.warnings) warnIn(file.path, located(warning));
      blocks.set(made.player['id'], [replace(siblings, node, figureFor(made, node)), siblings]);
    }
    if (figures.size === 0) return;
    for (const [id, step] of directAll(tree, figures, file)) {
      const block = blocks.get(id);
      if (block) boxSteps(...block, step);
    }
  };
}
