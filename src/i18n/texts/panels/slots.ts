// The shape of a language's texts for the form that moves slots. Boundary: types only.
export interface SlotTexts {
  /** The label of an owner that does not run. */
  readonly dead: (owner: string) => string;
  /** Says which slots a master has by its own table, if that differs from the one that is shown. */
  readonly claims: (master: string, slots: string) => string;
  readonly nobody: string;
  readonly table: string;
  readonly columns: Readonly<Record<'owner' | 'slots' | 'count' | 'keys', string>>;
  readonly open: (slot: number, from: string, to: string) => string;
  readonly reshard: string;
  readonly from: string;
  readonly to: string;
  readonly count: string;
  readonly move: string;
  readonly atomically: string;
  readonly cancel: (from: string, to: string) => string;
  readonly lowest: string;
  readonly wrongCount: (most: string) => string;
  readonly sent: string;
  /** The sentence before the commands that are sent once for each slot. */
  readonly sentEach: (range: string, from: string) => string;
  readonly which: string;
  readonly whichHelp: string;
  readonly named: (from: string) => string;
  readonly wrongRange: (owned: string) => string;
}
