// The forecast for one master. Boundary: types only.

/** Why no replica will take over. `have` falls short of `need`. */
export interface Obstacle {
  readonly why:
    | 'nobodyLeft'
    | 'noMajority'
    | 'noAgreement'
    | 'newAddresses'
    | 'noReplica'
    | 'replicaCutOff'
    | 'dataTooOld'
    | 'forbidden'
    | 'belowQuorum'
    | 'tooFewSentinels'
    | 'sentinelsApart'
    | 'priorityZero'
    | 'replicaStale'
    | 'replicaUnknown'
    | 'replicaUnreachable';
  readonly have: number;
  readonly need: number;
  /** Whether the sentinels have different quorums. */
  readonly differs?: boolean;
}

/** What will become of a master if no person acts. Everything in it is a promise. */
export interface Forecast {
  /** Whether a replica will take over. `unsure`: timing decides. */
  readonly outcome: 'takeover' | 'none' | 'unsure';
  /** The steps that are still to come, whatever the outcome. */
  readonly steps: readonly ('suspect' | 'agree' | 'elect' | 'promote')[];
  /** The names of the servers of which one takes over, if any does. */
  readonly heirs: readonly string[];
  /** The earliest time of a takeover, µs, or 0. Elections can tie, so there is no latest. */
  readonly notBefore: number;
  /** Whether the next step has to wait for a new attempt, which can take minutes. */
  readonly isDelayed: boolean;
  /** Whether each heir has all acknowledged writes, and the master takes no more. */
  readonly keepsWrites: boolean;
  /** Set if the outcome is `none`. */
  readonly obstacle: Obstacle | null;
}

/** The part of a forecast that depends on the deployment. The rest follows from it. */
export interface Prediction extends Pick<Forecast, 'heirs' | 'isDelayed' | 'obstacle'> {
  readonly steps: readonly (Forecast['steps'][number] | false)[];
  readonly succeeds: boolean;
}
