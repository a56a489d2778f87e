// The types of the messages between the page and the engine's worker. Each message carries the number of its
// run.
// The page advances time with ticks. It never sends one before the last is answered, so frames do not pile up
// when the page is slow or hidden.
import type { AuthoredFields } from '../runs/share/authored.ts';
import type { ActionRefusal } from '../engine/actions/refusals.ts';
import type { Action, TimedAction } from '../engine/record.ts';
import type { Config } from '../engine/config.ts';
import type { Answer, Question } from '../engine/index.ts';
import type { ComparisonResult, OrderResult } from '../runs/comparison/result.ts';
import type { OrderTrial, PairTrial } from '../runs/comparison/trial.ts';
import type { Sample } from '../runs/study/series.ts';
import type { Outcome } from '../runs/study/outcome.ts';
import type { PrintedBranches } from '../runs/timeline/index.ts';
import type { RunSoFar } from '../runs/timeline/timeline.ts';
import type { FinishedTranscript, Mistake, Script, Triple } from '../runs/transcript/index.ts';
import type { ClientTotals, DataSubscription } from '../engine/survey/view.ts';
import type { Frame } from './frameTypes.ts';
import type { Trace, TraceQuery } from './trace/types.ts';

export * from './frameTypes.ts';

export type RunNumber = number;

/** What one press of a button, or one typed line, does to a run. One undo takes it back. */
export interface Press {
  readonly action: Action;
  /** The other actions, if the press has several. */
  readonly followedBy?: readonly Action[];
  /** The actions that the same button will send once this one has its reply. What they need is loaded now. */
  readonly later?: readonly Action[];
  /** Set if these are further steps of the press before. One undo takes both back. */
  readonly resumes?: boolean;
  /** A number by which the page knows the press. With it, the answer is `acted` or `refused`; without it, only a refusal is answered. */
  readonly press?: number;
  /** Set for a client's command whose reply the user waits for. */
  readonly isTyped?: true;
  /** Set if a paused run plays on for a moment after that reply. */
  readonly lingers?: true;
  /** Set if the action is a GET that stands for whichever command reads that type of key. */
  readonly readsAnyType?: true;
}

/**
 * Why a press was not applied: the engine's reason, or the page's. `partMissing`: a part of the engine could
 * not be downloaded. `noRun`: its run is not open. `stillAdding`: an earlier press has yet to add its server.
 */
export type PressRefusal = ActionRefusal | 'partMissing' | 'cancelled' | 'noRun' | 'stillAdding';

/** A press that has been applied: its last action as it was recorded, and the number of that action's note. */
export interface AppliedPress {
  readonly action: Action;
  readonly note: number;
}

