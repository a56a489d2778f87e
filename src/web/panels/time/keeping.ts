// Autosaves this tab's run, once a second and when the page is left, in the format of a shared run. Reload
// and Back restore it. When another run replaces it, the page offers to reopen it until the user's next
// action. A new tab is offered the run in which the user acted last.
// Boundary: a run is saved only after the user's first action; store/runStorage.ts does the storing.
import type { HandedOver } from '../../store/handOver';
import { isConfigError } from '../../../engine/config';
import { presentEntry } from '../../store/yoursEntry';
import { authoredIn } from '../../../runs/share/authored';
import { printKept, readKept } from '../../../runs/share/kept';
import type { KeptRun } from '../../../runs/share/kept';
import { presetNamed } from '../../../runs/share/presets';
import { RULES, isSameRun } from '../../../runs/share/rules';
import { beside, controls, frames, homeOf, useStore } from '../../store';
import type { Opening, State } from '../../store';
import { keptRunOf } from '../../store/handOver';
import { hasArrived } from '../../store/opening';
import { servedRun } from '../../ui/address';
import { hasActed } from './acted';
import { createStore } from 'zustand';
import {
  keepAddress,
  textShownAt,
  discardLatest,
  discardOwn,
  keepText,
  keptTexts,
  keepPlayback,
  keptPlayback,
} from '../../store/runStorage';

const EVERY_MS = 1000;
const MOST_LEFT = 8;

/** The saved run that the page currently offers to reopen, if any. */
export const offer = createStore<KeptRun | null>(() => null);

/** The state of the notice that the browser refuses to store runs. It appears once in a visit. */
export const storageNotice = createStore<'none' | 'shown' | 'closed'>(() => 'none');

/**
 * Set while the page offers to return to the run of `hashslot serve`. `before` is the saved run that was on
 * offer when it was left. A served run is not saved: store/served.ts holds it.
 */
export const servedOffer = createStore<{ readonly before: KeptRun | null } | null>(() => null);

function offerServed({ opened }: State, before: State): void {
  if (opened?.world.served) servedOffer.setState(null, true);
  else if (before.opened?.world.served) servedOffer.setState({ before: offer.getState() }, true);
}

export async function goOnServed(): Promise<void> {
  const opening = await servedRun();
  if (opening) controls.open(opening);
}

/** The runs that the user left during this visit, latest first, one for each config and seed. */
const left = { runs: [] as readonly KeptRun[] };

type World = Pick<KeptRun, 'config' | 'seed'>;

const isSameWorld = (a: World, b: World): boolean =>
  a.seed === b.seed && JSON.stringify(a.config) === JSON.stringify(b.config);

function remember(run: KeptRun): void {
  left.runs = [run, ...left.runs.filter((other) => !isSameWorld(other, run))].slice(0, MOST_LEFT);
  offer.setState(run, true);
}

function forget(run: KeptRun | null): void {
  left.runs = left.runs.filter((other) => other !== run);
  offer.setState(null, true);
}

/**
 * When a world is opened afresh, offers the run that the user left in that world, rather than the latest one.
 */
function offerOwnRun({ run, opened }: State): void {
  const own = run && !opened?.world.branches && left.runs.find((other) => isSameWorld(other, run));
  if (own) offer.setState(own, true);
}

/** Returns the first stored run that can be parsed. Damaged ones are skipped. */
function findKept(): KeptRun | null {
  for (const text of keptTexts()) {
    const kept = readKept(text);
    if (kept) return kept;
  }
  return null;
}

export function discard(): void {
  const run = offer.getState();
  forget(run);
  discardLatest((text) => {
    const latest = readKept(text);
    return run !== null && latest !== null && latest.actedAt === run.actedAt && isSameWorld(latest, run);
  });
  if (!hasActed(useStore.getState())) discardOwn(); // else the present run is saved there
}

/**
 * Returns the open run in its saved form. Returns null if the user has not acted, in a lesson, or if the
 * engine threw, since it would throw again.
 */
function runOf(state: State): KeptRun | null {
  if (homeOf(state.opened?.world) === 'lesson') return null; // its address begins the task again
  const run = hasActed(state) ? keptRunOf(state, frames) : null;
  const isPair = state.comparing && state.compared === null;
  const other = run && isPair ? keptRunOf(beside.state.getState(), beside.frames) : null;
  return run && other ? { ...run, beside: other } : run;
}

/**
 * Returns the saved form of a run that is being replaced. If it was still replaying towards its saved
 * instant, it keeps that instant.
 */
