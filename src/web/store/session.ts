// The connection to the engine: which runs are open, and how a message reaches one of them.
import type { Action, TimedAction } from '../../engine/record';
import type { Authored } from '../../runs/share/authored';
import type { ToWorker } from '../../worker/protocol';
import { pageClock } from '../../worker/page/pump';
import type { Pump } from '../../worker/page/pump';
import { createSleeper } from '../../worker/page/sleep';
import { createSeeking } from './seeking';

/** What opens a run: configuration, seed and timeline, and the instant (µs) to show first. */
export interface Opening extends Authored {
  /** Anything: the engine checks it with its own table. */
  readonly config: unknown;
  readonly seed: number;
  readonly timeline: readonly TimedAction[];
  readonly from: number;
  /** The actions of `timeline` that a person did in the world beside it. When both start again, neither has them. */
  readonly repeated?: readonly TimedAction[];
  /** A person's commands do not drop its actions. */
  readonly isScheduled?: true;
  readonly preset: string | null;
  /** The rules number of the link or file from which the run was opened. It decides the default view. */
  readonly storedRules?: number;
  /** Instants of the actions that only bring about a pasted state. Nobody did them. */
  readonly setUp?: readonly number[];
  /** Only in a world that still lacks some of its damage: what was asked of it, and waits for the whole world. */
  readonly postponed?: Message[];
  /** All branches of a run that goes on. They replace `timeline`. */
  readonly branches?: Kept;
  /** When a person last acted in those branches: see `State`. */
  readonly actedAt?: number;
  /** The step of a lesson that the run shows. */
  readonly lesson?: LessonPlace;
  /** It is the run of `hashslot serve`, which grows. */
  readonly served?: ServedRun;
  /** The address asked for that run, but no servers run there. */
  readonly isStandIn?: true;
}

/** A picture that is so much older than the servers is not their present, µs. */
export const BEHIND_US = 3_000_000;

/** served.ts fills it. */
export interface ServedRun {
  /** All actions so far, also those of real programs. No later one is before `until`. */
  readonly actions: TimedAction[];
  until: number;
  /** Where the servers were when they last told. */
  now: number;
  isOver: boolean;
  /** The run has been opened. */
  begin(): void;
  /** A person has acted, in the present or in the past. */
  act(action: Action, isLive: boolean): void;
}

export interface LessonPlace {
  /** The name of a lesson of the page, or the link that contains somebody's own: `l1:…`. */
  readonly id: string;
  /** From 1. */
  readonly step: number;
  /** What an address calls the step, so that it leads there in later versions of the lesson, too. */
  readonly stored?: number | string;
  /** Replaces the seed in the lesson. */
  readonly seed: number | null;
  /** The person has left the step to try something, and may come back. */
  readonly isFree: boolean;
}

type Kept = NonNullable<Extract<ToWorker, { type: 'open' }>['branches']>;

/** The last run that was opened on one side of the page, and its number. */
export interface Opened {
  readonly run: number;
  readonly opening: Opening;
}

/** For src/web/store only: the connection to the engine, how many runs were opened, and which are open. */
export const session: { pump: Pump | null; runs: number; front: Opened | null; beside: Opened | null } = {
  pump: null,
  runs: 0,
  front: null,
  beside: null,
};

type Unnumbered<M> = M extends unknown ? Omit<M, 'run'> : never;

export type Message = Unnumbered<ToWorker>;

/** These neither move time nor change a world. */
const passive: ReadonlySet<Message['type']> = new Set([
  'open',
  'close',
  'speed',
  'director',
  'hash',
  'look',
  'follow',
  'want',
] as const);

export function send(message: Message, to = session.front): void {
  if (message.type !== 'seek') seeking.hurry();
  if (to?.opening.postponed && !passive.has(message.type)) {
    to.opening.postponed.push(message);
    if (message.type !== 'pause') return;
  }
  if (to) session.pump?.send({ ...message, run: to.run });
}

/** Sends only as many instants as can be shown. */
export const seeking = createSeeking((at) => send({ type: 'seek', at }));

/** The clock of the page. While it sleeps, time stands still. */
export const sleeper = createSleeper(pageClock);
