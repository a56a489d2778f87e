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

/** The events whose `detail` says more. `ready`, `play`, `pause`, `ended` and `timeupdate` have none. */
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
