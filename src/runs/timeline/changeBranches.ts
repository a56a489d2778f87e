// Changes the tree of branches: acting, undo, redo, restart and renaming. Boundary: values only; nothing here runs anything.
import type { Action, TimedAction } from '../../engine/record.ts';
import { rootOf, branchOf, currentOf, print, common, MAX_BRANCH_NAME_LENGTH } from './branches.ts';
import type { Branch, Branches, PrintedRedoPoint, PrintedBranches } from './branches.ts';

const changed = (branches: Branches, change: Partial<Branch>): readonly Branch[] =>
  branches.all.map((branch) => (branch.id === branches.current ? { ...branch, ...change } : branch));

/** Returns the redo stack in its saved form. Each point refers to the branch with which it shares most. */
export const printRedoStack = ({ all, redo: points }: Branches): readonly PrintedRedoPoint[] =>
  points.map(({ actions, ...point }) => {
    const counts = all.map((branch) => common(branch.actions, actions));
    const shared = Math.max(...counts);
    return { ...point, parent: all[counts.indexOf(shared)]?.id ?? null, shared, own: actions.slice(shared) };
  });

/** Returns the tree of a run that was opened with `script`, and in which the user's presses led to `actions`. */
export function branchesFrom(
  script: readonly TimedAction[],
  actions: readonly TimedAction[],
): PrintedBranches {
  const given = script.length;
  const shared = script.findIndex((timed, index) => JSON.stringify(timed) !== JSON.stringify(actions[index]));
  if (shared < 0) return { all: print(rootOf(actions)), current: 1, given };
  const forkedAt = Math.min(script[shared]?.at ?? Infinity, actions[shared]?.at ?? Infinity);
  const fork = { id: 2, parent: 1, name: '', shared, forkedAt, own: actions.slice(shared) };
  return { all: [...print(rootOf(script)), fork], current: 2, given };
}

/**
 * Returns the tree with `actions` as the current branch's whole list, after an action was appended. It clears
 * the redo stack.
 */
export const grow = (branches: Branches, actions: readonly TimedAction[]): Branches => ({
  ...branches,
  all: changed(branches, { actions, undone: false }),
  redo: [],
});

/** Returns the actions that came from the preset or link, and not from the user. */
const givenOf = ({ all, given }: Branches): readonly TimedAction[] => all[0]?.actions.slice(0, given) ?? [];

const isUntouched = (branches: Branches, { actions }: Pick<Branch, 'actions'>): boolean =>
  actions.length === branches.given && common(actions, givenOf(branches)) === branches.given;

/**
 * Starts a new branch for an action in the past, and keeps the old future. A branch that an undo created, or
 * that has only the world's own actions, is continued instead.
 */
export function fork(branches: Branches, actions: readonly TimedAction[], forkedAt: number): Branches {
  const from = currentOf(branches);
  const shared = common(from.actions, actions);
  if (from.undone) return grow({ ...branches, all: withActions(branches, actions, forkedAt) }, actions);
  if (isUntouched(branches, from) && shared === branches.given) return grow(branches, actions);
  return { ...withNew(branches, { shared, forkedAt, actions, undone: false }), redo: [] };
}

function withNew(
  branches: Branches,
  branch: Pick<Branch, 'shared' | 'forkedAt' | 'actions' | 'undone'>,
): Branches {
  const id = Math.max(...branches.all.map((each) => each.id)) + 1;
  const added = { ...branch, id, parent: branches.current, name: '' };
  return { ...branches, all: [...branches.all, added], current: id };
}

/**
 * Whether the current branch's actions from `index` on may be changed, because no other branch shares them.
 * It is never true of the first branch.
 */
export function isOwnFrom(branches: Branches, index: number): boolean {
  const { id, parent, shared } = currentOf(branches);
  const isShared = branches.all.some((other) => other.parent === id && other.shared > index);
  return parent !== null && shared <= index && !isShared;
}

/** Replaces the actions of the current branch, which an undo has created. Returns all branches. */
function withActions(branches: Branches, actions: readonly TimedAction[], forkedAt: number): Branches['all'] {
  const parent = branchOf(branches, currentOf(branches).parent ?? 0);
  return changed(branches, { actions, shared: common(parent?.actions ?? [], actions), forkedAt });
}

/**
 * Goes to a branch without the last action that was carried out, or returns null if there is none. `kept` are
 * the later actions that stay.
 */
