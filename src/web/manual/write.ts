// Writes the manual: each Markdown file in docs/ as a page, with all that it links to, and the passages for the search.
// Boundary: reads and writes no files; scripts/write.mjs does.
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
  /** Null if there is no such file. */
  read(path: string): string | null;
}

export interface Manual {
  /** Path in the site -> its text. */
  readonly files: ReadonlyMap<string, string>;
  /** Path in the site -> the file of the repository that goes there. */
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
  // The specifications are longer than the manual, and would fill the results.
  const searched = rendered.filter(({ source }) => source !== CONTENTS && !/^(?:src|e2e)\//.test(source));
  files.set(MANUAL_INDEX, JSON.stringify(searched.flatMap(passagesOf)));
  return { files, copies };
}
