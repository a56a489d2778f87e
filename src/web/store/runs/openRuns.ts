// The store for the runs that are open on the page: one run, a comparison, a replayed remedy, or a result.
// Boundary: every change of that state is here. opening.ts and comparing.ts tell the worker, and
// comparisonResult.ts measures.
import { create } from 'zustand';
import type { Mitigation } from '../../../offers/mitigation/mitigation.ts';
import type { ComparisonResult, SeedRanges } from '../../../runs/comparison/result.ts';
import type { Comparison } from '../../../runs/comparison/trial.ts';
import { front } from '../stores.ts';
import type { RunStores } from '../stores.ts';

/** The mitigation that the user has tried last in the main run. */
export interface TriedMitigation {
  readonly mitigation: Mitigation;
  /** The state to which the main run returns when the replay closes. `at` is in µs. */
  readonly resume: { readonly at: number; readonly isPlaying: boolean; readonly actedAt: number };
}

/** A tried mitigation as it is saved with its run. `isShown` says whether its replay is on the page. */
export type SavedMitigationReplay = TriedMitigation & { readonly isShown: boolean };

export interface Measurement {
  readonly comparison: Comparison;
  /** The latest result, even if the playback has not reached its `until` yet. */
  readonly result: ComparisonResult | null;
  /** The range of its costs under other seeds, once they are done. */
  readonly ranges: SeedRanges | null;
  readonly isMeasuring: boolean;
}

/** What any two runs side by side have. */
interface PairDetails {
  /** The run that the story, the terminal and the timeline show. */
  readonly chosen: RunStores;
  readonly title: string;
  /** Null until both runs have had their first frame. */
  readonly measurement: Measurement | null;
  /** The step to a result that the playback has yet to reach. A clicker takes it before it leaves the scenario. */
  readonly skip: { readonly text: string; readonly press: () => void } | null;
}

type Pair = PairDetails &
  (
    | {
        readonly kind: 'comparison';
        /** The id of the main run's branch that is shown beside it, or null for another world. */
        readonly branch: number | null;
        readonly tried: TriedMitigation | null;
      }
    | { readonly kind: 'replay'; readonly branch: null; readonly tried: TriedMitigation }
  );

export type OpenRuns =
  | { readonly kind: 'one'; readonly tried: TriedMitigation | null }
  | Pair
  /** The card with the pair's result has the room of the side panel, the headlines and the stage's controls. */
  | { readonly kind: 'result'; readonly pair: Pair };

export const useOpenRuns = create<OpenRuns>()(() => ({ kind: 'one', tried: null }));

const { getState } = useOpenRuns;
const show = (runs: OpenRuns): void => useOpenRuns.setState(runs, true);

/** Returns the two runs that are side by side, also under the card of their result, or null. */
export const pairOf = (runs = getState()): Pair | null =>
  runs.kind === 'result' ? runs.pair : runs.kind === 'one' ? null : runs;

export const triedOf = (runs = getState()): TriedMitigation | null =>
  (runs.kind === 'result' ? runs.pair : runs).tried;

export const isComparing = (runs = getState()): boolean => runs.kind !== 'one';
export const comparedBranch = (runs = getState()): number | null => pairOf(runs)?.branch ?? null;
export const comparisonTitle = (runs = getState()): string => pairOf(runs)?.title ?? '';
export const chosenRun = (runs = getState()): RunStores => pairOf(runs)?.chosen ?? front;

/** Returns the mitigation that the comparison on the page replays, or null. */
export function replayedMitigation(runs = getState()): Mitigation | null {
  const pair = pairOf(runs);
  return pair?.kind === 'replay' ? pair.tried.mitigation : null;
}

export const useIsComparing = (): boolean => useOpenRuns(isComparing);
export const useChosenRun = (): RunStores => useOpenRuns(chosenRun);
export const useComparisonTitle = (): string => useOpenRuns(comparisonTitle);
export const useReplayedMitigation = (): Mitigation | null => useOpenRuns(replayedMitigation);

/** Shows a pair, and leaves the card of the result open or closed. */
const showPair = (pair: Pair): void => show(getState().kind === 'result' ? { kind: 'result', pair } : pair);

export const showOneRun = (tried = triedOf()): void => show({ kind: 'one', tried });

/** Shows a new run beside the main one. It takes over the title and the card from a comparison that it replaces. */
export function showComparison(tried = triedOf(), chosen = chosenRun()): void {
  const { title = '', skip = null } = pairOf() ?? {};
  showPair({ kind: 'comparison', branch: null, tried, chosen, title, skip, measurement: null });
}

/** Records a mitigation as tried. With `isShown`, the run beside the main one is its replay. */
export function recordMitigation({ isShown, ...tried }: SavedMitigationReplay): void {
  const pair = pairOf();
  if (!pair) showOneRun(tried);
  else showPair(isShown ? { ...pair, kind: 'replay', branch: null, tried } : { ...pair, tried });
}

/** Records that the run beside the main one is this branch of it. */
export function setComparedBranch(branch: number | null): void {
  const pair = pairOf();
  if (pair?.kind === 'comparison') showPair({ ...pair, branch });
}

export function setResultCardOpen(isOpen: boolean): void {
  const pair = pairOf();
  if (pair) show(isOpen ? { kind: 'result', pair } : pair);
}

/** Changes the details of the two open runs. One run has none. */
export function updatePair(change: Partial<PairDetails>): void {
  const pair = pairOf();
  if (pair) showPair({ ...pair, ...change });
}
