// A row of the ledger as it is shown, and why writes are lost. Source: SPEC W7, W8.
// Boundary: the types of hashslot/engine are made from this file, so it imports nothing. rows.ts keeps the rows.

/** Why a write is lost. */
export type WriteLossReason =
  | 'unreplicated'
  | 'minority'
  | 'slotGone'
  | 'unsynced'
  | 'unreadFile'
  | 'unreadableFile'
  | 'emptyMaster'
  | 'memoryOnly'
  | 'copiedOver'
  | 'diskGone'
  | 'reset'
  | 'deletedOnReplica';

/** One write as it is at present. Values that only acknowledged writes have are null or empty for others (W10). */
export interface LedgerRow {
  /** The write's number, from 1, in the order of acknowledgement. */
  readonly number: number | null;
  /** Virtual time at which its client got the reply, or gave up, µs. */
  readonly at: number;
  /** Virtual time at which it was sent, µs, or null if that is unknown. */
  readonly sentAt: number | null;
  /** The name of the client that sent it. For a real program, the name of its connection, if that has one. */
  readonly client: string;
  /**
   * The beginning of a real program's command, in redis-cli's quoting. For a script or EXEC, the keys that it
   * has changed. An order has its command, too.
   */
  readonly command?: string;
  readonly db: number | null;
  readonly key: string;
  readonly by: string;
  readonly offset: number | null;
  /** The names of the servers that have applied it to the data in their memory. */
  readonly on: readonly string[];
  /** The names of the servers on which it would survive a power cut. */
  readonly durableOn: readonly string[];
  readonly lost: WriteLossReason | null;
  readonly lostAt: number | null;
  /**
   * Why it was never acknowledged: the first word of an error, or `timeout`, `unreachable` or `hops`. Null if
   * it was acknowledged.
   */
  readonly failed: string | null;
}

/** A request for `count` rows, beginning at the write with the number `from`. */
export interface RowsWanted {
  readonly from: number;
  readonly count: number;
}
