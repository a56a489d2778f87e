// What is asked of a worker that measures a comparison. Boundary: types and their units, which the page imports without the engine.
import type { Both, ComparedRun } from './result.ts';

/** The µs between two looks at a run. */
export const TICK_US = 100_000;

export interface Comparison {
  readonly runs: Both<ComparedRun>;
  /** The instant (µs) before which actions are not the result's subject, such as the incident that a remedy is for. */
  readonly since?: number;
  /** The instant (µs) before which commands belong to the scenario, and not to the person. */
  readonly setUpUntil?: number;
}

export interface PairTrial extends Comparison {
  /** A seed for both runs, and the window of the runs on the screen. It may need a later `until`. */
  readonly repeat?: { readonly seed: number; readonly from: number; readonly until: number };
}

/** A run whose workload places orders, and the instant (µs) up to which they are counted. */
export interface OrderTrial extends ComparedRun {
  readonly end: number;
}