export type ToWorker =
  /**
   * Starts a run. The page has already validated its configuration and seed. `timeline` has its actions so
   * far, and `from` is the instant (µs) to show first. With `beside`, it shares that run's clock for a
   * comparison. Otherwise, all other runs are closed.
   */
  | {
      readonly type: 'open';
      readonly run: RunNumber;
      readonly config: Config;
      readonly seed: number;
      readonly timeline: readonly TimedAction[];
      readonly from: number;
      readonly beside?: RunNumber;
      /** All branches of a run that is resumed, including the current one. They replace `timeline`. */
      readonly branches?: PrintedBranches;
      /** Set if the user's commands do not drop the actions that lie ahead, as in a preset. */
      readonly isScheduled?: true;
      /** The instant at which a scenario's script ends. Until then, the director keeps the script moving. */
      readonly scriptEnd?: number;
      /** Set for a run of `hashslot serve`: the instant up to which it is known. See servedRun.ts. */
      readonly servedUntil?: number;
    }
  /** Appends new actions to the served run. No later action will be before `until`. */
  | {
      readonly type: 'grow';
      readonly run: RunNumber;
      readonly actions: readonly TimedAction[];
      readonly until: number;
      readonly isOver: boolean;
    }
  /** Jumps to the served run's present, and keeps following it. */
  | { readonly type: 'goLive'; readonly run: RunNumber }
  /** Closes a run that was opened beside another. */
  | { readonly type: 'close'; readonly run: RunNumber }
  /** Applies the actions of one press: all of them, or none. */
  | ({ readonly type: 'act'; readonly run: RunNumber } & Press)
  /** Refuses the presses that wait for a download. */
  | { readonly type: 'cancelPresses'; readonly run: RunNumber }
  /**
   * Sets the key that frames report on: a byte string, which may name several keys. Changes nothing in the
   * run.
   */
  | { readonly type: 'follow'; readonly run: RunNumber; readonly key: string | null }
  /** Sets the optional data that frames include. Changes nothing in the run. */
  | { readonly type: 'subscribe'; readonly run: RunNumber; readonly wanted: DataSubscription | null }
  /**
   * Reports that `elapsed` wall ms have passed on the page since the last tick. The answer is exactly one
   * frame for each run on this run's clock, with its own frame last.
   */
  | { readonly type: 'tick'; readonly run: RunNumber; readonly elapsed: number }
  | { readonly type: 'play' | 'pause'; readonly run: RunNumber }
  /** Makes play pause once, exactly at `at`. Infinity cancels that. */
  | { readonly type: 'pauseAt'; readonly run: RunNumber; readonly at: number }
  /**
   * Sets the speed in virtual seconds per wall second, from 0.001 to 100. It applies only while the director
   * is off.
   */
  | { readonly type: 'speed'; readonly run: RunNumber; readonly speed: number }
  | { readonly type: 'director'; readonly run: RunNumber; readonly on: boolean }
  /** Goes to the next or the previous turning point, note that the page shows, message or cron tick, and pauses there. */
  | { readonly type: 'step'; readonly run: RunNumber; readonly by: StepUnit; readonly back: boolean }
  /**
   * Skips a wait, as one press of a clicker. It pauses at the next turning point or recorded
   * reply. Otherwise, it plays on from the wait's end or from the next recorded action.
   */
  | { readonly type: 'skip'; readonly run: RunNumber; readonly back?: boolean }
  /** Plays the rest of a clicker's press at top speed, if one is playing. */
  | { readonly type: 'hurry'; readonly run: RunNumber }
  /** Shows the run as it was at an instant. */
  | { readonly type: 'seek'; readonly run: RunNumber; readonly at: number }
  /** Seeks to just before the last action and plays on. */
  | { readonly type: 'watchAgain'; readonly run: RunNumber }
  /** Replays the run as it was opened, from `at` on. The user's actions stay on their own branch. */
  | { readonly type: 'restart'; readonly run: RunNumber; readonly at: number }
  /**
   * Plays another timeline of the same world from `at` on, such as the next step of a lesson, and pauses at
   * `until`. If `until` is null, it stays paused at `at`. All other branches are dropped.
   */
  | {
      readonly type: 'replaceTimeline';
      readonly run: RunNumber;
      readonly timeline: readonly TimedAction[];
      readonly at: number;
      readonly until: number | null;
      /** Whether the director keeps the playback short, for a tour. */
      readonly isBrief?: boolean;
    }
  /**
   * Switches to the branch without the last press, or back again. With `withCompared`, the compared run does
   * the same if it has got that press too.
   */
  | { readonly type: 'undo' | 'redo'; readonly run: RunNumber; readonly withCompared?: true }
  /** Switches to another branch of the run, at the same instant. */
  | { readonly type: 'switchTo'; readonly run: RunNumber; readonly branch: number }
  | { readonly type: 'nameBranch'; readonly run: RunNumber; readonly branch: number; readonly name: string }
  | { readonly type: 'hash'; readonly run: RunNumber }
  /** Loads all optional parts of the engine. With `isAwaited`, later messages wait for them. It needs no open run. */
  | { readonly type: 'loadParts'; readonly run: RunNumber; readonly isAwaited: boolean }
  /** Answers `stalled`: refuses the message that waits for the missing part, and goes on with the later ones. */
  | { readonly type: 'skipStalled'; readonly run: RunNumber }
  /** Runs a transcript. It needs no open run. */
  | { readonly type: 'script'; readonly run: RunNumber; readonly script: Script }
  /** Prints a run as a transcript for editing. It needs no open run. */
  | { readonly type: 'print'; readonly run: RunNumber; readonly triple: Triple & AuthoredFields }
  /** Runs a transcript once for each seed. It needs no open run. */
  | {
      readonly type: 'study';
      readonly run: RunNumber;
      readonly transcript: string;
      readonly seeds: readonly number[];
    }
  /** Measures two compared runs. It needs no open run. */
  | { readonly type: 'compare'; readonly run: RunNumber; readonly trial: PairTrial }
  /** Counts what becomes of a run's orders. It needs no open run. */
  | { readonly type: 'countOrders'; readonly run: RunNumber; readonly trial: OrderTrial }
  /** Computes a run from its start, and takes the samples for its charts. It needs no open run. */
  | { readonly type: 'chart'; readonly run: RunNumber; readonly course: RunSoFar }
  /** Finds the messages that led to some notes of a run. It needs no open run. */
  | { readonly type: 'trace'; readonly run: RunNumber; readonly wanted: TraceQuery }
  /**
   * Queries the run for something that frames do not carry: see engine/insight. The reply is `answer`. Changes
   * nothing.
   */
  | {
      readonly type: 'query';
      readonly run: RunNumber;
      readonly question: Question | { readonly kind: 'totals' };
    };

