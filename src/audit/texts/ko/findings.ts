// Korean: what is wrong with a deployment that was pasted, what it costs, and what to do.
// The data of each finding is described in src/audit/findings/types.ts.
import { placeOf } from '../findings';
import type { FindingTexts } from '../findings';
import { rangesText } from '../../../i18n/format';
import { josa } from '../../../i18n/josa';
import type { Range } from '../../read/topology';
import { placementFindings } from './findingsPlacement';
import { sentinelFindings } from './findingsSentinels';
import { settingFindings } from './findingsSettings';
import { fix, names, whileMixed } from './fix';
import { list, number } from '../../../i18n/ko/format';
import { beforeFix, joinAnew, saveFirst, withoutHeir } from './lostSlots';
import { dropImportMark, endMove } from './openSlots';
import { beforePromotion } from './promotion';
import { failedMasterToDo, masterDownToDo, upgradeFirst } from './recovery';
import { slotMigration } from './slotMigration';
import { twoMasters } from './twoMasters';

const slotsOf = (ranges: readonly Range[]): string =>
  ranges.length === 0 ? '담당 슬롯' : `슬롯 ${rangesText(ranges, (more) => `외 ${number(more)}개 구간`)}`;
const sentences = (...all: readonly (string | false)[]): string =>
  all.filter((one) => one !== false).join(' ');

const notServed = (slots: readonly Range[]): string =>
  `${slotsOf(slots)}의 키를 읽거나 쓸 수 없고, 기본 설정에서는 클러스터 전체가 요청을 거부합니다.`;
const firstBringBack = (unreachable: readonly string[]): string =>
  `종료된 마스터에 레플리카가 있다면 데이터가 지워지지 않도록 레플리카부터 승격하세요. 그다음 ${josa(names(unreachable), '을/를')} 복구하세요. redis-cli는 모든 마스터에 연결될 때만 슬롯을 복구합니다.`;
const clearSlotless = (unreachable: readonly string[]): string =>
  `redis-cli는 슬롯이 없는 마스터까지 모두 연결될 때만 슬롯을 복구합니다. 슬롯이 없는 ${josa(names(unreachable), '을/를')} 다시 시작하거나 모든 노드에서 CLUSTER FORGET 명령으로 제거한 뒤 출력을 다시 붙여 넣으세요.`;

const places = {
  shell: '셸',
  everySentinel: '모든 센티널',
  sentinel: '센티널 중 1대',
  server: '서버 중 1대',
};

const ifRunning = '이미 실행 중인데도 장애로 표시된다면 비밀번호와 네트워크를 확인하세요.';

