// The story in Korean.
import type { By, ChapterTexts, Did } from '../chapters';
import { josa } from '../josa';
import { clock } from '../format';
import { tenths } from '../stage';
import { readable } from '../wire';
import { length, list, number } from './format';
import { isClientName } from '../../engine/names';

const done: Readonly<Record<Did, string>> = {
  killed: '강제 종료했습니다',
  unplugged: '전원을 차단했습니다',
  frozen: '정지했습니다',
  thawed: '재개했습니다',
  restarted: '재시작했습니다',
  emptied: '빈 디스크로 재시작했습니다',
};
const undergone: Readonly<Record<Did, string>> = {
  killed: '강제 종료됐습니다',
  unplugged: '전원이 차단됐습니다',
  frozen: '정지됐습니다',
  thawed: '재개됐습니다',
  restarted: '재시작됐습니다',
  emptied: '빈 디스크로 재시작됐습니다',
};
const meaning: Partial<Record<Did, string>> = {
  frozen: '연결은 유지되지만 응답하지 않습니다.',
  thawed: '그동안 쌓인 메시지를 모두 읽습니다.',
  emptied: '기존 데이터가 남아 있지 않습니다.',
  unplugged: '다른 노드는 연결 종료를 감지하지 못합니다. 디스크에 쓰지 않은 데이터는 유실됩니다.',
};

function actionTitle(did: Did, who: readonly string[], by: By): string {
  if (did === 'unplugged') return `${list(who)}의 ${by === 'world' ? undergone.unplugged : done.unplugged}`;
  if (by === 'world') return `${josa(list(who), '이/가')} ${undergone[did]}`;
  return `${by === 'chaos' ? '카오스가 ' : ''}${josa(list(who), '을/를')} ${done[did]}`;
}

const losses = {
  unreplicated: '마스터가 OK로 응답했지만, 레플리카에 복제하기 전이었습니다.',
  minority: '네트워크가 단절된 동안 소수 쪽 마스터가 받은 쓰기입니다.',
  slotGone: '키가 옮겨지지 않은 채 슬롯만 다른 마스터로 넘어갔습니다.',
  unsynced: '아직 디스크에 쓰지 않은 상태였습니다.',
  emptyMaster: '마스터가 빈 상태로 재시작했고, 레플리카가 그 상태를 복제했습니다.',
  memoryOnly: '종료된 프로세스의 메모리에만 있던 쓰기입니다.',
  copiedOver: '마지막 사본이 있던 서버가 이 쓰기가 없는 서버를 복제했습니다.',
  diskGone: '마지막 사본이 있던 디스크에서 지워졌습니다.',
  reset: '마지막 사본이 있던 서버가 RESET으로 초기화됐습니다.',
} as const;

const others = (names: readonly string[]): string =>
  names.length > 3 ? `나머지 ${names.length}대` : list(names);

