// The weight of a note type (how long playback slows down for it, and how many the page shows), and the
// slow-motion paces.

export interface NoteWeight {
  /** The wall ms of slow motion at the first such note of a story. 0 means no hold. */
  readonly hold: number;
  /** The pace (virtual seconds per wall second) from which time accelerates after the hold. */
  readonly from?: number;
  /** Whether the note is a user's action, which begins a new story. */
  readonly opens?: boolean;
  /** Whether the note is a turning point, which has its own headline. */
  readonly isTurningPoint?: boolean;
  /** Whether virtual time stops during the hold. */
  readonly still?: boolean;
  /**
   * How many such notes are shown until the world changes. Traffic and large clusters repeat them many times
   * a second.
   */
  readonly maxShown?: number;
}

/** The slow-motion pace at which a message takes half a second to cross a 200 µs link. */
export const FLIGHT_PACE = 1 / 2500;
/** The slow-motion pace during an election: a vote request and a vote each take about a second to arrive. */
export const VOTE_PACE = 1 / 4500;
/**
 * The pace that the page displays while time is stopped. Time stops so that the votes of one election, which
 * are a few µs apart, are counted one at a time.
 */
export const STILL_PACE = 1 / 100_000;
