// The state of the director, which chooses the playback speed. director.ts updates it, and explains the words
// "pace", "hold" and "story".
import type { Brief } from './haste';
import type { Situation } from './situation';

export interface Director {
  nodeTimeoutMs: number;
  /** The pace while nothing happens. */
  usual: number;
  situation: Situation;
  /** The pace to accelerate to between holds. It is chosen once for each wait. */
  cruise: number;
  /** Whether the run is waiting for something that will come. */
  isWaiting: boolean;
  /** The instant at which play will pause (virtual µs), and the pace towards it while nothing is expected. */
  end: number;
  calm: number;
  /**
   * The current hold: its note's number (0 for none), its weight, the wall ms left, and whether time is
   * stopped.
   */
  holding: number;
  weight: number;
  left: number;
  still: boolean;
  /** The pace from which time accelerates after the last hold, and the wall ms since that hold ended. */
  start: number;
  quiet: number;
  /**
   * The wall ms since the user's last action, and the instant (virtual µs) of that action or of the last
   * hold.
   */
  age: number;
  changedAt: number;
  /** The wall ms spent waiting since that action, or since the last turning point. */
  waited: number;
  /**
   * The node that was promoted in this story, and whether the story includes a user's command. Both decide
   * which redirects are worth a hold.
   */
  promoted: string | null;
  commanded: boolean;
  /**
   * The note types that have caused a hold in this story, alone and with the process that they were about.
   */
  readonly held: Set<string>;
  /** The total wall ms, and its value when each kind of redirect last caused a hold. */
  wall: number;
  readonly redirects: Map<'MOVED' | 'ASK', number>;
  /**
   * The instant at which a scenario's script ends, whether the script sets the pace now, and the wall ms
   * since its last new headline.
   */
  scriptEnd: number;
  isScripted: boolean;
  stale: number;
  hasWorkload: boolean;
  /**
   * Whether the run plays in real time, so that load can be felt. The director then changes the pace only for
   * a failover.
   */
  isRealTime: boolean;
  brief: Brief | null;
}

/** The pace while nothing happens: slow enough to watch a few heartbeats a second. */
export const CALM_PACE = 1 / 4;
/** The pace in the lab and under load: real time, which a tutorial's waits also assume. */
export const LAB_PACE = 1;
export const createDirector = (nodeTimeoutMs: number, usual = CALM_PACE): Director => ({
  nodeTimeoutMs,
  usual,
  situation: { waiting: 'nothing' },
  cruise: usual,
  isWaiting: false,
  end: Infinity,
  calm: usual,
  holding: 0,
  weight: 0,
  left: 0,
  still: false,
  start: CALM_PACE,
  quiet: 0,
  age: 0,
  changedAt: 0,
  waited: 0,
  promoted: null,
  commanded: false,
  held: new Set(),
  wall: 0,
  redirects: new Map(),
  scriptEnd: 0,
  isScripted: false,
  stale: 0,
  hasWorkload: true,
  isRealTime: false,
  brief: null,
});
