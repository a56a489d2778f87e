// English: the check before a promotion that the texts do not show to be safe, and what to do for each answer.
import { promotesFirst } from '../../verdict/recovery';
import type { PromotionCheck } from '../../findings/findings';
import type { LostMaster, ToDo } from '../findings';
import { names } from './fix';
import {
  barStale,
  checkFiles,
  copyUnread,
  inProgress,
  keepStopped,
  notOnValkey,
  sentences,
  startAfter,
  stillNamed,
  tellSentinels,
} from './recovery';

function promote({ command, replicas }: PromotionCheck, { sentinelsTold }: LostMaster): string {
  const best =
    replicas.length === 1
      ? replicas[0]
      : 'the one with the highest slave_repl_offset (or the most keys, if one has restarted from its AOF)';
  if (command.startsWith('SENTINEL')) {
    const others = replicas.length === 1 ? '' : ' and to 0 on the others (until it is the master)';
    return sentences(
      `Otherwise set replica-priority to 100 on ${best}${others}, and wait 10 s. Pick a running sentinel, ${stillNamed}, then send it ${command}.`,
      notOnValkey(sentinelsTold),
      inProgress,
    );
  }
  const point = command.startsWith('REPLICAOF') ? ', and point the other replicas and the clients at it' : '';
  return `Otherwise send ${command} to ${best}${point}.`;
}

function lead(finding: LostMaster, { command, needsVotes }: PromotionCheck, check: string): string {
  if (finding.type === 'lostAddress')
    return sentences(needsVotes && 'First bring back the other masters.', `Before a promotion, ${check}`);
  const { master, recovery } = finding;
  const why = finding.type === 'failedMaster' ? finding.why : null;
  const startsFirst = recovery && !promotesFirst(recovery) && why !== 'forbidden';
  const warning = recovery && (promotesFirst(recovery) ? keepStopped(recovery, master) : checkFiles(master));
  const isVoted = why === 'soon' || (why === null && recovery?.promotion === 'automatic');
  const mayRun = !command.endsWith('FORCE');
  return sentences(
    warning,
    startsFirst && `Start ${master} again.`,
    mayRun && 'Check from another host that it is dead: if it still runs, writes to it are lost.',
    isVoted
      ? `Look again in a few seconds. If nothing has changed, ${check}`
      : startsFirst
        ? `Only if it is dead for good, ${check}`
        : `Then ${check}`,
  );
}

export function beforePromotion(finding: LostMaster, check: PromotionCheck): ToDo {
  const { master } = finding;
  const { command, replicas, masterOffset, mayHoldCopy } = check;
  const isOne = replicas.length === 1;
  const restore =
    finding.type === 'lostAddress'
      ? `look for the data of ${master} on its disk or in a backup`
      : `start ${master} with its files`;
  const unread = mayHoldCopy && copyUnread(names(mayHoldCopy));
  if (check.areEmpty) {
    const useless = `${names(replicas)} ${isOne ? 'has' : 'have'} no keys, so a promotion brings back none of the data.`;
    const last = command.startsWith('SENTINEL')
      ? `starting ${master} without it`
      : `${command} on ${replicas[0]}`;
    const steps = `${unread ? `${unread} Otherwise first` : 'First'} ${restore}. Only if the data is lost for good, ${last} restores the service, empty.`;
    if (finding.mend.length === 0) return { todo: `${useless} ${steps}` };
    return {
      todo: `${useless} Keep the sentinels from promoting an empty replica now: ${master} would copy it, and delete its own keys.`,
      afterwards: `Copy the data files of ${master}, and check that the sentinels still name it as the master. ${steps} Set replica-priority back once a replica is in sync.`,
    };
  }
  const isManual = command.startsWith('REPLICAOF');
  const reached = masterOffset === null ? '' : ` (${master} was at offset ${masterOffset})`;
  return {
    todo: lead(
      finding,
      check,
      isOne
        ? 'check with these commands that its replica has the data.'
        : 'check with these commands which replica has the data.',
    ),
    afterwards: sentences(
      unread,
      `If ${isOne ? 'it is' : 'all are'} empty or far behind${reached}, promote nothing: ${restore} instead.`,
      command.endsWith('TAKEOVER') && barStale,
      promote(check, finding),
      finding.type === 'masterDown' && isManual && finding.recovery?.promotion === 'monitor' && tellSentinels,
      finding.type === 'lostAddress'
        ? 'Then read again, and remove the old id.'
        : startAfter(master, isManual).replace(/^Start/, 'In that case, start'),
    ),
  };
}
