// Autosaves this tab's run, once a second and when the page is left, in the format of a shared run. Reload
// and Back restore it. When another run replaces it, the page offers to reopen it until the user's next
// action. A new tab is offered the run in which the user acted last.
// Boundary: a run is saved only after the user's first action; store/runStorage.ts does the storing.
import { isConfigError } from '../../../engine/config';
import { authoredIn } from '../../../runs/share/authored';
import { printKept } from '../../../runs/share/printRun';
import type { KeptRun } from '../../../runs/share/kept';
import { presetNamed } from '../../../runs/share/presets';
import { RULES, isSameRun } from '../../../runs/share/rules';
import { beside, controls, frames, defaultPanelOf, lazyImport, useStore } from '../../store';
import type { Opening, State } from '../../store';
import { toSavedRun } from '../../store/reloadState';
import { hasRunLoaded } from '../../store/opening';
import { loadServedRun } from '../../ui/pageUrl';
import { hasActed } from './hasActed';
import { createStore } from 'zustand';
import {
  saveRunAddress,
  discardLatestRun,
  discardTabRun,
  saveRunText,
  savePlaybackText,
} from '../../store/runStorage';

const SAVE_INTERVAL_MS = 1000;
const MAX_LEFT_RUNS = 8;

/** The saved run that the page currently offers to reopen, if any. */
export const offeredRun = createStore<KeptRun | null>(() => null);

/** The state of the notice that the browser refuses to store runs. It appears once in a visit. */
export const storageNotice = createStore<'none' | 'shown' | 'closed'>(() => 'none');

/**
 * The store for the banner that leads back to the run of `hashslot serve`; null while there is none. `before`
 * is the value of `offeredRun` when the user left the served run. A served run is not saved: store/served.ts
 * holds it.
 */
export const servedOffer = createStore<{ readonly before: KeptRun | null } | null>(() => null);

function offerServed({ opened }: State, before: State): void {
  if (opened?.world.served) servedOffer.setState(null, true);
  else if (before.opened?.world.served) servedOffer.setState({ before: offeredRun.getState() }, true);
}

export async function reopenServedRun(): Promise<void> {
  const opening = await loadServedRun();
  if (opening) controls.openNewRun(opening);
}

/** The runs that the user left during this visit, latest first, one for each config and seed. */
const leftRuns = { runs: [] as readonly KeptRun[] };

type World = Pick<KeptRun, 'config' | 'seed'>;

const isSameWorld = (a: World, b: World): boolean =>
  a.seed === b.seed && JSON.stringify(a.config) === JSON.stringify(b.config);

function remember(run: KeptRun): void {
  leftRuns.runs = [run, ...leftRuns.runs.filter((other) => !isSameWorld(other, run))].slice(0, MAX_LEFT_RUNS);
  offeredRun.setState(run, true);
}

function forget(run: KeptRun | null): void {
  leftRuns.runs = leftRuns.runs.filter((other) => other !== run);
  offeredRun.setState(null, true);
}

/**
 * When a world is opened afresh, sets `offeredRun` to the run that the user left in that world, if any,
 * rather than the run that was left last.
 */
function offerOwnRun({ run, opened }: State): void {
  const own = run && !opened?.world.branches && leftRuns.runs.find((other) => isSameWorld(other, run));
  if (own) offeredRun.setState(own, true);
}

export async function discardOfferedRun(): Promise<void> {
  const run = offeredRun.getState();
  forget(run);
  if (!hasActed(useStore.getState())) discardTabRun(); // else the present run is saved there
  const { readKept } = await lazyImport(() => import('../../../runs/share/kept'));
  discardLatestRun((text) => {
    const latest = readKept(text);
    return run !== null && latest !== null && latest.actedAt === run.actedAt && isSameWorld(latest, run);
  });
}

/**
 * Returns the open run in its saved form. Returns null if the user has not acted, during a lesson, or if the
 * engine threw, since the saved run would throw again.
 */
function toKeptRun(state: State): KeptRun | null {
  if (defaultPanelOf(state.opened?.world) === 'lesson') return null; // its address begins the task again
  const run = hasActed(state) ? toSavedRun(state, frames) : null;
  const isPair = state.comparing && state.compared === null;
  const other = run && isPair ? toSavedRun(beside.state.getState(), beside.frames) : null;
  return run && other ? { ...run, beside: other } : run;
}

/**
 * Returns the saved form of a run that is being replaced. If it was still replaying towards its saved
 * instant, it keeps that instant.
 */
function toLeftRun(state: State): KeptRun | null {
  const run = state.run && toKeptRun(state);
  const at = state.opened?.world.from ?? 0;
  if (!run || run.at >= at || hasRunLoaded(state.run?.number)) return run;
  const due = { at, hash: null };
  return { ...run, ...due, ...(run.beside && { beside: { ...run.beside, ...due } }) };
}

