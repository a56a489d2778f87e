// A player on a tree of branches: acting in the past keeps the old future, and every branch can be played again to the bit.
// Boundary: decides which run is played; the worker decides how fast, and what is drawn.
import type { Refusal } from '../../engine/actions/refusals.ts';
import type { Action, TimedAction } from '../../engine/record.ts';
import { currentOf, rootOf } from './branches.ts';
import {
  continuesPress,
  fork,
  grow,
  isOwnFrom,
  redo,
  rename,
  restart,
  switchTo,
  undo,
} from './changeBranches.ts';
import type { Branches, PrintedBranches } from './branches.ts';
import { continuesDrag } from './drags.ts';
import { logUpTo } from './notes.ts';
import type { NoteLog } from './notes.ts';
import { act, goTo, isInPast, placeFor } from './player.ts';
import type { Player } from './player.ts';

export interface BranchingState {
  branches: Branches;
  /**
   * The note log of each branch that is not being played, by branch id, with the latest instant (µs) that it
   * has reached.
   */
  readonly left: Map<number, { readonly log: NoteLog; readonly end: number }>;
  /**
   * The actions with which the user began a press or a typed line. One press may take several actions in one
   * instant, and in a paused run so may several presses. A link or a file does not tell them apart.
   */
  readonly pressStarts: WeakSet<Action>;
  /** The actions with which a press went on at a later instant, after waiting for its earlier steps. */
  readonly pressResumes: WeakSet<Action>;
  /** The instant (µs) that a branch had reached when the run was saved, by its id, until it is played again. */
  readonly savedEnds: Map<number, number>;
}

/**
 * The memory budget for the note logs of branches that are not being played. Replaying a branch recreates a
 * dropped log.
 */
const LEFT_BYTES = 16 * 1024 * 1024;

const markedActions = (saved: PrintedBranches | undefined, mark: 'pressStarts' | 'pressResumes') =>
  new WeakSet(
    saved?.all.flatMap((branch) => (branch[mark] ?? []).flatMap((i) => branch.own[i]?.action ?? [])),
  );

/** Creates the state for a tree. If the tree was revived, `saved` is its saved form. */
export const createBranching = (branches: Branches, saved?: PrintedBranches): BranchingState => ({
  branches,
  left: new Map(),
  pressStarts: markedActions(saved, 'pressStarts'),
  pressResumes: markedActions(saved, 'pressResumes'),
  savedEnds: new Map(Object.entries(saved?.ends ?? {}).map(([id, end]) => [Number(id), end])),
});

/** Whether an action that is still to come stays when `action` is done or undone before it. */
export type OutlastTest = (later: TimedAction, action: Action) => boolean;

/**
 * Returns the future actions that stay after `action`. They are copies, because a checkpoint is identified by
 * the object of its last action.
 */
const keptAfter = ({ actions, applied }: Player, action: Action, outlasts?: OutlastTest): TimedAction[] =>
  actions.slice(applied).flatMap((later) => (outlasts?.(later, action) ? { ...later } : []));

/** Carries out an action at once. In the past, that starts a branch. */
export function actOn(
  player: Player,
  branching: BranchingState,
  action: Action,
  outlasts?: OutlastTest,
): Refusal {
  const { log, end, simulation, actions, applied } = player;
  const { branches } = branching;
  const kept = keptAfter(player, action, outlasts);
  const dropsNothing = simulation.now >= end && applied + kept.length === actions.length;
  const inPast = isInPast(player) && !(dropsNothing && isOwnFrom(branches, applied));
  const before = inPast && { log: { ...log, notes: [...log.notes] }, end };
  const refusal = act(player, action);
  if (refusal) return refusal;
  if (kept.length > 0) player.actions = [...player.actions, ...kept];
  if (!before) {
    branching.branches = grow(branches, player.actions);
    return null;
  }
  branching.branches = fork(branches, player.actions, simulation.now);
  if (branching.branches.current !== branches.current) leave(branching, branches.current, before);
  return null;
}

/**
 * Undoes the last action, or a whole drag or press. Returns the instant to run on to, or null if there is
 * nothing to undo.
 */
