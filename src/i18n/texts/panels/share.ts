// The shape of a language's texts about shared runs. Those of the dialogs are in shareDialog.ts.
import type { IdleLine } from '../../../runs/share/idle.ts';
import type { LineHint, ShareRefusal } from '../../../runs/share/refusal.ts';

export interface ShareTexts {
  readonly file: {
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
    /** Says that the link of an audited cluster lacks the audit's verdict. */
    readonly withoutVerdict: string;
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
