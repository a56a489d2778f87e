// What the page knows of a person's own cluster. Boundary: data; yours.ts changes it, and yoursStage.ts shows it on the stage.
import { create } from 'zustand';
import type * as Reader from '../../../audit/logs';
import type { Audit } from '../../../audit/verdict';
import type { PasteEffect } from '../../../audit/texts/yours';
import { usualQuestion } from '../../../audit/trials/rows';
import type { LossQuestion, LossRows, Summaries } from '../../../audit/trials/rows';
import type { Reading, Refused } from './pasting';

export const tabs = ['losses', 'findings', 'home', 'logs'] as const;
export type Tab = (typeof tabs)[number];

/** What the latest text did, and the ways back. */
export interface LastPaste {
  readonly effect: PasteEffect;
  readonly before: Reading;
  /** Of the deployment before. */
  readonly key: string;
  readonly other: Reading | null;
}

export interface Yours {
  /** Names the deployment in the browser's history. It stays when a text is added. */
  readonly key: string;
  readonly lastPaste: LastPaste | null;
  readonly tab: Tab;
  /** The text that is judged. */
  readonly text: string;
  /** Whether a reload will find it. */
  readonly isKept: boolean;
  /** A later text that was not taken. */
  readonly refusal: Refused | null;
  /** The field for the text is shown: to replace it, or to add to it. */
  readonly pasting: 'new' | 'more' | null;
  readonly audit: Audit | null;
  readonly logs: {
    readonly scanned: readonly Reader.Scanned[];
    readonly story: Reader.Story;
    readonly reader: typeof Reader;
  } | null;
  /** The latest files that gave nothing, if there is no story to name them. */
  readonly unread: Reader.Story['flaws'];
  /** While logs are read: from 0 to 1. */
  readonly progress: number | null;
  readonly question: LossQuestion;
  readonly rows: LossRows;
  readonly summaries: Summaries;
  /** The key of the row whose details are shown. */
  readonly open: string | null;
  /** Whether saved files have the real names and addresses. */
  readonly hasNames: boolean;
  /** Runs that are done, and all that are wanted. */
  readonly done: number;
  readonly wanted: number;
  readonly isRunning: boolean;
  /** A run is being computed, to be watched. */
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
  done: 0,
  wanted: 0,
  isRunning: false,
  isPreparing: false,
  failure: null,
}));

export const fail = (error: unknown): void =>
  useYours.setState({ failure: error instanceof Error ? error.message : String(error), isPreparing: false });