/**
 * Reopens the run that the user left in the world of `opening`, after Back or Forward. Returns false if there
 * is none.
 */
export function returnToRun(opening: Opening): boolean {
  const config = controls.validateOpening(opening);
  const run =
    !isConfigError(config) &&
    leftRuns.runs.find(
      (each) =>
        isSameWorld(each, { config, seed: opening.seed }) &&
        JSON.stringify(keptRunToOpening(each).timeline) === JSON.stringify(opening.timeline),
    );
  if (run) reopenKeptRun(run);
  return Boolean(run);
}

const countActions = ({ all }: Pick<State['branches'], 'all'>): number =>
  all.reduce((sum, { own }) => sum + own.length, 0);

/**
 * Whether the user added an action between two states of the store. The actions with which the run was opened
 * also appear as a change of the store, and do not count.
 */
function hasNewUserAction({ branches, opened }: State, before: State): boolean {
  const atFirst = opened?.world.branches ? countActions(opened.world.branches) : branches.given;
  return countActions(branches) > Math.max(atFirst, countActions(before.branches));
}

function saveRun(run: KeptRun | null): void {
  const isRefused = run !== null && !saveRunText(printKept(run));
  if (isRefused && run.actedAt && storageNotice.getState() === 'none') storageNotice.setState('shown', true);
}

/**
 * Starts autosaving the run, and offers to reopen `stored`, the run of an earlier visit. Returns a function
 * that stops saving.
 */
export function startAutosave(stored: KeptRun | null): () => void {
  // A run that is still replaying towards its saved instant must not be saved with an earlier one.
  function present(): KeptRun | null {
    const state = useStore.getState();
    const run = toKeptRun(state);
    return run && !hasRunLoaded() && run.at < (state.opened?.world.from ?? 0) ? null : run;
  }

  // A page that has restored its saved run does not offer it as well.
  const branches = useStore.getState().opened?.world.branches;
  const found = branches && hasActed({ branches }) ? null : stored;
  leftRuns.runs = found ? [found] : [];
  offeredRun.setState(found, true);
  function save(): void {
    const run = present();
    saveRun(run);
    const { playing, director, speed } = useStore.getState();
    if (run) savePlaybackText(`${playing} ${director} ${speed}`);
    // The address already holds two compared branches in full.
    if (hasRunLoaded()) saveRunAddress(run && useStore.getState().compared === null ? location.href : null);
  }
  const timer = setInterval(save, SAVE_INTERVAL_MS);
  addEventListener('pagehide', save);
  const unsubscribe = useStore.subscribe((state, before) => {
    if (state.opened !== before.opened) offerServed(state, before);
    if (state.run?.number === before.run?.number) {
      const isNews = state.branches !== before.branches && hasNewUserAction(state, before);
      if (isNews) offeredRun.setState(null, true);
      return;
    }
    const run = toLeftRun(before);
    saveRun(run);
    if (run) remember(run);
    offerOwnRun(state);
  });
  return () => {
    clearInterval(timer);
    removeEventListener('pagehide', save);
    unsubscribe();
  };
}

export const keptRunToOpening = ({
  config,
  seed,
  at,
  preset,
  current,
  given,
  branches,
  actedAt = 0,
  ...kept
}: KeptRun): Opening => ({
  ...authoredIn(kept),
  config,
  seed,
  timeline: branches[0]?.own.slice(0, given) ?? [],
  from: at,
  preset: presetNamed(preset ?? '')?.name ?? null,
  branches: { current, given, all: branches },
  actedAt,
});

export function reopenKeptRun(kept: KeptRun): void {
  forget(kept);
  offeredRun.setState(leftRuns.runs[0] ?? null, true); // the present run is offered instead, if it has actions
  const { speed, director } = useStore.getState();
  const other = kept.beside && keptRunToOpening({ ...kept.beside, at: kept.at });
  controls.openWithPlayback({ playing: false, speed, director }, keptRunToOpening(kept), other);
  warnIfHashDiffers(kept);
}

/**
 * Checks a run that was saved under another version of the simulation's rules (`RULES`). Once its replay
 * reaches the saved instant, a different hash makes the page say that the run has changed.
 */
export function warnIfHashDiffers({ rules, at, hash }: KeptRun): void {
  if (rules === RULES || hash === null) return;
  const { opened } = useStore.getState();
  const stop = frames.subscribe((frame) => {
    const { opened: now, run } = useStore.getState();
    if (now === opened && (frame.run !== run?.number || frame.at < at || frame.hash === null)) return;
    queueMicrotask(() => stop());
    if (now === opened && frame.at === at && !isSameRun(frame.hash ?? hash, hash))
      useStore.setState({ shared: { from: 'file', rules, verdict: 'other' } });
  });
}
