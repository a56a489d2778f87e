// Chooses the advice for a promotion that the pasted output does not show to be safe: what to check first,
// and what to do for each result.
// Boundary: findings/promotion.ts decides whether a promotion needs this check.
import type { LostMaster, PromotionCheck } from '../findings/types';
import { keepStopped, notOnValkey, promotesFirst } from './lostMaster';
import { steps } from './steps';
import type { Advice, AdviceStep, Steps } from './steps';

const restore = ({ type, master }: LostMaster, isInstead: boolean): AdviceStep =>
  type === 'lostAddress' ? ['findData', master, isInstead] : ['startWithFiles', master, isInstead];

function beforeAsking(finding: LostMaster, { command, needsVotes }: PromotionCheck): Steps {
  if (finding.type === 'lostAddress') return steps(needsVotes && 'bringBackVoters', 'beforePromotion');
  const { master, recovery } = finding;
  const why = finding.type === 'failedMaster' ? finding.why : null;
  const mayStart = recovery && !promotesFirst(recovery);
  const startsFirst = mayStart && why !== 'forbidden';
  const isVoted = why === 'soon' || (why === null && recovery?.promotion === 'automatic');
  return steps(
    ...(recovery && !mayStart ? keepStopped(recovery, master) : []),
    mayStart && ['checkFiles', master],
    startsFirst && ['start', [master]],
    !command.endsWith('FORCE') && 'checkDead',
    isVoted ? 'ifUnchanged' : startsFirst ? 'onlyIfDead' : 'next',
  );
}

function withEmptyReplicas(finding: LostMaster, { command, replicas, mayHoldCopy }: PromotionCheck): Advice {
  const { master, commands } = finding;
  const recovery = steps(
    command.endsWith('TAKEOVER') && 'barStaleReplicas',
    mayHoldCopy && ['copyDump', mayHoldCopy],
    mayHoldCopy ? 'otherwiseFirst' : 'first',
    restore(finding, false),
    command.startsWith('SENTINEL') ? ['startEmpty', master] : ['promoteEmpty', replicas[0] ?? '', command],
  );
  if (commands.length === 0) return { todo: [['haveNoKeys', replicas], ...recovery] };
  return {
    todo: [
      ['haveNoKeys', replicas],
      ['barEmptyReplicas', master],
    ],
    afterwards: [['copyMasterFiles', master], ...recovery, 'resetPriority'],
  };
}

export function checkedPromotion(finding: LostMaster, check: PromotionCheck): Advice {
  if (check.areEmpty) return withEmptyReplicas(finding, check);
  const { type, master } = finding;
  const { command, replicas, masterOffset, mayHoldCopy } = check;
  const isManual = command.startsWith('REPLICAOF');
  const promotion = command.startsWith('SENTINEL')
    ? steps(['preferAndForce', replicas, command], notOnValkey(finding.sentinelsTold), 'waitIfInProgress')
    : steps(isManual ? ['promoteBestAndPoint', replicas, command] : ['promoteBest', replicas, command]);
  return {
    todo: [...beforeAsking(finding, check), ['askReplicas', replicas]],
    afterwards: steps(
      command.endsWith('TAKEOVER') && 'barStaleReplicas',
      mayHoldCopy && ['copyDump', mayHoldCopy],
      ['ifBehind', master, replicas, masterOffset],
      restore(finding, true),
      ...promotion,
      type === 'masterDown' && isManual && finding.recovery?.promotion === 'monitor' && 'tellSentinels',
      type === 'lostAddress'
        ? 'removeOldId'
        : isManual
          ? ['startAsReplica', true]
          : ['startWhenReplaced', master, true],
    ),
  };
}
