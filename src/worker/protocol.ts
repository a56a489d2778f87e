// The messages between page and worker. Each carries its run's number. The page asks for time by ticks, one per animation frame
// and never a second one before the first is answered, so frames never pile up when a page is slow or hidden.
import type { SlotTableView } from '../engine';
import type { Authored } from '../runs/share/authored';
import type { ActionRefusal } from '../engine/actions/refusals';
import type { Action, Instant, Note, NoteContent, TimedAction } from '../engine/record';
import type { Config } from '../engine/config';
import type { Answer, Question } from '../engine';
import type { Course, Sample } from '../runs/study/series';
import type { Outcome } from '../runs/study/outcome';
import type { PrintedBranches } from '../runs/timeline';
import type { Finished, Mistake, Script, Triple } from '../runs/transcript';
import type {
  ClientTotals,
  ClientView,
  Cut,
  DataView,
  NodeView,
  Outlook,
  Segment,
  DataWanted,
  Totals,
} from '../engine/survey/view';
import type { Saying } from './frames/marks';
import type { Trace, TraceWanted } from './trace/types';
import type { KeyView } from './key/keyView';

export type RunNumber = number;

export type ToWorker =
  /**
   * Starts a run; the page has checked its configuration and seed. `timeline` holds the actions that are part of it
   * already, `from` is the instant (µs) to show first. With `beside`, it joins that run and takes its time; without, all
   * other runs are closed.
   */
  | {
      readonly type: 'open';
      readonly run: RunNumber;
      readonly config: Config;
      readonly seed: number;
      readonly timeline: readonly TimedAction[];
      readonly from: number;
      readonly beside?: RunNumber;
      /** All branches of a run that goes on, the current one among them. They replace `timeline`. */
      readonly branches?: PrintedBranches;
      /** A person's commands do not drop the actions that lie ahead, as in a preset. */
      readonly isScheduled?: true;
      /** Until this instant a scenario's script is what there is to see, so the director keeps it going. */
      readonly scriptEnd?: number;
      /** This is the run of `hashslot serve`, known up to this instant: see served.ts. */
      readonly servedUntil?: number;
    }
  /** The served run has gone on. No later action is before `until`. */
  | {
      readonly type: 'grow';
      readonly run: RunNumber;
      readonly actions: readonly TimedAction[];
      readonly until: number;
      readonly isOver: boolean;
    }
  /** Goes to the served run's present, and stays with it. */
  | { readonly type: 'goLive'; readonly run: RunNumber }
  /** Closes a run that was opened beside another. */
  | { readonly type: 'close'; readonly run: RunNumber }
  /**
   * `isTyped`: a command to a client was typed in the terminal, where a person waits for the reply.
   * With `lingers`, a paused run goes on for a moment after it.
   */
  | {
      readonly type: 'act';
      readonly run: RunNumber;
      readonly action: Action;
      readonly isTyped?: true;
      readonly lingers?: true;
    }
  /** Frames carry this key from now on: a byte string, which may name several. Changes nothing in the run. */
  | { readonly type: 'follow'; readonly run: RunNumber; readonly key: string | null }
  /** The data of frames includes this from now on. Changes nothing in the run. */
  | { readonly type: 'want'; readonly run: RunNumber; readonly wanted: DataWanted | null }
  /**
   * `elapsed` wall milliseconds have passed on the page since the last tick. The answer is exactly one frame of each run under
   * its clock; its own comes last.
   */
  | { readonly type: 'tick'; readonly run: RunNumber; readonly elapsed: number }
  | { readonly type: 'play' | 'pause'; readonly run: RunNumber }
  /** Play pauses once, exactly at that instant; Infinity for nowhere. */
  | { readonly type: 'pauseAt'; readonly run: RunNumber; readonly at: number }
  /** Virtual seconds per wall second: 0.001 … 100. It counts only while the director is off. */
  | { readonly type: 'speed'; readonly run: RunNumber; readonly speed: number }
  | { readonly type: 'director'; readonly run: RunNumber; readonly on: boolean }
  /** Goes to the next or the previous turning point, note that the page shows, message or cron tick, and pauses there. */
  | { readonly type: 'step'; readonly run: RunNumber; readonly by: StepBy; readonly back: boolean }
  /** Skips a wait: pauses at the next turning point, first vote or recorded reply, or else plays on from the wait's end or from the next recorded action. */
  | { readonly type: 'skip'; readonly run: RunNumber; readonly back?: boolean }
  /** Shows the run as it was at an instant. */
  | { readonly type: 'seek'; readonly run: RunNumber; readonly at: number }
  /** Seeks to just before the last action and plays on. */
  | { readonly type: 'watchAgain'; readonly run: RunNumber }
  /** Plays the world as it was opened, from an instant on. The actions of before stay on their branch. */
  | { readonly type: 'restart'; readonly run: RunNumber; readonly at: number }
  /**
   * Plays another timeline of the same world from an instant on, such as the next step of a lesson, and pauses at `until`; null:
   * stands still there. No other branch stays.
   */
  | {
      readonly type: 'replaceTimeline';
      readonly run: RunNumber;
      readonly timeline: readonly TimedAction[];
      readonly at: number;
      readonly until: number | null;
      /** The director keeps it short, as a tour needs it. */
      readonly isBrief?: boolean;
    }
  /** To the branch without the last action that was carried out, or back to it. */
  | { readonly type: 'undo' | 'redo'; readonly run: RunNumber }
  /** To another branch of the run, at the same instant. */
  | { readonly type: 'switchTo'; readonly run: RunNumber; readonly branch: number }
  | { readonly type: 'nameBranch'; readonly run: RunNumber; readonly branch: number; readonly name: string }
  | { readonly type: 'hash'; readonly run: RunNumber }
  /** Carries out a transcript. It belongs to no run. */
  | { readonly type: 'script'; readonly run: RunNumber; readonly script: Script }
  /** Writes a run as a transcript for editing. It belongs to no run. */
  | { readonly type: 'print'; readonly run: RunNumber; readonly triple: Triple & Authored }
  /** Runs a transcript once for each seed. It belongs to no run. */
  | {
      readonly type: 'study';
      readonly run: RunNumber;
      readonly transcript: string;
      readonly seeds: readonly number[];
    }
  /** Runs it again from its beginning, and counts. It belongs to no run. */
  | { readonly type: 'chart'; readonly run: RunNumber; readonly course: Course }
  /** Finds the messages that led to some notes of a run. It belongs to no run. */
  | { readonly type: 'trace'; readonly run: RunNumber; readonly wanted: TraceWanted }
  /** Asks for something that frames do not carry: see engine/insight. The answer is `seen`. Changes nothing. */
  | {
      readonly type: 'look';
      readonly run: RunNumber;
      readonly question: Question | { readonly kind: 'totals' };
    };

