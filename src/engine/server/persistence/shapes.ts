// The state of persistence: the files on the disk, the child that writes one, the counters of the append-only file, and loading.
// Source: the rdb_* , aof_* and loading_* fields of struct redisServer. Boundary: types and their first values.
import type { Input } from '../../kernel/process';
import { ZERO } from '../../kernel/time';
import type { Duration, Instant } from '../../kernel/time';
import type { Dataset } from '../keyspace/dataset';

/** The place of a data set in its server's history. Only for the ledger. */
export interface Mark {
  readonly replid: string;
  readonly offset: number;
  /** Changes that were made without a backlog, which the offset does not count. */
  readonly unheard: number;
}

/**
 * The ledger's record that a command has written a key, deleted it, or emptied a database. The last has no
 * key.
 */
export interface Change {
  readonly db: number;
  readonly key: string;
  readonly leaves: 'value' | 'nothing' | 'noKeys';
  /** It has changed a part of a value that was there, or its expiry. */
  readonly adds?: true;
  /** It would have added to a value, but found none. */
  readonly creates?: true;
  /** The key is deleted because its collection has lost its last element. */
  readonly empties?: true;
  /** The key is deleted because its value has moved there. */
  readonly to?: Pick<Change, 'db' | 'key'>;
  /** The key has exchanged its value, or its lack of one, with the same key of that database. */
  readonly swappedWith?: number;
}

/**
 * The ledger's record of keys that left a data set outside its history, either all of them or those of some
 * slots.
 */
export interface Erasure {
  readonly immutable: true;
  readonly upTo: Mark;
  readonly slots: readonly number[] | null;
  /** The keys that those slots had, if the server evicts. Their other keys were gone before. */
  readonly held?: ReadonlySet<string>;
  /** Where the deletions end, if they are in the stream. */
  readonly told?: Mark;
  /** The stream has one TRIMSLOTS for them, which not every replica knows. */
  readonly isTrim?: boolean;
  /** What a client has deleted on a writable replica: `0 key` for a key of database 0, and `0` for all its keys. */
  readonly deleted?: ReadonlySet<string>;
}

/** The part of a history that a data set holds. */
export interface Extent extends Mark {
  readonly erased: readonly Erasure[];
  /** The last mark of each series of writes that a writable replica took. They are in no stream. */
  readonly local: readonly Mark[];
}

/** What an RDB file says about replication. The file of a master that never had a replica says nothing. */
export interface SavedHistory {
  readonly replid: string;
  readonly offset: number;
  readonly db: number;
}

/** dump.rdb, or the base of an append-only file. */
export interface RdbFile {
  readonly immutable: true;
  /** R27. The RDB version. */
  readonly format: number;
  readonly dataset: Dataset;
  readonly keys: number;
  readonly bytes: number;
  readonly history: SavedHistory | null;
  /** M8. Only a replica that gets the file as a full copy reads them. */
  readonly openSlots?: OpenSlots;
  /** V13. Absent in a file that the world began with. */
  readonly takenAt?: Instant;
  readonly aside: Extent;
}

/** The format of a base that was written without aof-use-rdb-preamble. Every version reads it. */
export const PLAIN_COMMANDS = 0;

/** V13. The end of an append-only file. Only for a picture. */
export interface AofTail {
  readonly immutable: true;
  /** How many commands were ever appended, and how many of them a rewrite has replaced by the base. */
  readonly total: number;
  readonly rewritten: number;
  readonly latest: readonly (readonly string[])[];
}

export const EMPTY_TAIL: AofTail = { immutable: true, total: 0, rewritten: 0, latest: [] };

/** appendonlydir: a base, and what has been appended since. `dataset` is the result of reading both. */
export interface AppendOnlyFile {
  readonly immutable: true;
  /** R27. The RDB version of the base, or PLAIN_COMMANDS. */
  readonly format: number;
  readonly dataset: Dataset;
  readonly baseKeys: number;
  readonly baseBytes: number;
  readonly appendedBytes: number;
  /** The number of changes that were appended. */
  readonly changes: number;
  readonly tail: AofTail;
  /** R38. The offset at which its last part began, plus the bytes of that part; and the offset at which it was closed. */
  readonly countedOffset: number;
  readonly endOffset: number | null;
  readonly aside: Extent;
}

/** What is left when the process is gone. */
export interface Disk {
  readonly immutable: true;
  readonly rdb: RdbFile | null;
  readonly aof: AppendOnlyFile | null;
  /** The file that the child of a killed server is still writing, and when it will replace dump.rdb. */
  readonly orphan: { readonly file: RdbFile; readonly endsAt: number } | null;
}

/** The one child process that writes a file in the background. Source: redisFork, child_type, rdb_child_type. */
export interface Child {
  readonly immutable: true;
  readonly type: 'rdb' | 'aof' | 'slots';
  /** What goes to the sockets of replicas, or to the target of migrating slots, leaves no file on the disk. */
  readonly target: 'disk' | 'replicas' | 'slots';
  readonly file: RdbFile;
  readonly startedAt: Instant;
  readonly endsAt: Instant;
  /** server.dirty when the child began. */
  readonly dirty: number;
  /** It was told to end. The cron notices that it has. */
  readonly isKilled: boolean;
}

