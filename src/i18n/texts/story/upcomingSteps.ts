// The steps of the story that are still to come, and why one will not.
// Boundary: story/chapters/forecast.ts predicts them.

/** A step of the story that is still to come. The page shows it in grey. */
export type UpcomingStep =
  | 'killMaster'
  | 'killReplica'
  | 'suspect'
  | 'agree'
  | 'elect'
  | 'takeOver'
  | 'clientsFollow'
  | 'gossip'
  | 'newcomerReady'
  | 'sentinelMisses'
  | 'sentinelsMiss'
  | 'sentinelsAgree'
  | 'sentinelLeads'
  | 'sentinelPromotes'
  | 'clientsTold'
  | 'promoteByHand'
  | 'repoint'
  | 'restart';

/**
 * Why a step of the story will not happen. `have` and `need` are the actual and the required amount, such as
 * of votes.
 */
export interface BlockedStep {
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
  readonly node: string;
  readonly have: number;
  readonly need: number;
  /** Whether the sentinels have different quorums, so that `need` is not the quorum of every sentinel. */
  readonly differs?: boolean;
}
