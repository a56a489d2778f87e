// Texts that say what came of the user's command. Keys and replies are given as they are shown.
import type { HeadlineText } from './situation';

/** The facts about a user's command and its reply, from which the texts are made. */
export interface CommandReport {
  /** The server that has answered, or whose terminal got no answer. Empty if there is none. */
  readonly node: string;
  readonly isReplica: boolean;
  /** Whether the command was typed in a terminal, which shows the whole reply. */
  readonly isInTerminal: boolean;
  /** The command's name in upper case, with its subcommand. */
  readonly command: string;
  /** The command's keys, as far as they are known. */
  readonly keys: readonly string[];
  /** The reply on one line, or an error's text. Empty if there is none. */
  readonly reply: string;
  /** The reply, shortened for a headline. */
  readonly shortReply: string;
  /** The value of an integer reply, or the length of an array. */
  readonly count: number;
  /** For WAIT, the number of replicas asked for. For EXEC, how many commands failed. For SELECT, the database. */
  readonly otherCount: number;
  /** In a cluster, where the keys belong. */
  readonly placement: KeyPlacement | null;
}

export interface KeyPlacement {
  /** The slot of the first key. */
  readonly slot: number;
  readonly owner: string;
  /** The part of the first key that is hashed. */
  readonly tag: string;
  /** The first key in another slot, or null. */
  readonly strayKey: string | null;
}

/**
 * Why a server refused a command. `error` is any error that has no explanation, so its text only quotes the
 * reply. `wrote` is a script that failed after it had written.
 */
export type RefusalReason =
  | 'error'
  | 'wrote'
  | 'readOnly'
  | 'wrongType'
  | 'clusterDown'
  | 'outOfMemory'
  | 'noReplicas'
  | 'noAuth'
  | 'unknownCommand'
  | 'sentinelCommand'
  | 'notSentinel'
  | 'wrongArity'
  | 'unquotedArguments'
  | 'moved'
  | 'asked'
  | 'syntax'
  | 'unquotedValue'
  | 'notInteger'
  | 'execAbort';

/**
 * The kinds of reply that are not errors. Three are fallbacks: `returned` for a command with a key, `keyless`
 * for one without, and `anyNode` for one without a key that a cluster client sent.
 */
export type ReplyReason =
  | 'returned'
  | 'keyless'
  | 'anyNode'
  | 'stored'
  | 'deleted'
  | 'flushed'
  | 'flushedInCluster'
  | 'noTtl'
  | 'noKeyForTtl'
  | 'confirmed'
  | 'unconfirmed'
  | 'selected'
  | 'partialScan'
  | 'multi'
  | 'queued'
  | 'executed'
  | 'watchAbort'
  | 'published'
  | 'publishedToReplicas'
  | 'publishedInCluster'
  | 'publishedInShard';

export type NoReplyReason =
  | 'waiting'
  | 'awaitsReplicas'
  | 'unanswered'
  | 'serverDead'
  | 'connectionClosed'
  | 'badQuotes';

/** The kinds of text that explain a command in a cluster by the slots of its keys. */
export type PlacementReason = 'placed' | 'tagged' | 'several' | 'together' | 'crossSlot' | 'tryAgain';

export interface CommandTexts {
  readonly reasons: Readonly<
    Record<RefusalReason | ReplyReason | NoReplyReason, (report: CommandReport) => HeadlineText>
  >;
  readonly placements: Readonly<
    Record<PlacementReason, (report: CommandReport & KeyPlacement) => HeadlineText>
  >;
  /** The headline for a typed line that has reached no server, because of its quotes. */
  readonly unsent: string;
  /** Quotes the reply below a headline that does not quote it. */
  readonly answer: (report: Pick<CommandReport, 'reply' | 'isInTerminal'>) => string;
  /** Says below the headline that the node `by` redirected the command. */
  readonly redirect: (of: { readonly by: string; readonly to: string; readonly how: string }) => string;
  /** Says below the headline that the client first tried a server that it could not reach. */
  readonly unreached: (node: string) => string;
  /** Says below the headline that the client tries again after an error. */
  readonly retrying: string;
}
