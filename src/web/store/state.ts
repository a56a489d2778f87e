// The types and defaults of the page's state: what it knows of the run, and what the person has chosen.
// Boundary: no logic. What changes with every frame (clock, offsets, messages) is in `LatestFrame` and
// `LiveValues`, not in `State`.
import type { FormattedClient } from '../../worker/messages/formatRequest.ts';
import type { Labels } from '../../i18n/texts/panels/labels.ts';
import type { ConfigError } from '../../engine/config.ts';
import type { Version } from '../../engine/versions/index.ts';
import type { Note } from '../../engine/record.ts';
import type { ClientView, DataView, NodeView, Segment, Totals } from '../../engine/survey/view.ts';
import type { IdleLine } from '../../runs/share/idle.ts';
import type { ShareRefusal } from '../../runs/share/refusal.ts';
import type { LineHint } from '../../runs/transcript/index.ts';
import type { BranchList, PressRefusal } from '../../worker/protocol.ts';
import type { Exchange } from '../../worker/messages/formatRequest.ts';
import type { Opening } from './connection/session.ts';
import type { Language } from '../../runs/languages.ts';
import type { StageViewName, Theme } from '../../runs/urls/query.ts';
import type { Catalogue } from '../../i18n/index.ts';
import type { WhatIf } from '../../scene/diagram/input.ts';
import type { RunInfo, RunView } from '../../story/state/run.ts';
import type { KeyView } from '../../worker/key/keyView.ts';
import type { Expiry } from '../../worker/key/nextExpiry.ts';

export type { RunInfo };

/** The name of a lazily loaded module, which selects its label in an error message. */
export type LazyModuleName = keyof Labels['pieces'];

/** An error that the page reports to the person. */
export type Problem =
  | { readonly kind: 'config'; readonly error: ConfigError }
  /** A press was refused. */
  | { readonly kind: 'action'; readonly error: Exclude<PressRefusal, 'cancelled' | 'noRun'> }
  /** The engine threw; `report` is text to copy. The page stays usable: another run can be opened. */
  | { readonly kind: 'panic'; readonly report: string }
  /** The file with this name could not be opened. */
  | { readonly kind: 'file'; readonly name: string; readonly refusal: ShareRefusal }
  /** Code or texts that could not be loaded. */
  | { readonly kind: 'missing'; readonly piece?: LazyModuleName }
  /** The engine could not be started. */
  | { readonly kind: 'engine'; readonly text: string }
  /**
   * The engine's worker died or does not answer. `now` is what happened next: `goesOn`, the run continues
   * from `at` (µs) in a new worker; `stopped`, the page has given up restarting; `failed`, no new worker
   * could be started; `partMissing`, a part of the engine could not be downloaded; `silent`,
   * the worker may be busy or gone.
   */
  | {
      readonly kind: 'lost';
      readonly now: 'goesOn' | 'stopped' | 'failed' | 'partMissing' | 'silent';
      readonly at: number;
    };

export interface Settings {
  readonly theme: Theme;
  readonly lang: 'auto' | Language;
  /** Whether the stage draws heartbeat messages. */
  readonly heartbeats: boolean;
  readonly motion: 'auto' | 'full' | 'reduced';
  /** Whether each panel is open, by the panel's name. */
  readonly panels: Readonly<Record<string, boolean>>;
  /** The width of the panel beside the scene in px; null: the default. */
  readonly panelWidth: number | null;
  /** Whether keys that type a single character act as keyboard shortcuts. */
  readonly shortcuts: boolean;
}

/** The note that the person is pointing at, and the processes to highlight for it. */
export interface Highlight {
  /** The note's number. */
  readonly note: number;
  /** The virtual time of the note, in µs. */
  readonly at: number;
  readonly processes: readonly string[];
}

/** Information about a run that was opened from a link, a file or a transcript. */
export interface SharedRunInfo {
  /** Whether it was shared from the audit of a pasted cluster. The verdict is not shared. */
  readonly isPasted?: boolean;
  readonly from: 'link' | 'file' | 'transcript';
  /** The progress in percent, while the transcript of a served run is being executed. */
  readonly percent?: number;
  /** Warnings about commands in a transcript that are probably not what its writer meant. */
  readonly hints?: readonly LineHint[];
  /** An action in the file that matches no process, if there is one. */
  readonly idle?: IdleLine | null;
  /** The version of the simulation rules under which the run was made: see runs/share/rules.ts. */
  readonly rules: number;
  /**
   * Whether the run has the same hash as when it was shared: not checked yet, the same, another, or
   * impossible to check.
   */
  readonly verdict: 'pending' | 'same' | 'other' | 'unknown';
}

/**
 * A function that returns the state as one process believes it to be, which is drawn in place of the true
 * state. The panel that reads beliefs sets it. Immutable.
 */
export type Belief = (
  latest: LatestFrame,
) => Pick<LatestFrame, 'nodes' | 'ring' | 'metrics' | 'flights' | 'exchanges'> & Pick<State, 'cuts'>;

/** The audit's verdict, which replaces the stage's headline and marks servers. The audit's store sets it. */
export interface StageVerdict {
  /** Whether the run only depicts a pasted deployment. Otherwise it is the user's own, and may be changed. */
  readonly isPasted: boolean;
  readonly say: (words: Catalogue) => {
    readonly headline: string;
    readonly line: string;
    readonly whatIf: WhatIf;
  };
}

