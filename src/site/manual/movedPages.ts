// The addresses of the manual that have moved. Links to them exist outside the site, so they keep working.
// Boundary: page.ts writes the links, and browser/moved.ts follows them.
import { group } from 'd3';

/**
 * The new address for each old one, both relative to docs/. An address without an anchor is a page that is gone:
 * its anchors are kept, unless they have a row of their own. One with an anchor is a section of any page.
 */
export type MovedPages = Readonly<Record<string, string>>;

export const movedPages: MovedPages = {
  'application.md#compared-with-real-servers': 'reference/counters.md#compared-with-real-servers',
  'load.md#read-the-picture': 'load.md#overload-a-server',
  'audit.md': 'your-cluster.md#audit-in-a-pipeline',
  'clients.md#test-a-client': 'clients.md#test-your-client',
  'clients.md#libraries-that-were-tried': 'reference/javascript.md#libraries-that-were-tried',
  'clients.md#beside-real-servers': 'reference/javascript.md#beside-real-servers',
  'editor.md#while-you-type': 'editor.md#use-the-editor',
  'engine.md': 'reference/javascript.md#create',
  'engine.md#step-the-engine': 'reference/javascript.md#create',
  'figures.md': 'editor.md#pictures-from-the-command-line',
  'figures.md#a-still-or-a-sequence-diagram': 'editor.md#pictures-from-the-command-line',
  'figures.md#link-it-to-the-run': 'editor.md#pictures-from-the-command-line',
  'figures.md#good-to-know': 'editor.md#what-a-figure-cannot-show',
  'ko/editor.md#입력-도움': 'ko/editor.md#편집기-사용하기',
  'logs.md': 'your-cluster.md#read-your-logs',
  'logs.md#in-a-shell': 'your-cluster.md#read-your-logs',
  'logs.md#what-it-reads': 'reference/audit.md#logs',
  'logs.md#what-it-does-not-know': 'your-cluster.md#read-your-logs',
  'watch.md': 'clients.md#watch-your-program',
  'watch.md#what-you-see': 'clients.md#watch-your-program',
  'watch.md#look-back': 'clients.md#watch-your-program',
  'watch.md#share-a-copy': 'clients.md#watch-your-program',
  'your-cluster.md#what-if': 'your-cluster.md#check-your-cluster',
  'your-cluster.md#the-losses': 'your-cluster.md#read-the-verdict',
};

export interface Move {
  /** The old anchor, or '' for the whole page. */
  readonly anchor: string;
  /** The new Markdown file in the repository. */
  readonly source: string;
  /** The new anchor with its #, or ''. */
  readonly hash: string;
}

/** Groups the table by the old Markdown file. */
export function movesByPage(table: MovedPages): ReadonlyMap<string, readonly Move[]> {
  const moves = Object.entries(table).map(([from, to]) => {
    const [oldPage, anchor = ''] = from.split('#');
    const [newPage, newAnchor] = to.split('#');
    return {
      from: `docs/${oldPage}`,
      anchor,
      source: `docs/${newPage}`,
      hash: newAnchor ? `#${newAnchor}` : '',
    };
  });
  return group(moves, ({ from }) => from);
}
