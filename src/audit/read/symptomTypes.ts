// The type of a symptom, and all its kinds.
// Boundary: read/symptoms.ts finds most of them, and verdict/symptoms.ts decides what they mean for the verdict.

/** A sign of trouble, or of missing output, that the states of the servers and sentinels do not show. */
export interface Symptom {
  readonly kind:
    | 'clusterDown'
    | 'slotsFailing'
    | 'writeRefused'
    | 'error'
    | 'noQuorum'
    | 'noGoodReplica'
    | 'loopback'
    | 'log'
    | 'unplacedInfo'
    | 'untitledInfo'
    | 'noConnection'
    | 'clientCutOff'
    | 'suspicion'
    | 'pod'
    | 'container'
    | 'fullMemory'
    | 'otherMaster'
    | 'sameMaster'
    | 'sameReplica'
    | 'promoted'
    | 'lastCopy'
    | 'failoverInProgress'
    | 'loneSentinels'
    | 'sharedId'
    | 'noStart'
    | 'loneNode'
    | Disagreement
    | Hazard
    | 'count'
    | 'missingMaster'
    | 'missingSelf';
  /** The line number, from 1. For an INFO or a list of pods, it is the first line. */
  readonly line: number;
  /**
   * The evidence in Redis's own words: an error code, a log event, or a field with its value. It may be ''.
   */
  readonly sign: string;
  /** The address, pod, watched master or replica that it is about. It may be ''. */
  readonly name: string;
}

/**
 * The kinds of symptom that come from settings.
 * - noEndpoint: clients are sent to `?`.
 * - blockedCommand, blockedFix: rename-command or an ACL blocks a command that other processes or the fix
 * need.
 * - badSetting: a setting contradicts the other outputs.
 * - riskySetting: a setting may do harm.
 * - loadingReplica: a replica is reported as loading, at offset 0.
 */
type Hazard =
  | 'noEndpoint'
  | 'blockedCommand'
  | 'blockedFix'
  | 'badSetting'
  | 'riskySetting'
  | 'loadingReplica';

type Disagreement =
  | 'strandedKeys'
  | 'unheardSource'
  | 'staleImport'
  | 'likelyStaleImport'
  | 'staleView'
  | 'forgottenMaster'
  | 'unlistedMaster'
  | 'disagreement';

/**
 * Whether this kind of symptom means that a master's own CLUSTER NODES is out of date: it shows no running
 * owner for a slot that does have one.
 */
export const isStaleView = (kind: Symptom['kind']): boolean =>
  kind === 'staleImport' ||
  kind === 'likelyStaleImport' ||
  kind === 'staleView' ||
  kind === 'forgottenMaster';
