// Generates the manual: a page for each Markdown file in docs/ and for those that it links to, and the
// manual's search index.
// Boundary: reads and writes no files. scripts/write.mjs does that.
import type { SiteConfig } from '../template/pageTemplate.ts';
import { allPaths } from '../template/pathFilter.ts';
import { MANUAL_INDEX } from '../../runs/urls/sitePaths.ts';
import { renderMarkdown } from './markdown.ts';
import type { RenderedPage } from './markdown.ts';
import { movedPages, movesByPage } from './movedPages.ts';
import { navigationGroupsOf, passagesOf } from './outline.ts';
import { manualPage, movedPage } from './page.ts';
import { CONTENTS_FILE, FIRST_PAGE, isCopiedFile, isManualPage, manualPath } from './paths.ts';

export interface Repository {
  /** The Markdown files in docs/. */
  readonly pages: readonly string[];
  /** Returns the text of a file, or null if there is no such file. */
  read(path: string): string | null;
}

export interface ManualFiles {
  /** The content of each generated file, by its path in the site. */
  readonly files: ReadonlyMap<string, string>;
  /** The repository's files to copy, by their path in the site. */
  readonly copies: ReadonlyMap<string, string>;
}

export function writeManual(
  { pages, read }: Repository,
  site: SiteConfig,
  isWanted = allPaths,
  moved = movedPages,
): ManualFiles {
  const contents = renderMarkdown(CONTENTS_FILE, read(CONTENTS_FILE) ?? '');
  const groups = navigationGroupsOf(contents);
  const sources = new Set([CONTENTS_FILE, ...pages]); // grows by what the pages link to
  const rendered: RenderedPage[] = [];
  const copies = new Map<string, string>();
  for (const source of sources) {
    if (isCopiedFile(source) && read(source) !== null) copies.set(manualPath(source), source);
    const markdown = isManualPage(source) ? read(source) : null;
    const hasFigures = isWanted(manualPath(source));
    const page =
      source === CONTENTS_FILE
        ? contents
        : markdown !== null && renderMarkdown(source, markdown, { hasFigures });
    if (!page) continue;
    rendered.push(page);
    for (const linked of page.linked) sources.add(linked);
  }
  const wanted = rendered.filter(({ source }) => isWanted(manualPath(source)));
  const moves = movesByPage(moved);
  const files = new Map(
    wanted.map((page) => [manualPath(page.source), manualPage(page, groups, site, moves.get(page.source))]),
  );
  for (const [source, itsMoves] of moves)
    if (read(source) === null && isWanted(manualPath(source)))
      files.set(manualPath(source), movedPage(source, groups, site, itsMoves));
  // The specifications are not indexed: they are longer than the manual, and would flood the results.
  const searched = rendered.filter(
    ({ source }) => ![CONTENTS_FILE, FIRST_PAGE].includes(source) && !/^(?:src|e2e)\//.test(source),
  );
  files.set(MANUAL_INDEX, JSON.stringify(searched.flatMap(passagesOf)));
  return { files, copies };
}
