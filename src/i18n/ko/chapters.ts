// The story in Korean: how it opens, what is still to come, and what will not.
import type { ChapterTexts } from '../chapters';
import { at, number } from './format';
import { loadOpenings } from './load';
import { summaries } from './chapterSummaries';

export const chapters: ChapterTexts = {
  summaries,
  operatorOutcomes: {
    finished: '점검과 복구 작업을 마쳤습니다.',
    failed: '명령이 오류로 종료됐습니다.',
    harmless:
      '이 오류는 문제가 되지 않습니다. 슬롯을 모두 넘긴 마스터가 레플리카가 되어 SETSLOT을 거부한 것입니다.',
  },
  ahead: {
    killMaster: '마스터 강제 종료',
    killReplica: '레플리카 강제 종료',
    gossip: '가십으로 모든 노드에 새 노드 전파 · 슬롯 분배는 그다음',
    newcomerReady: '새 노드의 클러스터 상태가 ok로 전환 · 슬롯 분배는 그다음',
    suspect: '장애 의심',
    agree: '장애 확정',
    elect: '승격 투표',
    takeOver: '레플리카 승격',
    clientsFollow: '클라이언트 이동',
    sentinelMisses: '센티널의 장애 감지',
    sentinelsMiss: '센티널별 장애 감지',
    sentinelsAgree: '장애 합의',
    sentinelLeads: '페일오버 리더 선출',
    sentinelPromotes: '레플리카 승격',
    clientsTold: '새 마스터 안내',
    promoteByHand: '레플리카 수동 승격',
    repoint: '클라이언트 접속 주소 변경',
    restart: '서버 재시작',
  },
  never: {
    nobodyLeft: () => ({ title: '실행 중인 노드가 없어 페일오버 불가', line: '' }),
    noMajority: ({ node, have, need }) => ({
      title: '과반수 부족으로 승격 불가',
      line: `${node} 페일오버에는 ${need}표가 필요한데, 실행 중인 다른 마스터가 ${have === 0 ? '없습니다' : `${have}대뿐입니다`}.`,
    }),
    noAgreement: ({ node }) => ({
      title: `${node} 페일오버 불가`,
      line: '네트워크 단절로 어느 레플리카도 과반수를 얻을 수 없습니다.',
    }),
    newAddresses: ({ node }) => ({
      title: `${node} 페일오버 불가`,
      line: '주소가 바뀌어 노드가 서로를 찾지 못합니다.',
    }),
    noReplica: ({ node }) => ({
      title: '승격할 레플리카 없음',
      line: `${node}에는 실행 중인 레플리카가 없습니다.`,
    }),
    replicaCutOff: ({ node, need }) => ({
      title: '레플리카 단절로 승격 불가',
      line: `${node}의 레플리카가 투표에 필요한 마스터 ${need}대와 통신하지 못합니다.`,
    }),
    dataTooOld: ({ node }) => ({
      title: '승격할 수 있는 레플리카 없음',
      line: `${node}의 레플리카가 실행 중이지만 최근에 동기화된 적이 없습니다.`,
    }),
    forbidden: ({ node }) => ({
      title: '승격할 수 있는 레플리카 없음',
      line: `cluster-replica-no-failover 설정 때문에 ${node}의 레플리카가 투표를 요청하지 않습니다.`,
    }),
    belowQuorum: ({ node, need, differs }) => ({
      title: `쿼럼 미달로 ${node} 페일오버 없음`,
      line: differs
        ? '응답을 받지 못한 센티널 중 어느 것도 자신의 쿼럼을 채울 수 없습니다.'
        : `다운에 동의할 수 있는 센티널이 쿼럼 ${need}대보다 적습니다.`,
    }),
    tooFewSentinels: ({ have, need }) => ({
      title: '센티널 부족으로 리더 선출 불가',
      line: `리더가 되려면 ${need}표가 필요한데, 감시 중인 센티널이 ${have === 0 ? '없습니다' : `${have}대뿐입니다`}.`,
    }),
    sentinelsApart: ({ node, need }) => ({
      title: '표를 모을 수 없어 리더 선출 불가',
      line: `${node} 무응답을 감지하는 센티널이 리더에 필요한 ${need}표를 모을 수 없습니다.`,
    }),
    priorityZero: () => ({
      title: '승격할 수 있는 레플리카 없음',
      line: '레플리카가 실행 중이지만 replica-priority가 0입니다.',
    }),
    replicaStale: () => ({
      title: '승격할 수 있는 레플리카 없음',
      line: '레플리카가 실행 중이지만 마스터와 너무 오래 끊겨 있었습니다.',
    }),
    replicaUnknown: () => ({
      title: '승격할 수 있는 레플리카 없음',
      line: '레플리카가 실행 중이지만 승격을 맡을 센티널에 그 주소가 없습니다.',
    }),
    replicaUnreachable: () => ({
      title: '승격할 수 있는 레플리카 없음',
      line: '레플리카가 실행 중이지만 승격을 맡을 센티널과 통신하지 못합니다.',
    }),
  },
  start: {
    cluster: {
      title: '클러스터 정상 동작 중',
      line: '노드는 직접 받은 메시지만으로 판단합니다. 마스터를 종료하면 나머지가 감지하고, 합의하고, 투표해야 합니다.',
    },
    anyCluster: { title: '동작 중인 클러스터', line: '노드는 직접 받은 메시지만으로 판단합니다.' },
    sentinel: {
      title: '센티널이 감시하는 마스터',
      line: '센티널은 모든 서버의 응답을 확인합니다. 마스터를 종료하면 쿼럼을 채워야 레플리카를 승격합니다.',
    },
    lowQuorum: {
      title: '센티널이 감시하는 마스터',
      line: '센티널은 모든 서버의 응답을 확인합니다. 마스터를 종료하면 장애 판정에는 쿼럼이, 레플리카 승격에는 과반수가 필요합니다.',
    },
    oneSentinel: {
      title: '센티널이 감시하는 마스터',
      line: '센티널 1대가 모든 서버의 응답을 확인합니다. 마스터를 종료하면 단독으로 판단해 레플리카를 승격합니다.',
    },
    oneReplica: {
      title: '마스터와 레플리카',
      line: '마스터는 쓰기에 먼저 응답하고 나중에 복제합니다. 마스터가 종료되면 레플리카를 직접 승격하고 클라이언트 접속 주소도 바꿔야 합니다.',
    },
    replication: {
      title: '마스터와 레플리카',
      line: '마스터는 쓰기에 먼저 응답하고 나중에 복제합니다. 마스터가 종료되면 레플리카를 직접 승격하고 클라이언트 접속 주소도 바꿔야 합니다.',
    },
    standalone: {
      title: '단일 서버(Standalone)',
      line: '종료하면 디스크에 남긴 데이터만 돌아옵니다.',
    },
  },
  openings: {
    ...loadOpenings,
    'alone-rdb': {
      title: '주기적으로 저장하는 서버',
      line: '몇 초마다 RDB 파일을 저장합니다. 종료하면 마지막 저장 이후의 쓰기가 유실됩니다.',
    },
    'alone-aof': {
      title: '모든 쓰기를 기록하는 서버',
      line: 'AOF를 1초마다 디스크에 동기화합니다. 종료했다가 재시작하면 거의 모든 데이터가 복구됩니다.',
    },
    'stale-reads': {
      title: '2초 늦는 레플리카',
      line: '클라이언트가 레플리카에서도 읽으므로 오래된 값을 받을 수 있습니다.',
    },
    chain: {
      title: '레플리카의 레플리카',
      line: 'n4는 n3을, n3은 n2를 복제합니다. n2를 종료하면 뒤쪽 레플리카도 새 쓰기를 받지 못합니다.',
    },
    'catching-up': {
      title: '곧 연결이 두 번 끊깁니다',
      line: '짧게 끊기면 n2는 놓친 쓰기만 받고, 오래 끊기면 전체를 다시 복사합니다.',
    },
    'min-replicas': {
      title: '레플리카가 없으면 쓰기 거부',
      line: '복제를 따라오는 레플리카가 없으면 n1이 쓰기를 거부합니다. 레플리카를 종료해 보세요.',
    },
    'split-brain': {
      title: '곧 네트워크가 끊깁니다',
      line: '클라이언트는 n1 쪽에 남아 계속 씁니다. 반대쪽에서 레플리카가 승격되므로 이 쓰기는 유실됩니다.',
    },
    'split-brain-limited': {
      title: '곧 네트워크가 끊깁니다',
      line: '이전 마스터는 레플리카의 응답이 없으면 곧 쓰기를 거부하므로 유실이 적습니다.',
    },
    'six-masters-two-replicas': {
      title: '마스터마다 레플리카 2대',
      line: '마스터를 종료하면 데이터가 더 최신인 레플리카가 먼저 투표를 요청합니다.',
    },
    smallest: {
      title: '레플리카 없는 마스터 3대',
      line: '1대를 종료하면 나머지가 장애를 확정하지만 승격할 레플리카가 없습니다.',
    },
    'lagging-replica': {
      title: '뒤처진 레플리카',
      line: 'n1은 복제되기 전에 OK로 응답합니다. n1을 종료하면 OK로 응답한 쓰기 일부가 유실됩니다.',
    },
    partition: {
      title: '곧 네트워크가 끊깁니다',
      line: '클라이언트는 양쪽 모두에 접속합니다. 소수 쪽이 한동안 받은 쓰기는 유실됩니다.',
    },
    zones: {
      title: '존마다 마스터 1대',
      line: '존 하나를 통째로 종료해도 남은 마스터 2대가 과반수라서 레플리카를 승격합니다.',
    },
    reshard: {
      title: '곧 슬롯 하나를 키 단위로 옮깁니다',
      line: '그동안 이미 옮겨진 키를 읽으면 ASK, 두 노드에 나뉜 키를 함께 읽으면 TRYAGAIN 응답을 받습니다.',
    },
    'spare-replica': {
      title: '레플리카가 2대인 n1',
      line: 'n2의 하나뿐인 레플리카 n5를 종료하면 n1의 레플리카 1대가 옮겨 갑니다.',
    },
    'hash-tags': {
      title: '곧 키 3개를 저장합니다',
      line: '두 키를 한 번에 읽으면 CROSSSLOT 오류가 납니다. 해시 태그를 쓰면 함께 읽을 수 있습니다.',
    },
    'atomic-migration': {
      title: '곧 슬롯 하나를 원자적으로 옮깁니다',
      line: '그동안에도 n3이 평소처럼 읽기에 응답합니다. 이동이 끝난 뒤 MOVED를 한 번 받습니다.',
    },
    upgrade: {
      title: '곧 업그레이드를 시작합니다',
      line: '레플리카를 새 버전으로 재시작한 뒤 마스터로 승격합니다. 그다음 아직 Redis 7.0인 n1이 재시작해 새 마스터에 전체 복사를 요청합니다.',
    },
    'sentinel-zones': {
      title: '존마다 센티널 1대',
      line: '마스터가 있는 존을 통째로 종료해도 남은 센티널 2대가 과반수라서 새 마스터를 정합니다.',
    },
  },
  at,
  replay: '다시 보기',
  moreSteps: (steps) => `중간 과정 ${steps}개 펼치기`,
  fewerSteps: '중간 과정 접기',
  saidYes: (node) => `${node} 찬성`,
  notAnswered: (node) => `${node} 투표 대기`,
  votes: (have, need) => `필요한 ${number(need)}표 중 ${number(have)}표`,
};
