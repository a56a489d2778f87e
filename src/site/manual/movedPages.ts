// The addresses of the manual that have moved. Links to them exist outside the site, so they keep working.
// Boundary: page.ts writes the links, and browser/moved.ts follows them.

/**
 * The new address for each old one, both relative to docs/. `old.md` is a page that is gone: its anchors are
 * kept, unless they have a row of their own. `page.md#anchor` is a section of any page.
 */
export type MovedPages = Readonly<Record<string, string>>;

export const movedPages: MovedPages = {
  'application.md#compared-with-real-servers': 'reference/counters.md#compared-with-real-servers',
  'load.md#read-the-picture': 'load.md#overload-a-server',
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
  return Map.groupBy(moves, ({ from }) => from);
}