export const chapters: ChapterTexts = {
  summaries: {
    action: {
      title: ({ did, who, by }) => actionTitle(did, who, by),
      line: ({ did }) => meaning[did] ?? '',
    },
    loaded: {
      title: ({ node, keys }) => `${josa(node, '이/가')} 키 ${number(keys)}개를 복구했습니다`,
      line: ({ from }) => (from === 'rdb' ? 'RDB 파일에서 읽었습니다.' : 'AOF에서 읽었습니다.'),
    },
    ended: {
      title: ({ node, how }) =>
        how === 'crash'
          ? `${josa(node, '이/가')} 비정상 종료됐습니다`
          : `${josa(node, '이/가')} 종료됐습니다`,
    },
    cut: {
      title: ({ from, to, oneWay }) =>
        oneWay
          ? `${list(from)} → ${others(to)} 방향의 통신이 끊겼습니다`
          : `${josa(list(from), '과/와')} ${others(to)} 사이의 네트워크가 끊겼습니다`,
      line: ({ oneWay }) => (oneWay ? '반대 방향의 메시지는 계속 도착합니다.' : ''),
    },
    healed: {
      title: ({ by }) => (by === 'you' ? '네트워크 차단을 해제했습니다' : '네트워크가 복구됐습니다'),
    },
    did: { title: () => '' },
    suspected: {
      title: ({ node, by }) =>
        by.length === 0
          ? `${josa(node, '이/가')} 응답하지 않습니다`
          : `${by.length > 4 ? `마스터 ${number(by.length)}대가` : josa(list(by), '이/가')} ${node} 장애를 의심합니다`,
      line: ({ by, silence }) =>
        by.length === 0
          ? '아직 레플리카만 감지했습니다. 마스터의 판단만 집계됩니다.'
          : `${silence >= 1_000_000 ? `${Math.floor(silence / 1_000_000)}초` : length(silence)} 넘게 응답이 없었습니다.`,
    },
    heardAgain: { title: ({ node }) => `${josa(node, '이/가')} 다시 응답합니다` },
    failed: {
      title: ({ node }) => `${node} 장애가 확정됐습니다`,
      line: ({ have, masters }) =>
        `마스터 ${masters}대 중 ${have}대가 동의했습니다. 레플리카는 집계되지 않습니다.`,
    },
    election: {
      title: ({ node, step }) =>
        step === 'waits'
          ? `${josa(node, '이/가')} 투표 요청을 준비합니다`
          : step === 'expired'
            ? `${josa(node, '이/가')} 과반수를 얻지 못했습니다`
            : `${josa(node, '이/가')} 투표를 요청합니다`,
      line: ({ step, delay, yes, need }) =>
        step === 'waits'
          ? `모든 마스터에 장애가 알려지도록 ${length(delay)} 기다립니다.`
          : step === 'asks'
            ? ''
            : step === 'won'
              ? `필요한 ${need}표를 모두 얻었습니다.`
              : `필요한 ${need}표 중 ${yes.length === 0 ? '한 표도 얻지 못했습니다' : `${yes.length}표만 얻었습니다`}.`,
    },
    standsNot: {
      title: ({ node }) => `${josa(node, '은/는')} 승격할 수 없습니다`,
      line: ({ why }) =>
        why === 'dataTooOld'
          ? '데이터가 너무 오래됐습니다.'
          : why === 'noSlots'
            ? '마스터가 맡은 슬롯이 없었습니다.'
            : 'cluster-replica-no-failover 설정으로 금지돼 있습니다.',
    },
    promoted: { title: ({ node }) => `${josa(node, '이/가')} 새 마스터가 됐습니다` },
    followed: {
      title: () => '클라이언트가 새 마스터로 이동합니다',
      line: ({ by, to }) =>
        by === null ? `이제 ${to}에 요청합니다.` : `${josa(by, '이/가')} 알려 준 ${to}에 다시 요청했습니다.`,
    },
    replaced: {
      title: ({ node }) => `${josa(node, '이/가')} 새 마스터를 확인했습니다`,
      line: ({ node, master }) =>
        master === null ? '' : `${master}의 레플리카가 되고, ${node}에만 있던 데이터는 버립니다.`,
    },
    minority: {
      title: ({ nodes }) =>
        `${nodes.length > 4 ? `노드 ${number(nodes.length)}대가` : josa(list(nodes), '이/가')} 마스터 과반수와 통신할 수 없습니다`,
      line: ({ refuses }) => (refuses ? '그래서 모든 읽기와 쓰기를 거부합니다.' : ''),
    },
    uncovered: {
      title: () => '클러스터가 모든 읽기와 쓰기를 거부합니다',
      line: () => '정상 마스터가 없는 슬롯이 있습니다.',
    },
    ordered: {
      title: ({ node, master }) => `${node}에 ${master} 페일오버를 지시했습니다`,
      line: ({ how, timedOut }) =>
        timedOut
          ? '시한 안에 복제를 마치지 못해 이전 상태를 유지합니다.'
          : how === 'FAILOVER'
            ? '레플리카가 모두 복제할 때까지 마스터가 쓰기를 멈춥니다.'
            : how === 'FORCE'
              ? '마스터를 기다리지 않습니다.'
              : '투표를 요청하지 않습니다.',
    },
    missed: {
      title: ({ node, by }) => `${josa(list(by), '이/가')} ${node} 무응답을 감지했습니다`,
      line: ({ by }) =>
        by.length === 1
          ? '센티널 1대만으로는 결정되지 않습니다.'
          : '각자 기준 시간 넘게 응답을 받지 못했습니다.',
    },
    down: {
      title: ({ node, have }) =>
        have === 1 ? `${node} 다운이 확정됐습니다` : `센티널이 ${node} 다운에 합의했습니다`,
      line: ({ have, quorum }) => `센티널 ${have}대가 다운으로 판단했습니다. 쿼럼은 ${quorum}입니다.`,
    },
    lead: {
      title: ({ node, step }) =>
        step === 'expired'
          ? `${josa(node, '은/는')} 페일오버를 주도할 수 없습니다`
          : `${josa(node, '이/가')} 페일오버 리더 투표를 요청합니다`,
      line: ({ step, yes }) =>
        step === 'won'
          ? `센티널 ${yes.length}대가 투표했습니다.`
          : step === 'expired'
            ? '표가 부족합니다.'
            : '',
    },
    chosen: {
      title: ({ by, node, done: isDone }) =>
        isDone
          ? `${josa(by, '이/가')} ${josa(node, '을/를')} 승격했습니다`
          : `${josa(by, '이/가')} ${josa(node, '을/를')} 선택했습니다`,
      line: ({ done: isDone }) => (isDone ? '' : '데이터가 가장 많은 레플리카를 먼저 고릅니다.'),
    },
    noneChosen: {
      title: () => '승격할 레플리카가 없습니다',
      line: ({ by }) => `${josa(by, '이/가')} 승격할 수 있는 레플리카를 찾지 못했습니다.`,
    },
    told: {
      title: ({ to }) => `센티널이 ${josa(to, '을/를')} 새 마스터로 안내합니다`,
      line: ({ to }) => `마스터 주소를 묻는 클라이언트에 ${to} 주소를 알려 줍니다.`,
    },
    tilt: {
      title: ({ node }) => `${josa(node, '이/가')} TILT 모드로 들어갔습니다`,
      line: () => '시스템 시간이 비정상이어서 30초 동안 감시만 합니다.',
    },
    master: { title: ({ node }) => `${josa(node, '이/가')} 마스터가 됐습니다` },
    follows: {
      title: ({ node, master }) => `${josa(node, '이/가')} ${josa(master, '을/를')} 복제합니다`,
      line: ({ from, master }) =>
        from === null ? '' : `${from}에는 다른 레플리카가 있었고, ${master}에는 남은 레플리카가 없었습니다.`,
    },
    copied: {
      title: ({ node, master, done: isDone }) =>
        isDone
          ? `${josa(node, '이/가')} ${master}의 데이터를 모두 복사했습니다`
          : `${josa(node, '이/가')} ${master}의 데이터를 모두 복사하고 있습니다`,
      line: ({ bytes }) => `${number(bytes)}바이트`,
    },
    lost: { title: () => 'OK를 받고도 유실된 쓰기', line: ({ why }) => losses[why] },
    moved: {
      title: ({ from, to, done: isDone }) =>
        from.length === 0
          ? `${josa(list(to), '이/가')} 슬롯을 받았습니다`
          : `${list(from)}의 슬롯을 ${josa(list(to), '으로/로')} ${isDone ? '옮겼습니다' : '옮기고 있습니다'}`,
      line: ({ done: isDone }) => (isDone ? '' : '이미 옮겨진 키를 요청하면 ASK로 안내합니다.'),
    },
    joined: {
      title: ({ node, done: isDone }) =>
        isDone ? `${josa(node, '이/가')} 클러스터에 참여했습니다` : `${josa(node, '이/가')} 시작됐습니다`,
      line: ({ done: isDone }) =>
        isDone ? '아직 맡은 슬롯이 없습니다.' : '비어 있고, 아직 클러스터에 속하지 않습니다.',
    },
    forgotten: { title: ({ node }) => `${josa(node, '을/를')} 노드 목록에서 제거했습니다` },
    reset: {
      title: ({ node, how }) =>
        how === 'hard'
          ? `${josa(node, '이/가')} 새 노드로 초기화됐습니다`
          : `${josa(node, '이/가')} 클러스터에서 나왔습니다`,
      line: ({ how }) =>
        how === 'hard'
          ? '노드 ID가 바뀌었고 다른 노드 정보가 지워졌습니다. 나머지 노드는 이전 ID를 계속 찾습니다.'
          : '다른 노드 정보가 지워졌습니다.',
    },
    asked: {
      title: ({ who, command }) =>
        isClientName(who) ? `클라이언트 요청: ${command}` : `${who}에 보낸 명령: ${command}`,
      line: ({ slot, reply }) =>
        [slot === null ? '' : `이 키는 슬롯 ${slot}에 속합니다.`, reply === null ? '' : `응답: ${reply}`]
          .filter((part) => part !== '')
          .join(' '),
    },
    redirected: {
      title: ({ by, to, how }) =>
        how === 'ASK'
          ? `${josa(by, '이/가')} 이번 요청만 ${josa(to, '으로/로')} 보냅니다`
          : `${josa(by, '이/가')} MOVED로 ${josa(to, '을/를')} 알려 줍니다`,
      line: ({ to, how, slot }) =>
        how === 'ASK'
          ? `슬롯 ${josa(slot, '을/를')} 옮기는 중이고, 이 키는 이미 옮겨졌습니다.`
          : `슬롯 ${josa(slot, '은/는')} ${to} 담당입니다. 클라이언트는 이를 기억해 다음부터 바로 요청합니다.`,
    },
    answered: {
      title: ({ from, isError }) =>
        isError ? `${josa(from, '이/가')} 거부했습니다` : `${josa(from, '이/가')} 응답했습니다`,
      line: ({ text }) => text,
    },
    stale: {
      title: () => '클라이언트가 오래된 값을 읽었습니다',
      line: ({ from, key, behind }) =>
        `${length(behind)} 전에 쓴 ${readable(key)} 값이 아직 ${from}에 복제되지 않았습니다.`,
    },
    refused: {
      title: ({ from }) => `${josa(from, '이/가')} 요청을 거부했습니다`,
      line: ({ error }) => readable(error),
    },
    fault: { title: () => 'Hashslot 오류', line: ({ rule }) => `규칙 ${rule} 위반` },
  },
  ahead: {
    killMaster: '마스터 강제 종료',
    killReplica: '레플리카 강제 종료',
    suspect: '장애 의심',
    agree: '장애 확정',
    elect: '승격 투표',
    takeOver: '레플리카 승격',
    clientsFollow: '클라이언트 이동',
    sentinelsMiss: '센티널별 장애 감지',
    sentinelsAgree: '장애 합의',
    sentinelLeads: '페일오버 리더 선출',
    sentinelPromotes: '레플리카 승격',
    clientsTold: '클라이언트에 새 마스터 안내',
    promoteByHand: '레플리카 수동 승격',
    restart: '서버 재시작',
  },
  never: {
    noMajority: ({ have, need }) => ({
      title: '과반수 부족으로 승격 불가',
      line: `투표할 수 있는 마스터 ${have}대, 필요한 과반수 ${need}대`,
    }),
    noReplica: ({ node }) => ({
      title: '승격할 레플리카 없음',
      line: `${josa(node, '을/를')} 재시작해야 데이터가 복구됩니다.`,
    }),
    dataTooOld: ({ node }) => ({
      title: '승격할 수 있는 레플리카 없음',
      line: `${node}의 레플리카가 너무 오래 연결되지 않았습니다.`,
    }),
    forbidden: ({ node }) => ({
      title: '승격할 수 있는 레플리카 없음',
      line: `cluster-replica-no-failover 설정 때문에 ${node}의 레플리카가 투표를 요청하지 않습니다.`,
    }),
    tooFewSentinels: ({ have, need }) => ({
      title: '센티널 부족으로 리더 선출 불가',
      line: `실행 중인 센티널 ${have}대, 필요한 과반수 ${need}대`,
    }),
  },
  start: {
    cluster: {
      title: '클러스터 정상 동작 중',
      line: '노드는 직접 받은 메시지만으로 판단합니다. 마스터를 종료하면 나머지가 감지하고, 합의하고, 투표합니다.',
    },
    sentinel: {
      title: '센티널이 감시하는 마스터',
      line: '센티널은 모든 서버의 응답을 확인합니다. 마스터를 종료하면 합의한 뒤 레플리카를 승격합니다.',
    },
    replication: {
      title: '마스터와 레플리카',
      line: '마스터는 쓰기에 먼저 응답하고 나중에 복제합니다. 마스터가 종료되면 레플리카를 직접 승격해야 합니다.',
    },
    standalone: {
      title: '단일 서버(Standalone)',
      line: '종료하면 디스크에 남긴 데이터만 돌아옵니다.',
    },
  },
  openings: {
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
    'min-replicas': {
      title: '레플리카가 없으면 쓰기 거부',
      line: '복제를 따라오는 레플리카가 없으면 n1이 쓰기를 거부합니다. 레플리카를 종료해 보세요.',
    },
    'split-brain': {
      title: '곧 네트워크가 끊깁니다',
      line: '클라이언트 하나가 이전 마스터 쪽에 남습니다. 양쪽 모두 쓰기를 받지만 한쪽의 쓰기는 유실됩니다.',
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
    'sentinel-zones': {
      title: '존마다 센티널 1대',
      line: '존 하나를 통째로 종료해도 남은 센티널 2대가 과반수라서 새 마스터를 정합니다.',
    },
  },
  at: (us) => (us < 60_000_000 ? `${tenths(us)}초` : clock(us).replace(/^0|\.\d+$/g, '')),
  replay: '다시 보기',
  saidYes: (node) => `${node} 찬성`,
  notAnswered: (node) => `${node} 응답 대기`,
  votes: (have, need) => `필요한 ${number(need)}표 중 ${number(have)}표`,
};
