// The shape of a language's texts for taking a run or a comparison along: its picture, settings and other formats.

export type ExportName =
  | 'picture'
  | 'report'
  | 'markdown'
  | 'script'
  | 'loss'
  | 'transcript'
  | 'settings'
  | 'compose'
  | 'commands'
  | 'ledger'
  | 'notes'
  | 'notesJson';

export interface TakeAlongTexts {
  readonly exports: {
    /** The accessible name of the choice of a format. */
    readonly format: string;
    readonly formats: Readonly<Record<ExportName, readonly [name: string, hint: string]>>;
    readonly copy: string;
    readonly copied: string;
    readonly save: string;
    /** Says how to get a format that is refused while the servers' names are hidden. */
    readonly needsNames: string;
  };
  readonly copyPicture: string;
  readonly drawing: string;
  readonly pictureCopied: string;
  /** Says that the picture was saved, because the browser did not copy it. */
  readonly pictureSaved: (file: string) => string;
  readonly titleField: (maxLength: number) => string;
  readonly titlePlaceholder: string;
  readonly copySettings: (letter: string) => string;
  readonly settingsCopied: (letter: string, files: readonly string[]) => string;
  /** The comments among the copied settings. */
  readonly comments: {
    readonly only: (names: readonly string[]) => string;
    readonly defaults: string;
    /** Takes the place of `defaults` if the run was anonymized, which drops some settings. */
    readonly incomplete: string;
    readonly replicas: string;
    readonly address: string;
    readonly clients: string;
  };
  /** The label of the choice of the side that is exported as a figure or as text. */
  readonly whichSide: string;
  /** Adds the exported side to the label of an export. */
  readonly ofSide: (label: string, letter: string) => string;
  /** Says that a saved file lacks side B, because of its size. */
  readonly oneSide: string;
  /** The heading under which Share folds away the seed, the hash and the rules. */
  readonly identity: string;
  /** A mark on the time axis of the picture's strips. */
  readonly seconds: (seconds: number) => string;
  /** Says which instant the picture shows of both worlds. */
  readonly worldsAt: (clock: string) => string;
  /** The picture's source: the simulated versions, and the product. */
  readonly source: (versions: string) => string;
}
