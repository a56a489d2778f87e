// The state of the director, which chooses the playback speed. director.ts updates it, and explains the words
// "pace", "hold" and "story".
import type { TourBudget } from './timeBudget';
import type { Situation } from './situation';

export interface Director {
  nodeTimeoutMs: number;
  /** The pace while nothing happens. */
  idlePace: number;
  situation: Situation;
  /** The pace to accelerate to between holds. It is chosen once for each wait. */
  cruisePace: number;
  /** Whether the run is waiting for something that will come. */
  isWaiting: boolean;
  /** The instant at which play will pause (virtual µs), and the pace towards it while nothing is expected. */
  pauseAt: number;
  calmPace: number;
  /**
   * The current hold: its note's number (0 for none), its weight, the wall ms left, and whether time is
   * stopped.
   */
  holdNote: number;
  holdWeight: number;
  holdLeftMs: number;
  isTimeStopped: boolean;
  /** The pace from which time accelerates after the last hold, and the wall ms since that hold ended. */
  resumePace: number;
  sinceHoldMs: number;
  /**
   * The wall ms since the user's last action, and the instant (virtual µs) of that action or of the last
   * hold.
   */
  storyAgeMs: number;
  changedAt: number;
  /** The wall ms spent waiting since that action, or since the last turning point. */
  waitedMs: number;
  /**
   * The node that was promoted in this story, and whether the story includes a user's command. Both decide
   * which redirects are worth a hold.
   */
  promoted: string | null;
  hasUserCommand: boolean;
  /**
   * The note types that have caused a hold in this story, alone and with the process that they were about.
   */
  readonly heldTopics: Set<string>;
  /** The total wall ms, and its value when each kind of redirect last caused a hold. */
  totalWallMs: number;
  readonly redirects: Map<'MOVED' | 'ASK', number>;
  /**
   * The instant at which a scenario's script ends, whether the script sets the pace now, and the wall ms
   * since its last new headline.
   */
  scriptEnd: number;
  isScripted: boolean;
  headlineAgeMs: number;
  hasWorkload: boolean;
  /**
   * Whether the run plays in real time, so that load can be felt. The director then changes the pace only for
   * a failover.
   */
  isRealTime: boolean;
  tourBudget: TourBudget | null;
}

/** The pace while nothing happens: slow enough to watch a few heartbeats a second. */
export const CALM_PACE = 1 / 4;
/** The pace in the lab and under load: real time, which a tutorial's waits also assume. */
export const LAB_PACE = 1;
export const createDirector = (nodeTimeoutMs: number, idlePace = CALM_PACE): Director => ({
  nodeTimeoutMs,
  idlePace,
  situation: { waiting: 'nothing' },
  cruisePace: idlePace,
  isWaiting: false,
  pauseAt: Infinity,
  calmPace: idlePace,
  holdNote: 0,
  holdWeight: 0,
  holdLeftMs: 0,
  isTimeStopped: false,
  resumePace: CALM_PACE,
  sinceHoldMs: 0,
  storyAgeMs: 0,
  changedAt: 0,
  waitedMs: 0,
  promoted: null,
  hasUserCommand: false,
  heldTopics: new Set(),
  totalWallMs: 0,
  redirects: new Map(),
  scriptEnd: 0,
  isScripted: false,
  headlineAgeMs: 0,
  hasWorkload: true,
  isRealTime: false,
  tourBudget: null,
});
