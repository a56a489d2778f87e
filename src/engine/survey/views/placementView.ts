// Which key is on which server, as the Shards view shows it. Boundary: types only.

export interface PlacementWanted {
  readonly servers: readonly string[];
  /** Counts the keys that `CRC16 mod N` would move when the Nth master joins. */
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
  /** The other end of its present or recent migration. */
  readonly to?: string;
  readonly from?: string;
  /** Why it matters now, if it does. */
  readonly reason?: 'typed' | 'followed' | 'migration';
}

export interface ServerKeys {
  readonly name: string;
  /** The number of keys in its memory, copies included. */
  readonly count: number;
  /** All keys while they are few, else those that matter, up to a limit. Their order stays from one instant to the next. */
  readonly keys: readonly PlacedKey[];
  readonly movedByModulo?: number;
}

/** A slot that is marked as migrating or importing. */
export interface MovingSlot {
  readonly slot: number;
  readonly from: string;
  readonly to: string;
}

export interface PlacementView {
  /** The keys of each server that is not dead. */
  readonly servers: readonly ServerKeys[];
  readonly open: readonly MovingSlot[];
  /** The slots that redis-cli is moving. It opens each a moment later, and closes it a moment earlier. */
  readonly resharded: readonly number[];
  /** Some server has or will have too many keys to name them all. */
  readonly hasManyKeys: boolean;
  /** The share of one of the first masters in the initial keys, or in those of the workload. */
  readonly expectedKeys: number;
  /** The evicted keys and the miss ratio, as in `Totals`. */
  readonly keysEvicted: number;
  readonly missRatio: number;
}
