// The public types of <hashslot-player>: its events, replies and totals.

/** Something that happened in the run: the `detail` of a `note` event. */
export interface Happening {
  /** The note's type, as in a transcript, such as `promoted`. */
  readonly type: string;
  readonly process: string;
  /** The name of the process that the note is about, or ''. */
  readonly about: string;
  /** The time, in simulated seconds. */
  readonly at: number;
}

/**
 * A Redis reply as a JavaScript value. A map is a flat list of keys and values. An integer beyond 2^53 is a
 * string of digits.
 */
export type ReplyValue = string | number | boolean | null | readonly ReplyValue[];

export interface CommandReply {
  /** The name of the server that answered. */
  readonly from: string;
  /** The reply as redis-cli prints it. */
  readonly text: string;
  /** The reply as a JavaScript value. For an error, this is its message. */
  readonly value: ReplyValue;
  readonly isError: boolean;
}

/** What the run has cost its clients so far, and its load, as in `GET /state` of `hashslot serve`. */
export interface Totals {
  readonly writesAcknowledged: number;
  readonly writesLost: number;
  readonly writesAtRisk: number;
  /** The number of missing writes whose key was overwritten or deleted later. */
  readonly writesReplaced: number;
  /** The number of error replies, by their first word. */
  readonly errors: Readonly<Record<string, number>>;
  /** The longest time in which some slot took no writes, in simulated seconds. */
  readonly longestPause: number;
  /** The length of the current such pause, in simulated seconds. */
  readonly currentPause: number;
  /** The highest load of any server, from 0 to 1: the share of the last two seconds in which it worked. */
  readonly highestLoad: number;
  /** The highest share of its `maxmemory` that any server uses, from 0 to 1. */
  readonly highestMemoryShare: number;
  /**
   * The workload's average response time over the last two seconds, in simulated seconds. It is 0 without any
   * reply.
   */
  readonly responseTime: number;
  /** The number of the workload's requests that wait for a server now. */
  readonly requestsWaiting: number;
  /** The sum of `evicted_keys` in INFO. */
  readonly keysEvicted: number;
  /** The results of the application. Absent until the workload has had a job. */
  readonly app?: AppTotals;
}

/** The results of the application so far. */
export interface AppTotals {
  /** The pages that users have asked for, and the orders that they have placed. */
  readonly requests: number;
  /** The requests that have failed for their user. */
  readonly failed: number;
  /** The queries that were sent to the database, including those that it has refused. */
  readonly databaseQueries: number;
  readonly ordersConfirmed: number;
  /** The confirmed orders that no server has. */
  readonly ordersLost: number;
  /** The orders that are in their list more than once. Each counts once. */
  readonly ordersDoubled: number;
}

/**
 * The events that have a `detail`. `ready`, `play`, `pause`, `ended`, `timeupdate` and `statechange` have
 * none.
 */
export interface HashslotPlayerEvents {
  readonly note: CustomEvent<Happening>;
  /** An error, with its reason as `detail`. */
  readonly error: CustomEvent<string>;
}

/** The type of `addEventListener` and `removeEventListener` for a map of events. */
export type TypedListenerMethod<Events> = <Type extends keyof Events>(
  type: Type,
  listener: (event: Events[Type]) => void,
  options?: boolean | AddEventListenerOptions,
) => void;
