// Korean: why a server refuses writes, and the signs of trouble that a model does not explain.
import type { Refusal, Symptom } from '../../read';
import { isDisagreement, isHazard } from '../../read/topology';
import { hazardEffects, hazardTexts } from './hazards';
import { lastCopy } from './lastCopy';
import { disagreementText } from './staleViews';

interface RefusalTexts {
  /** Follows the names as the subject. */
  readonly state: string;
  /** Follows the names in a title. */
  readonly title: string;
  /** Null if writes get no answer. */
  readonly error: string | null;
  readonly rule: string;
  readonly todo: string;
}

export const refusals: Readonly<Record<Refusal, RefusalTexts>> = {
  outOfMemory: {
    state: 'maxmemory를 넘었고 키를 축출할 수 없습니다',
    title: '메모리 한도(maxmemory) 도달',
    error: 'OOM',
    rule: 'maxmemory-policy 값이 noeviction이거나, volatile 정책인데 TTL이 있는 키가 없으면 마스터가 메모리를 스스로 비우지 않습니다.',
    todo: 'maxmemory를 늘리거나, 키를 지우거나, allkeys 축출 정책을 설정하세요.',
  },
  saveFailed: {
    state: '스냅샷을 저장하지 못했습니다',
    title: '스냅샷 저장 실패',
    error: 'MISCONF',
    rule: 'save 설정이 있고 stop-writes-on-bgsave-error 값이 yes이면 저장에 성공할 때까지 마스터가 쓰기를 받지 않습니다. 클러스터에서는 페일오버도 일어나지 않습니다.',
    todo: '로그에서 원인을 확인하세요. 디스크 부족, 디렉터리 권한, fork에 필요한 메모리 부족이 흔한 원인입니다. 해결한 뒤 BGSAVE 명령을 실행하세요.',
  },
  aofFailed: {
    state: 'AOF 파일에 기록하지 못하고 있습니다',
    title: 'AOF 기록 실패',
    error: 'MISCONF',
    rule: 'AOF 파일에 기록할 수 없는 동안에는 마스터가 쓰기를 받지 않습니다. 클러스터에서는 페일오버도 일어나지 않습니다.',
    todo: '디스크 공간을 확보하거나 디스크를 복구하세요. 서버가 자동으로 다시 시도합니다.',
  },
  loading: {
    state: '아직 데이터를 불러오고 있습니다',
    title: '데이터 로딩 중',
    error: 'LOADING',
    rule: '데이터를 불러오는 동안에는 읽기와 쓰기를 모두 거부하며, 이 때문에 페일오버가 일어나지는 않습니다.',
    todo: '끝날 때까지 기다리세요. 남은 시간은 INFO persistence의 loading_eta_seconds에 나옵니다. 재시작하면 처음부터 다시 불러옵니다.',
  },
  noReplicas: {
    state: '동기화된 레플리카가 부족하다고 응답했습니다',
    title: '동기화된 레플리카 부족',
    error: 'NOREPLICAS',
    rule: 'min_slaves_good_slaves 값이 min-replicas-to-write 이상이어야 마스터가 쓰기를 받습니다.',
    todo: '레플리카를 다시 동기화하거나 추가하세요. min-replicas-to-write 값을 낮춰도 됩니다.',
  },
  watchedReplica: {
    state: '레플리카인데도 센티널이 클라이언트에 마스터로 알려 주고 있습니다',
    title: '센티널이 레플리카를 마스터로 감시 중',
    error: 'READONLY',
    rule: '센티널을 거치지 않고 마스터를 레플리카로 바꾸면 센티널은 새 마스터를 따라가지 않습니다. 서버가 실행 중이어도 잠시 뒤 장애로 판단합니다.',
    todo: '출력 사이에 페일오버가 있었을 수 있으니 센티널에서 다시 확인하세요. 그대로라면 이 서버를 재시작하거나 승격하지 마세요. 실제 마스터는 이 서버의 INFO replication 출력에서 master_host에 나옵니다. 센티널마다 SENTINEL REMOVE 명령을 실행하고 그 주소로 SENTINEL MONITOR 명령을 실행한 뒤, 비밀번호와 타임아웃을 다시 설정하세요.',
  },
  paused: {
    state: '쓰기를 일시 중지했습니다',
    title: '쓰기 일시 중지',
    error: null,
    rule: 'CLIENT PAUSE 중이거나 페일오버, 종료를 진행하는 동안에는 서버가 쓰기를 대기시킵니다. 클러스터에서는 페일오버도 일어나지 않습니다.',
    todo: '이유와 남은 시간은 INFO clients의 paused_reason, paused_timeout_milliseconds에 나옵니다. 필요 없는 중지라면 CLIENT UNPAUSE 명령으로 해제하세요. 종료 때문이라면 SHUTDOWN ABORT, FAILOVER 명령 때문이라면 FAILOVER ABORT를 쓰세요.',
  },
  handover: {
    state: 'FAILOVER 명령을 실행하며 레플리카를 기다리고 있습니다',
    title: 'FAILOVER 명령 대기 중',
    error: null,
    rule: 'FAILOVER 명령은 레플리카가 따라잡아 승격될 때까지 쓰기를 대기시킵니다. TIMEOUT 옵션이 없으면 끝없이 기다립니다.',
    todo: 'master_failover_state 값을 다시 확인하세요. 그대로라면 이 서버에서 FAILOVER ABORT 명령을 실행한 뒤, 레플리카 상태와 마스터가 한 대뿐인지 확인하세요.',
  },
  maxClients: {
    state: 'maxclients 한도 때문에 클라이언트를 다 받을 수 없습니다',
    title: '연결 한도(maxclients) 부족',
    error: 'ERR max number of clients reached',
    rule: 'maxclients에 도달하면 기존 연결은 유지되지만 새 연결은 거부됩니다. 페일오버 뒤에는 모든 클라이언트가 새로 연결합니다.',
    todo: 'maxclients 값을 늘리거나, CLIENT LIST로 유휴 연결을 찾아 닫으세요.',
  },
  login: {
    state: '마스터와 requirepass 또는 protected-mode 설정이 다릅니다',
    title: '마스터와 다른 접속 설정(requirepass, protected-mode)',
    error: '인증',
    rule: '설정은 복제되지 않으며, 클라이언트는 새 마스터에도 이전과 같은 방법으로 인증합니다.',
    todo: '모든 서버의 requirepass, protected-mode 값을 같게 맞추세요. 별도의 ACL 사용자로 접속하는 클라이언트는 영향이 없을 수 있습니다.',
  },
  noPromotion: {
    state: 'rename-command 또는 ACL 때문에 승격 명령을 거부합니다',
    title: '승격 명령 차단(rename-command, ACL)',
    error: 'EXECABORT',
    rule: '센티널은 SLAVEOF, CONFIG REWRITE, CLIENT KILL 명령을 하나의 MULTI로 보냅니다. 하나라도 거부되면 모두 취소되며, 다음에도 같은 레플리카를 고를 수 있습니다.',
    todo: '모든 서버에서 이 명령을 허용하세요. 또는 센티널마다 sentinel rename-command로 바뀐 이름을, sentinel auth-user로 권한이 있는 사용자를 지정하세요. 이미 설정했다면 sentinel.conf와 ACL LIST 출력을 붙여 넣으세요.',
  },
  loop: {
    state: '자신의 레플리카를 복제하고 있어 마스터가 없습니다',
    title: '순환 복제로 마스터 없음',
    error: 'READONLY',
    rule: '서로를 복제하는 서버는 모두 레플리카이며, 레플리카는 쓰기를 받지 않습니다.',
    todo: '데이터가 가장 최신인 서버에서 REPLICAOF NO ONE 명령을 실행하세요.',
  },
};

