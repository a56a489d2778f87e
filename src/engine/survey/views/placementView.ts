// Which key is on which server, as the Shards view shows it. Boundary: types only.

export interface PlacementWanted {
  readonly servers: readonly string[];
  /** A number of masters, N. It asks how many keys `CRC16 mod N` would move when the Nth master joins. */
  readonly modulo?: number;
}

export interface PlacedKey {
  /** The key, as bytes. */
  readonly key: string;
  /** Its slot, or null without a cluster. */
  readonly slot: number | null;
  /**
   * Where the key is. All but `gone` are in the server's memory. `sending`: MIGRATE has sent it, and waits
   * for the answer. `copy`: an atomic migration has brought it, and the slot has yet to switch. `gone`: a
   * recent migration has taken it away.
   */
  readonly state: 'stored' | 'sending' | 'copy' | 'gone';
  /** The name of the server that the key is migrating to, or has just migrated to. */
  readonly to?: string;
  /** The name of the server that a present or recent migration has brought the key from. */
  readonly from?: string;
  /** Why the key is singled out, if it is: a person has typed it, it is the followed key, or it migrates. */
  readonly reason?: 'typed' | 'followed' | 'migration';
}

/** A server's memory, in bytes. */
export interface MemoryLevel {
  /** `used_memory` in INFO. */
  readonly used: number;
  /** The part of `used` that the server needs without any key. */
  readonly overhead: number;
  /** Its `maxmemory`, or 0 for no limit. */
  readonly limit: number;
  /** The first limit that it has had. */
  readonly firstLimit: number;
}

/** The keys that have migrated from one server to another. */
export interface KeyMove {
  readonly from: string;
  readonly to: string;
  readonly keys: number;
  /** Whether the target had no slots before. */
  readonly isToNewMaster: boolean;
}

/** A replica that has changed shards, with the shard and the row that it has left. */
export interface ReplicaMove {
  readonly name: string;
  readonly shard: number;
  readonly row: number;
}

export interface ServerKeys {
  readonly name: string;
  /** The number of keys in its memory, including those that an unfinished atomic migration has brought. */
  readonly count: number;
  /** All keys while they are few, else those that matter, up to a limit. Their order stays from one instant to the next. */
  readonly keys: readonly PlacedKey[];
  readonly memory: MemoryLevel;
  readonly movedByModulo?: number;
}

/** A slot that is marked as migrating or importing. */
export interface MovingSlot {
  readonly slot: number;
  readonly from: string;
  readonly to: string;
}

/** The number of requests that waited for a server at the last action. */
export interface FormerQueue {
  readonly name: string;
  readonly waiting: number;
}

export interface PlacementView {
  /** The keys of each server that is not dead. */
  readonly servers: readonly ServerKeys[];
  readonly open: readonly MovingSlot[];
  /** The slots that redis-cli is moving. It opens each a moment later, and closes it a moment earlier. */
  readonly resharded: readonly number[];
  /** Whether some server has or will have too many keys to name them all. */
  readonly hasManyKeys: boolean;
  /** Whether a person's commands have named any key so far. */
  readonly hasTypedKeys: boolean;
  /** Whether any slot or key has begun to migrate so far. */
  readonly hasMigrated: boolean;
  /** The number of keys that each of the first masters has at the start, or gets from the first workload. */
  readonly plannedKeys: number;
  /** The largest number of keys that one server has had so far. */
  readonly peakKeys: number;
  /** That number for each of the wanted servers, by its name. */
  readonly peaks: Readonly<Record<string, number>>;
  /** The run's first `maxmemory`, and about the most bytes that a limit or a server has reached. Null before any limit. */
  readonly memoryRange: { readonly firstLimit: number; readonly peak: number } | null;
  /** What has moved since the last action. */
  readonly keyMoves: readonly KeyMove[];
  readonly replicaMoves: readonly ReplicaMove[];
  readonly formerQueues: readonly FormerQueue[];
  /** The sum of `evicted_keys` in INFO, over all servers. */
  readonly keysEvicted: number;
  /** The share of the latest reads that have found no key, 0…1. */
  readonly missRatio: number;
}