export type FromWorker =
  /** The first message. Later ones are signs of life; one has the name of the lock that the worker holds: see life.ts. */
  | { readonly type: 'ready'; readonly lock?: string }
  | {
      readonly type: 'opened';
      readonly run: RunNumber;
      readonly config: Config;
      readonly seed: number;
      readonly processes: readonly string[];
    }
  /** An action was refused, with the reason. */
  | { readonly type: 'refused'; readonly run: RunNumber; readonly error: ActionRefusal }
  /** An action on a served run comes back, for the servers. Unless `isLive`, it was done in the past. */
  | {
      readonly type: 'forServers';
      readonly run: RunNumber;
      readonly action: Action;
      readonly isLive: boolean;
    }
  | { readonly type: 'frame'; readonly run: RunNumber; readonly frame: Frame }
  /** The hash of the run at the end of `triple`, once everything of that instant has happened. */
  | { readonly type: 'hash'; readonly run: RunNumber; readonly hash: string; readonly triple: RunSoFar }
  /** Answers come in the order of the questions. Null when there is no such thing, or when the readers are missing. */
  | {
      readonly type: 'seen';
      readonly run: RunNumber;
      readonly answer: Answer | null;
      /** In its place, if they were asked for. */
      readonly totals?: ClientTotals;
    }
  /** So much of a transcript's lines is carried out. */
  | { readonly type: 'scripting'; readonly run: RunNumber; readonly percent: number }
  | { readonly type: 'scripted'; readonly run: RunNumber; readonly done: CarriedOut }
  | { readonly type: 'printed'; readonly run: RunNumber; readonly transcript: string }
  | { readonly type: 'traced'; readonly run: RunNumber; readonly trace: Trace }
  | { readonly type: 'charted'; readonly run: RunNumber; readonly samples: readonly Sample[] }
  | { readonly type: 'studied'; readonly run: RunNumber; readonly outcomes: readonly Outcome[] }
  /** The engine threw while it did `what`. `triple` is the run that led there (null: it never began). The run is closed. */
  | {
      readonly type: 'panic';
      readonly run: RunNumber;
      readonly error: string;
      readonly what: string;
      readonly triple: RunSoFar | null;
    };

