// Texts that say what came of the user's command. Keys and replies are given as they are shown.
import type { DownCause } from '../../../engine/record.ts';
import type { HeadlineText } from './situation.ts';

/** The facts about a user's command and its reply, from which the texts are made. */
export interface CommandReport {
  /** The server that has answered, or whose terminal got no answer. Empty if there is none. */
  readonly node: string;
  /** The command's name in upper case, with its subcommand. */
  readonly command: string;
  /** The command's keys, as far as they are known. */
  readonly keys: readonly string[];
  /** The reply on one line, or an error's text. Empty if there is none. */
  readonly reply: string;
  /** The reply, shortened for a headline. For an error it is its code, or '' for ERR. */
  readonly shortReply: string;
  /** The value of an integer reply. For EXEC, how many commands failed. */
  readonly count: number;
  /** For WAIT, how many replicas it asked for, and its timeout in µs. */
  readonly wanted: number;
  readonly timeout: number;
  /** The server in the reason: the one that took the earlier script or write, or else the master of `node`. */
  readonly other: string;
  /** The command that an unknown one resembles, or ''. */
  readonly suggestion: string;
}

interface KeyInSlot {
  readonly key: string;
  readonly slot: number;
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

/** Why a server refused a command. `wrote` is a script that failed after it had written. */
type RefusalReason =
  | DownCause
  | 'wrote'
  | 'readOnly'
  | 'wrongType'
  | 'outOfMemory'
  | 'noReplicas'
  | 'noAuth'
  | 'unknownCommand'
  | 'misspelled'
  | 'sentinelCommand'
  | 'notSentinel'
  | 'wrongArity'
  | 'unquotedArguments'
  | 'moved'
  | 'asked'
  | 'crossSlot'
  | 'tryAgain'
  | 'syntax'
  | 'unquotedValue'
  | 'notInteger'
  | 'execAbort';

/** What a reply means. `plain` is any reply or error without an explanation. */
type ReplyReason =
  | 'plain'
  | 'fromReplica'
  | 'oneShard'
  | 'notAllDeleted'
  | 'noTtl'
  | 'noKeyForTtl'
  | 'confirmed'
  | 'unconfirmed'
  | 'tooFewReplicas'
  | 'selected'
  | 'partialScan'
  | 'multi'
  | 'queued'
  | 'partlyFailed'
  | 'watchAbort'
  | 'published'
  | 'passedOn'
  | 'publishedInShard';

/** The earlier events that explain a reply. */
export type PastReason = 'scriptElsewhere' | 'scriptForgotten' | 'lost' | 'expired' | 'evicted' | 'stale';

type NoReplyReason =
  | 'waiting'
  | 'awaitsReplicas'
  | 'unanswered'
  | 'cancelled'
  | 'serverDead'
  | 'diedWhileBlocked'
  | 'connectionClosed'
  | 'badQuotes';

export type Reason = RefusalReason | ReplyReason | PastReason | NoReplyReason;

export type CommandStatus = 'waiting' | 'unanswered' | 'refused' | 'answered';

/** The kinds of text that explain a command in a cluster by the slots of its keys. */
export type PlacementReason = 'placed' | 'tagged' | 'several' | 'together' | 'crossSlot' | 'tryAgain';

export interface CommandTexts {
  /**
   * The explanation of a result, at the field and below a headline. It stays on the screen whatever happens
   * next, so it tells of servers in the past tense. Mere waiting needs no explanation.
   */
  readonly reasons: Readonly<Record<Exclude<Reason, 'waiting'>, (report: CommandReport) => string>>;
  readonly headlines: Readonly<Record<CommandStatus, (report: CommandReport) => string>>;
  /** Headlines about slots. One without a line keeps that of its reason. */
  readonly placements: Readonly<
    Record<
      PlacementReason,
      (report: CommandReport & KeyPlacement) => Pick<HeadlineText, 'headline'> & Partial<HeadlineText>
    >
  >;
  /** What stands at the field in place of a reply. */
  readonly noReply: Readonly<Record<'waiting' | 'unanswered' | 'unsent', string>>;
  /** Quotes the reply below a headline that does not quote it. */
  readonly answer: (report: CommandReport) => string;
  /** Explains CROSSSLOT by two of the command's keys and their slots. */
  readonly twoSlots: (first: KeyInSlot, other: KeyInSlot) => string;
  /** Says in which slot the command's keys are. `tag` is their hash tag, if they have one. */
  readonly slot: (of: { readonly key: string; readonly tag: string | null; readonly slot: number }) => string;
  /** Says that the node `by` redirected the command. */
  readonly redirect: (of: { readonly by: string; readonly to: string; readonly how: string }) => string;
  /** Says that the client first tried a server that it could not reach. */
  readonly unreached: (node: string) => string;
  /** Follows `unreached`, if the command has got to no server. */
  readonly gaveUp: string;
  /** Says that the client tries again after an error. */
  readonly retrying: string;
  /** The name of the button that sends the line which an answer advises. */
  send(line: string): string;
}
