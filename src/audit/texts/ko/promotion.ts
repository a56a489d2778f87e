// Korean: the check before a promotion that the texts do not show to be safe, and what to do for each answer.
import { promotesFirst } from '../../verdict/recovery';
import type { PromotionCheck } from '../../findings/findings';
import type { LostMaster, ToDo } from '../findings';
import { josa } from '../../../i18n/josa';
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
  const best = replicas.length === 1 ? '그 레플리카' : 'slave_repl_offset 값이 가장 큰 레플리카';
  if (command.startsWith('SENTINEL')) {
    const others = replicas.length === 1 ? '' : ', 나머지는 승격이 끝날 때까지 0으로';
    return sentences(
      `데이터가 있다면 ${best}의 replica-priority를 100으로${others} 바꾸고 10초 기다리세요. 실행 중인 센티널에서 ${stillNamed} 맞다면 그 센티널에서 ${command} 명령을 실행하세요.`,
      notOnValkey(sentinelsTold),
      inProgress,
    );
  }
  const point = command.startsWith('REPLICAOF')
    ? '고, 나머지 레플리카와 클라이언트가 그 서버에 접속하게 하'
    : '';
  return `데이터가 있다면 ${best}에서 ${command} 명령을 실행하${point}세요.`;
}

function lead(finding: LostMaster, { command, needsVotes }: PromotionCheck, check: string): string {
  if (finding.type === 'lostAddress')
    return sentences(needsVotes && '먼저 다른 마스터를 복구하세요.', `승격하기 전에 ${check}`);
  const { master, recovery } = finding;
  const why = finding.type === 'failedMaster' ? finding.why : null;
  const startsFirst = recovery && !promotesFirst(recovery) && why !== 'forbidden';
  const warning = recovery && (promotesFirst(recovery) ? keepStopped(recovery, master) : checkFiles(master));
  const isVoted = why === 'soon' || (why === null && recovery?.promotion === 'automatic');
  const mayRun = !command.endsWith('FORCE');
  return sentences(
    warning,
    startsFirst && `${josa(master, '을/를')} 다시 시작하세요.`,
    mayRun && '다른 호스트에서도 장애인지 확인하세요. 아직 실행 중이면 그쪽에 쓴 데이터는 유실됩니다.',
    isVoted
      ? `몇 초 뒤에 다시 확인하세요. 그대로라면 ${check}`
      : startsFirst
        ? `복구할 수 없을 때만 ${check}`
        : `그다음 ${check}`,
  );
}

export function beforePromotion(finding: LostMaster, check: PromotionCheck): ToDo {
  const { master } = finding;
  const { command, replicas, masterOffset, mayHoldCopy } = check;
  const isOne = replicas.length === 1;
  const restore =
    finding.type === 'lostAddress'
      ? `디스크나 백업에서 ${master}의 데이터를 찾으세요.`
      : `${josa(master, '을/를')} 기존 데이터 파일로 시작하세요.`;
  const unread = mayHoldCopy && copyUnread(names(mayHoldCopy));
  if (check.areEmpty) {
    const useless = `${names(replicas)}에는 키가 없어 승격해도 데이터가 돌아오지 않습니다.`;
    const last = command.startsWith('SENTINEL')
      ? `${josa(master, '을/를')} 데이터 없이 시작하세요.`
      : `${replicas[0]}에서 ${command} 명령을 실행하세요.`;
    const steps = `${unread ? `${unread} 그 오류가 없다면 ` : ''}먼저 ${restore} 데이터를 복구할 수 없을 때만 ${last} 빈 상태로 서비스가 재개됩니다.`;
    if (finding.mend.length === 0) return { todo: `${useless} ${steps}` };
    return {
      todo: `${useless} 센티널이 빈 레플리카를 승격하지 못하게 지금 막으세요. 승격되면 ${master}도 그 서버를 복제하면서 자신의 키를 삭제합니다.`,
      afterwards: `${master}의 데이터 파일을 복사해 두고, 센티널이 아직 이 서버를 마스터로 알려 주는지 확인하세요. ${steps} 레플리카가 동기화되면 replica-priority 값을 되돌리세요.`,
    };
  }
  const isManual = command.startsWith('REPLICAOF');
  const reached = masterOffset === null ? '' : `(${master}의 마지막 오프셋: ${masterOffset})`;
  return {
    todo: lead(finding, check, `아래 명령으로 ${isOne ? '' : '어느 '}레플리카에 데이터가 있는지 확인하세요.`),
    afterwards: sentences(
      unread,
      `${isOne ? '' : '모두 '}비어 있거나 크게 뒤처져 있다면${reached} 승격하지 말고 ${restore}`,
      command.endsWith('TAKEOVER') && barStale,
      promote(check, finding),
      !isOne && 'AOF로 재시작한 레플리카는 오프셋이 없으므로, 그때는 DBSIZE로 비교하세요.',
      finding.type === 'masterDown' && isManual && finding.recovery?.promotion === 'monitor' && tellSentinels,
      finding.type === 'lostAddress'
        ? '그다음 출력을 다시 붙여 넣고 이전 ID를 제거하세요.'
        : `이 경우 ${startAfter(master, isManual)}`,
    ),
  };
}
