// Names the cause of the harm in a box, from what happened in its run and from the design. Pure.
// Boundary: where neither tells, the cause is `other`.
import { majorityOf, piecesWith } from './design.ts';
import type { Design } from './design.ts';
import { mastersOf } from './replicas.ts';
import { failingBeforeFault, lossOf, worstOf } from './scorecard.ts';
import type { ScoredBox } from './scorecard.ts';
import { diskOf, valueIn, writesOnlyWithReplica } from './settings.ts';

export type Cause =
  | 'noLog'
  | 'unsynced'
  | 'hastyFailover'
  | 'cutOffMaster'
  | 'cutOffMasterInCluster'
  | 'cutOffWithReplica'
  | 'secondMaster'
  | 'lateRefusal'
  | 'tooFewReplicas'
  | 'tooFewReplicasInCluster'
  | 'noReplica'
  | 'replicaInSameZone'
  | 'noSentinels'
  | 'tooFewSentinels'
  | 'highQuorum'
  | 'tooFewMasters'
  | 'slowFailover'
  | 'overloaded'
  | 'password'
  | 'other';

/** Returns what keeps the masters in a zone from being replaced while it is gone, or null. */
function obstacleIn(design: Design, zone: string | null): Cause | null {
  const { deployment } = design.config;
  const masterOf = mastersOf(design);
  const masters = piecesWith(design, 'master');
  const replicasOfStruck = masters
    .filter((master) => master.zone === zone)
    .map((master) => design.pieces.filter(({ name }) => masterOf.get(name) === master.name));
  if (replicasOfStruck.length === 0) return null;
  if (replicasOfStruck.some((replicas) => replicas.length === 0)) return 'noReplica';
  if (replicasOfStruck.some((replicas) => replicas.every((replica) => replica.zone === zone)))
    return 'replicaInSameZone';
  if (deployment !== 'cluster' && deployment !== 'sentinel') return 'noSentinels';
  const voters = deployment === 'cluster' ? masters : piecesWith(design, 'sentinel');
  const left = voters.filter((voter) => voter.zone !== zone).length;
  if (deployment === 'cluster') return left < majorityOf(voters.length) ? 'tooFewMasters' : null;
  if (left < majorityOf(voters.length)) return 'tooFewSentinels';
  return left < Number(valueIn(design, 'quorum')) ? 'highQuorum' : null;
}

/** Returns why two masters both confirm orders while a zone is cut off. */
function causeOfCutOffWrites(design: Design, zone: string | null): Cause {
  if (design.config.deployment === 'cluster')
    return writesOnlyWithReplica(design) ? 'other' : 'cutOffMasterInCluster';
  if (!piecesWith(design, 'master').some((master) => master.zone === zone)) return 'secondMaster';
  if (!writesOnlyWithReplica(design)) return 'cutOffMaster';
  const beside = piecesWith(design, 'replica').filter((replica) => replica.zone === zone).length;
  return beside >= Number(valueIn(design, 'min-replicas-to-write')) ? 'cutOffWithReplica' : 'lateRefusal';
}

function causeOfLoss(
  design: Design,
  { fault, zone, result: { loss, atRisk, promotions } }: ScoredBox,
): Cause {
  const wasReplaced = promotions > 0 && (atRisk > 0 || loss === 'minority' || loss === 'copiedOver');
  if (fault === 'split') return wasReplaced ? causeOfCutOffWrites(design, zone) : 'other';
  if (fault === 'crash' && promotions > 0 && loss === 'copiedOver') return 'hastyFailover';
  const obstacle = fault === 'power' && obstacleIn(design, zone);
  if (promotions === 0 && diskOf(design) !== 'log') return 'noLog';
  return obstacle || (loss === 'unsynced' ? 'unsynced' : 'other');
}

function causeOfFailures(design: Design, { fault, zone, result: { outage, promotions } }: ScoredBox): Cause {
  const isCluster = design.config.deployment === 'cluster';
  const isGone = fault === 'power' || (fault === 'split' && isCluster);
  if (outage === 'noReplicas') return isCluster ? 'tooFewReplicasInCluster' : 'tooFewReplicas';
  // In a split, the zone may have the majority, and replace the masters outside.
  const obstacle = isGone && (fault === 'power' || promotions === 0) && obstacleIn(design, zone);
  if (obstacle) return obstacle;
  const isBusy = (outage === null || outage === 'overloaded') && design.config['order-lists'] === 'each';
  if (fault === 'rush') return isBusy ? 'overloaded' : 'other';
  return isGone && promotions > 0 ? 'slowFailover' : 'other';
}

/** Returns why orders fail in a box before its fault. */
export const causeBeforeFault = ({ result }: ScoredBox): Cause =>
  result.before.outage === 'noReplicas'
    ? 'tooFewReplicas'
    : result.before.outage === 'noAuth'
      ? 'password'
      : 'other';

/** Returns why the orders of a box are lost, or why they fail. */
export const causeOf = (design: Design, box: ScoredBox, harm: 'lost' | 'failed'): Cause =>
  (harm === 'lost' ? causeOfLoss : causeOfFailures)(design, box);

/** Returns the known causes of what a scorecard's headline says. Failures get one if they outnumber the losses. */
export function causesOfWorst(design: Design, boxes: readonly ScoredBox[]): readonly Cause[] {
  const [early, worst] = [failingBeforeFault(boxes), worstOf(boxes)];
  if (!worst) return [];
  const lost = lossOf(worst.result);
  const causes = early
    ? [causeBeforeFault(early)]
    : [
        ...(lost > 0 ? [causeOfLoss(design, worst)] : []),
        ...(worst.result.failed > lost ? [causeOfFailures(design, worst)] : []),
      ];
  return [...new Set(causes)].filter((cause) => cause !== 'other');
}
