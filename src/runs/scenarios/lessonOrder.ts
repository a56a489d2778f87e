// The lessons of the page in their groups, in the order in which they build on each other. Each is a file of that name in every language.
export const lessonGroups = [
  { group: 'start', names: ['tour'] },
  { group: 'basics', names: ['alone', 'replica', 'sentinels', 'scaling', 'slots', 'moved', 'failover'] },
  {
    group: 'faults',
    names: ['cache', 'orders', 'lost', 'catching-up', 'majority', 'partition', 'lock', 'shop'],
  },
  { group: 'operating', names: ['build', 'growing', 'spare', 'gossip', 'upgrade', 'night'] },
  {
    group: 'puzzles',
    names: [
      'puzzle-stop',
      'puzzle-lose',
      'puzzle-hot',
      'puzzle-rush',
      'puzzle-depose',
      'puzzle-wipe',
      'puzzle-hurry',
      'puzzle-split',
      'puzzle-quorum',
      'puzzle-copies',
    ],
  },
  { group: 'cases', names: ['case-night', 'case-change', 'case-outage'] },
] as const;

/** The lesson whose steps are levels on the design board. */
export const SHOP = 'shop';

export type LessonGroup = (typeof lessonGroups)[number]['group'];

export const lessonNames: readonly string[] = lessonGroups.flatMap(({ names }) => names);

export const puzzleNames: readonly string[] = lessonGroups.flatMap(({ group, names }) =>
  group === 'puzzles' ? names : [],
);

/** Sorts entries into the lesson groups by their names, and leaves out the empty groups. */
export const grouped = <T extends { readonly name: string }>(entries: readonly T[]) =>
  lessonGroups
    .map(({ group, names }) => ({
      group,
      entries: entries.filter(({ name }) => names.some((one: string) => one === name)),
    }))
    .filter((each) => each.entries.length > 0);
