// Autosaves this tab's run: when the page or the run is left, and once a second after the user's first action.
// When another run replaces one with actions, the page offers to reopen it until the user's next action. A new
// tab is offered the run in which the user acted last.
// Boundary: store/saving/tabRuns.ts holds the runs.
import { create } from 'zustand';
import { countActions } from '../../../runs/timeline/branches.ts';
import { controls, lazyImport, useStore } from '../../store/index.ts';
import type { Opening, State } from '../../store/index.ts';
import { auditHistoryEntries } from '../../store/saving/auditHistory.ts';
import { captureRun, hasActedIn, runIdOf } from '../../store/saving/reloadState.ts';
import type { SavedRun } from '../../store/saving/reloadState.ts';
import { reopenRun } from '../../store/saving/reopenRun.ts';
import { discardLatestRun, discardTabRun, saveLeftRunId } from '../../store/saving/runStorage.ts';
import { discardRun, keepRun, tabRuns } from '../../store/saving/tabRuns.ts';
import { loadServedRun } from '../../ui/run/pageUrl.ts';

const SAVE_INTERVAL_MS = 1000;

interface AutosaveState {
  /** The saved run that the page currently offers to reopen, if any. */
  readonly offered: SavedRun | null;
  /**
   * Set while a banner leads back to the run of `hashslot serve`. `before` is the value of `offered` when the
   * user left the served run. A served run is not saved: store/runs/served.ts holds it.
   */
  readonly served: { readonly before: SavedRun | null } | null;
  /** The state of the notice that the browser refuses to store runs. It appears once in a visit. */
  readonly notice: 'none' | 'shown' | 'closed';
}

export const useAutosave = create<AutosaveState>()(() => ({ offered: null, served: null, notice: 'none' }));

export const offeredRun = (): SavedRun | null => useAutosave.getState().offered;
const offer = (offered: SavedRun | null): void => useAutosave.setState({ offered });

function offerServed({ opened }: State, before: State): void {
  if (opened?.world.served) useAutosave.setState({ served: null });
  else if (before.opened?.world.served) useAutosave.setState({ served: { before: offeredRun() } });
}

export async function reopenServedRun(): Promise<void> {
  const opening = await loadServedRun();
  if (opening) controls.openNewRun(opening);
}

/**
 * Updates the offer for a run that has just been opened. A world that is opened afresh is offered the run
 * that the user left in that world, and no run is offered itself.
 */
function offerRunFor(opening: Opening): void {
  const id = runIdOf(opening);
  const others = [...tabRuns.values()].filter((run) => run.id !== id && hasActedIn(run));
  const config = JSON.stringify(controls.validateOpening(opening));
  const own = others.findLast((run) => run.seed === opening.seed && JSON.stringify(run.config) === config);
  if (own && !opening.branches) offer(own);
  else if (offeredRun()?.id === id) offer(others.at(-1) ?? null);
}

export function reopenOfferedRun(run: SavedRun): void {
  const { speed, director } = useStore.getState();
  reopenRun({ ...run, view: { ...run.view, playing: false, speed, director } });
}

export async function discardOfferedRun(): Promise<void> {
  const run = offeredRun();
  if (!run) return;
  discardRun(run);
  offer(null);
  const present = captureRun();
  if (!present || !hasActedIn(present)) discardTabRun(); // else the present run is saved there
  const { readSavedRun } = await lazyImport(() => import('../../store/saving/savedRuns.ts'));
  discardLatestRun((text) => {
    const latest = readSavedRun(text);
    return latest?.id === run.id && latest.actedAt === run.actedAt;
  });
}

/**
 * Whether the user added an action between two states of the store. The actions with which the run was opened
 * also appear as a change of the store, and do not count.
 */
function hasNewUserAction({ branches, opened }: State, before: State): boolean {
  const atFirst = opened?.world.branches ? countActions(opened.world.branches.all) : branches.given;
  return countActions(branches.all) > Math.max(atFirst, countActions(before.branches.all));
}

/**
 * Whether a run in which the user has not acted is saved for its instant. That is needless if its URL shows the
 * same: for a lesson, an audit, a link that has not been played, or a scenario that plays without any action.
 * The URL of another world lacks its passwords.
 */
function hasInstantToKeep({ id, at, given, beside, view, preset }: SavedRun): boolean {
  const { opened, shared } = useStore.getState();
  if (!opened || opened.world.lesson || auditHistoryEntries.has(opened.world.timeline)) return false;
  if (tabRuns.has(id)) return true;
  if (shared?.from === 'link' && at === opened.world.from && !view.title) return false;
  return given > 0 || beside !== undefined || !view.playing || !preset;
}

/** Saves the open run if it is worth it. Returns it if the user has acted in it. */
function save({ isLeaving }: { readonly isLeaving: boolean }): SavedRun | null {
  const run = captureRun();
  if (!run || run.isLessonStep) return null; // a step's address begins its task again
  const isUsers = hasActedIn(run);
  if (!isUsers && !(isLeaving && hasInstantToKeep(run))) return null;
  if (!keepRun(run) && run.actedAt && useAutosave.getState().notice === 'none')
    useAutosave.setState({ notice: 'shown' });
  return isUsers ? run : null;
}

/** Removes the pending presses from a run's saved copy. One of them may have made the engine throw. */
function dropPending(opening: Opening): void {
  const run = tabRuns.get(runIdOf(opening));
  if (run?.pending?.length) keepRun({ ...run, pending: [] });
}

function onStoreChange(state: State, before: State): void {
  const { opened, branches, problem, run } = state;
  if (opened !== before.opened) offerServed(state, before);
  if (!opened) return;
  if (opened.world !== before.opened?.world && !run) offerRunFor(opened.world);
  if (branches !== before.branches && hasNewUserAction(state, before)) offer(null);
  if (problem !== before.problem && problem?.kind === 'panic') dropPending(opened.world);
}

/**
 * Starts autosaving the run, and offers to reopen `stored`, the run of an earlier page, unless that is the open
 * one. Returns a function that stops saving.
 */
export function startAutosave(stored: SavedRun | null): () => void {
  const world = useStore.getState().opened?.world;
  offer(world && runIdOf(world) === stored?.id ? null : stored);
  const timer = setInterval(() => save({ isLeaving: false }), SAVE_INTERVAL_MS);
  const onLeave = ({ type }: Event) => {
    save({ isLeaving: true });
    const { opened } = useStore.getState();
    if (type === 'pagehide' && opened) saveLeftRunId(runIdOf(opened.world));
  };
  // A browser may discard a hidden tab without another event.
  const leavingEvents = ['visibilitychange', 'pagehide'];
  for (const type of leavingEvents) addEventListener(type, onLeave);
  const stopOffering = controls.beforeRunCloses(() => {
    const left = save({ isLeaving: true });
    if (left) offer(left);
  });
  const unsubscribe = useStore.subscribe(onStoreChange);
  return () => {
    clearInterval(timer);
    for (const type of leavingEvents) removeEventListener(type, onLeave);
    stopOffering();
    unsubscribe();
  };
}