function leftRunOf(state: State): KeptRun | null {
  const run = state.run && runOf(state);
  const at = state.opened?.world.from ?? 0;
  if (!run || run.at >= at || hasArrived(state.run?.number)) return run;
  const due = { at, hash: null };
  return { ...run, ...due, ...(run.beside && { beside: { ...run.beside, ...due } }) };
}

/**
 * Returns the saved run to restore after a reload or after Back from another page, or null. A pasted cluster
 * is restored by yoursEntry.ts instead.
 */
export function runToReturnTo(): HandedOver | null {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const isReturn = visit?.type === 'reload' || visit?.type === 'back_forward';
  const first = isReturn && !presentEntry() ? readKept(textShownAt(location.href) ?? '') : null;
  if (!first) return null;
  const second = first.beside ? { ...first.beside, at: first.at } : null;
  const [playing, director, speed] = keptPlayback().split(' ');
  const playback = {
    playing: playing === 'true',
    director: director !== 'false',
    speed: Number(speed) > 0 ? Number(speed) : 1,
  };
  return { first, second, compared: null, setUp: undefined, isFree: true, ...playback };
}

/**
 * Reopens the run that the user left in the world of `opening`, after Back or Forward. Returns false if there
 * is none.
 */
export function returnToRun(opening: Opening): boolean {
  const config = controls.checked(opening);
  const run =
    !isConfigError(config) &&
    left.runs.find(
      (each) =>
        isSameWorld(each, { config, seed: opening.seed }) &&
        JSON.stringify(openingOf(each).timeline) === JSON.stringify(opening.timeline),
    );
  if (run) goOn(run);
  return Boolean(run);
}

const actionsIn = ({ all }: Pick<State['branches'], 'all'>): number =>
  all.reduce((sum, { own }) => sum + own.length, 0);

/**
 * Whether the user added an action between two states of the store. The actions with which the run was opened
 * arrive in the same way, and do not count.
 */
function isAct({ branches, opened }: State, before: State): boolean {
  const atFirst = opened?.world.branches ? actionsIn(opened.world.branches) : branches.given;
  return actionsIn(branches) > Math.max(atFirst, actionsIn(before.branches));
}

function keep(run: KeptRun | null): void {
  const isRefused = run !== null && !keepText(printKept(run));
  if (isRefused && run.actedAt && storageNotice.getState() === 'none') storageNotice.setState('shown', true);
}

/** Starts autosaving the run, and offers a stored one. Returns a function that stops saving. */
export function keepRuns(): () => void {
  // A run that is still replaying towards its saved instant must not be saved with an earlier one.
  function present(): KeptRun | null {
    const state = useStore.getState();
    const run = runOf(state);
    return run && !hasArrived() && run.at < (state.opened?.world.from ?? 0) ? null : run;
  }

  // A page that has restored its saved run does not offer it as well.
  const branches = useStore.getState().opened?.world.branches;
  const found = branches && hasActed({ branches }) ? null : findKept();
  left.runs = found ? [found] : [];
  offer.setState(found, true);
  function save(): void {
    const run = present();
    keep(run);
    const { playing, director, speed } = useStore.getState();
    if (run) keepPlayback(`${playing} ${director} ${speed}`);
    // The address already holds two compared branches in full.
    if (hasArrived()) keepAddress(run && useStore.getState().compared === null ? location.href : null);
  }
  const timer = setInterval(save, EVERY_MS);
  addEventListener('pagehide', save);
  const unsubscribe = useStore.subscribe((state, before) => {
    if (state.opened !== before.opened) offerServed(state, before);
    if (state.run?.number === before.run?.number) {
      const isNews = state.branches !== before.branches && isAct(state, before);
      if (isNews) offer.setState(null, true);
      return;
    }
    const run = leftRunOf(before);
    keep(run);
    if (run) remember(run);
    offerOwnRun(state);
  });
  return () => {
    clearInterval(timer);
    removeEventListener('pagehide', save);
    unsubscribe();
  };
}

export const openingOf = ({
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

export function goOn(kept: KeptRun): void {
  forget(kept);
  offer.setState(left.runs[0] ?? null, true); // the present run is offered instead, if it has actions
  const { speed, director } = useStore.getState();
  const other = kept.beside && openingOf({ ...kept.beside, at: kept.at });
  controls.openAt({ playing: false, speed, director }, openingOf(kept), other);
  compareHash(kept);
}

/**
 * Checks a run that was saved under older rules. Once its replay reaches the saved instant, a different hash
 * makes the page say that the run has changed.
 */
export function compareHash({ rules, at, hash }: KeptRun): void {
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
