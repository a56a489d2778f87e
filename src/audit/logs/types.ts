// The story of some logs, as plain data. Times are milliseconds on the clocks of the logs, printed as UTC.
import type { Flaw } from './forms/flaws';
import type { Cause, Kind, OutcomeKind } from './kinds';

export type Role = 'master' | 'replica' | 'sentinel';

/** A line as it was given. It may be shown to its owner, and is never exported. */
export interface Quoted {
  /** The name of its file, or empty. */
  readonly source: string;
  readonly number: number;
  /** Its place among the lines of its file, once they are sorted by time. */
  readonly order: number;
  readonly text: string;
}

export interface Process {
  /** Unique in the story. */
  readonly name: string;
  /** The last one that a line shows. */
  readonly role: Role | null;
  readonly hasLog: boolean;
  readonly port: number | null;
  /** The ids and addresses by which lines name it. */
  readonly refs: readonly string[];
}

/** What one sentence says. */
export interface Told {
  readonly kind: Kind;
  readonly by: readonly string[];
  readonly about: string | null;
  readonly cause: Cause | null;
  /** An error of the system, the code of a reply, a signal or a host name. */
  readonly detail: string;
  readonly count: number;
  /** The processes have different counts, and `count` is the largest. */
  readonly isUneven: boolean;
}

export interface StoryEvent extends Told {
  readonly at: number;
  /** The time of its last repeat. */
  readonly until: number;
  /** The first ones. */
  readonly lines: readonly Quoted[];
  /** The built-in scenario that shows the same thing. */
  readonly scenario: string | null;
}

/** The numbers in a finding. */
export interface FindingCounts {
  readonly keys: number;
  readonly epoch: number;
  readonly quorum: number;
  readonly votes: number;
  /** The votes that went to other candidates. */
  readonly otherVotes: number;
  readonly sentinels: number;
}

/** A sentence of the summary that is no event: a time, a number of keys or votes, or what the logs do not say. */
export interface Finding extends Partial<FindingCounts> {
  readonly kind:
    | 'noReason'
    | 'noLog'
    | 'noSuccessor'
    | 'noVotes'
    | 'ownVoteOnly'
    | 'votesReceived'
    | 'unattributedVotes'
    | 'splitVote'
    | 'outvoted'
    | 'laterEpoch'
    | 'belowQuorum'
    | 'leaderRule'
    | 'needsMajority'
    | 'noMajority'
    | 'quorumOrMajority'
    | 'clusterVotes'
    | 'notPromoted'
    | 'clusterPromotesItself'
    | 'loadedKeys'
    | 'deletedKeysUncounted'
    | 'keysNotServed'
    | 'usualAfterMigration'
    | 'notBack'
    | 'notSynced'
    | 'loggedAt'
    | 'noAllClear'
    | 'stillWrites'
    | 'outage'
    | 'failover'
    | 'firstAndLast'
    | 'read'
    | 'hadKeys'
    | 'emptyStart'
    | 'emptyCopy';
  readonly name?: string;
  readonly names?: readonly string[];
  /** The time of its line, or the two ends of its duration. */
  readonly from?: number;
  readonly to?: number;
}

export interface Warning {
  readonly name: string;
  readonly at: number;
  /** Its first words. */
  readonly gist: string;
}

/** How one thread of the story ended. */
export interface Outcome {
  readonly kind: OutcomeKind;
  readonly names: readonly string[];
  /** The master of a replica, or the master that was replaced. */
  readonly other: string | null;
  readonly evidence: readonly Told[];
  readonly findings: readonly Finding[];
  /** The last one first. */
  readonly warnings: readonly Warning[];
  /** How a process that is down has ended. That is then the title. */
  readonly end?: 'crashed' | 'startFailed';
  /** Whether this trouble lasts until the end of the logs. By default, its kind decides. */
  readonly isLasting?: boolean;
  /** The number of failovers, events or slots. */
  readonly count?: number;
  readonly lineCount?: number;
  /** The logs are of several days, so each time has its date. */
  readonly isDated?: boolean;
}

/** `ahead` has the later clock, by about this much or more. */
export interface Skew {
  readonly ahead: string;
  readonly behind: string;
  readonly ms: number;
}

export interface Story {
  readonly deployment: 'cluster' | 'sentinel' | 'replication';
  readonly processes: readonly Process[];
  /** The masters before the first event. */
  readonly firstMasters: readonly string[];
  readonly events: readonly StoryEvent[];
  /** The gravest first. It is the headline. */
  readonly outcomes: readonly [Outcome, ...Outcome[]];
  /** Whether the logs end in trouble. */
  readonly isOpen: boolean;
  readonly skew: Skew | null;
  /** Logs that no id, address or port ties to a process. */
  readonly unplaced: readonly string[];
  /** Processes that have certainly no log among these. */
  readonly missing: readonly string[];
  /** All lines but the empty ones and the output of commands. */
  readonly lineCount: number;
  readonly unknownCount: number;
  /** The first ones. */
  readonly unknown: readonly Quoted[];
  readonly flaws: readonly Flaw[];
  /** The addresses of the masters that sentinels watch at the end. */
  readonly watchedAddresses: readonly string[];
  /** The addresses that the logs show to be cluster nodes. */
  readonly clusterAddresses: readonly string[];
}