export interface State extends RunView {
  /** The verdict while What if is open, or on a pasted deployment until the person plays it. */
  readonly verdict: StageVerdict | null;
  /**
   * Returns the text that says what this run leaves out of a pasted cluster. It is set once the person plays
   * that cluster.
   */
  readonly unsimulated: ((words: Catalogue) => string) | null;
  readonly run: RunInfo | null;
  /** What the run and the compared run were opened with. The page's URL is built from them. */
  readonly opened: { readonly world: Opening; readonly other: Opening | null } | null;
  readonly branches: BranchList;
  readonly playing: boolean;
  /** Whether the run keeps up with the present of `hashslot serve`. */
  readonly isLive: boolean;
  /** Whether the run is being computed up to a later instant, instead of playing. */
  readonly isJumping: boolean;
  /** Whether the frames are still on their way to the instant at which the run was opened, even if it plays. */
  readonly isLoading: boolean;
  /** Set in the compared run once it has caught up with the main run, so that their figures can be compared. */
  readonly isInStep: boolean;
  /**
   * The speed that the person chose. The `speed` in the `live` store is the actual one, after the director
   * has adjusted it.
   */
  readonly speed: number;
  readonly director: boolean;
  /** Whether a turning point of the story will come without any further action. */
  readonly coming: boolean;
  /** Whether a turning point, or the end of a copy or an operation, is still to come. */
  readonly isWaiting: boolean;
  readonly selection: string | null;
  readonly highlight: Highlight | null;
  /** The followed key, as bytes, or null if none is followed. */
  readonly followed: string | null;
  /** Whether a lesson chose the followed key. */
  readonly isLessonKey: boolean;
  /** The state of the followed key in the run, such as its slot and its copies. */
  readonly keyView: KeyView | null;
  /** The keys of what is being typed in the key field, as bytes. */
  readonly draftKeys: readonly string[];
  /** The name of the process whose beliefs the stage shows, or null for the true state. */
  readonly as: string | null;
  /** The function that turns a frame into that process's beliefs. */
  readonly belief: Belief | null;
  /**
   * The names of the nodes about which running processes disagree. They are queried only while a panel shows
   * them.
   */
  readonly disputed: readonly string[];
  readonly settings: Settings;
  /** When a person last acted in this run, in Unix milliseconds, or 0. Playing, rewinding and undoing do not count. */
  readonly actedAt: number;
  readonly problem: Problem | null;
  readonly shared: SharedRunInfo | null;
  /** The view on the stage, or null for the default view. */
  readonly view: StageViewName | 'sequence' | null;
  /** Whether the page is in presentation mode, with only the headline, the stage and the timeline. */
  readonly presenting: boolean;
  /** The Redis version that the person had chosen before opening a scenario that prescribes its own. */
  readonly userVersion?: Version;
  /** What the run did before an open dialog paused it. Undefined while no dialog has. */
  readonly beforeDialog?: 'playing' | 'live';
  /** Set once a frame has come after the engine answered the first screen's kill. It may have been undone by then. */
  readonly isKillAnswered?: true;
}

/**
 * The values for texts that change all the time, such as the clock. They are updated at most five times a
 * second. Times are virtual µs.
 */
export interface LiveValues {
  readonly at: number;
  /** Latest instant that this run has reached. */
  readonly end: number;
  /** Virtual seconds per wall second right now. */
  readonly speed: number;
  readonly totals: Totals;
  readonly clients: readonly ClientView[];
  readonly expiry?: Expiry | undefined;
}

/** Everything that the stage draws, once per frame. Arrays are replaced, never changed. */
export interface LatestFrame extends LiveValues {
  readonly run: number;
  /** The hash of the run at this instant, or null while some events of that instant have yet to happen. */
  readonly hash: string | null;
  /** The instant (µs) that a seek has yet to reach. */
  readonly seekTarget?: number;
  /** True for the first frame of a run and after every jump in time: moving messages must be dropped. */
  readonly reset: boolean;
  readonly playing: boolean;
  readonly processes: readonly string[];
  readonly nodes: readonly NodeView[];
  readonly ring: readonly Segment[];
  readonly exchanges: readonly Exchange[];
  readonly clientDetails?: readonly FormattedClient[];
  /** The notes that are new in this frame, as far as the page shows them. */
  readonly fresh: readonly Note[];
  /** The metrics of all processes, METRIC_STRIDE numbers each: see worker/frameTypes.ts. */
  readonly metrics: Float64Array;
  readonly data: DataView | null;
  /** The messages in flight, FLIGHT_STRIDE numbers each: see worker/frameTypes.ts. */
  readonly flights: Float64Array;
  /** The workload's latest requests: see worker/frames/packedRequests.ts. */
  readonly requests?: Float64Array;
  readonly selection: string | null;
  readonly highlight: Highlight | null;
  readonly settings: Settings;
}

export const MAX_NOTES = 2000;

export const noTotals: Totals = {
  requests: 0,
  redirects: 0,
  errors: 0,
  writesAcknowledged: 0,
  writesLost: 0,
  writesRecovered: 0,
  writesAtRisk: 0,
  unserved: 0,
  unreadable: 0,
  unservedInIncident: 0,
  lostInIncident: 0,
  outagesInIncident: 0,
  keysLost: 0,
  keysEvicted: 0,
  missRatio: 0,
};

export const defaultSettings: Settings = {
  theme: 'auto',
  lang: 'auto',
  heartbeats: true,
  motion: 'auto',
  panels: {},
  panelWidth: null,
  shortcuts: true,
};
