// The tree of what people did. A branch is a list of actions that begins like its parent's. Acting in the past starts one,
// undoing goes to one that ends before the action, restarting to one that ends where the world was opened.
// Boundary: values only; nothing here runs anything.
import type { Action, TimedAction } from '../../engine/record.ts';

export interface Branch {
  /** The branch's number, from 1 in order of creation. */
  readonly id: number;
  readonly parent: number | null;
  /** A name that a person gave it, or empty. */
  readonly name: string;
  /** How many of its first actions the branch shares with its parent. */
  readonly shared: number;
  /** The instant (µs) at which the branch left its parent. */
  readonly forkedAt: number;
  readonly actions: readonly TimedAction[];
  /**
   * Whether an undo created the branch, and no action has followed yet. It is then dropped when another
   * branch is chosen.
   */
  readonly undone: boolean;
}

/** The branch and the instant before an undo: redo leads back there. */
interface RedoPoint {
  readonly branch: number;
  readonly actions: readonly TimedAction[];
  readonly at: number;
}

export interface Branches {
  /** All branches. The first is the one with which the run was opened. */
  readonly all: readonly Branch[];
  readonly current: number;
  /** How many of the first branch's actions came from the preset or link, and not from the user. */
  readonly given: number;
  readonly redo: readonly RedoPoint[];
}

export function rootOf(actions: readonly TimedAction[]): Branches {
  const root: Branch = { id: 1, parent: null, name: '', shared: 0, forkedAt: 0, actions, undone: false };
  return { all: [root], current: 1, given: actions.length, redo: [] };
}

export const branchOf = ({ all }: Branches, id: number): Branch | null =>
  all.find((branch) => branch.id === id) ?? null;

export const currentOf = (branches: Branches): Branch =>
  branchOf(branches, branches.current) ?? (branches.all[0] as Branch);

/** A list of actions as it is sent and saved: the first `shared` actions of the branch `parent`, then `own`. */
export interface PrintedActions extends Pick<Branch, 'parent' | 'shared'> {
  readonly own: readonly TimedAction[];
}

export interface PrintedBranch extends PrintedActions, Pick<Branch, 'id' | 'name' | 'forkedAt'> {
  readonly undone?: true;
  /** The indexes in `own` of the actions that begin another press in the instant of the action before. */
  readonly pressStarts?: readonly number[];
  /** The indexes in `own` of the actions that continue the press before them at a later instant. */
  readonly pressResumes?: readonly number[];
}

export type PrintedRedoPoint = PrintedActions & Omit<RedoPoint, 'actions'>;

/** A tree as it is sent and saved. Parents come first. */
export interface PrintedBranches extends Pick<Branches, 'current' | 'given'> {
  readonly all: readonly PrintedBranch[];
  readonly redoStack?: readonly PrintedRedoPoint[];
  /** The latest instant (µs) that a branch has reached, by its id. */
  readonly ends?: Readonly<Record<number, number>>;
}

/** Returns the branches in their saved form. `starts` and `resumes` have the actions with which a press began or went on. */
export const print = (
  { all }: Pick<Branches, 'all'>,
  starts?: WeakSet<Action>,
  resumes?: WeakSet<Action>,
): readonly PrintedBranch[] =>
  all.map(({ actions, undone, ...branch }) => {
    const own = actions.slice(branch.shared);
    const pressStarts = own.flatMap(({ at, action }, index) =>
      starts?.has(action) && at === actions[branch.shared + index - 1]?.at ? index : [],
    );
    const pressResumes = own.flatMap(({ action }, index) => (resumes?.has(action) ? index : []));
    return {
      ...branch,
      own,
      ...(undone && { undone }),
      ...(pressStarts.length > 0 && { pressStarts }),
      ...(pressResumes.length > 0 && { pressResumes }),
    };
  });

/**
 * Restores a tree of branches from its saved form. Branches share their common action objects, so `common`
 * can compare them by identity.
 */
export function revive({ all: printed, current, given, redoStack = [] }: PrintedBranches): Branches {
  const all: Branch[] = [];
  const actionsOf = ({ parent, shared, own }: PrintedActions): readonly TimedAction[] => [
    ...(all.find(({ id }) => id === parent)?.actions.slice(0, shared) ?? []),
    ...own,
  ];
  for (const branch of printed) {
    const { id, parent, name, shared, forkedAt, undone = false } = branch;
    all.push({ id, parent, name, shared, forkedAt, undone, actions: actionsOf(branch) });
  }
  const points = redoStack.map((point) => ({
    branch: point.branch,
    at: point.at,
    actions: actionsOf(point),
  }));
  return { all, current, given, redo: points };
}

/** Returns the actions that the run was opened with: those of its scenario, link or file. */
export const givenActionsOf = ({ all, given }: PrintedBranches): readonly TimedAction[] =>
  all[0]?.own.slice(0, given) ?? [];

/** Whether the user has added an action or a branch to what the run was opened with. */
export const hasUserActions = ({ all, given }: Pick<PrintedBranches, 'all' | 'given'>): boolean =>
  all.length > 1 || (all[0]?.own.length ?? 0) > given;

/** Counts the actions of all branches. One that several branches share counts once. */
export const countActions = (all: readonly PrintedActions[]): number =>
  all.reduce((sum, { own }) => sum + own.length, 0);

/** How many of the first actions two lists have in common. */
export function common(a: readonly TimedAction[], b: readonly TimedAction[]): number {
  let count = 0;
  while (count < a.length && a[count] === b[count]) count++;
  return count;
}

/** The instant at which two runs begin to differ. */
export function partingOf(a: readonly TimedAction[], b: readonly TimedAction[]): number {
  const shared = common(a, b);
  return Math.min(a[shared]?.at ?? Infinity, b[shared]?.at ?? Infinity);
}

export const MAX_BRANCH_NAME_LENGTH = 60;
