// What the element gives to its page.

/** What happened in the scene. */
export interface Happening {
  /** As in a transcript, such as `promoted`. */
  readonly type: string;
  readonly process: string;
  /** The process that it is about, or ''. */
  readonly about: string;
  /** Simulated seconds. */
  readonly at: number;
}

/** A map is a list of its keys and values in turn. An integer beyond 2^53 is its digits. */
export type ReplyValue = string | number | boolean | null | readonly ReplyValue[];

export interface CommandReply {
  /** The server that answered. */
  readonly from: string;
  /** As redis-cli prints it. */
  readonly text: string;
  /** Of an error, its message. */
  readonly value: ReplyValue;
  readonly isError: boolean;
}

/** What the run has cost its clients so far, and its load, as in `GET /state` of `hashslot serve`. */
export interface Totals {
  readonly writesAcknowledged: number;
  readonly writesLost: number;
  readonly writesAtRisk: number;
  /** Missing writes whose key was overwritten or deleted later. */
  readonly writesReplaced: number;
  /** Error replies by their first word. */
  readonly errors: Readonly<Record<string, number>>;
  /** Simulated seconds. */
  readonly longestPause: number;
  readonly currentPause: number;
  /** Of any server, 0 to 1: the share of the last two seconds in which it worked, and the share of its `maxmemory` in use. */
  readonly highestLoad: number;
  readonly highestMemoryShare: number;
  /** The workload's average in the last two seconds, or 0 without any reply. Simulated seconds. */
  readonly responseTime: number;
  /** The workload's requests that wait for a server now. */
  readonly requestsWaiting: number;
  /** The sum of `evicted_keys` in INFO. */
  readonly keysEvicted: number;
}

/** The events whose `detail` says more. `ready`, `play`, `pause`, `ended`, `timeupdate` and `statechange` have none. */
export interface HashslotPlayerEvents {
  readonly note: CustomEvent<Happening>;
  /** The reason. */
  readonly error: CustomEvent<string>;
}

export type On<Events> = <Type extends keyof Events>(
  type: Type,
  listener: (event: Events[Type]) => void,
  options?: boolean | AddEventListenerOptions,
) => void;
