// The words that only Shards has. In each list, the longest wording comes first.

type Job = 'cache' | 'orders';
type FailedShare = 'some' | 'quarter' | 'third' | 'half' | 'twoThirds' | 'most' | 'all';

/** The caption of the application's users. */
interface UsersTexts {
  /** Names the block of people for a screen reader. */
  readonly name: string;
  readonly idle: string;
  readonly served: Readonly<Record<Job, readonly string[]>>;
  /** All pages load again, after so many have failed. */
  recovered(failed: number): readonly string[];
  /** So many of the visitors are turned away, since the traffic was lowered in an overload. */
  turnedAway(percent: string): readonly string[];
  readonly ordersRecovered: readonly string[];
  waiting(job: Job, requests: number): string;
  failing(job: Job, share: FailedShare, percent: string): readonly string[];
  /** Counts the failures among the last few requests. */
  failedOf(job: Job, failed: number, requests: number): readonly string[];
}

export interface ShardsTexts {
  /** The label on a segment of the slot bar whose slots are not served. */
  readonly unserved: string;
  /** The label on a segment of the slot bar whose slots have no owner. */
  readonly noOwner: string;
  /** The label on the whole bar while many scattered slots have no owner. */
  readonly unassigned: string;
  readonly slow: string;
  readonly wasOverloaded: string;
  /** The title above the slot bar while it has no pin. */
  readonly bar: string;
  /** The label of the server that is importing a slot: "takes slot 7". */
  takes(slot: number): readonly string[];
  /** The label of the server that a slot is migrating from: "still owns slot 7". */
  gives(slot: number): readonly string[];
  /** The label of the target of an atomic migration, before the switch. */
  readonly copies: readonly string[];
  /** The label of a new master in a narrow card. */
  readonly new: string;
  /** Counts the keys beyond those that a server shows by name. */
  more(keys: number): readonly string[];
  /** The title of a server's load gauge. `commandTime` is in µs, and 0 leaves it out. */
  load(commandTime: number): readonly string[];
  /** The title of a server's vessel. `limit` is its maxmemory in bytes. */
  memory(limit: number, isEvicting: boolean): readonly string[];
  /** Formats a share from 0 to 1 as a percentage. */
  readonly percent: (share: number) => string;
  answersIn(us: number): readonly string[];
  readonly noReads: readonly string[];
  /** The label beside a queue of requests. */
  waiting(requests: number): readonly string[];
  /** Lists a server's keys for a screen reader. */
  holds(keys: readonly string[]): string;
  lost(keys: readonly string[]): string;
  /** Names the mark at which a gauge or a vessel ended before its server got more capacity. */
  readonly oldLimit: string;
  /** Names the outline of a queue that has drained. */
  readonly wereWaiting: (requests: number) => readonly string[];
  /** The keys that have moved from a server, or to it. */
  readonly gave: (keys: number) => readonly string[];
  readonly got: (keys: number) => readonly string[];
  /** Says in the caption how many keys a square means, and how many it meant at first if that differs. */
  scale(keysEach: number, firstKeysEach: number): readonly string[];
  /** Says in the caption how much memory a square means. */
  byteScale(bytes: number): readonly string[];
  /** Counts the keys that have left outlines. */
  moved(keys: number): readonly string[];
  /** The text in the place that a replica has left. */
  wasHere(name: string): readonly string[];
  modulo(divisor: number, keys: number): readonly string[];
  evicted(keys: number, missRatio: number): readonly string[];
  /** The label below the name of a zone or host in which nothing runs. */
  readonly down: string;
  hidden(nodes: number): string;
  readonly users: UsersTexts;
  /** The title of a master that is the application's cache. */
  readonly cache: string;
  readonly database: string;
  /** The label of the stream to the database. */
  queries(rate: number): readonly string[];
  /** The label of a cache. `share` of its reads find a value. */
  hits(share: number): string;
  readonly refusesWrites: string;
}

/** How many commands of so many µs fit into a second. */
export const perSecond = (us: number): number => Math.round(1_000_000 / us);

/** Converts bytes to megabytes as in redis.conf, where 1mb is 1024 × 1024 bytes. */
export const megabytes = (bytes: number): number => Number((bytes / 2 ** 20).toPrecision(3));

/** Returns a size with two digits, in kilobytes or else in megabytes. */
export function roughSize(bytes: number): { readonly amount: number; readonly unit: 'KB' | 'MB' } {
  const [size, unit] = bytes < 2 ** 20 ? ([2 ** 10, 'KB'] as const) : ([2 ** 20, 'MB'] as const);
  return { amount: Number((bytes / size).toPrecision(2)), unit };
}
