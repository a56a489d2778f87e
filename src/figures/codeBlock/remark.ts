// The remark plugin. It describes its elements in `data`, which remark-rehype and MDX both turn into HTML without raw HTML.
import { isMistake } from '../../runs/transcript/index.ts';
import type { Mistake } from '../../runs/transcript/index.ts';
import { LANGUAGE, createEmbedder, describeIn, locate } from './block.ts';
import type { EmbeddedFigure } from './block.ts';
import { LINK, STEPS, direct, locateLink, nearMissOf, register } from './links.ts';
import type { PluginOptions } from './options.ts';
import { warnIn } from './warn.ts';

/** The subset of mdast and vfile that is used, so that the package's types depend on neither. */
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
  data?: unknown;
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

/** Returns how many lines a site has cut off the top of a page. Astro does so with the front matter. */
function linesCutOff(file: File, { readPage }: PluginOptions): number {
  const whole = (file.path && readPage?.(file.path)?.trimEnd()) || '';
  const given = file.toString().trimEnd();
  return whole.endsWith(given.trimStart()) ? whole.split('\n').length - given.split('\n').length : 0;
}

/** Turns a mistake's place in the parsed text into its place in the file. */
type ToFilePlace = (mistake: Mistake) => Mistake;

/** A node and all below it, each with its parent's list of children. */
const placesIn = ({ children = [] }: Tree): (readonly [node: Tree, siblings: Tree[]])[] =>
  children.flatMap((child) => [[child, children] as const, ...placesIn(child)]);

function replace(siblings: Tree[], node: Tree, other: Tree): Tree {
  siblings[siblings.indexOf(node)] = other;
  return other;
}

const textIn = ({ value, children = [] }: Tree): string =>
  typeof value === 'string' ? value : children.map(textIn).join('');

/** The `data` of a figure's node. */
function dataOf({ script, player, image, sources }: EmbeddedFigure) {
  const img = element('img', image);
  const others = sources.map(({ srcset: srcSet, ...source }) => element('source', { ...source, srcSet }));
  // When a reader follows a link within a React site, React runs only the async scripts of the new page.
  const hChildren = [
    element('script', { async: true, src: script }),
    element('hashslot-player', player, others.length > 0 ? element('picture', {}, ...others, img) : img),
  ];
  return { hName: 'div', hProperties: { className: ['hashslot'] }, hChildren };
}

/** Turns links into elements. Returns the last step of each figure that has some, by id. */
function directAll(
  tree: Tree,
  figures: ReadonlyMap<string, EmbeddedFigure>,
  file: File,
  toFilePlace: ToFilePlace,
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
      toFilePlace(locateLink(message, link, file.toString(), target.position?.start.line ?? 1));
    const nearMiss = made === null && nearMissOf(link, figures);
    if (nearMiss) warnIn(file.path, located(nearMiss));
    if (made === null) continue;
    if (typeof made === 'string') return fail(file, located(made));
    if (made.warning) warnIn(file.path, located(made.warning));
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
    const toFilePlace: ToFilePlace = (mistake) => ({
      ...mistake,
      line: mistake.line + linesCutOff(file, options ?? {}),
    });
    const figures = new Map<string, EmbeddedFigure>();
    const blocks = placesIn(tree).flatMap(([node, siblings]) => {
      if (node.type !== 'code' || node.lang !== LANGUAGE) return [];
      const block = { info: node.meta ?? '', transcript: String(node.value) };
      const made = register(figures, embed(block));
      const located = (mistake: Mistake) =>
        toFilePlace(locate(mistake, block, file.toString(), node.position?.start.line ?? 1));
      if (isMistake(made)) return fail(file, located(made));
      const place = replace(siblings, node, { type: 'paragraph', children: [], position: node.position });
      return { made, located, place, siblings };
    });
    const lastSteps =
      figures.size > 0 ? directAll(tree, figures, file, toFilePlace) : new Map<string, Tree>();
    for (const { made, located, place } of blocks) {
      const figure = made.animated(lastSteps.has(made.player['id'] ?? ''));
      for (const warning of figure.warnings) warnIn(file.path, located(warning));
      place.data = dataOf(figure);
    }
    for (const [id, step] of lastSteps) {
      const block = blocks.find(({ made }) => made.player['id'] === id);
      if (block) boxSteps(block.place, block.siblings, step);
    }
  };
}
