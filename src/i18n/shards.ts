// The words that only Shards has. In each list, the longest wording comes first.

export interface ShardsTexts {
  /** On a piece of the bar. */
  readonly unserved: string;
  readonly noOwner: string;
  readonly slow: string;
  /** Beside the pin of a key. `hashed` is the part of its name that counts. The first two wordings name the hash function. */
  pin(hashed: string, slot: number, owner: string | null): readonly string[];
  /** Above the bar while it has no pin. */
  readonly bar: string;
  /** The two ends of an open slot. */
  takes(slot: number): readonly string[];
  gives(slot: number): readonly string[];
  /** The target of an atomic migration, before the switch. */
  readonly copies: readonly string[];
  /** After the keys that a server shows by name. */
  more(keys: number): readonly string[];
  /** The titles of gauges, from a server's command time in µs (0 leaves it out) and its maxmemory in bytes. */
  load(commandTime: number): readonly string[];
  memory(limit: number, isEvicting: boolean): readonly string[];
  /** Of a share, 0…1. */
  percent(share: number): string;
  answersIn(us: number): readonly string[];
  readonly noReads: readonly string[];
  /** Beside a queue. Failures are those of a second. */
  waiting(requests: number): readonly string[];
  /** For a screen reader. */
  holds(keys: readonly string[]): string;
  lost(keys: readonly string[]): string;
  /** A key that is back at an older value. */
  older(key: string): string;
  /** In the caption. */
  scale(keysEach: number): readonly string[];
  modulo(divisor: number, keys: number): readonly string[];
  evicted(keys: number, missRatio: number): readonly string[];
  /** Below the name of a zone or host in which nothing runs. */
  readonly down: string;
  hidden(nodes: number): string;
}

/** How many commands of so many µs fit into a second. */
export const perSecond = (us: number): number => Math.round(1_000_000 / us);

/** As in redis.conf, where 1mb is 1024 × 1024 bytes. */
export const megabytes = (bytes: number): number => Number((bytes / 2 ** 20).toPrecision(3));
