// The words that only Flow has. Boundary: types only.
import type { CatchUp, WriteState } from '../../../engine/survey/view.ts';

/** The labels of a single server's memory and files. Lists have the longest wording first. */
interface StorageTexts {
  readonly memory: readonly string[];
  readonly titles: Readonly<Record<'rdb' | 'aof', readonly string[]>>;
  /** The labels of the arrow from memory to each file: "now and then", "every write". */
  readonly written: Readonly<Record<'rdb' | 'aof', string>>;
  /** The label of the arrow from a file back to memory: "loaded at restart". */
  readonly loaded: readonly string[];
  readonly noFile: string;
  age(seconds: number): string;
  /** The label for the keys that the append-only file has before its listed commands: "base: 3 keys". */
  base(keys: number): string;
  earlier(commands: number): string;
  /** Counts the keys that have no room after those that are named. */
  more(keys: number): string;
  unsynced(commands: number): readonly string[];
  /** The caption of the writes that are only in memory: "3 writes not on disk". */
  unsaved(writes: number): readonly string[];
  /** The caption of those writes just after a restart: "3 new writes since restart". */
  sinceRestart(writes: number): readonly string[];
}

export interface FlowTexts {
  readonly clients: string;
  /** The label of a cut between two groups of servers. */
  cut(oneWay: boolean): string;
  /** The words on the trace of a healed partition. */
  readonly wasCut: string;
  /** The caption that explains the number on a tile: "1 tile = up to 50 writes". */
  scale(writesPerTile: number): string;
  /** The caption of a replica whose link from its master is slow, the longest wording first. */
  delay(us: number): readonly string[];
  /** The caption of a replica whose link from its master loses packets, the longest wording first. */
  packetLoss(percent: number): readonly string[];
  readonly storage: StorageTexts;
  /** The captions of orders. `latest` is the highest of their numbers. Lists have the longest wording first. */
  readonly orders: {
    /** The caption of two neighbouring tiles with one number. */
    readonly same: string;
    lost(order: string): string;
    doubled(orders: number, latest: number): readonly string[];
    placedAnyway(orders: number, latest: number): readonly string[];
  };
  /** The label of the tile of the initial keys, the longest wording first. */
  readonly initial: readonly string[];
  /** The label below the outline of a backlog. Without the label, no outline is drawn. */
  readonly backlog: string;
  /** The label below the writes that a replica lacks or has just got, the longest wording first. */
  readonly catchUp: Readonly<Record<CatchUp['kind'], (writes: number) => readonly string[]>>;
  /** Describes a sentinel's arrow to the server that it has promoted, for screen readers. */
  promoted(leader: string): string;
  /** The accessible name of a server's row of write tiles. */
  strip(server: string): string;
  /**
   * Says how many writes and initial keys a clicked tile represents. With `isOpen`, there are more writes
   * than that.
   */
  bundle(writes: number, initialKeys: number, isOpen: boolean): string;
  readonly states: Readonly<Record<WriteState, string>>;
  /** The caption of a group of sentinels. */
  sentinels(count: number): string;
  /** The state label of a sentinel that gets its answers: "watches n1". */
  watches(master: string): string;
  /** The title of the box of a zone or host in which nothing runs. */
  lostPlace(place: string): string;
  /** The title of the box of the servers that are not in the cluster. */
  readonly outside: string;
  /** The lines of the label on a group of servers whose master no client can reach. */
  readonly noClients: readonly string[];
  /** The label of the remaining servers, which share one row. */
  others(count: number, areMasters: boolean): string;
  /** The same label for a narrow stage, without the count. */
  readonly othersBriefly: string;
  /** Says that a server in a shared row has sent a failure report, for which the row has no lane. */
  report(from: string, about: string): string;
  /** Names the zones of the servers that share a row, which is in no zone's box. */
  inZones(zones: readonly string[]): string;
  /** Says how many of the servers that share a row are drawn: "5 shown". */
  shown(count: number): string;
}
