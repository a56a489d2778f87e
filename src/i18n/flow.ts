// The words that only Flow has. Boundary: types only.
import type { CatchUp, WriteState } from '../engine/survey/view';

/** The labels of a single server's memory and files. Lists have the longest wording first. */
interface StorageTexts {
  readonly memory: readonly string[];
  readonly titles: Readonly<Record<'rdb' | 'aof', readonly string[]>>;
  /** The labels of the arrow to each file. `loaded` is that of the arrow back. */
  readonly written: Readonly<Record<'rdb' | 'aof', string>>;
  readonly loaded: readonly string[];
  readonly noFile: string;
  age(seconds: number): string;
  /** What the append-only file has before the commands that are listed. */
  base(keys: number): string;
  earlier(commands: number): string;
  unsynced(commands: number): readonly string[];
}

export interface FlowTexts {
  readonly clients: string;
  /** The label "same clients", in two lines. */
  readonly sameClients: readonly string[];
  /** The label of a cut between two groups of servers. */
  cut(oneWay: boolean): string;
  /** The caption above the strips, which says what their tiles mean. */
  readonly scale: string;
  readonly storage: StorageTexts;
  /** The label of the tile of the initial keys, the longest wording first. */
  readonly initial: readonly string[];
  /** The label below the outline of a backlog. Without the label, no outline is drawn. */
  readonly backlog: string;
  /** The label below the writes that a replica lacks or has just got, the longest wording first. */
  readonly catchUp: Readonly<Record<CatchUp['kind'], (writes: number) => readonly string[]>>;
  /**
   * The label below the tiles with a dot, which are the writes since a promotion. The longest wording comes
   * first.
   */
  readonly promoted: readonly string[];
  /** The accessible name of a strip. */
  strip(server: string): string;
  /** What a click on a tile says. With `isOpen` there are more writes than that. */
  bundle(writes: number, initialKeys: number, isOpen: boolean): string;
  readonly states: Readonly<Record<WriteState, string>>;
  /** The state of a sentinel that gets its answers. */
  watches(master: string): string;
  /** The titles of boxes: a zone or host in which nothing runs, and the servers outside the cluster. */
  lostPlace(place: string): string;
  readonly outside: string;
  /** The lines of the label on a group of servers whose master no client can reach. */
  readonly noClients: readonly string[];
  /** The label of the servers that share a row, and how many of them are drawn. */
  others(count: number, areMasters: boolean): string;
  shown(count: number): string;
}
