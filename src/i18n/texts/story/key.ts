// Texts about the followed key. Keys and values are given as they are shown: shortened, and values with their quotes.
import type { Course } from './course.ts';
import type { HeadlineText } from './situation.ts';

/** One server's copy of a key. `value` is null if the server lacks the key. */
export interface Copy {
  readonly node: string;
  readonly value: string | null;
}

/** Which servers have the same value as the key's master. */
export interface ValueHolders {
  readonly master: string;
  /** The names of the other servers that have the same value as the key's master. */
  readonly otherHolders: readonly string[];
  /** Those of `otherHolders` on which the key expires at another time than on the master, or never. */
  readonly otherTtlHolders: readonly string[];
  /** A server whose copy of the key differs from the master's, with its value, or null. */
  readonly differingCopy: Copy | null;
}

interface HeldKey extends ValueHolders {
  readonly key: string;
  readonly value: string;
  readonly slot: number | null;
}

interface WriteAcknowledgement {
  /** Whether the write's reply was OK. INCR, HSET and others answer with a number. */
  readonly isOk: boolean;
}

/** A write that the key's master lacks: `by` acknowledged the write of `value`, and the master has `now`. */
interface MissingKeyWrite extends WriteAcknowledgement {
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
export interface LackedWrites {
  readonly client: string | null;
  /** The names of the servers that acknowledged the writes. */
  readonly by: readonly string[];
  /** The instant (µs) of the first of the writes. */
  readonly firstAt: number;
  /** The instant (µs) of the last of the writes. */
  readonly lastAt: number;
  readonly count: number;
  /** How many of the writes that the master lacks count as lost. */
  readonly lost: number;
  /** Whether the master may lack more writes than `count`. */
  readonly isPartial: boolean;
}

interface WithLackedWrites {
  readonly lacked?: LackedWrites | undefined;
}

export interface KeyNewsFields {
  /** The person's last command has set the key. */
  readonly set: HeldKey;
  readonly holds: HeldKey & WithLackedWrites;
  /** The master acknowledged the person's write, and the replica `node` has `old`. */
  readonly behind: KeyNewsFields['stale'] & WriteAcknowledgement;
  /** The person has read the value `old` from the replica `node`. */
  readonly stale: HeldKey & { readonly node: string; readonly old: string | null };
  readonly rivals: Pick<MissingKeyWrite, 'key' | 'master' | 'now'> & Copy;
  readonly promoted: HeldKey;
  readonly loaded: HeldKey;
  readonly lost: MissingKeyWrite;
  /** The case in which the key's master lacks the user's write, although the value may still be elsewhere. */
  readonly missed: MissingKeyWrite;
  /** The master lacks the write of a script that has failed. */
  readonly undone: Pick<MissingKeyWrite, 'key' | 'master' | 'now'>;
  readonly expired: Pick<HeldKey, 'key' | 'master'>;
  /** `node` has evicted the key, as its master. */
  readonly evicted: Pick<HeldKey, 'key' | 'master'> & Pick<Copy, 'node'>;
  readonly absent: Pick<HeldKey, 'key' | 'master' | 'slot' | 'differingCopy'> & WithLackedWrites;
}

export type KeyNewsType = keyof KeyNewsFields;
export type KeyNews = { [K in KeyNewsType]: { readonly type: K } & KeyNewsFields[K] }[KeyNewsType];

/** A headline about the followed key. `aside` is one sentence, for the line below another headline. */
export interface KeyHeadlineText extends HeadlineText {
  readonly aside?: string | undefined;
}

/** The user's keys whose last write is lost: they are `gone`, or back in an `older` state. */
export interface LostKeys {
  readonly gone: readonly string[];
  readonly older: readonly string[];
}

interface KeyChapterText {
  readonly title: string;
  readonly line: string;
}

interface KeyWriteValues {
  readonly key: string;
  readonly value: string;
  readonly node: string;
}

/**
 * The values of the chapter in which `node` said OK to a SET. Its running replicas are listed by whether it
 * sent them the write at that time.
 */
export interface SetChapter extends KeyWriteValues, Course {
  readonly slot: number | null;
  readonly sentTo: readonly string[];
  readonly notSentTo: readonly string[];
}

export interface KeyTexts {
  readonly field: {
    readonly name: string;
    readonly hint: string;
    /** The hint of a field that also finds things. */
    readonly findHint: string;
    /** The buttons that show and hide the key field on a phone. */
    readonly open: string;
    readonly close: string;
    readonly following: (key: string) => string;
    readonly stop: (key: string) => string;
    readonly quotes: string;
    readonly curlyQuotes: string;
    readonly needsTerminal: (command: string) => string;
    readonly openTerminal: string;
    /** The placeholder while a command waits for a push. */
    readonly blockedHint: string;
    /** What the field waits for, given the command or the key. A countdown may follow. */
    readonly waits: Readonly<Record<'blocked' | 'transaction' | 'expiry', (subject: string) => string>>;
    readonly timeLeft: (seconds: number) => string;
    readonly cancel: string;
    readonly cancelCommand: (command: string) => string;
  };
  readonly news: { readonly [K in KeyNewsType]: (news: KeyNewsFields[K]) => KeyHeadlineText };
  readonly chapters: {
    readonly set: (of: SetChapter) => KeyChapterText;
    readonly moved: (
      of: Omit<KeyWriteValues, 'value'> & { readonly from: string; readonly slot: number },
    ) => KeyChapterText;
    readonly expired: (of: Omit<KeyWriteValues, 'node'>) => KeyChapterText;
    readonly evicted: (of: KeyWriteValues) => KeyChapterText;
    readonly promoted: (of: KeyWriteValues & { readonly arrivedAfterKill: boolean }) => KeyChapterText;
    readonly loaded: (of: KeyWriteValues) => KeyChapterText;
    readonly lost: (
      of: KeyWriteValues & WriteAcknowledgement & { readonly ttl: 'set' | 'removed' | null },
    ) => KeyChapterText;
    readonly lostDeletion: (of: Omit<KeyWriteValues, 'value'>) => KeyChapterText;
    readonly stale: (of: KeyWriteValues) => KeyChapterText;
    readonly failed: (of: Omit<KeyWriteValues, 'value'>) => KeyChapterText;
    readonly undone: (of: Omit<KeyWriteValues, 'value'>) => KeyChapterText;
  };
  /**
   * Names a stream in a sentence. With `isOther`, the sentence also names another stream with as many
   * entries.
   */
  readonly stream: (entries: number, isOther: boolean) => string;
  readonly lostKeys: (keys: LostKeys) => HeadlineText;
  /** The label of a stream on a key's chip. */
  readonly entries: (entries: number) => string;
  /** The label of a sorted set that does not fit on a key's chip. */
  readonly members: (members: number) => string;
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
