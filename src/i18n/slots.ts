// The shape of a language's texts for the slot map. Boundary: types only.
export interface SlotTexts {
  readonly map: string;
  /** The whole map in a sentence, for screen readers. */
  readonly summary: (slots: string, masters: number, open: number) => string;
  readonly hint: string;
  readonly slot: (slot: number, owner: string, keys: string | null) => string;
  /** An owner that does not run. */
  readonly dead: (owner: string) => string;
  /** A master whose own table differs from the map. */
  readonly claims: (master: string, slots: string) => string;
  readonly nobody: string;
  readonly key: string;
  readonly keyHelp: string;
  readonly hashed: string;
  readonly lives: (slot: number, owner: string | null) => string;
  readonly heldBy: (names: string) => string;
  readonly heldByNobody: string;
  readonly legend: string;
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
  readonly moving: (count: number, from: string, to: string) => string;
  /** A range was dragged, and its new owner is not chosen yet. */
  readonly chosen: (count: number, from: string) => string;
  readonly lowest: string;
  readonly wrongCount: (most: string) => string;
  readonly sent: string;
  /** In front of the commands that are sent once for each slot. */
  readonly sentEach: (range: string, from: string) => string;
  readonly which: string;
  readonly whichHelp: string;
  readonly named: (from: string) => string;
  readonly wrongRange: (owned: string) => string;
}