/** What comes of a transcript: a run, or the line that was refused. */
export type CarriedOut =
  | ({ readonly triple: Triple } & Pick<Finished, 'instants' | 'acted' | 'missed' | 'hints' | 'hash'>)
  | { readonly mistake: Mistake };

/** Everything that is needed to compute a run again up to an instant, or to print it as a transcript. */
export interface RunSoFar {
  readonly config: Config;
  readonly seed: number;
  readonly timeline: readonly TimedAction[];
  readonly end: Instant;
}

/** Kinds of drawn messages, by number in `flights`. */
export const flightKinds = [
  'ping',
  'pong',
  'fail',
  'voteRequest',
  'vote',
  'update',
  'handover',
  'stream',
  'key',
  'snapshot',
] as const;
export type FlightKind = (typeof flightKinds)[number];
/**
 * Numbers per flight in `Frame.flights`: from, to (process indexes), kind, sentAt µs, arrivesAt µs (NaN: none), carries suspicion
 * (1/0: the gossip names a PFAIL or FAIL node), and the index of the process that it is about (-1: none).
 */
export const FLIGHT_STRIDE = 7;
/**
 * Numbers per process in `Frame.metrics`: replication offset, lag, keys, memory, staleness in µs; and of its load the share, the
 * response time, and the answered, failed and waiting requests (NaN: not applicable).
 */
export const METRIC_STRIDE = 10;

/** The client request in the middle of the stage, as it was on the wire; wording.ts makes text of it on the page. */
export interface Followed {
  readonly client: string;
  /** What a real program calls itself. */
  readonly program?: string;
  readonly number: number;
  readonly argv: readonly string[];
  readonly key: string | null;
  readonly slot: number | null;
  /** The first distinct keys of a person's command, if it has any. */
  readonly keys?: readonly string[];
  /** All hops of a person's command; the last ones of a workload's. */
  readonly hops: readonly FollowedHop[];
  readonly done: boolean;
  /** While the run plays: when a role, a process or a cut last changed. The page drops what it still shows from before. */
  readonly changedAt?: number;
}
export interface FollowedHop {
  readonly to: string;
  readonly askedAt: number;
  /** When the answer arrives: in the future while it is on its way, null while there is none. */
  readonly answeredAt: number | null;
  readonly how:
    | 'waiting'
    | 'ok'
    | 'stale'
    | 'moved'
    | 'ask'
    | 'error'
    | 'refused'
    | 'timeout'
    | 'disconnected';
  /** The answer is the error of a script that has written before. */
  readonly hasWritten?: true;
  /** The beginning of the answer; null when there is none. */
  readonly reply: Extract<NoteContent, { readonly type: 'reply' }>['reply'] | null;
}

