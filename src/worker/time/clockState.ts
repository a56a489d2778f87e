// The state of the playback clock. Boundary: types only. clock.ts advances it, and playbackControls.ts sets its goals.
import type { Director } from '../director/directorState.ts';
import type { StepUnit } from '../protocol.ts';
import type { OpenRun } from '../openRun.ts';
import type { PendingReplies } from './pendingReplies.ts';
import type { StepTarget } from './stepTargets.ts';
import type { ClickerBeat } from './beats.ts';
import type { ClickerStops } from './clickerStops.ts';

/**
 * The real-time clock and the time budget of a tick. It is used only to limit how long a time slice blocks.
 */
export interface WallTimeBudget {
  now(): number;
  /** The longest that a tick may block. It is short if the engine shares its thread with the page. */
  readonly sliceMs: number;
  /**
   * The share of the time between two ticks that a tick may block, if that is longer. An engine in a worker
   * does not block the page.
   */
  readonly share: number;
}

/**
 * A fast-forward in progress. Its goal is an instant, a terminal's reply, or the next turning point, note,
 * message or cron tick.
 */
export interface FastForward {
  readonly until: number;
  /** The instant to show after reaching `until`. A saved run is first computed up to the end that it had. */
  readonly rewindTo?: number;
  /** Called on reaching `until`. Returns whether to extend it and continue. */
  readonly goesOn?: (at: number) => boolean;
  readonly to: 'instant' | 'answer' | StepUnit;
  /** How many replies to a client are still to come. */
  readonly replies?: number;
  /** Whether to keep playing for `LINGER_US` after the last reply. */
  readonly lingers?: boolean;
  /**
   * The note that playback stops at and shows when it reaches `until`, and the run that the note belongs to.
   */
  readonly hold?: Pick<StepTarget, 'n' | 'side'>;
}

export interface PlaybackState {
  playing: boolean;
  speed: number;
  directed: boolean;
  /** Whether the clock follows the present of a served run, at real speed. */
  isLive: boolean;
  /** The fast-forward in progress, if any. */
  fastForward: FastForward | null;
  /** What the current press of a presentation clicker is playing, or null. */
  beat: ClickerBeat | null;
  readonly clickerStops: ClickerStops;
  /** The instant at which play pauses once, or Infinity. */
  pauseAt: number;
  /** The fraction of a virtual microsecond that is carried over to the next tick. */
  carryUs: number;
  /** Whether the first tick is still to come. */
  isFirstTick: boolean;
  /** Set by a note or a message to end the current time slice. */
  shouldStop: boolean;
  /**
   * The number of the note that a step stopped at. Of several notes at one instant, it is the most important
   * one (see `stepWeight`).
   */
  steppedTo: number;
  /** How important the note `steppedTo` is for playback. A higher number is more important. */
  stepWeight: number;
  /** The run with the note for which playback has slowed down or stopped. */
  holder: OpenRun | null;
  /** The run whose event is being executed, for the error report if it throws. */
  running: OpenRun | null;
}

export interface PlaybackClock {
  /** The runs on this clock. A second run follows the time of the first. */
  readonly sides: [OpenRun, ...OpenRun[]];
  readonly director: Director;
  readonly playback: PlaybackState;
  readonly pendingReplies: PendingReplies;
  readonly wall: WallTimeBudget;
}
