// What the page says while it shows the run of `hashslot serve`, and of real programs in any run.
export interface ServedTexts {
  /**
   * The labels of the time bar's indicator of whether the picture follows the servers: "Live", "Behind", "Go
   * live".
   */
  readonly mark: Readonly<Record<'live' | 'behind' | 'goLive' | 'ended' | 'tooLong', string>>;
  /** The sentence above a picture that is on its way to the present, or to the instant at which a run was shared or left. */
  readonly catchingUp: {
    readonly headline: string;
    readonly ofCopy: string;
    readonly ofComparison: string;
    readonly reading: (percent: number) => string;
    readonly line: (at: string, now: string) => string;
  };
  /** The messages that say why the page no longer follows the servers of `hashslot serve`. */
  readonly over: Readonly<Record<'ended' | 'missed' | 'tooLong' | 'absent', string>>;
  /** The messages that say why an action was not sent to the servers. */
  readonly notSent: Readonly<Record<'past' | 'behind' | 'over', string>>;
  /** The message after the clients were pointed at another master. */
  readonly repointed: (master: string) => string;
  readonly programs: {
    readonly heading: string;
    readonly waiting: string;
    readonly unnamed: string;
    readonly connections: (count: number) => string;
    readonly counts: (commands: number, redirects: number, errors: number) => string;
    readonly more: (count: number) => string;
    /** Says below the headline that connections have sent commands to servers that cannot answer. */
    readonly stalled: (connections: number, servers: readonly string[]) => string;
    readonly refused: (connections: number, replicas: readonly string[]) => string;
    /**
     * The label of the error counter. It counts only replies: a program's timeouts and refused connections
     * are not known.
     */
    readonly errorReplies: string;
    readonly errorReply: string;
  };
  readonly share: {
    /** Says that sharing hands on only a copy of the served run. It is shown only while the servers run. */
    readonly copy: string;
    readonly data: string;
    /** The warning for servers that have another address than loopback, or names that a person gave them. */
    readonly names: string;
    readonly waiting: (at: string, now: string) => string;
    /** Says that the shared copy of the run ends before the servers' present time. */
    readonly earlier: (at: string, now: string) => string;
    readonly present: string;
    readonly link: string;
    readonly tooLarge: string;
  };
}