const askAgain = '같은 노드의 CLUSTER NODES 출력을 붙여 넣으세요.';
const askTitles = '각 INFO 위에 === 10.0.0.1:6379 === 형식으로 서버 주소를 적으세요.';
const askInfo = '그 서버의 INFO 출력을 프롬프트와 함께 붙여 넣으세요.';
const askAll = 'CLUSTER NODES 출력 전체를 붙여 넣으세요.';
const askMasters =
  '이름이 틀렸거나 그 센티널이 이 마스터를 감시하지 않습니다. 그 센티널의 SENTINEL masters 출력을 붙여 넣으세요.';

const noFailover = {
  title: '센티널이 페일오버할 수 없다고 응답했습니다',
  cost: '마스터에 장애가 나면 운영자가 조치할 때까지 서비스가 중단됩니다.',
};

/** For the symptoms whose effect is known. */
export const effects: Partial<
  Record<Symptom['kind'], { readonly title: string; readonly cost: string; readonly rule: string }>
> = {
  noQuorum: { ...noFailover, rule: '페일오버에는 쿼럼과 전체 센티널의 과반수가 모두 필요합니다.' },
  noGoodReplica: {
    ...noFailover,
    rule: '센티널은 응답이 있고 데이터가 오래되지 않았으며 우선순위가 0이 아닌 레플리카만 승격합니다.',
  },
  ...hazardEffects,
  fullMemory: {
    title: '서버가 쓰기를 거부할 수 있습니다',
    cost: 'TTL이 있는 키가 남지 않으면 마스터가 쓰기에 OOM 오류로 응답합니다.',
    rule: 'volatile 정책은 TTL이 있는 키만 축출합니다.',
  },
  loneNode: {
    title: '클러스터에 속하지 않은 노드가 있습니다',
    cost: '이 노드는 데이터를 보호하지 않으며, 여기에 접속한 클라이언트는 CLUSTERDOWN 오류를 받습니다.',
    rule: 'nodes.conf 없이 시작한 노드는 다른 노드를 모릅니다. 이 노드의 cluster_state는 클러스터의 상태가 아닙니다.',
  },
  loopback: {
    title: '다른 호스트의 클라이언트가 일부 서버에 접속하지 못할 수 있습니다',
    cost: '다른 호스트의 클라이언트는 지금 또는 페일오버 후에 자기 호스트로 접속하게 됩니다.',
    rule: '센티널과 클러스터 노드는 등록된 주소를 그대로 전달합니다. 다른 결과에는 이 문제가 반영되지 않았습니다.',
  },
};