export interface Frame {
  readonly at: number;
  readonly playing: boolean;
  /** Virtual seconds per wall second right now. The director chooses it while it is on. */
  readonly speed: number;
  readonly director: boolean;
  /** The clock stays with the present of a served run. */
  readonly isLive?: true;
  /** The engine has not got as far as it should have, so the next tick may come at once. */
  readonly behind: boolean;
  /** The director holds the picture at this note's number, or 0. */
  readonly holding: number;
  /** A turning point of the run is coming without an action. */
  readonly coming: boolean;
  /** Something is still to come: a turning point, or the end of a copy or an operation. */
  readonly isWaiting?: boolean;
  /** The page must forget its notes and flights: this is another run, or another instant of it. */
  readonly reset: boolean;
  /** New notes that the page shows, in order; after a reset, all since the start. */
  readonly notes: readonly Note[];
  /** All process names if there is a new one, or after a reset; else null. */
  readonly processes: readonly string[] | null;
  /** In the lab: the configuration, if it has followed the servers. */
  readonly config?: Config;
  /**
   * Servers and sentinels that changed; all after a reset. Offsets, lags and key counts change all the time and are in `metrics`.
   */
  readonly nodes: readonly NodeView[];
  /** Sent only when it changed, like the outlook. */
  readonly ring: readonly Segment[] | null;
  readonly outlook: readonly Outlook[] | null;
  readonly cuts: readonly Cut[] | null;
  readonly clients: readonly ClientView[];
  readonly totals: Totals;
  readonly metrics: Float64Array;
  /** Where the data is. Sent a few times a second, with all news of a node, and with every paused frame. */
  readonly data?: DataView;
  /** Messages that were sent since the last frame, and those still under way, thinned to what an eye can follow. */
  readonly flights: Float64Array;
  /** The workload's latest requests: see worker/frames/requests.ts. */
  readonly requests?: Float64Array;
  /** The request in the middle of the stage. The host chooses it, and how long it stays. Empty when there is none. */
  readonly exchanges: readonly Followed[];
  readonly clientDetails?: readonly ClientDetails[];
  /** Absent unless a key is followed. */
  readonly keyView?: KeyView;
  readonly end: number;
  /** The hash of the run at `at`. Null while a part of that instant has yet to happen. */
  readonly hash: string | null;
  /** Instants and kinds for the timeline strip. Sent only when it changed, like the branches. */
  readonly strip: Strip | null;
  readonly branches: BranchList | null;
  /** Instead of the branches, if only this has changed in them. They hold all actions, which may be megabytes. */
  readonly undo?: BranchList['undo'];
}

export type StepBy = 'event' | 'note' | 'message' | 'cron';

/** The branches of a run, parents first, and the actions that Undo and Redo would change. */
export interface BranchList extends PrintedBranches {
  readonly undo: TimedAction | null;
  readonly redo: TimedAction | null;
}

/** The data of the timeline strip: turning points of the story, and stretches without service, in µs. */
export interface Strip {
  readonly marks: readonly {
    readonly at: number;
    readonly kind: 'action' | 'fault' | 'mended' | 'pfail' | 'fail' | 'election' | 'promoted' | 'lost';
    /** The note behind the mark and the process that it is about; 0 and '' for an action that is no fault, or that lies ahead. A condition has no note. */
    readonly n: number;
    readonly who: string;
    /** Absent for such an action. */
    readonly says?: Saying;
  }[];
  readonly unserved: readonly (readonly [from: number, to: number])[];
  /** The last stretch has not ended where the known time ends. */
  readonly open: boolean;
  /** Of a served run, only those of people. */
  readonly actions: readonly TimedAction[];
}

export interface ClientDetails<Command = Followed> {
  readonly name: string;
  /** From CLIENT SETNAME, or empty. */
  readonly label: string;
  readonly last: Command | null;
  /** The question by which it has found the master for that command. */
  readonly lookup: Command | null;
  /** What it has received from a person's last command. */
  readonly delivery: { readonly from: string; readonly message: string } | null;
  readonly table: SlotTableView | null;
}
