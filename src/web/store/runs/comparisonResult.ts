// Measures the result of the comparison on the page. The future of a run is known, so each new action is
// measured at once, and its result shows when the playback has reached it.
// Boundary: measures from the moment at which it is loaded, so only lazy code may import it.
import { configAtStart } from '../../../engine/config.ts';
import type { Comparison } from '../../../runs/comparison/trial.ts';
import type { Both, ComparedRun, ComparisonResult, SeedRanges } from '../../../runs/comparison/result.ts';
import { presetNamed } from '../../../runs/scenarios/presets.ts';
import { startComparison, startOtherSeeds } from '../../../worker/page/comparison.ts';
import { session } from '../connection/session.ts';
import { usePanelSize } from '../page/drawer.ts';
import { pause, pauseAt, seek } from '../playback/time.ts';
import type { State } from '../state.ts';
import { beside, emptyRun, useLive, useStore } from '../stores.ts';
import {
  isComparing,
  pairOf,
  replayedMitigation,
  setResultCardOpen,
  updatePair,
  useOpenRuns,
} from './openRuns.ts';
import type { Measurement, OpenRuns } from './openRuns.ts';

/** The ms without a new action after which measuring begins, so that a dragged slider starts it only once. */
const DEBOUNCE_MS = 200;

const measurementOf = (runs?: OpenRuns): Partial<Measurement> => pairOf(runs)?.measurement ?? {};

const useMeasuredResult = (): ComparisonResult | null =>
  useOpenRuns((runs) => measurementOf(runs).result ?? null);

function updateMeasurement(change: Partial<Measurement>): void {
  const measurement = pairOf()?.measurement;
  if (measurement) updatePair({ measurement: { ...measurement, ...change } });
}

/** Returns a run's inputs, or null until its first frame has come. */
const comparedRunOf = ({ run, strip }: State): ComparedRun | null =>
  run && strip !== emptyRun.strip
    ? { config: configAtStart(run.config), seed: run.seed, timeline: strip.actions }
    : null;

/** Returns the instant (µs) before which actions only set the world up. */
const setUpUntilOf = ({ run }: State): number =>
  Math.max(presetNamed(run?.preset ?? '')?.from ?? 0, ...(run?.setUp ?? []).map((at) => at + 1));

/**
 * Returns the instant (µs) from which a remedy or a link tells its result. It holds until the user changes what
 * came before it.
 */
function sinceOf({ opened }: State, other: ComparedRun): number | undefined {
  const mitigation = replayedMitigation();
  const named = opened?.other?.since ?? mitigation?.since ?? mitigation?.from;
  const earlierIn = (timeline: ComparedRun['timeline'] = []) =>
    timeline.filter(({ at }) => at < (named ?? 0));
  return earlierIn(other.timeline).length === earlierIn(opened?.other?.timeline).length ? named : undefined;
}

function currentComparison(): Comparison | null {
  const state = useStore.getState();
  const [a, b] = [comparedRunOf(state), comparedRunOf(beside.state.getState())];
  if (!isComparing() || !a || !b) return null;
  const setUpUntil = setUpUntilOf(state);
  return { runs: [a, b], since: sinceOf(state, b) ?? setUpUntil, setUpUntil };
}

let measured = { key: 'null', stop: (): void => {} };

/** Whether a result's numbers stay those of the runs when they play on. */
const isFinal = ({ sides }: ComparisonResult): boolean => sides.every(({ hasRecovered }) => hasRecovered);

/** Whether the runs have a result's numbers at this instant (µs). */
const holdsAt = (result: ComparisonResult, at: number): boolean =>
  isFinal(result) ? at >= result.until : at === result.until;

/**
 * Starts measuring, and returns a function that stops it. The playback pauses at the result of a mitigation, and at
 * one whose numbers would go on growing.
 */
