// The order in which redis-cli walks through its own hash tables: slots that are open or have no owner, and addresses.
// It never seeds the hash, so the order is the same in every run. Source: dict.c and siphash.c of Redis 7.0.15.
// Boundary: only what iterating needs; what the table holds stays with whoever filled it.

interface Entry {
  readonly key: string;
  readonly hash: number;
}

interface Table {
  /** The entries by hash bucket. In each bucket, the newest comes first. */
  buckets: Entry[][];
  used: number;
}

const SMALLEST = 4;
const EMPTY_VISITS = 10;

const createTable = (size: number): Table => ({ buckets: Array.from({ length: size }, () => []), used: 0 });

function insert(table: Table, entry: Entry): void {
  table.buckets[entry.hash & (table.buckets.length - 1)]?.unshift(entry);
  table.used += 1;
}

const has = ({ buckets }: Table, { key, hash }: Entry): boolean =>
  buckets[hash & (buckets.length - 1)]?.some((other) => other.key === key) === true;

/**
 * Returns the distinct keys in the order in which redis-cli's hash table iterates them, once all are
 * inserted.
 */
export function tableOrder(keys: readonly string[], ownBucketFirst = false): string[] {
  let table = createTable(SMALLEST);
  /** The table that is being rehashed into, or null. Each inserted key moves one bucket there. */
  let larger: Table | null = null;
  let next = 0;
  for (const key of keys) {
    const entry = { key, hash: siphash(key) };
    if (larger !== null) {
      const own = entry.hash & (table.buckets.length - 1);
      if (ownBucketFirst && table.buckets[own]?.length !== 0) moveBucket(table, larger, own);
      else next = moveBucket(table, larger, next);
      if (table.used === 0) [table, larger] = [larger, null];
    }
    if (larger === null && table.used >= table.buckets.length) {
      let size = table.buckets.length;
      while (size <= table.used) size *= 2;
      larger = createTable(size);
      next = 0;
    }
    if (has(table, entry) || (larger !== null && has(larger, entry))) continue;
    insert(larger ?? table, entry);
  }
  return [...table.buckets, ...(larger?.buckets ?? [])].flat().map(({ key }) => key);
}

/** Rehashes one bucket into the larger table, and returns the index of the next. */
function moveBucket(from: Table, to: Table, at: number): number {
  for (let visits = 0; from.buckets[at]?.length === 0; at++) if (++visits === EMPTY_VISITS) return at + 1;
  for (const entry of from.buckets[at] ?? []) insert(to, entry);
  from.used -= from.buckets[at]?.length ?? 0;
  from.buckets[at] = [];
  return at + 1;
}

/** The initial state of SipHash: four words of 64 bits, the lower half of each first. */
const START = [
  0x70736575, 0x736f6d65, 0x6e646f6d, 0x646f7261, 0x6e657261, 0x6c796765, 0x79746573, 0x74656462,
] as const;

/** SipHash-1-2 with a key of zeros. The lower half is more than any table needs. */
function siphash(text: string): number {
  const v = Uint32Array.from(START);
  const at = (i: number): number => v[i] as number;
  const add = (to: number, from: number): void => {
    const low = at(to) + at(from);
    v[to + 1] = at(to + 1) + at(from + 1) + (low > 0xffff_ffff ? 1 : 0);
    v[to] = low;
  };
  const mix = (to: number, from: number): void => {
    v[to] = at(to) ^ at(from);
    v[to + 1] = at(to + 1) ^ at(from + 1);
  };
  const turn = (word: number, by: number): void => {
    const low = at(word);
    const high = at(word + 1);
    v[word] = by === 32 ? high : (low << by) | (high >>> (32 - by));
    v[word + 1] = by === 32 ? low : (high << by) | (low >>> (32 - by));
  };
  const step = (a: number, b: number, by: number): void => {
    add(a, b);
    turn(b, by);
    mix(b, a);
  };
  const round = (): void => {
    step(0, 2, 13);
    turn(0, 32);
    step(4, 6, 16);
    step(0, 6, 21);
    step(4, 2, 17);
    turn(4, 32);
  };
  const blocks = Math.floor(text.length / 8) + 1;
  const half = (from: number): number =>
    [0, 1, 2, 3].reduce((sum, i) => sum | ((text.charCodeAt(from + i) || 0) << (i * 8)), 0);
  for (let block = 0; block < blocks; block++) {
    const low = half(block * 8);
    const high = half(block * 8 + 4) | (block === blocks - 1 ? text.length << 24 : 0);
    v[6] = at(6) ^ low;
    v[7] = at(7) ^ high;
    round();
    v[0] = at(0) ^ low;
    v[1] = at(1) ^ high;
  }
  v[4] = at(4) ^ 0xff;
  round();
  round();
  return at(0) ^ at(2) ^ at(4) ^ at(6);
}
