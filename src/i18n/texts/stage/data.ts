// The words for data in the picture: keys, writes that only a master has, lost writes, memory and disk. Boundary: types only.

/** The alternative wordings of one label, the longest first. Each is a list of lines. */
export type Wordings = readonly (readonly string[])[];

export interface DataTexts {
  keys(keys: number): string;
  /** The label for writes that only a master has. `plus` is "+" if there may be more, else empty. */
  unreplicated(writes: number, plus: string): Wordings;
  atRisk(writes: number, isOnDisk?: boolean): Wordings;
  lost(writes: number, initialKeys: number): Wordings;
  /** The shortest label for both kinds of loss. It has two numbers, since no counter shows their sum. */
  lostBoth(writes: number, initialKeys: number): string;
  /** The label beside the mark of a hot key. `hotKey` is the full text, for screen readers. */
  readonly hot: string;
  hotKey(key: string, slot: number, percent: number): string;
  /** Adds "in all" to the lines of a label that sums up several losses. */
  inAll(lines: readonly string[]): readonly string[];
  readonly memory: string;
  readonly disk: string;
  readonly empty: string;
  readonly file: Readonly<Record<'rdb' | 'aof', string>>;
  /** The label under a server's memory: "3 changes not saved". */
  unsaved(changes: number): string;
  /** The label under a server's disk: "3 changes not fsynced". */
  unsynced(changes: number): string;
}
