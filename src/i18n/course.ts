// What a chapter about a person's command adds if the command took an unusual course.

export interface LateAnswer {
  /** When the answer came, and how long after the command, in µs. */
  readonly at: number;
  readonly took: number;
  /** The first word of the error that made the client try again. */
  readonly retriedAfter: string | null;
  /** The last of the later commands for the same key that had their results first. */
  readonly overtakenBy: string | null;
}

export interface Course {
  /** The client that sent the command, if the command before it went through a different one. */
  readonly otherClient?: string;
  /** The node that answered a client's command without a key. It speaks for itself alone. */
  readonly answeredBy?: string;
  readonly late?: LateAnswer;
}