export const findings: FindingTexts = {
  heading: (n) => `점검 결과 ${number(n)}건`,
  none: '입력한 내용에서 문제를 찾지 못했습니다.',
  noneUnplaced: (unknown) =>
    `발견된 항목은 없지만 ${{ hosts: '호스트', zones: '존', both: '호스트와 존' }[unknown]} 정보가 없습니다. 마스터와 레플리카가 같은 곳에 있을 수 있습니다.`,
  fix,
  severities: { down: '현재 장애', unjudged: '판단 불가', risk: '장애 시 위험', hint: '참고' },
  where: (step) =>
    (step.address ? `${step.on} (${step.address})` : (step.on ?? places[placeOf(step)])) +
    (step.mayBeDead ? ', 응답하는 경우' : ''),
  cost: '영향',
  rule: '원리',
  todo: '조치',
  readAgain: '하나를 조치할 때마다 출력을 다시 붙여 넣으세요. 나머지 명령이 달라질 수 있습니다.',
  afterRepair: '아직 변경하지 마세요. 현재 장애를 먼저 복구한 뒤 출력을 다시 붙여 넣으세요.',
  afterLastCopy: '아직 변경하지 마세요. 마지막 남은 데이터 사본을 먼저 확보한 뒤 출력을 다시 붙여 넣으세요.',
  afterMigration: '아직 변경하지 마세요. 슬롯 이동이 끝난 뒤 출력을 다시 붙여 넣으세요.',
  afterUpgrade: (servers) =>
    `아직 변경하지 마세요. ${names(servers)}에서 버전이 더 높은 마스터의 스냅샷을 읽지 못할 수 있습니다. 먼저 업그레이드한 뒤, 모든 서버의 INFO server 출력과 함께 다시 붙여 넣으세요.`,
  whileMixed,
  askProvider: (provider) =>
    `${provider} 서비스가 관리하는 서버입니다. 해당 콘솔에서 상태를 확인하고 변경하세요.`,
  beforePromotion,
  of: {
    ...placementFindings,
    ...sentinelFindings,
    ...settingFindings,
    failedMaster: ({ master, slots, why, ...others }) => ({
      title: {
        noReplica: `${master} 장애, 승격할 레플리카 없음`,
        noMajority: `${master} 장애, 마스터 과반수가 없어 페일오버 불가`,
        forbidden: `${master} 장애, 레플리카 자동 승격이 꺼져 있음`,
        oldData: `${master} 장애, 승격된 레플리카 없음`,
        suspected: `${master} 장애 의심(PFAIL)`,
        managed: `${master} 장애`,
        soon: `${master} 장애, 아직 승격된 레플리카 없음`,
      }[why],
      cost: sentences(
        why === 'suspected'
          ? `실제 장애라면 레플리카가 승격될 때까지 ${slotsOf(slots)}의 키를 읽거나 쓸 수 없습니다.`
          : notServed(slots),
        others.addresses !== undefined &&
          `${josa(master, '은/는')} 노드 ID입니다. 주소는 redis-cli가 접속하지 못한 ${names(others.addresses)} 중 하나이며, 실행 중인 노드의 CLUSTER NODES 출력에서 확인할 수 있습니다.`,
      ),
      rule: {
        noReplica: '장애가 난 마스터의 슬롯은 실행 중인 레플리카만 넘겨받을 수 있습니다.',
        noMajority:
          '슬롯을 가진 마스터의 과반수가 없으면 장애 의심이 FAIL로 확정되지 않고 승격도 일어나지 않으므로, 저절로 복구되지 않습니다.',
        forbidden: 'cluster-replica-no-failover를 켜면 레플리카가 스스로 승격하지 않습니다.',
        oldData:
          '레플리카는 몇 초 안에 승격되지만, 데이터가 cluster-replica-validity-factor 기준보다 오래되면 끝내 승격되지 않습니다.',
        suspected:
          '마스터 과반수가 의심해야 FAIL로 확정됩니다. 의심하는 노드가 1대뿐이면 그 노드의 연결만 끊겼을 수 있습니다.',
        managed: '관리형 서비스는 자체 규칙으로 페일오버합니다.',
        soon: '레플리카는 보통 몇 초 안에 승격되지만, 데이터가 cluster-replica-validity-factor 기준보다 오래되면 승격되지 않습니다.',
      }[why],
      ...failedMasterToDo({ master, slots, why, ...others }),
    }),
    cutOff: ({ servers, mend }) => ({
      title: `${names(servers)}에서 마스터 과반수와 통신 불가`,
      cost: '이런 노드는 실행 중이어도 CLUSTERDOWN 오류로 응답합니다.',
      rule: '노드는 nodes.conf에 저장된 주소로 서로 연결합니다. 모든 주소가 한꺼번에 바뀌면 서로를 찾지 못합니다.',
      todo:
        mend.length > 0
          ? '먼저 CLUSTER MYID 명령으로 새 주소가 모두 이 클러스터의 노드인지 확인하세요. 아래 명령은 데이터를 그대로 두고 노드 주소만 갱신합니다. 주소가 바뀐 노드가 더 있으면 같은 방법으로 연결하세요.'
          : '노드 사이의 버스 포트(포트 + 10,000) 연결을 양방향으로 확인하고, 종료된 노드는 다시 시작하세요. appendonly yes가 아닌 마스터를 시작하면 레플리카의 데이터까지 유실될 수 있으니 먼저 레플리카에서 SAVE를 실행해 파일을 복사해 두세요. 주소가 바뀌었다면 한 노드에서 나머지 노드의 새 주소로 CLUSTER MEET 명령을 실행하세요.',
    }),
    lostAddress: ({
      master,
      slots,
      replicas,
      replicas: [heir],
      mend,
      mayBeEmpty,
      isFailed,
      isForgotten,
      ...left
    }) => ({
      title: `주소를 잃은 ${josa(master, '이/가')} 아직 ${slotsOf(slots)} 담당`,
      cost: isFailed
        ? notServed(slots)
        : 'CLUSTER INFO는 ok로 표시되지만 이 슬롯의 키는 읽거나 쓸 수 없습니다.',
      rule: 'CLUSTER RESET HARD를 실행하거나 nodes.conf가 사라지면 노드 ID가 바뀌며, 이전 ID는 다시 응답하지 않습니다.',
      todo:
        heir === undefined
          ? withoutHeir(left, mend.length > 0)
          : isForgotten
            ? saveFirst(replicas)
            : mayBeEmpty
              ? `${josa(heir, '은/는')} 시작한 뒤 한 번도 동기화되지 않아 비어 있을 수 있으니 DBSIZE로 키를 확인하기 전에는 승격하지 마세요. 먼저 디스크나 백업에 ${master}의 데이터가 남아 있는지 확인하세요.`
              : mend.length > 0
                ? `아래 명령으로 ${josa(heir, '을/를')} 승격하세요. 그다음 출력을 다시 붙여 넣고 이전 ID를 제거하세요.`
                : `먼저 다른 마스터를 복구한 뒤 ${heir}에서 CLUSTER FAILOVER FORCE를 실행하세요.`,
    }),
    unownedSlots: ({ slots, unreachable, stranded, hasOpenSlots, mend }) => ({
      title: `${slotsOf(slots)} 담당 마스터 없음`,
      cost: notServed(slots),
      rule: 'cluster-require-full-coverage가 기본값인 yes이면 모든 슬롯에 담당 마스터가 있어야 요청을 처리합니다.',
      todo: stranded
        ? saveFirst(stranded)
        : unreachable.length > 0
          ? firstBringBack(unreachable)
          : hasOpenSlots
            ? '다른 노드의 CLUSTER NODES 출력도 같은지 확인한 뒤, 이 슬롯을 맡던 마스터에서 CLUSTER ADDSLOTS 명령으로 되찾으세요. 키가 그 마스터에 남아 있을 수 있습니다. 이동 중인 다른 슬롯의 키가 삭제될 수 있으니 redis-cli --cluster fix는 쓰지 마세요.'
            : mend.length === 0
              ? '이 출력에 담당 마스터가 빠졌을 수 있습니다. 슬롯을 할당하기 전에 CLUSTER INFO 출력과 실행 중인 다른 노드의 CLUSTER NODES 출력을 추가하세요.'
              : `다른 노드의 CLUSTER NODES 출력도 같은지 확인하세요. ${beforeFix} 이 슬롯을 맡던 노드가 아직 실행 중이면 CLUSTER MEET 명령으로 다시 연결하세요. CLUSTER FORGET 뒤에는 1분이 지나야 연결됩니다. 그 노드가 클러스터에 남아 있고 슬롯만 내놓았다면 그 노드에서 CLUSTER ADDSLOTS 명령으로 되찾으세요. 둘 다 아니라면 아래 명령이 슬롯마다 마스터를 정합니다. 키가 남아 있는 마스터가 선택되지 않을 수도 있으며, 다른 서버에 남은 키는 포기하게 됩니다. 이동이 끝나지 않은 슬롯도 함께 정리하면서 그 키를 삭제할 수 있으니, --cluster check 결과에 그런 슬롯이 있으면 실행하지 마세요.`,
    }),
    twoOwners: ({ slots, masters, loser }) => ({
      title: `${slotsOf(slots)} 담당 마스터 중복: ${list(masters)}`,
      cost: `이 슬롯에서 ${loser ?? '둘 중 한쪽'}에 쓴 데이터는 유실됩니다.`,
      rule: '두 마스터가 다시 통신하면 config epoch가 작은 쪽이 슬롯을 넘기고 해당 키를 삭제합니다.',
      todo: '두 노드 사이에서 포트 번호에 10000을 더한 버스 포트가 양방향으로 열려 있는지 확인하세요. 열려 있다면 출력 시점이 서로 달랐을 수 있으니 다시 확인하세요.',
    }),
    openSlots: (finding) => ({
      title: `${slotsOf(finding.slots)} 이동 미완료(${finding.from} → ${list([finding.to, ...(finding.others ?? [])])})`,
      cost: finding.stranded
        ? `현재 소유자인 ${finding.from}에는 이동 상태가 없어, 이미 옮겨져 ${finding.to}에 있는 키를 클라이언트가 찾지 못합니다.`
        : finding.isReplicated
          ? '여러 키를 쓰는 명령이 TRYAGAIN으로 실패할 수 있습니다.'
          : '여러 키를 쓰는 명령이 TRYAGAIN으로 실패할 수 있고, 페일오버가 일어나면 이미 옮긴 키를 찾을 수 없습니다.',
      rule: finding.isReplicated
        ? '이동 상태가 레플리카에도 복제돼 페일오버 뒤에도 유지됩니다. 중단된 이동은 저절로 끝나지 않습니다.'
        : '이동 상태는 두 마스터에만 있고 레플리카에는 복제되지 않으며, 중단된 이동은 저절로 끝나지 않습니다.',
      ...(finding.successor === undefined && finding.mend.length === 0 && finding.unreachable.length > 0
        ? { todo: (finding.areSlotless ? clearSlotless : firstBringBack)(finding.unreachable) }
        : endMove(finding)),
    }),
    slotMigration: (finding) =>
      slotMigration(finding, finding.slots.length > 0 ? slotsOf(finding.slots) : null),
    twoMasters,
    masterDown: (finding) => ({
      title: `마스터 ${finding.master} 응답 없음`,
      cost: '클라이언트에서도 연결되지 않는다면, 복구되거나 레플리카가 승격될 때까지 쓰기가 불가능합니다.',
      rule: '레플리카는 센티널이나 운영자가 승격해야만 마스터가 됩니다.',
      ...masterDownToDo(finding),
    }),
    fewMasters: ({ masters }) => ({
      title: `슬롯을 가진 마스터 ${masters.length}대뿐(${names(masters)})`,
      cost: `${masters.length === 1 ? '이 마스터에' : '한 대라도'} 장애가 나면 레플리카가 자동으로 승격되지 못합니다.`,
      rule: '승격에는 슬롯을 가진 마스터 과반수의 표가 필요한데, 장애가 난 마스터는 전체 수에 포함되지만 투표할 수 없습니다.',
      todo: 'redis-cli --cluster add-node로 세 번째 마스터와 레플리카를 추가한 뒤 --cluster rebalance --cluster-use-empty-masters로 슬롯을 나누세요.',
    }),
    noReplica: ({ masters, down, left, mend, replaced, oldIds, mayTakeBack }) => ({
      title: `${names(masters)}에 ${down.length > 0 ? '실행 중인 ' : ''}레플리카 없음`,
      cost: `${masters.length === 1 ? '이 마스터에' : '한 대라도'} 장애가 나면 다시 시작할 때까지 그 데이터를 쓸 수 없습니다.`,
      rule: '장애가 난 마스터는 실행 중인 레플리카만 대신할 수 있습니다.',
      todo: sentences(
        down.length > 0 && `${josa(names(down), '을/를')} 다시 시작하세요. ${ifRunning}`,
        replaced !== undefined &&
          `${josa(names(replaced), '을/를')} 기존 nodes.conf 파일 그대로 다시 시작하세요. 교체된 마스터는 새 마스터의 레플리카가 됩니다.`,
        (down.length > 0 || replaced !== undefined) && upgradeFirst,
        mayTakeBack === true && dropImportMark,
        mend.length > 0 &&
          `${replaced ? '다시 시작할 수 없다면 ' : ''}아래 명령으로 여유 있는 노드를 이 마스터의 레플리카로 옮기세요.`,
        left.length > 0 &&
          down.length === 0 &&
          (replaced
            ? '그래도 레플리카가 없는 마스터에만 레플리카를 추가하세요.'
            : `${names(left)}에 레플리카를 추가하세요.`),
        left.length > 0 && down.length === 0 && oldIds !== undefined && joinAnew(oldIds),
      ),
    }),
    unfitReplica: ({ replica, master, why, mend }) => ({
      title: {
        noMaster: `레플리카 ${replica}의 마스터를 알 수 없음`,
        noSlots: `${replica}의 마스터 ${master ?? ''}에 슬롯 없음`,
        ofReplica: `${replica}의 마스터 ${josa(master ?? '', '이/가')} 레플리카임`,
      }[why],
      cost:
        why === 'ofReplica'
          ? `${josa(replica, '은/는')} 마스터를 직접 복제할 때까지 승격되지 못합니다. 보통은 곧 저절로 바뀝니다.`
          : `마스터에 장애가 나도 ${josa(replica, '은/는')} 승격되지 못합니다.`,
      rule: {
        noMaster: '레플리카는 자신이 복제하는 마스터만 대신할 수 있습니다.',
        noSlots: '슬롯이 없는 마스터는 장애가 나도 페일오버 대상이 아닙니다.',
        ofReplica: '장애가 난 마스터를 직접 복제하는 레플리카만 승격될 수 있습니다.',
      }[why],
      todo: {
        noMaster: `몇 초 뒤에 다시 확인하세요. 그대로라면 ${replica}에서 마스터의 ID로 CLUSTER REPLICATE를 실행하세요.`,
        noSlots:
          mend.length > 0
            ? '아래 명령으로 슬롯이 있는 마스터의 레플리카로 바꾸세요.'
            : `${master ?? ''}에 슬롯을 할당하세요.`,
        ofReplica: `몇 초 뒤에 다시 확인하세요. 그대로라면 ${replica}에서 마스터의 ID로 CLUSTER REPLICATE를 실행하세요.`,
      }[why],
    }),
    podDown: ({ servers }) => ({
      title: `${names(servers)}의 파드가 실행 중이 아님`,
      cost: '이런 파드의 서버는 요청을 처리하지 못하고 마스터로 승격될 수도 없습니다.',
      rule: '파드 상태가 Running이 아니거나 파드가 있는 노드가 준비되지 않았습니다.',
      todo: 'kubectl describe pod, kubectl logs --previous, kubectl describe node로 원인을 확인하세요.',
    }),
    suspected: ({ servers }) => ({
      title: `${names(servers)} 장애 의심(PFAIL)`,
      cost: '마스터 과반수가 장애로 판단하면 FAIL로 확정됩니다.',
      rule: '의심하는 노드가 1대뿐이면 그 노드의 연결만 끊겼을 수 있습니다.',
      todo: 'cluster-node-timeout 시간이 지난 뒤 다시 확인하세요. 그대로라면 포트 번호에 10000을 더한 버스 포트가 두 노드 사이에 열려 있는지 확인하세요.',
    }),
    unconnected: ({ servers }) => ({
      title: `${names(servers)} 접속 실패`,
      cost: '이 출력으로는 해당 서버의 역할과 슬롯을 알 수 없습니다.',
      rule: 'redis-cli --cluster check 명령은 접속한 서버만 표시합니다.',
      todo: '서버가 실행 중인지, 클라이언트 포트가 열려 있는지 확인하세요. 역할과 슬롯은 실행 중인 노드의 CLUSTER NODES 출력에서 볼 수 있습니다.',
    }),
    replicaDown: ({ replicas }) => ({
      title: `레플리카 ${names(replicas)} 응답 없음`,
      cost: '마스터에 장애가 났을 때 승격할 수 있는 레플리카가 줄었습니다.',
      rule: '장애가 난 레플리카는 노드 목록에 남아 있다가, 다시 시작하면 놓친 데이터를 복제합니다.',
      todo: `${josa(names(replicas), '을/를')} 다시 시작하세요. ${upgradeFirst} ${ifRunning}`,
    }),
    handshake: ({ servers }) => ({
      title: `${names(servers)} 핸드셰이크 미완료`,
      cost: '아직 클러스터에 참여하지 못했습니다.',
      rule: 'CLUSTER MEET에 응답이 없으면 cluster-node-timeout 뒤에 핸드셰이크가 취소되며, 가십으로 다시 시작될 수 있습니다.',
      todo: '계속 반복되면 포트 번호에 10000을 더한 버스 포트를 양방향으로 여세요.',
    }),
    leftover: ({ servers }) => ({
      title: `주소도 슬롯도 없는 노드 ${names(servers)}`,
      cost: '키에는 영향이 없지만, 도구가 장애 노드로 볼 수 있습니다.',
      rule: 'CLUSTER RESET HARD를 실행하거나 nodes.conf가 사라지면 노드 ID가 바뀌며, 다른 노드에는 이전 ID가 남습니다.',
      todo: '아래 명령으로 모든 노드에서 이전 ID를 제거하세요.',
    }),
    emptyMaster: ({ master, runs, mend, isAlone, mayTakeBack }) => ({
      title: runs ? `마스터 ${master}에 슬롯 없음` : `${master} 응답 없음, 슬롯 없음`,
      cost: runs
        ? '키도 투표권도 없고, 다른 마스터의 데이터를 복제하지도 않습니다.'
        : '새 마스터에 레플리카가 부족할 수 있습니다.',
      rule: runs
        ? '슬롯을 가진 마스터만 투표합니다.'
        : '페일오버로 교체된 마스터는 다시 시작하면 새 마스터의 레플리카가 됩니다.',
      todo: isAlone
        ? '이 클러스터의 노드라면 아래 명령으로 합류시키세요. CLUSTER MEET 뒤에는 CLUSTER NODES에 다른 노드가 나타날 때까지 기다리세요.'
        : !runs
          ? sentences(
              `${josa(master, '을/를')} 다시 시작하거나, 모든 노드에서 CLUSTER FORGET 명령으로 제거하세요.`,
              upgradeFirst,
              mayTakeBack === true && dropImportMark,
            )
          : mend.length > 0
            ? '슬롯을 할당할 계획이 없다면 아래 명령으로 레플리카로 바꾸세요.'
            : 'redis-cli --cluster rebalance --cluster-use-empty-masters로 슬롯을 할당하세요.',
    }),
    unsynced: ({ replicas, masters, heirs, areOlder, isCluster }) => ({
      title: `레플리카 ${names(replicas)} 동기화 안 됨`,
      cost: heirs
        ? `지금 마스터에 장애가 나면 센티널이 ${josa(names(heirs), '을/를')} 승격할 수 있고, 연결이 끊긴 뒤의 쓰기는 유실됩니다. 끊긴 시간이 down-after-milliseconds 값의 약 9배를 넘으면 승격하지 않습니다.`
        : masters.length > 0
          ? `${names(masters)}에는 동기화된 상태로 승격할 수 있는 레플리카가 없습니다.`
          : '마스터에 장애가 났을 때 승격할 수 있는 레플리카가 줄었습니다.',
      rule: '마스터와 너무 오래 끊긴 레플리카는 승격되지 않습니다. 첫 복제를 끝내지 못한 레플리카도 마찬가지지만, 센티널은 이런 레플리카를 비어 있어도 승격합니다.',
      todo: areOlder
        ? `로그에 “Can't handle RDB format version” 오류가 있다면 기다려도 해결되지 않습니다. 레플리카는 버전이 더 높은 마스터의 전체 복사본을 읽지 못합니다. 레플리카의 데이터는 마스터의 데이터로 바뀌므로 양쪽의 DBSIZE 값을 비교한 뒤, ${josa(names(replicas), '을/를')} 마스터와 같은 버전으로 업그레이드하세요. 비어 있을 수 있으니 그 전에는 승격하지 마세요.${isCluster ? '' : ' 센티널을 쓴다면 지금 replica-priority 값을 0으로 바꾸고, 동기화된 뒤에 되돌리세요.'}`
        : `INFO replication에 master_link_status:up 표시가 나오고 마스터에서 본 lag 값이 0 또는 1이 될 때까지 기다리세요. 그대로라면 ${names(replicas)}의 로그를 확인하세요. masterauth 누락, 막힌 마스터 포트, 버전이 더 높은 마스터, client-output-buffer-limit 초과가 흔한 원인입니다. 레플리카의 데이터는 마스터의 데이터로 바뀌므로, 연결을 복구하기 전에 양쪽의 DBSIZE 값을 비교하세요.`,
    }),
    managed: ({ service }) => ({
      title: `관리형 서비스로 보임(${service})`,
      cost: '장애가 난 마스터의 페일오버 여부와 시점을 Redis 규칙으로는 판단할 수 없습니다.',
      rule: '관리형 서비스는 샤드가 한두 개여도 자체 방식으로 장애를 감지하고 레플리카를 승격합니다.',
      todo: '콘솔에서 자동 페일오버가 켜져 있는지, 샤드마다 다른 존에 레플리카가 있는지 확인하세요.',
    }),
    oldId: ({ servers }) => ({
      title: `${names(servers)} 주소에 이전 노드 ID가 남아 있음`,
      cost: '키에는 영향이 없지만, 도구나 클라이언트가 지금 그 주소에서 실행 중인 노드를 장애 노드로 볼 수 있습니다.',
      rule: 'nodes.conf 없이 시작한 노드는 새 ID를 받고, 다른 노드에는 제거할 때까지 이전 ID가 남습니다.',
      todo: '아래 명령으로 모든 노드에서 이전 ID를 제거하세요.',
    }),
    noSentinels: ({ master }) => ({
      title: `${josa(master, '을/를')} 감시하는 센티널이 확인되지 않음`,
      cost: '센티널이 없다면 마스터 장애 시 운영자가 레플리카를 승격할 때까지 쓰기가 중단됩니다.',
      rule: '레플리카는 센티널이나 운영자가 승격해야만 마스터가 됩니다.',
      todo: '센티널이 있다면 SENTINEL masters 출력도 붙여 넣으세요. 없다면 서로 다른 호스트에 세 대를 실행하세요.',
    }),
  },
};