export function undoOn(player: Player, branching: BranchingState, outlasts?: OutlastTest): number | null {
  const { actions, simulation } = player;
  const { all, given } = branching.branches;
  const isGiven = (index: number): boolean => index < given && all[0]?.actions[index] === actions[index];
  function continuesEarlier(index: number): boolean {
    const before = actions[index - 1];
    const timed = actions[index];
    if (!before || !timed || isGiven(index - 1) !== isGiven(index)) return false;
    const isSamePress = continuesPress(actions, index, branching.pressStarts, branching.pressResumes);
    return isSamePress || (!isGiven(index) && continuesDrag(before, timed));
  }
  let { applied } = player;
  while (continuesEarlier(applied - 1)) applied--;
  const last = actions[applied - 1];
  if (!last) return null;
  const { at, action } = last;
  const branches = undo(branching.branches, applied, simulation.now, keptAfter(player, action, outlasts));
  if (!branches) return null;
  settle(player, branching, branches, at);
  player.end = at;
  return at;
}

export function redoOn(player: Player, branching: BranchingState): number | null {
  const before = branching.branches.redo.at(-1);
  const branches = redo(branching.branches);
  if (!before || !branches) return null;
  settle(player, branching, branches, before.at);
  return before.at;
}

/**
 * Restarts the run with only the actions that it was opened with, and returns `at`, the instant to run on to.
 * The branch that was left is kept.
 */
export function restartOn(player: Player, branching: BranchingState, at: number): number {
  const branches = restart(branching.branches, player.simulation.now);
  if (branches !== branching.branches) settle(player, branching, branches, at);
  return at;
}

/**
 * Replaces all branches by another timeline of the same world, and returns `at`, the instant to run on to.
 */
export function replaceTimelineOn(
  player: Player,
  branching: BranchingState,
  timeline: readonly TimedAction[],
  at: number,
): number {
  // Checkpoints are known by their action objects, so those that both have in common must stay the same.
  const isSame = (action: TimedAction, i: number): boolean =>
    JSON.stringify(action) === JSON.stringify(player.actions[i]);
  const parting = timeline.findIndex((action, i) => !isSame(action, i));
  const shared = parting < 0 ? timeline.length : parting;
  branching.left.clear();
  branching.savedEnds.clear();
  settle(player, branching, rootOf([...player.actions.slice(0, shared), ...timeline.slice(shared)]), at);
  return at;
}

/**
 * Switches to the branch `id`, and returns the present instant, to run on to. Returns null if there is no
 * such other branch.
 */
export function switchOn(player: Player, branching: BranchingState, id: number): number | null {
  const branches = switchTo(branching.branches, id);
  if (branches === branching.branches) return null;
  const { now } = player.simulation;
  settle(player, branching, branches, now);
  return now;
}

export function renameOn(branching: BranchingState, id: number, name: string): void {
  branching.branches = rename(branching.branches, id, name);
}

/** Plays the tree's current branch from a checkpoint before an instant. */
function settle(player: Player, branching: BranchingState, branches: Branches, at: number): void {
  const { actions, log } = player;
  const from = branching.branches.current;
  const target = currentOf(branches);
  const known = target.id === from ? undefined : branching.left.get(target.id);
  // Without notes of the new branch, those that it shares with the old one must do: the checkpoint has to lie on both.
  const ways = known ? [target.actions] : [target.actions, actions];
  const place = placeFor(player, at, ...ways);
  if (!place) return;
  if (target.id !== from) leave(branching, from, { log: { ...log }, end: player.end });
  branching.left.delete(target.id);
  Object.assign(log, known ? known.log : logUpTo(log, Math.min(place.notes, log.last)));
  player.actions = target.actions;
  player.end = Math.max(known?.end ?? 0, place.at);
  branching.branches = branches;
  for (const id of branching.left.keys())
    if (!branches.all.some((branch) => branch.id === id)) branching.left.delete(id);
  goTo(player, place);
}

function leave(
  { left }: BranchingState,
  id: number,
  known: { readonly log: NoteLog; readonly end: number },
): void {
  left.delete(id);
  left.set(id, known);
  let bytes = [...left.values()].reduce((sum, { log }) => sum + log.bytes, 0);
  for (const [oldest, { log }] of left) {
    if (bytes <= LEFT_BYTES) return;
    left.delete(oldest);
    bytes -= log.bytes;
  }
}
