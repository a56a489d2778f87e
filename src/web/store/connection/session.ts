// The connection to the engine: records which runs are open, and sends messages to them.
import type { Action, TimedAction } from '../../../engine/record.ts';
import type { AuthoredFields } from '../../../runs/share/authored.ts';
import type { ToWorker } from '../../../worker/protocol.ts';
import { pageClock } from '../../../worker/page/tickLoop.ts';
import type { TickLoop } from '../../../worker/page/tickLoop.ts';
import { createSuspendableClock } from '../../../worker/page/suspendableClock.ts';
import { createSeekThrottle } from '../playback/seekThrottle.ts';

/** Everything needed to open a run: config, seed, timeline, and the instant (µs) to show first. */
export interface Opening extends AuthoredFields {
  /** The config, not yet validated. The engine's parser checks it. */
  readonly config: unknown;
  readonly seed: number;
  readonly timeline: readonly TimedAction[];
  readonly from: number;
  /**
   * The actions of `timeline` that were copied from what a person did in the compared world. A restart drops
   * them from both worlds.
   */
  readonly repeated?: readonly TimedAction[];
  /** Whether the actions of `timeline` that still lie ahead are kept when a person sends a command. */
  readonly isScheduled?: true;
  readonly preset: string | null;
  /**
   * The version of the simulation rules that is stored in the run's link or file. It decides the default
   * view.
   */
  readonly storedRules?: number;
  /** The instants of the actions that only recreate a pasted state, and that no person performed. */
  readonly setUp?: readonly number[];
  /** The instants of the scripted actions in a run without a preset: a changed copy, or a scorecard's box. */
  readonly scripted?: readonly number[];
  /** In the compared run of a link or a file: the instant (µs) from which its sender's result counted. */
  readonly since?: number;
  /**
   * The messages to the worker that are held back until the full world opens. Set only for an interim world
   * of the audit that still lacks some of its faults.
   */
  readonly postponed?: RunMessage[];
  /** All branches of a resumed run. They replace `timeline`. */
  readonly branches?: SavedBranches;
  /** The instant (µs) that a resumed run shows first. `from` stays the one at which its world began. */
  readonly resumeAt?: number;
  /** Set if the run was saved, and comes back after a reload, Back or the like. */
  readonly isReopened?: true;
  /** When a person last acted in the resumed run, in Unix milliseconds. */
  readonly actedAt?: number;
  /** The step of a lesson that the run shows. */
  readonly lesson?: LessonPlace;
  /** Set if the world is a design: it is on the board, or it is a run that was opened from there. */
  readonly design?: 'board' | 'run' | undefined;
  /** The stream of `hashslot serve`, if this is its growing run. */
  readonly served?: ServedRun;
  /** Whether this run is a fallback: the URL asked for a served run, but no servers were found. */
  readonly isStandIn?: true;
}

/** The lag (µs) beyond which the picture no longer counts as showing the servers' present. */
export const MAX_PICTURE_LAG_US = 3_000_000;

/** The run of `hashslot serve` as far as the page has read it. served.ts updates it. */
export interface ServedRun {
  /** All actions so far, including those of real programs. */
  readonly actions: TimedAction[];
  /** The virtual time (µs) up to which `actions` is complete: no action that is still to come is earlier. */
  until: number;
  /** The servers' virtual time (µs) at their last report. */
  now: number;
  isOver: boolean;
  /** Starts reading the stream. It is called once the run is open. */
  begin(): void;
  /** Sends a person's action to the servers. `isLive` is false if the page was showing the past. */
  act(action: Action, isLive: boolean): void;
}

export interface LessonPlace {
  /** The name of a built-in lesson, or the link (`l1:…`) that contains a custom one. */
  readonly id: string;
  /** The step's number, starting at 1. */
  readonly step: number;
  /** The step's name in a URL, which also leads to it in later versions of the lesson. */
  readonly stored?: number | string;
  /** A seed that overrides the lesson's own, or null. */
  readonly seed: number | null;
  /** Whether the person has left the step to experiment. They may come back to it. */
  readonly isFree: boolean;
  /** The link of a friend's design that a level is played against. The URL keeps it. */
  readonly rivalLink?: string | undefined;
}

type SavedBranches = NonNullable<Extract<ToWorker, { type: 'open' }>['branches']>;

/** A run that is open on one side of the page: its number, and what it was opened with. */
export interface OpenRunHandle {
  readonly run: number;
  readonly opening: Opening;
}

/**
 * The connection to the engine, the count of runs opened so far, and the open runs. Use it only inside
 * src/web/store.
 */
export const session: {
  pump: TickLoop | null;
  /** Returns the messages whose effect no frame has shown yet. */
  unconfirmed: () => readonly ToWorker[];
  runs: number;
  front: OpenRunHandle | null;
  beside: OpenRunHandle | null;
} = {
  pump: null,
  unconfirmed: () => [],
  runs: 0,
  front: null,
  beside: null,
};

type WithoutRunNumber<M> = M extends unknown ? Omit<M, 'run'> : never;

export type RunMessage = WithoutRunNumber<ToWorker>;

/** Worker messages that neither advance time nor change the world. */
const passiveMessageTypes: ReadonlySet<RunMessage['type']> = new Set([
  'open',
  'close',
  'speed',
  'director',
  'hash',
  'query',
  'follow',
  'subscribe',
  'cancelPresses',
] as const);

/**
 * Sends a message to an open run, by default the main one. While the run has `postponed`, messages that would
 * move or change it are queued there.
 */
export function sendToRun(message: RunMessage, to = session.front): void {
  if (message.type !== 'seek') seekThrottle.flush();
  if (to?.opening.postponed && !passiveMessageTypes.has(message.type)) {
    to.opening.postponed.push(message);
    if (message.type !== 'pause') return;
  }
  if (to) session.pump?.send({ ...message, run: to.run });
}

/** Throttles seeks to as many as can be shown. */
export const seekThrottle = createSeekThrottle((at) => sendToRun({ type: 'seek', at }));

/** The page's clock, which can be suspended. While it sleeps, virtual time does not advance. */
export const sleeper = createSuspendableClock(pageClock);
