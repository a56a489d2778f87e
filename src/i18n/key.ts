// Texts about the followed key. Keys and values are given as they are shown: shortened, and values with their quotes.
import type { Course } from './course';
import type { Said } from './situation';

/** The value of a key on a server; null if it has none. */
export interface Copy {
  readonly node: string;
  readonly value: string | null;
}

/** Which servers have the same value as the key's master. */
export interface Spread {
  readonly master: string;
  /** The other servers that have it. */
  readonly others: readonly string[];
  /** A server that ought to have it and does not. */
  readonly odd: Copy | null;
}

interface Held extends Spread {
  readonly key: string;
  readonly value: string;
  readonly slot: number | null;
}

interface Acknowledged {
  /** The reply was OK. INCR, HSET and others answer with a number. */
  readonly isOk: boolean;
}

/** A write that the key's master lacks: `by` acknowledged the write of `value`, and the master has `now`. */
interface Missing extends Acknowledged {
  readonly key: string;
  readonly by: string;
  /** The written value, or null for a deletion. */
  readonly value: string | null;
  /**
   * Whether the write left a time to live, and whether the master has one. Null unless that is the only
   * difference.
   */
  readonly ttl: { readonly written: boolean; readonly now: boolean } | null;
  readonly master: string;
  readonly now: string | null;
}

/** The writes of real programs that the key's master lacks. */
export interface Lacked {
  readonly client: string | null;
  /** The servers that acknowledged the writes, and the times of the first and the last write, in µs. */
  readonly by: readonly string[];
  readonly firstAt: number;
  readonly lastAt: number;
  readonly count: number;
  /** How many of them count as lost. */
  readonly lost: number;
  /** Whether there may be more such writes. */
  readonly isPartial: boolean;
}

interface Bereft {
  readonly lacked?: Lacked | undefined;
}

export interface KeyNewsFields {
  /** The person's last command has set the key. */
  readonly set: Held;
  readonly holds: Held & Bereft;
  /** The master acknowledged the person's write, and the replica `node` has `old`. */
  readonly behind: KeyNewsFields['stale'] & Acknowledged;
  /** The person has read the value `old` from the replica `node`. */
  readonly stale: Held & { readonly node: string; readonly old: string | null };
  readonly rivals: Pick<Missing, 'key' | 'master' | 'now'> & Copy;
  readonly promoted: Held;
  readonly loaded: Held;
  readonly lost: Missing;
  /** The value may still be somewhere, but not on the key's master. */
  readonly missed: Missing;
  /** The master lacks the write of a script that has failed. */
  readonly undone: Pick<Missing, 'key' | 'master' | 'now'>;
  readonly expired: Pick<Held, 'key' | 'master'>;
  /** `node` has evicted the key, as its master. */
  readonly evicted: Pick<Held, 'key' | 'master'> & Pick<Copy, 'node'>;
  readonly absent: Pick<Held, 'key' | 'master' | 'slot' | 'odd'> & Bereft;
}

export type KeyNewsType = keyof KeyNewsFields;
export type KeyNews = { [K in KeyNewsType]: { readonly type: K } & KeyNewsFields[K] }[KeyNewsType];

/** A headline about the followed key. `aside` is one sentence, for the line below another headline. */
export interface KeySaid extends Said {
  readonly aside?: string | undefined;
}

/** What `node` has replied to the person's last command. `anyNode` is `keyless` in a cluster. `wrote` is the error of a script that has written. */
export interface Answer {
  readonly type: 'error' | 'wrote' | 'keyless' | 'anyNode' | 'published';
  readonly node: string;
  /** The command's name. */
  readonly command: string;
  readonly reply: string;
}

/** What the slots of its keys mean for the person's last command. Keys are text. */
export interface Routing {
  readonly type: 'placed' | 'tagged' | 'several' | 'together' | 'crossSlot' | 'tryAgain';
  /** The server that has answered, or else the slot's owner. */
  readonly node: string;
  readonly command: string;
  /** The first key, the part of it that is hashed, and its slot. */
  readonly key: string;
  readonly tag: string;
  readonly slot: number;
  /** The first key in another slot, if there is one. */
  readonly other: string;
}

interface Told {
  readonly title: string;
  readonly line: string;
}

interface Written {
  readonly key: string;
  readonly value: string;
  readonly node: string;
}

/**
 * The values of the chapter in which `node` said OK to a SET. Its running replicas are listed by whether it
 * sent them the write at that time.
 */
export interface SetChapter extends Written, Course {
  readonly slot: number | null;
  readonly sentTo: readonly string[];
  readonly notSentTo: readonly string[];
}

export interface KeyTexts {
  readonly field: {
    readonly name: string;
    readonly hint: string;
    /** The hint for a narrow field. */
    readonly shortHint: string;
    readonly following: (key: string) => string;
    readonly stop: (key: string) => string;
    readonly waiting: string;
    readonly waitingPaused: string;
    readonly noReply: string;
    /** Says that the client gave up after a redirect to this node. */
    readonly noResult: (to: string) => string;
    readonly quotes: string;
    readonly curlyQuotes: string;
    readonly needsTerminal: (command: string) => string;
  };
  readonly news: { readonly [K in KeyNewsType]: (news: KeyNewsFields[K]) => KeySaid };
  readonly routing: Readonly<Record<Routing['type'], (routing: Routing) => Said>>;
  readonly answers: Readonly<Record<Answer['type'], (answer: Answer) => Said>>;
  readonly chapters: {
    readonly set: (of: SetChapter) => Told;
    readonly moved: (of: Omit<Written, 'value'> & { readonly from: string; readonly slot: number }) => Told;
    readonly expired: (of: Omit<Written, 'node'>) => Told;
    readonly evicted: (of: Written) => Told;
    readonly promoted: (of: Written) => Told;
    readonly loaded: (of: Written) => Told;
    readonly lost: (of: Written & Acknowledged & { readonly ttl: 'set' | 'removed' | null }) => Told;
    readonly lostDeletion: (of: Omit<Written, 'value'>) => Told;
    readonly stale: (of: Written) => Told;
    readonly failed: (of: Omit<Written, 'value'>) => Told;
    readonly undone: (of: Omit<Written, 'value'>) => Told;
  };
  /**
   * Names a stream in a sentence. With `isOther`, the sentence also names another stream with as many
   * entries.
   */
  readonly stream: (entries: number, isOther: boolean) => string;
  /**
   * Says which of the person's last `count` keys are lost or back at an older value. With `isPartial`, there
   * are earlier keys.
   */
  readonly lostKeys: (of: {
    readonly count: number;
    readonly isPartial: boolean;
    readonly gone: readonly string[];
    readonly older: readonly string[];
  }) => Said;
  /** The label of a stream on a key's chip. */
  readonly entries: (entries: number) => string;
  readonly offerSet: (key: string, value: string) => string;
  readonly offerMove: (slot: number, key: string, node: string) => string;
  readonly offerRead: (key: string, node: string, isLocal: boolean) => string;
  readonly why: {
    readonly ask: (slot: number) => string;
    readonly whole: string;
    readonly tag: string;
  };
  /** What a chip says to a screen reader. */
  readonly spoken: (chip: {
    readonly key: string;
    readonly value: string | null;
    readonly ttl: number | null;
    readonly differs: boolean;
  }) => string;
}
