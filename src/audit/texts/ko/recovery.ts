// Korean: in which order to promote a replica and to start a lost master, so that the data is kept.
import { comparesFiles, promotesFirst } from '../../verdict/recovery';
import type {
  Persistence,
  Promotion,
  Recovery,
  ReplicaFiles,
  SentinelsTold,
} from '../../verdict/recoveryData';
import { josa } from '../../../i18n/josa';
import type { Finding } from '../../findings/findings';
import type { ToDo } from '../findings';
import { names } from './fix';
import { beforeFix } from './lostSlots';

export const sentences = (...parts: readonly (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join(' ');

const dangers: Readonly<Record<Persistence, string>> = {
  none: '디스크에 저장하지 않으므로 빈 상태로 시작하고, 레플리카의 데이터까지 지워집니다.',
  snapshot: '마지막 스냅샷으로 시작하므로 그 뒤의 쓰기가 레플리카에서도 유실됩니다.',
  unknown: 'appendonly yes 설정이 없다면 레플리카의 데이터까지 지워질 수 있습니다.',
  aof: '마지막 쓰기가 빠진 채 시작하면 레플리카에서도 그 쓰기가 유실됩니다.',
};

export function keepStopped(recovery: Recovery, master = '종료된 마스터'): string {
  const { persistence, isBehind, isExplained } = recovery;
  if (isExplained) return `같은 이유로 ${master}도 아직 시작하지 마세요.`;
  return sentences(
    `${josa(master, '을/를')} 아직 시작하지 말고 자동 재시작도 막으세요. ${dangers[persistence]}`,
    isBehind && '레플리카에는 최근 쓰기가 없을 수 있습니다.',
    comparesFiles(recovery) && compareFiles(master),
  );
}

const compareFiles = (master: string): string =>
  sentences(
    `${master}의 데이터 파일을 복사해 두고 레플리카의 데이터와 비교하세요.`,
    'AOF는 대개 더 최신이고, 스냅샷은 redis-check-rdb가 출력하는 repl-offset 값이 레플리카 INFO replication의 slave_repl_offset 값보다 크면 더 최신입니다(레플리카의 값이 0이나 1이면 키 개수로 비교).',
    `파일이 레플리카의 데이터보다 최신이라면 그 파일로 ${josa(master, '을/를')} 시작하고 이후 단계는 건너뛰세요.`,
  );

/** Before the advice to start a master that should have an append-only file. */
export const checkFiles = (master = '종료된 마스터'): string =>
  `${master}에 appendonly yes 설정과 데이터 파일이 있는지 확인하세요. 없다면 레플리카의 데이터까지 지워지므로, 시작하지 말고 레플리카부터 승격하세요. 그 서버의 redis.conf를 추가하면 방법을 안내합니다. 전원이 꺼졌던 경우에는 재시작하면 마지막 쓰기가 유실됩니다.`;

/** With `areBetter` this is the whole advice. Otherwise it comes before the start of the master. */
export const filesFirst = ({ master, replicas, areBetter }: ReplicaFiles): string =>
  areBetter
    ? `${josa(master, '을/를')} 아직 시작하지 말고 자동 재시작도 막으세요. 저장된 데이터가 ${names(replicas)}보다 적은데, 레플리카는 마스터에 없는 데이터를 삭제합니다. 데이터 파일을 복사해 두고 ${names(replicas)}부터 시작하세요. 그 서버의 DBSIZE와 INFO replication 결과를 포함해 출력을 새로 붙여 넣으면 승격 방법을 안내합니다.`
    : `레플리카는 마스터에 없는 데이터를 삭제하므로 먼저 ${names(replicas)}의 데이터 파일을 복사해 두세요. 그 파일이 ${master}의 파일보다 최신이라면 마스터보다 그 레플리카를 먼저 시작해 승격하세요.`;

/** A replica that has never synced may still have keys: in a copy that it cannot read, or loaded from its files. */
export const countFirst = (replicas: string): string =>
  `${copyUnread(replicas)} 그 오류가 없다면 ${replicas}에서 DBSIZE를 확인하세요. 키가 있다면 마스터를 시작할 때 지워질 수 있으니, 시작하지 말고 그 출력을 추가하세요.`;

/** R27. Before the start of a dead master whose replicas may have been emptied by a full copy. */
export const copyUnread = (replicas: string): string =>
  `서버를 시작하거나 종료하기 전에 ${replicas}의 dump.rdb를 다른 곳에 복사해 두세요. 레플리카가 비어 있어도 이 파일에는 최신 데이터가 남아 있을 수 있고, 다음 전체 동기화 때 덮어쓰게 됩니다. 레플리카의 로그에 “Can't handle RDB format version” 오류가 있다면 마스터를 시작하지 말고, 레플리카를 마스터와 같은 버전으로 올려 이 파일로 재시작한 뒤 출력을 다시 붙여 넣으세요. 이전 AOF를 읽지 않도록 appendonly no 설정으로 시작해야 합니다.`;

/** Before a promotion in advice that names no replica. */
export const checkReplicas =
  '실행 중인 레플리카마다 DBSIZE와 INFO replication 결과를 확인하세요. 모두 비어 있거나 크게 뒤처져 있다면 승격하지 말고 마스터를 기존 데이터 파일로 시작하세요. 데이터가 있다면 slave_repl_offset 값이 가장 큰 레플리카부터 승격하세요.';
const first = `다른 호스트에서도 장애인지 확인한 뒤 ${checkReplicas}`;
export const stillNamed = 'SENTINEL get-master-addr-by-name 결과가 아직 종료된 마스터인지 먼저 확인하세요.';
export const inProgress = 'INPROG 오류가 나오면 잠시 기다렸다가 주소부터 다시 확인하세요.';
export const notOnValkey = (told: SentinelsTold = 'none'): string =>
  ({
    none: '센티널이 Valkey라면 실행하지 말고, 센티널의 INFO server 출력을 추가하세요.',
    some: 'INFO 출력을 붙여 넣은 센티널에서만 실행하세요. 나머지는 Valkey일 수 있습니다.',
    all: '',
  })[told];
const forced = (told: SentinelsTold): string =>
  sentences(
    `남은 센티널에서 ${stillNamed} 맞다면 그 센티널에서 SENTINEL FAILOVER 명령을 실행하세요. 투표 없이 진행됩니다.`,
    notOnValkey(told),
    inProgress,
  );
const tooEarly = 'NOGOODSLAVE 오류가 나오면 아직 반영되지 않았을 수 있습니다.';
const byHand = '그 레플리카에서 REPLICAOF NO ONE 명령을 실행하고, 나머지 레플리카';
const whenListed = '종료된 서버는 CLUSTER NODES에 새 마스터가 표시된 뒤에만 다시 시작하세요.';
const whenNamed = '종료된 서버는 센티널이 새 마스터를 알려 준 뒤에만 다시 시작하세요.';
/** Goes with every advice to start a server that then is a replica. No text has the version of a dead one. */
export const upgradeFirst = '마스터보다 버전이 낮은 서버는 빈 상태로 남으므로 업그레이드한 뒤에 시작하세요.';
const asReplica =
  '이전 마스터는 설정의 replicaof에 새 마스터 주소를 넣은 뒤에만 시작하세요. 새 마스터의 버전이 더 높으면 먼저 업그레이드하세요.';

export const tellSentinels =
  '센티널마다 SENTINEL REMOVE name, SENTINEL MONITOR name ip port quorum 명령으로 새 주소를 등록하고(쿼럼은 이전과 같게) 비밀번호와 타임아웃을 다시 설정하세요. 종료된 센티널은 시작하기 전에 설정 파일의 sentinel monitor 줄을 새 주소로 고치고 known-replica 줄을 모두 지우세요. 그대로 두면 새 마스터를 레플리카로 만듭니다.';

export const startAfter = (master: string, isManual: boolean): string =>
  isManual ? asReplica : `${josa(master, '은/는')} 승격이 끝난 뒤에만 다시 시작하세요. ${upgradeFirst}`;

export const promotions = (told: SentinelsTold): Readonly<Record<Promotion, string>> => ({
  automatic: '페일오버가 끝난 뒤에 다음 장애에 대비해 종료된 서버를 다시 시작하세요.',
  takeover: `${first} 종료된 마스터마다 그 레플리카에서 CLUSTER FAILOVER TAKEOVER를 실행하면 됩니다. ${whenListed}`,
  force: `${first} 교체되지 않은 마스터마다 그 레플리카에서 CLUSTER FAILOVER FORCE를 실행하면 됩니다. ${whenListed}`,
  sentinel: `${first} ${forced(told)} ${whenNamed}`,
  priority: `${first} 레플리카의 replica-priority를 100으로 바꾸고 센티널에 반영되도록 10초 기다리세요. 그다음 ${forced(told)} ${tooEarly} ${whenNamed}`,
  manual: `${first} ${byHand}와 클라이언트가 그 서버에 접속하게 하세요. ${asReplica}`,
  monitor: `${first} ${byHand}가 그 서버를 복제하게 하세요. ${tellSentinels} ${asReplica}`,
});

export const barStale =
  'TAKEOVER로 과반수가 회복되면 다른 샤드에서 곧바로 선거가 열립니다. 종료된 마스터가 더 있다면, 비어 있거나 뒤처진 레플리카에 먼저 cluster-replica-no-failover yes를 설정하고 모두 교체된 뒤 되돌리세요.';

const neverRestart = '아직 실행 중이라면 재시작하지 말고 비밀번호와 네트워크를 확인하세요.';

export function failedMasterToDo(finding: Finding<'failedMaster'>): ToDo {
  const { master, replicas, why, mayBeEmpty, recovery, files } = finding;
  if (files?.areBetter && why !== 'managed') return { todo: filesFirst(files) };
  const [heir = ''] = replicas;
  if (mayBeEmpty)
    return {
      todo: `${josa(master, '이/가')} 실행 중인지 확인하세요. ${josa(heir, '은/는')} 시작한 뒤 한 번도 동기화되지 않아 비어 있을 수 있으니 승격하지 마세요. ${countFirst(heir)} 키가 없다면 ${josa(master, '을/를')} 기존 데이터로 다시 시작하세요.`,
    };
  const usual = {
    noReplica: `${files ? `${filesFirst(files)} ` : ''}${josa(master, '을/를')} 기존 데이터로 다시 시작하세요. ${neverRestart} 레플리카만 시작할 수 있다면 자동으로 승격되지 않으므로, DBSIZE로 키가 있는지 확인한 뒤 그 레플리카에서 CLUSTER FAILOVER FORCE를 실행하세요. 데이터를 복구할 수 없다면 redis-cli --cluster fix --cluster-fix-with-unreachable-masters로 슬롯을 빈 상태로 다른 마스터에 할당할 수 있습니다. 그러면 이 슬롯의 키는 포기하게 됩니다. ${beforeFix}`,
    noMajority: `${josa(master, '을/를')} 다시 시작하세요. 조회한 노드만 단절됐을 수 있으니 다른 호스트에서도 확인하세요. 복구할 수 없을 때만 아래 명령으로 ${josa(heir, '을/를')} 투표 없이 승격할 수 있습니다. ${josa(master, '이/가')} 어딘가에서 아직 실행 중이면 그쪽에 쓴 데이터는 유실됩니다.`,
    forbidden: `아래 명령으로 ${josa(heir, '을/를')} 승격하세요.`,
    oldData: `${josa(master, '을/를')} 다시 시작하세요. 복구할 수 없다면 아래 명령으로 ${josa(heir, '을/를')} 승격할 수 있습니다. 데이터가 오래됐어도 승격됩니다.`,
    suspected: `cluster-node-timeout 시간이 지난 뒤 다시 확인하세요. 그대로라면 ${master}의 버스 포트가 열려 있는지 확인하세요.`,
    managed: '1분 뒤에 다시 확인하세요.',
    soon: `몇 초 뒤에 다시 확인하세요. 그대로라면 아래 명령으로 ${josa(heir, '을/를')} 승격할 수 있습니다. 데이터가 오래됐어도 승격됩니다.`,
  }[why];
  if (!recovery || why === 'suspected' || why === 'managed') return { todo: usual };
  if (!promotesFirst(recovery))
    return {
      todo:
        why === 'forbidden'
          ? usual
          : sentences(
              checkFiles(master),
              usual,
              `승격 뒤에는 ${josa(master, '이/가')} 레플리카로 복귀하므로, 새 마스터의 버전이 더 높으면 먼저 업그레이드하세요.`,
            ),
    };
  const promote =
    why === 'noMajority'
      ? `다른 호스트에서도 장애인지 확인하세요. 아직 실행 중이면 그쪽에 쓴 데이터는 유실됩니다. 장애가 맞다면 먼저 아래 명령으로 ${josa(heir, '을/를')} 투표 없이 승격하세요.`
      : why === 'oldData'
        ? `${comparesFiles(recovery) ? '그렇지 않다면' : '먼저'} 아래 명령으로 ${josa(heir, '을/를')} 승격하세요. 데이터가 오래됐어도 승격됩니다.`
        : usual;
  return {
    todo: sentences(keepStopped(recovery, master), why === 'noMajority' && barStale, promote),
    afterwards: startAfter(master, false),
  };
}

const doNotForce =
  'Valkey 센티널에는 페일오버를 강제하지 마세요. down-after-milliseconds의 10배가 지난 뒤에는 실패하고, 그 센티널은 자동 페일오버도 하지 못하게 됩니다. 센티널이 마스터를 교체하지 않으면 직접 승격하세요.';

export function masterDownToDo(finding: Finding<'masterDown'>): ToDo {
  const { master, replicas, neverSynced, mend, recovery, files, cannotForce, handsOver } = finding;
  if (handsOver !== undefined)
    return {
      todo: `${josa(handsOver, '은/는')} FAILOVER 명령으로 ${master}에 마스터 역할을 넘기던 중이라 REPLICAOF 명령을 거부합니다. ${josa(master, '이/가')} 쓰기를 받지 않는지 다른 호스트에서 확인한 뒤, 아래 명령으로 ${josa(handsOver, '을/를')} 다시 마스터로 만드세요.`,
      afterwards: `${josa(master, '은/는')} 설정에 replicaof와 ${handsOver}의 주소를 적은 뒤에만 시작하세요. ${upgradeFirst}`,
    };
  if (files?.areBetter) return { todo: filesFirst(files) };
  const doubt =
    neverSynced.length > 0 &&
    `${josa(master, '이/가')} 실행 중인지 먼저 확인하세요. masterauth 설정이나 네트워크 문제일 수도 있습니다. 한 번도 동기화되지 않은 레플리카(${names(neverSynced)})는 비어 있을 수 있으니 승격하지 마세요.${replicas.length === 0 ? ` ${countFirst(names(neverSynced))} 키가 없다면 ${josa(master, '을/를')} 기존 데이터로 다시 시작하세요.` : ''}`;
  const isManual = mend.length === 0;
  const pause =
    mend.length > 1 &&
    `CONFIG SET 명령 뒤에는 새 우선순위가 센티널에 반영되도록 10초 기다리세요. ${tooEarly}`;
  const tell = isManual && (cannotForce || recovery?.promotion === 'monitor') && tellSentinels;
  if (recovery && promotesFirst(recovery))
    return {
      todo: sentences(
        doubt,
        keepStopped(recovery, master),
        cannotForce && doNotForce,
        isManual
          ? `다른 호스트에서도 장애인지 확인한 뒤 ${replicas[0]}에서 REPLICAOF NO ONE 명령을 실행하고, 나머지 레플리카와 클라이언트가 그 서버에 접속하게 하세요.`
          : `다른 호스트에서도 장애인지 확인하세요. 아직 실행 중이라면 그쪽에 쓴 데이터는 유실됩니다. 센티널이 자동으로 페일오버하지 않으면 아래 명령으로 투표 없이 시작하세요. 명령을 실행할 센티널에서 ${stillNamed}`,
        !isManual && notOnValkey(finding.sentinelsTold),
        pause,
      ),
      afterwards: sentences(!isManual && inProgress, tell, startAfter(master, isManual)),
    };
  const todo = sentences(
    files && filesFirst(files),
    doubt ||
      sentences(recovery && checkFiles(master), `${josa(master, '을/를')} 다시 시작하세요. ${neverRestart}`),
    cannotForce && doNotForce,
    replicas.length > 0 &&
      (mend.length > 0
        ? `센티널이 자동으로 페일오버하지 않으면 아래 명령으로 투표 없이 시작할 수 있습니다. 명령을 실행할 센티널에서 ${stillNamed} 다른 호스트에서도 장애인지 확인하세요. 아직 실행 중이라면 그쪽에 쓴 데이터는 유실됩니다.`
        : `복구할 수 없다면 ${replicas[0]}에서 REPLICAOF NO ONE 명령을 실행하세요.`),
    !isManual && notOnValkey(finding.sentinelsTold),
    pause,
    cannotForce && tell,
  );
  return { todo };
}
