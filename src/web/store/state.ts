// What the page knows of the run, and what the person has chosen on the page. Types first; no logic.
// Boundary: what changes with every frame (clock, offsets, messages) is in Latest and Live, not here.
import type { ShownClient } from '../../worker/messages/wording';
import type { Labels } from '../../i18n/labels';
import type { ActionRefusal } from '../../engine/actions/refusals';
import type { ConfigError } from '../../engine/config';
import type { Note } from '../../engine/record';
import type { ClientView, DataView, NodeView, Outlook, Segment, Totals } from '../../engine/survey/view';
import type { Idle } from '../../runs/share/idle';
import type { ShareRefusal } from '../../runs/share/refusal';
import type { LineHint } from '../../runs/transcript';
import type { BranchList } from '../../worker/protocol';
import type { Exchange } from '../../worker/messages/wording';
import type { Opening } from './session';
import type { Language } from '../../runs/share/languages';
import type { StageViewName, Theme } from '../../runs/share/query';
import type { Catalogue } from '../../i18n';
import type { WhatIf } from '../../scene/diagram/stage';
import type { RunInfo, RunView } from '../../story/state/run';
import type { KeyView } from '../../worker/key/keyView';

export type { RunInfo };

/** What is loaded on demand, by the name that the page has for it. */
export type Piece = keyof Labels['pieces'];

export type Problem =
  | { readonly kind: 'config'; readonly error: ConfigError }
  /** The engine refused an action. */
  | { readonly kind: 'action'; readonly error: ActionRefusal }
  /** The engine threw; `report` is text to copy. The page stays usable: another run can be opened. */
  | { readonly kind: 'panic'; readonly report: string }
  /** A file that could not be opened, by its name. */
  | { readonly kind: 'file'; readonly name: string; readonly refusal: ShareRefusal }
  /** Code or texts that could not be loaded. */
  | { readonly kind: 'missing'; readonly piece?: Piece }
  /** The engine could not be started. */
  | { readonly kind: 'engine'; readonly text: string }
  /**
   * The engine's worker ended by itself. The run goes on from an instant (µs) in another one, or the page has stopped trying, or no
   * other one could be started. Or the worker is silent: it may be busy or gone.
   */
  | {
      readonly kind: 'lost';
      readonly now: 'goesOn' | 'stopped' | 'failed' | 'silent';
      readonly at: number;
    };

export interface Settings {
  readonly theme: Theme;
  readonly lang: 'auto' | Language;
  /** Whether heartbeats are drawn. */
  readonly heartbeats: boolean;
  readonly motion: 'auto' | 'full' | 'reduced';
  /** Which panels are open, by the panels' own names. */
  readonly panels: Readonly<Record<string, boolean>>;
  /** The width of the panel beside the scene in px; null: the default. */
  readonly panelWidth: number | null;
  /** Whether single keys are shortcuts. */
  readonly shortcuts: boolean;
}

/** The processes of the note at which the person points. */
export interface Highlight {
  /** Number of the note, and when it was made (µs). */
  readonly note: number;
  readonly at: number;
  readonly processes: readonly string[];
}

/** What is known of a run that was shared. */
export interface Shared {
  /** It was shared from a person's own cluster, without the verdict. */
  readonly isPasted?: boolean;
  readonly from: 'link' | 'file' | 'transcript';
  /** While the transcript of a served run is carried out: how much of it is done. */
  readonly percent?: number;
  /** What the commands of a transcript contain that its writer hardly meant. */
  readonly hints?: readonly LineHint[];
  /** An action of a file that names no process. */
  readonly idle?: Idle | null;
  /** The rules under which it was made: see share/rules.ts. */
  readonly rules: number;
  /** Whether the run has the same hash as when it was shared. */
  readonly verdict: 'pending' | 'same' | 'other' | 'unknown';
}

/**
 * What one process believes of a scene; it is drawn in place of the true one. The panel that reads beliefs sets it. Immutable.
 */
