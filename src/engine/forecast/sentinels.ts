// Which parts of the sentinels' outlook can be promised. Boundary: reads only; sentinelOutlook.ts follows their rules.
import type { ServerView, Survey } from '../survey/view.ts';
import type { SentinelOutlook } from './sentinelOutlook.ts';
import type { Obstacle, Prediction } from './types.ts';

function obstacleOf({ obstacle, missedBy, step }: SentinelOutlook): Obstacle | null {
  switch (obstacle?.type) {
    case 'answers':
      // Before SDOWN, it is not known whether reports about the previous master will count.
      return step === 'sdown' && missedBy.length > 0
        ? { why: 'belowQuorum', have: obstacle.have, need: obstacle.need }
        : null;
    case 'tooFew':
      if (obstacle.isTooLate) return { why: 'replicaStale', have: 0, need: 1 };
      return {
        why: obstacle.why === 'stopped' ? 'tooFewSentinels' : 'sentinelsApart',
        have: obstacle.have,
        need: obstacle.need,
      };
    case 'noReplica':
      return { why: OBSTACLE_BY_UNFITNESS[obstacle.why], have: 0, need: 1 };
    default:
      return null;
  }
}

const OBSTACLE_BY_UNFITNESS = {
  priority: 'priorityZero',
  stale: 'replicaStale',
  unknown: 'replicaUnknown',
  unreachable: 'replicaUnreachable',
  protectedMode: 'replicaUnreachable',
  stopped: 'noReplica',
  none: 'noReplica',
} as const;

/** Predicts the failover of the acting master. Null for any other server, and while the sentinels are idle. */
export function predictSentinels(
  view: ServerView,
  { nodes, sentinels }: Survey,
  isTampered: boolean,
): Prediction | null {
  const outlook = view.sentinelOutlook;
  if (!outlook) return null;
  const { step, obstacle, missedBy, delay, replica } = outlook;
  const master = outlook.master ?? view.name;
  const running = sentinels.filter(({ process }) => process === 'up');
  const isSure = outlook.certain && step !== 'reconfiguration';
  const isEarly = step === 'unnoticed' || step === 'sdown';
  // A master that has become a replica still answers. Until the sentinels mark it down, its replicas may go stale.
  const isDemoted = isEarly && nodes.some(({ name, role }) => name === master && role === 'replica');
  // With a master that has just come back, timing decides whether the leader finds a replica.
  const isBack = missedBy.length === 0 && !outlook.forced && replica === null;
  const succeeds = isSure && obstacle === null && !isDemoted && !isBack;
  const agrees =
    obstacle === null || obstacle.type === 'noReplica' || (obstacle.type === 'tooFew' && obstacle.agree);
  // A sentinel with an old configuration may still learn of this master, and mark it down.
  const isBehind = new Set(running.flatMap(({ follows }) => follows ?? [])).size > 1;
  // A delayed hello may still introduce sentinels to each other.
  const mayMeet = isTampered && obstacle?.type === 'tooFew' && obstacle.why === 'unknown';
  const never = !isSure || isBehind || mayMeet ? null : obstacleOf(outlook);
  const differs = never?.why === 'belowQuorum' && running.some(({ quorum }) => quorum !== never.need);
  // With different timeouts, the next sentinel may take much longer than the first.
  const isUneven = step === 'sdown' && missedBy.length > 1 && outlook.timeout === null;
  return {
    succeeds,
    steps: [
      isSure && step === 'unnoticed' && missedBy.length > 0 && 'suspect',
      isSure && isEarly && agrees && 'agree',
      succeeds && (isEarly || step === 'odown') && 'elect',
      succeeds && replica === null && 'promote',
    ],
    heirs:
      succeeds && replica
        ? [replica]
        : nodes.flatMap(({ name, process }) => (process === 'up' && name !== master ? name : [])),
    isDelayed: isSure && (delay !== null || isDemoted || isUneven || running.some(({ tilt }) => tilt)),
    obstacle: differs ? { ...never, differs } : never,
  };
}
