// The shape of a language's texts in the dialogs for sharing.

export interface ShareDialogTexts {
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
   * a failure, and for one with only the servers.
   */
  readonly verdict: {
    readonly loss: string;
    readonly servers: string;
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
  };
}
