// The store of the audit panel: the pasted text, its audit, and the progress of the trials.
// Boundary: only data. controls.ts changes it, and stage.ts shows it on the stage.
import { create } from 'zustand';
import type * as Reader from '../../../audit/logs';
import type { Audit } from '../../../audit/verdict';
import type { PasteEffect } from '../../../audit/texts/yours';
import { usualQuestion } from '../../../audit/trials/rows';
import type { LossQuestion, LossRows, Summaries } from '../../../audit/trials/rows';
import type { Reading, Refused } from './pasting';

export const tabs = ['losses', 'findings', 'home', 'logs'] as const;
export type Tab = (typeof tabs)[number];

/** What the latest paste did, with what is needed to undo it or to choose its alternative. */
export interface LastPaste {
  readonly effect: PasteEffect;
  readonly before: Reading;
  /** The key of the deployment before the paste. */
  readonly key: string;
  readonly other: Reading | null;
}

export interface Yours {
  /** The deployment's id in the browser's history. It stays the same when text is added. */
  readonly key: string;
  readonly lastPaste: LastPaste | null;
  readonly tab: Tab;
  /** The pasted text that the audit is based on. */
  readonly text: string;
  /** Whether the text is stored, so that a reload will find it. */
  readonly isKept: boolean;
  /** The latest text if it could not be parsed, with the reason. */
  readonly refusal: Refused | null;
  /** The mode of the paste form: `new` replaces the text, `more` adds to it, and null hides the form. */
  readonly pasting: 'new' | 'more' | null;
  readonly audit: Audit | null;
  readonly logs: {
    readonly scanned: readonly Reader.Scanned[];
    readonly story: Reader.Story;
    readonly reader: typeof Reader;
  } | null;
  /** The latest files that yielded nothing, unless the story of the logs lists them. */
  readonly unread: Reader.Story['flaws'];
  /** The progress of parsing logs, from 0 to 1, or null while none are being parsed. */
  readonly progress: number | null;
  readonly question: LossQuestion;
  readonly rows: LossRows;
  readonly summaries: Summaries;
  /** The key of the row whose details are shown. */
  readonly open: string | null;
  /** Whether saved files have the real names and addresses. */
  readonly hasNames: boolean;
  /** How many runs of the trials have finished, out of `runsWanted`. */
  readonly runsDone: number;
  readonly runsWanted: number;
  readonly isRunning: boolean;
  /** Whether a run that the user wants to watch is being computed. */
  readonly isPreparing: boolean;
  /** The error with which a run failed. */
  readonly failure: string | null;
}

export const useYours = create<Yours>()(() => ({
  key: '',
  lastPaste: null,
  tab: 'losses',
  text: '',
  isKept: true,
  refusal: null,
  pasting: 'new',
  audit: null,
  logs: null,
  unread: [],
  progress: null,
  question: usualQuestion,
  rows: { losses: [], restarts: [], crashes: [] },
  summaries: new Map(),
  open: null,
  hasNames: true,
  runsDone: 0,
  runsWanted: 0,
  isRunning: false,
  isPreparing: false,
  failure: null,
}));

export const fail = (error: unknown): void =>
  useYours.setState({ failure: error instanceof Error ? error.message : String(error), isPreparing: false });
