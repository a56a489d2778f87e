// A single server's memory and files. Source: SPEC V13. Boundary: types only.

/** The number of keys, and the first few as bytes. */
export interface KeySample {
  readonly count: number;
  /** The sampled keys. `value` is the beginning of a string, and null for other types. */
  readonly keys: readonly { readonly key: string; readonly value: string | null }[];
}

export interface AofView {
  readonly baseKeys: number;
  /** The number of commands in the append-only file after its base. */
  readonly commands: number;
  /** How many commands at the end of the append-only file a power cut would lose. */
  readonly unsynced: number;
  /** The last few commands that a power cut would leave in the file, each as its words. */
  readonly safeTail: readonly (readonly string[])[];
  /** The last few commands that a power cut would lose, each as its words. */
  readonly unsafeTail: readonly (readonly string[])[];
}

export interface StorageView {
  readonly memory: KeySample;
  /** The keys in the snapshot, and its age in µs. Null without a snapshot. */
  readonly rdb: (KeySample & { readonly age: number }) | null;
  readonly aof: AofView | null;
  readonly hasSavePoints: boolean;
  readonly isAppending: boolean;
  /** The file that a start is reading, or has just read. */
  readonly loadedFrom: 'rdb' | 'aof' | null;
  /** The file from which the running server has started, and the time since then in µs. */
  readonly lastLoad: { readonly file: 'rdb' | 'aof'; readonly age: number } | null;
}
