// The timers of a server that an observer sees running. Boundary: types only; survey.ts and countdowns.ts fill them in.

export interface ElectionView {
  readonly phase: 'waitingDelay' | 'waitingVotes';
  readonly epoch: number;
  readonly rank: number;
  /** Virtual time at which it asks for votes, µs. */
  readonly startsAt: number;
  readonly votes: number;
  readonly needed: number;
  readonly voters: readonly string[];
}

/** The timeout that decides what happens to a server next. Its instants (µs) stay the same while it runs. */
export interface Countdown {
  readonly kind:
    | 'silence' // F1, Q5. At its end, the first master or sentinel suspects the server
    | 'election' // E3. The replica asks for votes
    | 'retry' // E5, Q7. The next attempt at a failover may begin
    | 'demotion' // Q10. A sentinel makes this second master a replica
    | 'link'; // R12. The replica gives up its silent link, by repl-timeout
  readonly from: number;
  readonly until: number;
}

/** How many voters a process reaches, and the larger number that makes a majority. No vote has been cast. */
export interface VoteShortage {
  readonly have: number;
  readonly need: number;
}
