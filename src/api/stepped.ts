// The types that `import { create } from 'hashslot/engine'` gives to a program. They need no other sources than these imports,
// which need none, so any TypeScript can read them. Boundary: index.ts is the code; package.test.ts compares the two.
import type { Action, Note } from '../node/bridge/served.js';
import type { Config } from '../engine/config.js';
import type { Survey } from '../engine/survey/view.js';

export type { Action, Note, Survey };

/**
 * The processes and settings at time 0: those of a transcript's first line, as values. Times are microseconds, where the name does
 * not say milliseconds; shares go from 0 to 1. What is left out has its default.
 */
export type World = {
  readonly [Name in keyof Config]?: Config[Name] extends number ? number : Config[Name];
};

/** A copy of the whole run at an instant. */
export interface Checkpoint {
  /** Microseconds since the beginning. */
  readonly at: number;
  readonly state: unknown;
}

/** A run. Time passes only in `step` and `runUntil`, and every time is in simulated microseconds. */
export interface Simulation {
  readonly now: number;
  /**
   * Carries out an action at this instant, after everything else that happens then. Throws an Error with the reason when it is
   * refused.
   */
  act(action: Action): void;
  /** Lets the next thing happen, and sets the time to its instant. Returns false when there is none up to `until`. */
  step(until?: number): boolean;
  /** Lets everything happen up to and including that instant, and sets the time to it. */
  runUntil(until: number): void;
  /** Who believes what, who serves which slots, and what is lost, as an observer sees it who sees everything. */
  survey(): Survey;
  /** Sixteen hex digits. Two runs with the same hash have gone the same way. */
  hash(): string;
  checkpoint(): Checkpoint;
  /** Goes back, or forth, to a checkpoint of a run of the same world. The same actions then lead to the same hash. */
  restore(checkpoint: Checkpoint): void;
  /** Calls back with every new note, as `hashslot run --json` prints it. There is one listener; null removes it. */
  listen(listener: ((note: Note & Readonly<Record<string, unknown>>) => void) | null): void;
}

/** Begins a run. The same world, seed and actions make the same run. Throws a RangeError that names the wrong setting. */
export declare function create(world?: World, seed?: number): Simulation;