const promoted = (name: string) =>
  [
    `이미 마스터가 된 서버(${name})를 센티널이 따라가지 않음`,
    '출력 사이에 페일오버가 있었을 수 있으니 센티널에서 다시 확인하세요. 여전히 이전 마스터를 가리켜도 페일오버를 강제하지 마세요. 새 마스터가 강등되어 쓰기가 유실될 수 있습니다. 새 마스터에 데이터가 있는지 확인한 뒤, 센티널마다 SENTINEL REMOVE 명령과 새 주소의 SENTINEL MONITOR 명령을 실행하고 비밀번호와 타임아웃을 다시 설정하세요. 중지된 센티널은 설정 파일을 고친 뒤에 시작하세요. 이전 마스터는 설정 파일의 replicaof에 새 주소를 넣은 뒤에만 시작하세요. 새 마스터의 버전이 더 높으면 먼저 업그레이드하세요.',
  ] as const;

const sameMaster = [
  '마스터가 여러 이름이나 주소로 나오지만 같은 서버인지 확인 불가',
  '아직 아무것도 바꾸지 마세요. 각 주소의 INFO server, INFO replication 출력을 프롬프트와 함께 붙여 넣으면 run_id로 구별할 수 있습니다.',
] as const;

const loneNode = (name: string) =>
  [
    `${name || '노드 하나'}에 다른 노드 정보와 슬롯이 없습니다. nodes.conf를 잃었을 수 있습니다`,
    '이 클러스터의 노드라면 그 노드에서 다른 노드의 주소로 CLUSTER MEET 명령을 실행하세요. 다른 노드가 목록에 나타나면 마스터의 ID로 CLUSTER REPLICATE 명령을 실행하세요.',
  ] as const;

const otherMaster = (name: string) =>
  [
    `센티널이 감시하는 다른 마스터(${name}) 장애`,
    `이 마스터를 판정하려면 SENTINEL master ${name}, SENTINEL replicas ${name} 출력만 붙여 넣으세요.`,
  ] as const;

const failoverInProgress = [
  '페일오버 진행 중',
  '1분 뒤에 센티널 출력을 다시 붙여 넣으세요. 그때까지 페일오버를 강제하거나 종료된 마스터를 시작하지 마세요. 페일오버가 끝나지 않으면 센티널 로그에서 원인을 확인하세요.',
] as const;

const loneSentinels = [
  '센티널이 서로를 인식하지 못하고 쿼럼이 1이어서 각자 다른 레플리카를 승격할 위험',
  '각 센티널이 마스터에 인증하고 __sentinel__:hello 채널을 쓸 수 있는지, myid가 겹치지 않는지 확인하세요.',
] as const;

const clientCutOff = (name: string) =>
  [
    `클러스터 안에서는 연결된 노드(${name})에 클라이언트 연결 실패`,
    'Docker나 NAT 환경에서는 클라이언트가 접속할 수 없는 주소로 리다이렉트됩니다. cluster-announce-ip, cluster-announce-port 값을 설정하거나 클라이언트를 같은 네트워크에서 실행하세요. 그사이 노드가 종료됐을 수 있다면 CLUSTER NODES 출력을 새로 붙여 넣으세요.',
  ] as const;

const noQuorum = (sign: string) =>
  [
    `센티널의 ${sign} 오류 응답`,
    '빠진 센티널을 시작하거나 다시 연결하고, 쿼럼이 과반수보다 높다면 낮추되 1로는 낮추지 마세요. 장애가 난 센티널은 SENTINEL sentinels 출력에 나옵니다.',
  ] as const;

