// Maps that hardly ever have entries, though every input asks for them. All empty ones are one object, which stays in the
// processor's caches when a thousand servers ask. Boundary: what has entries is a map of its own.

const EMPTY: ReadonlyMap<unknown, never> = new Map<unknown, never>();

/** Returns the shared empty map. Change it only with `put` and `delete`. */
export const noEntries = <K, V>(): Map<K, V> => EMPTY as unknown as Map<K, V>;

/** Sets an entry, and returns the map that has it: a new one in place of the shared empty map. */
export const put = <K, V>(map: Map<K, V>, key: K, value: V): Map<K, V> =>
  ((map as unknown) === EMPTY ? new Map<K, V>() : map).set(key, value);
