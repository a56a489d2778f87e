// Generates the manual: a page for each Markdown file in docs/ and for those that it links to, and the
// manual's search index.
// Boundary: reads and writes no files. scripts/write.mjs does that.
import type { Site } from '../articles/frame';
import { allPaths } from '../articles/pathFilter';
import { MANUAL_INDEX } from '../../runs/share/sitePaths';
import { render } from './markdown';
import type { Rendered } from './markdown';
import { groupsOf, passagesOf } from './outline';
import { manualPage } from './page';
import { CONTENTS, isCopied, isPage, manualPath } from './paths';

export interface Repository {
  /** The Markdown files in docs/. */
  readonly pages: readonly string[];
  /** Returns the text of a file, or null if there is no such file. */
  read(path: string): string | null;
}

export interface Manual {
  /** The content of each generated file, by its path in the site. */
  readonly files: ReadonlyMap<string, string>;
  /** The repository's files to copy, by their path in the site. */
  readonly copies: ReadonlyMap<string, string>;
}

export function writeManual({ pages, read }: Repository, site: Site, isWanted = allPaths): Manual {
  const contents = render(CONTENTS, read(CONTENTS) ?? '');
  const groups = groupsOf(contents);
  const sources = new Set([CONTENTS, ...pages]); // grows by what the pages link to
  const rendered: Rendered[] = [];
  const copies = new Map<string, string>();
  for (const source of sources) {
    if (isCopied(source) && read(source) !== null) copies.set(manualPath(source), source);
    const markdown = isPage(source) ? read(source) : null;
    const hasFigures = isWanted(manualPath(source));
    const page =
      source === CONTENTS ? contents : markdown !== null && render(source, markdown, { hasFigures });
    if (!page) continue;
    rendered.push(page);
    for (const linked of page.linked) sources.add(linked);
  }
  const wanted = rendered.filter(({ source }) => isWanted(manualPath(source)));
  const files = new Map(wanted.map((page) => [manualPath(page.source), manualPage(page, groups, site)]));
  // The specifications are not indexed: they are longer than the manual, and would flood the results.
  const searched = rendered.filter(({ source }) => source !== CONTENTS && !/^(?:src|e2e)\//.test(source));
  files.set(MANUAL_INDEX, JSON.stringify(searched.flatMap(passagesOf)));
  return { files, copies };
}
