// What a chapter about a person's command adds if the command took an unusual course.

export interface LateAnswer {
  /** The instant (µs) at which the reply came. */
  readonly at: number;
  /** The µs from the command to its reply. */
  readonly took: number;
  /** The first word of the error that made the client try again, or null if there was none. */
  readonly retriedAfter: string | null;
}

export interface Course {
  /** The client that sent the command, if the command before it went through a different one. */
  readonly otherClient?: string;
  /** The name of the node that answered a command without a key. Such a reply is true only of that node. */
  readonly answeredBy?: string;
  readonly late?: LateAnswer;
}
