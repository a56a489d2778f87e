// The shape of a language's texts for sharing.
import type { IdleLine } from '../../../runs/share/idle.ts';
import type { LineHint, ShareRefusal } from '../../../runs/share/refusal.ts';

export interface ShareTexts {
  readonly title: string;
  /** Describes the run that is shared: "The run as it is at 00:04.212, with 3 actions and seed 7." */
  readonly what: (clock: string, actions: number, seed: number) => string;
  readonly computing: string;
  readonly hash: (hash: string, rules: number) => string;
  /** The label of the checkbox for the exports of an audit or of logs, which never have passwords. */
  readonly names: string;
  /** The label of the checkbox that shares what would be replaced, and the words below it. */
  readonly keep: Readonly<Record<'names' | 'passwords', string>>;
  readonly replaced: string;
  readonly composeKeeps: string;
  /**
   * The texts which say that the link of an audited cluster lacks the audit's verdict: for a link that plays
   * a failure, for one with only the servers, and for the person who opens it.
   */
  readonly verdict: {
    readonly loss: string;
    readonly servers: string;
    readonly opened: string;
  };
  /** The warning that the page's URL leads nowhere on a reader's computer. */
  readonly local: string;
  /** The button that opens the editor, and a hint on what one gets there. */
  readonly figure: { readonly make: string; readonly hint: string };
  readonly link: {
    readonly heading: string;
    readonly field: string;
    readonly copy: string;
    readonly copied: string;
    readonly length: (characters: number) => string;
    readonly long: string;
    readonly tooLong: string;
    readonly plays: string;
    /** Says that a link leaves out the other branches. `count` is at least 2. */
    readonly oneBranch: (count: number) => string;
  };
  /**
   * The labels of the choice to share a link that opens the lesson at its first step, in place of the run.
   */
  readonly lesson: {
    readonly what: string;
    readonly lesson: string;
    readonly run: string;
    readonly field: string;
    readonly numbered: string;
    readonly withoutRun: string;
    readonly long: string;
  };
  readonly file: {
    readonly heading: string;
    readonly save: string;
    readonly saving: string;
    readonly open: string;
    /** Says that a file can also be dropped on the page. */
    readonly hint: string;
    /** Says that the saved file lacks the other branches, because of their size. */
    readonly oneBranch: string;
    /** The message that is shown while a file is dragged over the page. */
    readonly drop: string;
    /** Says that a file cannot be opened. `name` is empty when the text was pasted. */
    readonly refused: (name: string) => string;
  };
  /** The comment in compose.yaml above the assumptions about a pasted deployment. */
  readonly assumed: string;
  /** The message for a browser that did not allow copying, so that the text is in a field instead. */
  readonly copyThis: string;
  readonly banner: {
    readonly rules: (made: number, today: number) => string;
    readonly differs: string;
    readonly otherTranscript: string;
    /** Says that the run has another hash, although the engine's rules are the same. */
    readonly changed: string;
    readonly idle: (idle: IdleLine) => string;
  };
  readonly refused: {
    readonly title: string;
    readonly nothingRan: string;
    readonly instead: string;
    readonly usual: string;
  };
  readonly why: (refusal: ShareRefusal) => string;
  readonly transcript: {
    /** The message while the transcript is being carried out. */
    readonly computing: string;
    readonly hint: (hint: LineHint) => string;
    readonly more: (count: number) => string;
  };
}