function measure(comparison: Comparison): () => void {
  let willPause = false;
  const pool = startComparison(comparison, (result) => {
    updateMeasurement({ result, isMeasuring: false });
    if (!result || (isFinal(result) && !replayedMitigation()) || useLive.getState().at >= result.until)
      return;
    willPause = true;
    pauseAt(result.until);
  });
  // The run on the page reports a bug of the engine when it gets there.
  pool.done.catch(() => updateMeasurement({ isMeasuring: false }));
  return () => {
    pool.stop();
    if (willPause) pauseAt(Infinity);
  };
}

function followRuns(): void {
  const comparison = currentComparison();
  const key = JSON.stringify(comparison);
  if (key === measured.key) return;
  measured.stop();
  const timer = comparison && setTimeout(() => (measured.stop = measure(comparison)), DEBOUNCE_MS);
  measured = { key, stop: () => clearTimeout(timer ?? undefined) };
  updatePair({ measurement: comparison && { comparison, result: null, ranges: null, isMeasuring: true } });
}

for (const store of [useStore, beside.state])
  store.subscribe((state, before) => {
    if (state.strip !== before.strip || state.run !== before.run) followRuns();
  });
useOpenRuns.subscribe((runs, before) => {
  if (pairOf(runs)?.kind !== pairOf(before)?.kind) followRuns();
});
followRuns();

// The card gives way to any panel that the user asks for.
useStore.subscribe(({ settings }, before) => {
  if (settings.panels !== before.settings.panels) setResultCardOpen(false);
});
usePanelSize.subscribe((size, before) => {
  if (size.isOpen && !before.isOpen) setResultCardOpen(false);
});

export const useComparedRuns = (): Both<ComparedRun> | null =>
  useOpenRuns((runs) => measurementOf(runs).comparison?.runs ?? null);

/** Returns whether the result is still being computed. */
export const useIsMeasuring = (): boolean => useOpenRuns((runs) => measurementOf(runs).isMeasuring === true);

/** Returns whether there is a result, also if the playback has not reached it. */
export const useHasComparisonResult = (): boolean => useMeasuredResult() !== null;

/** Returns the result while the runs on the screen have its numbers, and otherwise null. */
export function useComparisonResult(): ComparisonResult | null {
  const result = useMeasuredResult();
  return useLive(({ at }) => (result && holdsAt(result, at) ? result : null));
}

export function currentComparisonResult(): ComparisonResult | null {
  const { result } = measurementOf();
  return result && holdsAt(result, useLive.getState().at) ? result : null;
}

/** Returns whether the playback has left a result behind. */
export function useIsResultPast(): boolean {
  const result = useMeasuredResult();
  return useLive(({ at }) => result !== null && at > result.until);
}

/** Returns the ranges of a result under other seeds, or null until they are measured. */
export const useSeedRanges = (shown: ComparisonResult): SeedRanges | null =>
  useOpenRuns((runs) => {
    const { result, ranges = null } = measurementOf(runs);
    return result === shown ? ranges : null;
  });

/** Starts measuring a result's other seeds, unless they are done. Returns a function that stops it. */
export function measureOtherSeeds(shown: ComparisonResult): () => void {
  const { comparison, result, ranges } = measurementOf();
  if (!comparison || result !== shown || ranges) return () => {};
  const pool = startOtherSeeds(comparison, shown, (found) => updateMeasurement({ ranges: found }));
  pool.done.catch(() => undefined); // the result stands without them
  const unsubscribe = useOpenRuns.subscribe(() => measurementOf().result === shown || pool.stop());
  return () => {
    unsubscribe();
    pool.stop();
  };
}

/** Jumps to the result of the comparison that is open now, as soon as it is known, and pauses there. */
export function jumpToResult(): void {
  const opened = session.beside;
  function check(): void {
    const { comparison, result, isMeasuring } = measurementOf();
    const isOpen = session.beside === opened;
    if (isOpen && !result && (isMeasuring || !comparison)) return;
    unsubscribe();
    if (!isOpen || !result) return;
    pause();
    seek(result.until);
  }
  const unsubscribe = useOpenRuns.subscribe(check);
  check();
}
