// Rewrites the Markdown files of the package, so that no link leads to a file that the package lacks.
// Boundary: pack.mjs and prepare.mjs call it on a copy of the checkout, never on the checkout itself.
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Link, Nodes } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';
import type { Language } from '../src/runs/languages.ts';
import { languageOfPath, resolveLink, sitePath } from '../src/site/manual/paths.ts';

export interface Manifest {
  readonly files: readonly string[];
  readonly repository?: { readonly url: string };
}

/** npm packs these, whatever `files` says. */
const ALWAYS_PACKED = ['README.md', 'LICENSE', 'package.json'];
const OPEN = '`npx hashslot open`';

interface Directions {
  /** How to reach a page of the site. `path` is empty for the playground. */
  toPage(path: string): string;
  toFile(path: string): string;
}

const directions: Readonly<Record<Language, Directions>> = {
  en: {
    toPage: (path) => ` (run ${OPEN}${path && `, and add \`${path}\` to its address`})`,
    toFile: (path) => ` (\`${path}\` in the repository)`,
  },
  ko: {
    toPage: (path) => `(${OPEN} 실행${path && ` 후 주소 뒤에 \`${path}\` 입력`})`,
    toFile: (path) => `(저장소의 \`${path}\`)`,
  },
};

const packedPaths = ({ files }: Manifest): string[] =>
  [...ALWAYS_PACKED, ...files].map((path) => path.replace(/^\//, ''));

const linksIn = (node: Nodes): Link[] =>
  node.type === 'link' ? [node] : 'children' in node ? node.children.flatMap(linksIn) : [];

/** Returns what replaces a link with this text, or null if the link works in the package. */
function replacementOf(page: string, text: string, url: string, manifest: Manifest): string | null {
  const target = resolveLink(page, url);
  if (!target || packedPaths(manifest).some((path) => `${target.source}/`.startsWith(`${path}/`)))
    return null;
  const { toPage, toFile } = directions[languageOfPath(page)];
  const onSite = sitePath(target.source);
  // The package's copy of the site has everything but the manual.
  if (onSite !== null && !onSite.startsWith('docs/'))
    return text + toPage(onSite.replace(/index\.html$/, '') + target.rest);
  const [repository] = /https:\/\/github\.com\/.+?(?=(?:\.git)?$)/.exec(manifest.repository?.url ?? '') ?? [];
  return repository
    ? `[${text}](${repository}/blob/HEAD/${target.source}${target.rest})`
    : text + toFile(target.source);
}

/** Returns a page as the package has it. A second call changes nothing, since npm prepares a git install twice. */
export function packedPage(page: string, markdown: string, manifest: Manifest): string {
  return linksIn(fromMarkdown(markdown)).reduceRight((result, { url, position, children }) => {
    const text = markdown.slice(children[0]?.position?.start.offset, children.at(-1)?.position?.end.offset);
    const replacement = replacementOf(page, text, url, manifest);
    if (replacement === null) return result;
    return result.slice(0, position?.start.offset) + replacement + result.slice(position?.end.offset);
  }, markdown);
}

/** Rewrites the pages in a folder in place. The built site in dist/ stays as it is. */
export function rewritePackedDocs(folder: string): void {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;
  const patterns = packedPaths(manifest)
    .filter((path) => !path.startsWith('dist/'))
    .map((path) => (path.endsWith('.md') ? path : `${path}/**/*.md`));
  for (const page of globSync(patterns, { cwd: folder })) {
    const file = join(folder, page);
    writeFileSync(file, packedPage(page.replaceAll('\\', '/'), readFileSync(file, 'utf8'), manifest));
  }
}
