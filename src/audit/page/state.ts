// The store of the audit panel: the pasted text, the audit of it or of the stage, and the progress of the trials.
// Boundary: only data. controls.ts changes it, and stage.ts shows it on the stage.
import { create } from 'zustand';
import type * as Reader from '../logs/index.ts';
import type { Audit } from '../verdict/index.ts';
import type { Fix } from '../fix/index.ts';
import type { NoStageVerdict, PasteEffect } from '../texts/panel.ts';
import { defaultLossQuestion } from '../trials/rows.ts';
import type { LossQuestion, LossRows, SummariesByTranscript } from '../trials/rows.ts';
import type { ParsedDeployment, RefusedText } from './paste/pasting.ts';

export const auditTabs = ['losses', 'findings', 'logs'] as const;
export type AuditTab = (typeof auditTabs)[number];

/** What the latest paste did, with what is needed to undo it or to choose its alternative. */
export interface LastPaste {
  readonly effect: PasteEffect;
  readonly before: ParsedDeployment;
  /** The id that the deployment had in the browser's history before the paste. */
  readonly key: string;
  readonly other: ParsedDeployment | null;
}

export interface YourClusterState {
  /** The deployment's id in the browser's history. It stays the same when text is added. */
  readonly key: string;
  readonly lastPaste: LastPaste | null;
  readonly tab: AuditTab;
  /** The latest pasted text. The audit is based on it, unless it is of the stage. */
  readonly text: string;
  /** Whether the text is stored, so that a reload will find it. */
  readonly isKept: boolean;
  /** The latest text if it could not be parsed, with the reason. */
  readonly refusal: RefusedText | null;
  /** The mode of the paste form: `new` replaces the text, `more` adds to it, and null hides the form. */
  readonly pasting: 'new' | 'more' | null;
  readonly audit: Audit | null;
  /** Why the world on the stage has no audit, if the panel is about it. */
  readonly unjudged: NoStageVerdict | null;
  /** The fix that is being played on the stage, with the index of its current step. */
  readonly playedFix: { readonly fix: Fix; readonly step: number } | null;
  readonly logs: {
    readonly scanned: readonly Reader.ScannedLog[];
    readonly story: Reader.LogStory;
    readonly reader: typeof Reader;
  } | null;
  /** The flaws of the latest files that yielded no log lines, unless the story of the logs lists them. */
  readonly unread: Reader.LogStory['flaws'];
  /** The progress of parsing logs, from 0 to 1, or null while none are being parsed. */
  readonly progress: number | null;
  readonly question: LossQuestion;
  readonly rows: LossRows;
  readonly summaries: SummariesByTranscript;
  /** The key of the expanded row in the list of losses, or null. */
  readonly open: string | null;
  /** The key of the row that has the pointer or the focus, or null. */
  readonly pointed: string | null;
  /** The number of simulated runs that the trials have finished. */
  readonly runsDone: number;
  /** The number of runs that the trials need in all. */
  readonly runsWanted: number;
  readonly isRunning: boolean;
  /** Whether a run that the user wants to watch is being computed. */
  readonly isPreparing: boolean;
  /** The message of the error with which a simulated run failed, or null. */
  readonly failure: string | null;
}

export const useYourCluster = create<YourClusterState>()(() => ({
  key: '',
  lastPaste: null,
  tab: 'losses',
  text: '',
  isKept: true,
  refusal: null,
  pasting: null,
  audit: null,
  unjudged: null,
  playedFix: null,
  logs: null,
  unread: [],
  progress: null,
  question: defaultLossQuestion,
  rows: { losses: [], restarts: [], crashes: [] },
  summaries: new Map(),
  open: null,
  pointed: null,
  runsDone: 0,
  runsWanted: 0,
  isRunning: false,
  isPreparing: false,
  failure: null,
}));

/** Whether the panel is about the world on the stage, and not about a pasted text. */
export const isOfStage = ({ audit, unjudged }: YourClusterState): boolean =>
  audit ? audit.model.topology.isSimulated === true : unjudged !== null;

export const reportRunFailure = (error: unknown): void =>
  useYourCluster.setState({
    failure: error instanceof Error ? error.message : String(error),
    isPreparing: false,
  });