const noGoodReplica = (sign: string) =>
  [
    `센티널의 ${sign} 오류 응답`,
    'SENTINEL replicas 출력을 붙여 넣으세요. 레플리카별 플래그, 연결 상태, 우선순위가 나옵니다.',
  ] as const;

const fullMemory = [
  '메모리가 maxmemory에 도달했고 volatile 정책이라 TTL이 있는 키만 축출 가능',
  '그 서버의 INFO keyspace 출력을 붙여 넣으세요. expires=0이면 maxmemory를 늘리거나 allkeys 정책을 설정하세요.',
] as const;

const container = (name: string) =>
  [
    `${name} 파드의 컨테이너 중단, 서버인지 센티널인지 다른 컨테이너인지 확인 불가`,
    'kubectl describe pod로 확인하고, 모든 컨테이너가 실행되면 새 출력을 붙여 넣으세요.',
  ] as const;

const sameReplica = [
  '레플리카가 이름과 IP 주소로 따로 나오지만 같은 서버인지 확인 불가',
  '각 레플리카의 INFO server, INFO replication 출력을 IP 주소가 있는 프롬프트와 함께 붙여 넣으면 run_id로 구별할 수 있습니다.',
] as const;

const loopback = (name: string) =>
  [
    `클라이언트에 루프백 주소(${name}) 전달, 다른 주소와 혼용`,
    'sentinel monitor, replicaof, replica-announce-ip 또는 cluster-announce-ip에 모든 호스트에서 접속할 수 있는 주소를 설정하세요.',
  ] as const;

function unplacedInfo(sign: string): readonly [shown: string, todo: string] {
  if (sign === '') return ['어느 서버의 출력인지 알 수 없는 INFO', askTitles];
  if (sign.includes(':')) return ['어느 레플리카인지 알 수 없는 INFO에 동기화 안 됨 표시', askTitles];
  return [`어느 서버인지 알 수 없는 INFO에 ${sign} 상태 표시`, askInfo];
}

/** What the text shows, as a noun phrase, and how to learn more. */
export function symptomText({ kind, sign, name }: Symptom): readonly [shown: string, todo: string] {
  if (isHazard(kind)) return hazardTexts[kind](sign, name);
  if (isDisagreement(kind)) return disagreementText({ kind, sign, name });
  switch (kind) {
    case 'clusterDown':
    case 'slotsFailing':
    case 'count':
      return [sign.includes(':') ? `CLUSTER INFO에 ${sign} 표시` : `${sign} 오류 응답`, askAgain];
    case 'writeRefused':
    case 'error':
      return [`${sign} 오류 응답`, sign === 'ERR No such master' ? askMasters : askInfo];
    case 'noQuorum':
      return noQuorum(sign);
    case 'noGoodReplica':
      return noGoodReplica(sign);
    case 'loopback':
      return loopback(name);
    case 'log':
      return [`로그에 “${sign}” 기록`, '이미 해결된 문제라면 로그를 빼고 서버의 새 출력을 붙여 넣으세요.'];
    case 'untitledInfo':
    case 'unplacedInfo':
      return unplacedInfo(sign);
    case 'noConnection':
      return [`${name} 연결 실패`, '그 서버를 확인한 뒤 오류가 없는 새 출력을 붙여 넣으세요.'];
    case 'clientCutOff':
      return clientCutOff(name);
    case 'suspicion':
      return [
        `실행 중인 노드(${name})와 다른 노드 사이의 통신 단절`,
        '다른 노드에서 이 노드의 주소와 버스 포트로 연결되는지 확인하세요. 출력 시점이 서로 다르다면 새 출력을 붙여 넣으세요.',
      ];
    case 'pod':
      return [`${name} 파드 준비 안 됨`, 'kubectl describe pod로 확인하고 서버의 새 출력을 붙여 넣으세요.'];
    case 'otherMaster':
      return otherMaster(name);
    case 'container':
      return container(name);
    case 'fullMemory':
      return fullMemory;
    case 'sameReplica':
      return sameReplica;
    case 'sameMaster':
      return sameMaster;
    case 'lastCopy':
      return [lastCopy({ name, sign }).title, lastCopy({ name, sign }).todo];
    case 'promoted':
      return promoted(name);
    case 'loneNode':
      return loneNode(name);
    case 'failoverInProgress':
      return failoverInProgress;
    case 'loneSentinels':
      return loneSentinels;
    case 'missingMaster':
      return [`${name}의 마스터 줄 누락`, askAll];
    case 'missingSelf':
      return ['myself 플래그가 있는 줄 누락', askAll];
  }
}
