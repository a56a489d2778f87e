// Finds the references of a Markdown page that lead nowhere: links, anchors, npm scripts and paths.
// Boundary: reads the project only through `Project`, and does not follow links to other sites.
import { posix } from 'node:path';
import type { Nodes } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';

export interface Project {
  readonly scripts: readonly string[];
  /** Files and folders, with forward slashes. A list, so that wrong case is found on every file system. */
  readonly paths: readonly string[];
  read(path: string): string;
}

/** Many links lead to the same long pages, so each is parsed once. */
const parsed = new Map<string, Nodes[]>();

function nodesIn(markdown: string): Nodes[] {
  const nodes = parsed.get(markdown) ?? flatten(fromMarkdown(markdown));
  parsed.set(markdown, nodes);
  return nodes;
}

const flatten = (node: Nodes): Nodes[] => [
  node,
  ...('children' in node ? node.children.flatMap(flatten) : []),
];

const textOf = (node: Nodes): string =>
  flatten(node)
    .map((each) => ('value' in each ? each.value : ''))
    .join('');

/** The anchors that GitHub gives to headings. */
function anchorsIn(markdown: string): string[] {
  const slugs = nodesIn(markdown)
    .filter(({ type }) => type === 'heading')
    .map((heading) =>
      textOf(heading)
        .toLowerCase()
        .replace(/[^\p{L}\p{N} _-]/gu, '')
        .replaceAll(' ', '-'),
    );
  return slugs.map((slug, index) => {
    const before = slugs.slice(0, index).filter((other) => other === slug).length;
    return before === 0 ? slug : `${slug}-${before}`;
  });
}

/** A user of the package has the manual, but not these. Markdown counts as documentation wherever it is. */
const sendsToSource = (page: string, path: string): boolean =>
  page.startsWith('docs/') &&
  /^(?:src|e2e|scripts)(?:\/|$)|\.(?:tsx?|mjs|css|html)$/.test(path) &&
  !path.endsWith('.md');

/** `*`, `…`, NAME, CODE and FILE are placeholders. Each choice of `{a,b}` must exist. */
function exists(path: string, paths: readonly string[]): boolean {
  const choice = /\{(.*?)\}/.exec(path);
  if (choice)
    return (choice[1] ?? '').split(',').every((word) => exists(path.replace(choice[0], word), paths));
  const pattern = new RegExp(
    `^${path.replace(/[.{}]/g, '\\$&').replace(/\*+\/?|…|\b(?:NAME|CODE|FILE)\b/g, '.*')}$`,
  );
  return paths.some((each) => pattern.test(each));
}

/** The ids of a page's figures, which its links may direct. */
const figuresIn = (markdown: string): string[] => markdown.match(/(?<=^```hashslot .*\bid=)[\w-]+/gm) ?? [];

/** The anchors that a page sets itself, as the glossary does. */
const idsIn = (markdown: string): string[] => markdown.match(/(?<=<a id=")[\w-]+/g) ?? [];

function checkLink(page: string, url: string, project: Project): string[] {
  if (/^[a-z]+:/.test(url)) return [];
  const [file, anchor] = decodeURI(url).split('#');
  const target = file ? posix.join(posix.dirname(page), file).replace(/\/$/, '') : page;
  if (!project.paths.includes(target)) return [`${target} does not exist`];
  if (sendsToSource(page, target)) return [`${target} is a source file`];
  const isMissing =
    anchor &&
    target.endsWith('.md') &&
    ![anchorsIn, figuresIn, idsIn].some((all) => all(project.read(target)).includes(anchor));
  return isMissing ? [`${target} has no heading #${anchor}`] : [];
}

function checkCode(page: string, text: string, project: Project): string[] {
  const scripts = [...text.matchAll(/\bnpm run\s+(?:-[\w-]+\s+)*(\w[\w:-]*)/g)].map(([, name = '']) => name);
  const paths = text.match(/(?<![\w/.-])(?:src|e2e|scripts)\/[\w./*{},…-]*[\w*}…]/g) ?? [];
  return [
    ...scripts.filter((name) => !project.scripts.includes(name)).map((name) => `there is no script ${name}`),
    ...paths.flatMap((path) => {
      if (!exists(path, project.paths)) return [`${path} does not exist`];
      return sendsToSource(page, path) ? [`${path} is a source file`] : [];
    }),
  ];
}

/** The targets of a link or a picture, also of those in HTML. */
function urlsOf(node: Nodes): string[] {
  if (node.type === 'html') return node.value.match(/(?<= (?:href|src)=")[^"]+/g) ?? [];
  return 'url' in node ? [node.url] : [];
}

const problemsIn = (page: string, project: Project, check: (node: Nodes) => string[]): string[] =>
  nodesIn(project.read(page)).flatMap((node) =>
    check(node).map((problem) => `${page}:${node.position?.start.line}: ${problem}`),
  );

/** With a query, index.html is the playground of the published site. manual.test.ts checks the query. */
const PLAYGROUND = /^(?:\.\.\/)+index\.html\?/;

/** Returns one line for each problem, such as `PAGE:LINE: TARGET does not exist`. */
export const brokenReferences = (page: string, project: Project): string[] =>
  problemsIn(page, project, (node) => [
    ...urlsOf(node).flatMap((url) => (PLAYGROUND.test(url) ? [] : checkLink(page, url, project))),
    ...(node.type === 'code' || node.type === 'inlineCode' ? checkCode(page, node.value, project) : []),
  ]);

/** The same for links and pictures alone, where the page is read as a file and no site is around it. */
export const deadLinks = (page: string, project: Project): string[] =>
  problemsIn(page, project, (node) => urlsOf(node).flatMap((url) => checkLink(page, url, project)));

/** The same for the pages of the manual that a source file names, such as `docs/install.md#from-git`. */
export const brokenMentions = (file: string, project: Project): string[] =>
  (project.read(file).match(/\bdocs\/[\w/-]+\.md(?:#[\w-]+)?/g) ?? [])
    .flatMap((url) => checkLink('README.md', url, project))
    .map((problem) => `${file}: ${problem}`);