export function undo(
  branches: Branches,
  applied: number,
  at: number,
  kept: readonly TimedAction[],
): Branches | null {
  const from = currentOf(branches);
  const last = from.actions[applied - 1];
  if (!last) return null;
  const redo = [...branches.redo, { branch: from.id, actions: from.actions, at }];
  const shared = applied - 1;
  const actions = [...from.actions.slice(0, shared), ...kept];
  if (from.undone) return { ...branches, all: withActions(branches, actions, last.at), redo };
  return { ...withNew(branches, { shared, forkedAt: last.at, actions, undone: true }), redo };
}

/**
 * Switches to a branch with only the actions that the run was opened with. The user's actions stay on their
 * branch.
 */
export function restart(branches: Branches, at: number): Branches {
  const from = currentOf(branches);
  if (isUntouched(branches, from)) return branches;
  const redo = from.undone ? [] : [{ branch: from.id, actions: from.actions, at }];
  const untouched = branches.all.find((branch) => isUntouched(branches, branch));
  const actions = givenOf(branches);
  const opened = switchTo(branches, untouched?.id ?? branches.all[0]?.id ?? 1);
  if (untouched) return { ...opened, redo };
  const forkedAt = currentOf(opened).actions[branches.given]?.at ?? 0;
  return { ...withNew(opened, { shared: branches.given, forkedAt, actions, undone: true }), redo };
}

/** Goes back to before the last undo; null when there was none. */
export function redo(branches: Branches): Branches | null {
  const before = branches.redo.at(-1);
  if (!before) return null;
  const rest = branches.redo.slice(0, -1);
  if (before.branch !== branches.current) return { ...switchTo(branches, before.branch), redo: rest };
  const { actions } = before;
  const forkedAt = firstOther(rest.at(-1)?.actions ?? [], actions)?.at ?? currentOf(branches).forkedAt;
  return { ...branches, all: withActions(branches, actions, forkedAt), redo: rest };
}

const firstOther = (actions: readonly TimedAction[], than: readonly TimedAction[]): TimedAction | null =>
  actions[common(actions, than)] ?? null;

const savesSettings = (action: Action): boolean =>
  action.type === 'command' && action.argv.join(' ') === 'CONFIG REWRITE';

const promotes = ({ action }: TimedAction): boolean =>
  action.type === 'command' &&
  /^(?:FAILOVER TO|SENTINEL FAILOVER|REPLICAOF NO ONE)/.test(action.argv.join(' '));

/** Whether the action at `index` belongs to the same press as the one before it. */
export function continuesPress(
  actions: readonly TimedAction[],
  index: number,
  starts: WeakSet<Action>,
  resumes?: WeakSet<Action>,
): boolean {
  const [before, timed] = [actions[index - 1], actions[index]];
  if (!before || !timed) return false;
  return resumes?.has(timed.action) === true || (timed.at === before.at && !starts.has(timed.action));
}

/**
 * Returns the action that names the press which ends at `index`, for Undo and Redo. That is its promotion, or else
 * its last action, unless that only saves the setting before it. For `starts` and `resumes`, see `BranchingState`.
 */
export function actionNamingPress(
  actions: readonly TimedAction[],
  index: number,
  starts: WeakSet<Action>,
  resumes?: WeakSet<Action>,
): TimedAction | null {
  const last = actions[index];
  if (!last) return null;
  let first = index;
  while (continuesPress(actions, first, starts, resumes)) first--;
  const press = actions.slice(first, index + 1);
  return press.find(promotes) ?? (savesSettings(last.action) ? press.at(-2) : undefined) ?? last;
}

/** Returns the action that names the press which redoing brings back. */
export function redoneOf(
  branches: Branches,
  starts: WeakSet<Action>,
  resumes?: WeakSet<Action>,
): TimedAction | null {
  const actions = branches.redo.at(-1)?.actions ?? [];
  let last = common(actions, currentOf(branches).actions);
  while (continuesPress(actions, last + 1, starts, resumes)) last++;
  return actionNamingPress(actions, last, starts, resumes);
}

export function switchTo(branches: Branches, id: number): Branches {
  if (!branchOf(branches, id) || id === branches.current) return branches;
  const { id: left, undone } = currentOf(branches);
  const all = undone ? branches.all.filter((branch) => branch.id !== left) : branches.all;
  return { ...branches, all, current: id, redo: [] };
}

/**
 * Returns the tree with a branch renamed. A branch that an undo created is no longer dropped once it has a
 * name.
 */
export const rename = (branches: Branches, id: number, name: string): Branches => ({
  ...branches,
  all: branches.all.map((branch) =>
    branch.id === id
      ? {
          ...branch,
          name: name.trim().slice(0, MAX_BRANCH_NAME_LENGTH),
          undone: branch.undone && name.trim() === '',
        }
      : branch,
  ),
});