/** A message that computes a run of its own, and sends no frames. */
export type Job = Extract<
  ToWorker,
  { type: 'script' | 'print' | 'study' | 'compare' | 'countOrders' | 'chart' | 'trace' }
>;

/** Why a worker lacks an optional part: it could not be fetched, or the run needed it without warning. */
export type MissingPartCause = 'downloadFailed' | 'unforeseen';

export type FromWorker =
  /**
   * The worker's first message. Later ones are heartbeats, and one of them names the worker's lock: see
   * workerLiveness.ts.
   */
  | { readonly type: 'ready'; readonly lock?: string }
  | {
      readonly type: 'opened';
      readonly run: RunNumber;
      readonly config: Config;
      readonly seed: number;
      readonly processes: readonly string[];
    }
  | ({ readonly type: 'acted'; readonly run: RunNumber; readonly press: number } & AppliedPress)
  /** None of a press's actions has been applied, and none will be. */
  | {
      readonly type: 'refused';
      readonly run: RunNumber;
      readonly press?: number;
      readonly error: PressRefusal;
    }
  /**
   * Hands an action on a served run back to the page, which sends it to the servers. If `isLive` is false,
   * the user acted while viewing the past.
   */
  | {
      readonly type: 'forServers';
      readonly run: RunNumber;
      readonly action: Action;
      readonly isLive: boolean;
    }
  /** The messages have begun or ceased to wait for a download of parts. */
  | { readonly type: 'loading'; readonly run: RunNumber; readonly isLoading: boolean }
  /** The part that this message needs could not be downloaded. All messages wait for `skipStalled`. */
  | { readonly type: 'stalled'; readonly run: RunNumber; readonly message: ToWorker }
  /** Answers a `loadParts` that was not awaited, when its downloads have ended in any way. */
  | { readonly type: 'preloaded'; readonly run: RunNumber }
  | { readonly type: 'frame'; readonly run: RunNumber; readonly frame: Frame }
  /** The hash of the run at the end of `triple`, once everything of that instant has happened. */
  | { readonly type: 'hash'; readonly run: RunNumber; readonly hash: string; readonly triple: RunSoFar }
  /**
   * The answer to a query, in the order of the queries. `answer` is null if the queried thing or the run does
   * not exist.
   */
  | {
      readonly type: 'answer';
      readonly run: RunNumber;
      readonly answer: Answer | null;
      /** The clients' totals, if the query asked for them. They replace `answer`. */
      readonly totals?: ClientTotals;
    }
  /** Reports what percentage of a transcript's lines has run. */
  | { readonly type: 'scripting'; readonly run: RunNumber; readonly percent: number }
  | { readonly type: 'scripted'; readonly run: RunNumber; readonly done: TranscriptResult }
  | { readonly type: 'printed'; readonly run: RunNumber; readonly transcript: string }
  | { readonly type: 'traced'; readonly run: RunNumber; readonly trace: Trace }
  | { readonly type: 'charted'; readonly run: RunNumber; readonly samples: readonly Sample[] }
  | { readonly type: 'studied'; readonly run: RunNumber; readonly outcomes: readonly Outcome[] }
  | { readonly type: 'compared'; readonly run: RunNumber; readonly result: ComparisonResult | null }
  | { readonly type: 'ordersCounted'; readonly run: RunNumber; readonly result: OrderResult }
  /** The engine threw, and the run is closed. `report` is a text to copy, with the run as a transcript. */
  | {
      readonly type: 'panic';
      readonly run: RunNumber;
      readonly error: string;
      readonly report: string;
      /** Set if the run is sound, but this worker lacks a part for it. It then answers every message with this. */
      readonly missingPart?: MissingPartCause;
    };

/** The result of running a transcript: the run, or the mistake in the line that was refused. */
export type TranscriptResult =
  | ({ readonly triple: Triple } & Pick<
      FinishedTranscript,
      'instants' | 'acted' | 'processes' | 'missed' | 'hints' | 'hash'
    >)
  | { readonly mistake: Mistake };

export type StepUnit = 'event' | 'note' | 'message' | 'cron';
