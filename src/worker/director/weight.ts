// What a kind of note weighs: how long the picture holds at it, and how many of the kind the page shows.

export interface Weight {
  /** Wall ms for which the picture holds at the first such note of a story; 0: it does not hold. */
  readonly hold: number;
  /** Virtual seconds per wall second with which time starts again after it. */
  readonly from?: number;
  /** A person's action: a new story begins. */
  readonly opens?: boolean;
  /** A turning point, which has a headline of its own. */
  readonly turns?: boolean;
  /** Time stands still during the hold. */
  readonly still?: boolean;
  /** How many of a kind are shown until something changes: traffic and large clusters repeat themselves many times a second. */
  readonly maxShown?: number;
}

/** So slow that a message on a 200 µs wire is seen flying for half a second. */
export const FLIGHT_PACE = 1 / 2500;
/** Slower still while votes are asked for and given: each way takes about a second. */
export const VOTE_PACE = 1 / 4500;
/**
 * The pace that the page shows while time stands still, so that the votes of one election, a few µs apart, are counted
 * one at a time.
 */
export const STILL_PACE = 1 / 100_000;