interface Aof {
  /** waitRewrite: the file was turned on, and counts once its first base has been written. */
  state: 'off' | 'on' | 'waitRewrite';
  /** The values of INFO: aof_current_size, aof_base_size. */
  currentBytes: number;
  rewriteBase: number;
  baseFormat: number;
  baseKeys: number;
  baseBytes: number;
  /** Bytes since the base was written, and since the current rewrite began. */
  appendedBytes: number;
  appendedSinceFork: number;
  changes: number;
  changesSinceFork: number;
  tail: AofTail;
  /** `tail.total` when the current rewrite began. */
  totalAtFork: number;
  /** server.dirty at the end of the last turn. */
  dirtySeen: number;
  /** Bytes that were appended in this turn. */
  buffered: number;
  /** The database that the file has selected. */
  selected: number | null;
  /** What is on the platter, if that is less than what has been written. Null = everything. */
  synced: AppendOnlyFile | null;
  /** The time of the latest sync, in whole seconds. */
  syncedAt: number;
  /** R36. The replication offset up to which the server knows that it has synced. */
  syncedOffset: number;
  /** R38. As in the file. */
  countedOffset: number;
  endOffset: number | null;
  /** D14. The file as last written, while a background fsync hangs and later writes have to wait; and since when they wait. */
  unwritten: {
    readonly immutable: true;
    readonly file: AppendOnlyFile;
    readonly since: Instant | null;
  } | null;
  /** How often a write waited for two seconds, so that the server had to wait itself. */
  delayedSyncs: number;
}

/** A data set that is being read. Source: startLoading, rdbLoadProgressCallback. */
export interface LoadingState {
  readonly source: 'rdb' | 'aof' | 'master';
  readonly file: RdbFile | AppendOnlyFile;
  readonly bytes: number;
  readonly startedAt: Instant;
  readonly takes: Duration;
  /** How many bytes are in memory at the end of the current part, and when that is. */
  loaded: number;
  readUntil: Instant;
  /** Input that has to wait until everything is read: from the bus of a starting node, or from the stream of a master. */
  held: Input[];
  overdue: { readonly timer: string; readonly key: number }[];
  /** R39. A copy that is read from the socket. With `isAsync` the old data are served meanwhile. */
  socket?: { readonly how: 'swap' | 'flush'; readonly isAsync: boolean; readonly isArriving: boolean };
}

/** The save points that the parameter `save` names. */
export interface SavePoints {
  readonly immutable: true;
  readonly save: string;
  readonly points: readonly { readonly seconds: number; readonly changes: number }[];
}

const NO_SAVE_POINTS: SavePoints = { immutable: true, save: '', points: [] };

export interface Persistence {
  disk: Disk;
  child: Child | null;
  aof: Aof;
  loading: LoadingState | null;
  /** As they were read last: every server asks for them ten times a second. */
  savePoints: SavePoints;
  /** In whole seconds since 1970. */
  lastSave: number;
  lastSaveTry: number;
  /** How many seconds the last ones took; -1 = none so far. */
  lastSaveTook: number;
  lastRewriteTook: number;
  /** How many children were forked. A copy to sockets counts, too. */
  forks: number;
  saves: number;
  rewrites: number;
  saveScheduled: boolean;
  rewriteScheduled: boolean;
  keysLoaded: number;
  /** V13. The file that this life began with, when it had been read, and server.dirty then. */
  loaded: { readonly from: 'rdb' | 'aof'; readonly at: Instant; readonly dirty: number } | null;
  keysExpired: number;
  /** D14. Until then the disk writes nothing to the platter. */
  stalledUntil: Instant;
  /** For the ledger: the place in the history of the data that this life began with. Null = there were none. */
  restored: Mark | null;
}

export const EMPTY_DISK: Disk = { immutable: true, rdb: null, aof: null, orphan: null };

const createAof = (state: Aof['state']): Aof => ({
  state,
  currentBytes: 0,
  rewriteBase: 0,
  baseFormat: PLAIN_COMMANDS,
  baseKeys: 0,
  baseBytes: 0,
  appendedBytes: 0,
  appendedSinceFork: 0,
  changes: 0,
  changesSinceFork: 0,
  tail: EMPTY_TAIL,
  totalAtFork: 0,
  dirtySeen: 0,
  buffered: 0,
  selected: null,
  synced: null,
  syncedAt: 0,
  syncedOffset: 0,
  countedOffset: 0,
  endOffset: null,
  unwritten: null,
  delayedSyncs: 0,
});

/** The state of a server that starts in that second. */
export const createPersistence = (disk: Disk, startedAt: number): Persistence => ({
  disk,
  child: null,
  aof: createAof('off'),
  loading: null,
  savePoints: NO_SAVE_POINTS,
  lastSave: startedAt,
  lastSaveTry: 0,
  lastSaveTook: -1,
  lastRewriteTook: -1,
  forks: 0,
  saves: 0,
  rewrites: 0,
  saveScheduled: false,
  rewriteScheduled: false,
  keysLoaded: 0,
  loaded: null,
  keysExpired: 0,
  stalledUntil: ZERO,
  restored: null,
});

/** M8. The marks of a cluster node, each with the interned id of the other end. */
export interface OpenSlots {
  readonly immutable: true;
  readonly marks: readonly (readonly [how: 'migrating' | 'importing', slot: number, peer: number])[];
}