export type Belief = (
  latest: Latest,
) => Pick<Latest, 'nodes' | 'ring' | 'metrics' | 'flights' | 'exchanges'> & Pick<State, 'cuts'>;

/** What the stage says and marks while a pasted deployment stands still. The store of that deployment sets it. */
export type StageVerdict = (words: Catalogue) => {
  readonly headline: string;
  readonly line: string;
  readonly whatIf: WhatIf | null;
};

export interface State extends RunView {
  /** Null once the person plays, and in every other run. */
  readonly verdict: StageVerdict | null;
  /** What this run leaves out of a person's own cluster, from the moment when they play it. */
  readonly unsimulated: ((words: Catalogue) => string) | null;
  readonly run: RunInfo | null;
  /** The run as it was opened, and the one beside it. The address of the page names them. */
  readonly opened: { readonly world: Opening; readonly other: Opening | null } | null;
  readonly branches: BranchList;
  readonly playing: boolean;
  /** It stays with the present of `hashslot serve`. */
  readonly isLive: boolean;
  /** It does not play, but is being computed up to a later instant. */
  readonly isJumping: boolean;
  /** The speed that the person chose. Live.speed is the one that the director makes of it. */
  readonly speed: number;
  readonly director: boolean;
  /** Number of the note at which the director holds the picture, or 0. */
  readonly holding: number;
  /** A turning point of the run is coming without an action. */
  readonly coming: boolean;
  /** That, or the end of a copy or an operation. */
  readonly isWaiting: boolean;
  readonly selection: string | null;
  readonly highlight: Highlight | null;
  /** The followed key, as bytes; whether a lesson chose it; and what the run says of it. */
  readonly followed: string | null;
  readonly isLessonKey: boolean;
  readonly keyView: KeyView | null;
  /** The keys of what is being typed in the key field, as bytes. */
  readonly draftKeys: readonly string[];
  /** The process through whose eyes the stage is drawn, or null; then what it believes. */
  readonly as: string | null;
  readonly belief: Belief | null;
  /** Names of the nodes on which running processes disagree; read only while a panel shows them. */
  readonly disputed: readonly string[];
  readonly settings: Settings;
  /** When a person last acted in this run, in Unix milliseconds, or 0. Playing, rewinding and undoing do not count. */
  readonly actedAt: number;
  readonly problem: Problem | null;
  readonly shared: Shared | null;
  /** What stands on the stage. Null: the usual view of the deployment. */
  readonly view: StageViewName | 'sequence' | null;
  /** The page is a slide: only sentence, scene and track. */
  readonly presenting: boolean;
  /** Another run stands beside this one. */
  readonly comparing: boolean;
  /** The branch that stands beside this run, if it is one of the same run. */
  readonly compared: number | null;
}

/** What changes all the time, for texts: updated at most five times a second. Times are virtual µs. */
export interface Live {
  readonly at: number;
  /** Latest instant that this run has reached. */
  readonly end: number;
  /** Virtual seconds per wall second right now. */
  readonly speed: number;
  readonly totals: Totals;
  readonly clients: readonly ClientView[];
}

/** Everything that the stage draws, once per frame. Arrays are replaced, never changed. */
export interface Latest extends Live {
  readonly run: number;
  /** See protocol.ts. */
  readonly hash: string | null;
  /** True for the first frame of a run and after every jump in time: moving messages must be dropped. */
  readonly reset: boolean;
  readonly playing: boolean;
  readonly holding: number;
  readonly processes: readonly string[];
  readonly nodes: readonly NodeView[];
  readonly ring: readonly Segment[];
  readonly outlook: readonly Outlook[];
  readonly exchanges: readonly Exchange[];
  readonly clientDetails?: readonly ShownClient[];
  /** New notes that the page shows. */
  readonly fresh: readonly Note[];
  /** See protocol.ts: METRIC_STRIDE numbers per process. */
  readonly metrics: Float64Array;
  readonly data: DataView | null;
  /** See protocol.ts: FLIGHT_STRIDE numbers per message. */
  readonly flights: Float64Array;
  /** The workload's latest requests: see worker/frames/requests.ts. */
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
