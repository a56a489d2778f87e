// Korean: what is said where somebody looks into a node.
import type { DetailsTexts, MessageSummary, NodeSummary } from '../details';
import { josa } from '../josa';
import { number } from './format';

function node(summary: NodeSummary): string {
  const { name } = summary;
  switch (summary.type) {
    case 'dead':
      if (summary.successor !== null) return `${name} 종료됨 · ${summary.successor} 승격됨`;
      return summary.slots === '' ? `${name} 종료됨` : `${name} 종료됨 · 슬롯 ${summary.slots} 서비스 중단`;
    case 'frozen':
      return `${name} 정지됨 · 응답 없음`;
    case 'apart':
      return `${name} 네트워크 단절`;
    case 'willAsk':
      return `${name} · 곧 투표 요청`;
    case 'chosen':
      return `${name} · 승격 대상`;
    case 'asksVotes':
      return `${name} 투표 요청 중 · 필요한 ${summary.needed}표 중 ${summary.votes}표`;
    case 'copies':
      return `${name} · ${summary.master}의 전체 데이터 복사 중`;
    case 'follows':
      return `${name} · ${summary.master}의 레플리카`;
    case 'lostMaster':
      return `${name} · 마스터 ${summary.master} 연결 끊김`;
    case 'watches':
      return summary.master === null ? `${name} · 감시 대상 없음` : `${name} · ${summary.master} 감시 중`;
    case 'refuses':
      return `${name} 쓰기 거부 · 복제 중인 레플리카 부족`;
    case 'master':
      return `${name} · 마스터`;
    case 'serves':
      return `${name} · 슬롯 ${summary.slots} 담당`;
    case 'empty':
      return `${name} · 담당 슬롯 없음`;
    case 'stranger':
      return `${name} · 클러스터에 참여하지 않음`;
  }
}

const messages: Readonly<Record<string, (summary: MessageSummary) => string>> = {
  ping: ({ from, to }) => `${from} → ${to}: 응답 확인(PING)`,
  pong: ({ from, to }) => `${from} → ${to}: 정상 응답(PONG)`,
  meet: ({ from, to }) => `${from} → ${to}: 참여 요청(MEET)`,
  fail: ({ from, to, about }) => `${from} → ${to}: ${about} 장애 확정(FAIL)`,
  authRequest: ({ from, to }) => `${from} → ${to}: 투표 요청`,
  authAck: ({ from, to }) => `${from} → ${to}: 찬성 투표`,
  mfstart: ({ from, to }) => `${from} → ${to}: 페일오버 요청`,
  update: ({ from, to, about }) => `${from} → ${to}: 슬롯 담당이 ${josa(about, '으로/로')} 바뀜(UPDATE)`,
  request: ({ from, to, about }) => `${from} → ${to}: ${about}`,
  reply: ({ from, to }) => `${from} → ${to}: 응답`,
  stream: ({ from, to }) => `${from} → ${to}: 쓰기 복제`,
  snapshot: ({ from, to }) => `${from} → ${to}: 전체 데이터 복사`,
};

export const details: DetailsTexts = {
  says: {
    node,
    message: (summary) =>
      messages[summary.what]?.(summary) ?? `${summary.from} → ${summary.to}: ${summary.what}`,
    link: (a, b, cut) =>
      cut === 'none'
        ? `${a} ↔ ${b} 연결됨`
        : cut === 'both'
          ? `${a} ↔ ${b} 단절`
          : `${a} ↔ ${b} 한 방향만 단절`,
    client: (name, requests, errors) =>
      `${name} · 요청 ${number(requests)}개${errors > 0 ? `, 실패 ${number(errors)}개` : ''}`,
    slots: (range, owner, served) =>
      owner === null
        ? `슬롯 ${range} · 담당 노드 없음`
        : served
          ? `슬롯 ${range} · ${owner} 담당`
          : `슬롯 ${range} · ${owner} 담당, 서비스 중단`,
  },
  facts: {
    address: '주소',
    id: '노드 ID',
    process: '프로세스',
    state: '상태',
    role: '역할',
    slots: '슬롯',
    claims: '이 노드 기준 슬롯',
    configEpoch: 'config epoch',
    currentEpoch: '현재 에포크',
    offset: '오프셋',
    lag: '복제 지연',
    follows: '복제 중인 마스터',
    link: '마스터 연결',
    linkUp: '연결됨',
    linkDown: '끊김',
    copying: (percent) => `복사 중, ${percent}`,
    keys: '키',
    clusterState: '클러스터 상태',
    suspectedBy: '장애를 의심하는 노드',
    election: '선거',
    waitsUntil: (clock, rank) => `순위 ${rank}, ${clock}에 투표 요청 예정`,
    votes: (votes, needed, epoch) => `에포크 ${epoch} 선거, ${needed}표 중 ${votes}표`,
    behind: (seconds) => `${seconds}초`,
    bytes: (bytes) => `${bytes} B`,
  },
  table: { caption: '화면에 표시된 모든 노드', name: '노드' },
  all: '모든 노드',
  clients: '클라이언트',
  raw: '패킷 내용',
  change: '메시지 조작',
  sections: {
    offers: '가능한 작업',
    beliefs: '노드별 판단',
    links: '연결',
    wire: '전송 중인 메시지',
    keys: '키',
    settings: '설정',
    nodes: 'CLUSTER NODES',
    info: 'INFO',
    stream: '복제 스트림',
    disk: '디스크',
    watched: '감시 대상',
    facts: '기타 정보',
    conf: 'sentinel.conf',
  },
  was: (before) => `이전 값 ${before}`,
  changed: '직전 이벤트 뒤 변경됨',
  notRunning: (node) => `${josa(node, '이/가')} 실행 중이 아니어서 응답하지 않습니다.`,
  keys: {
    match: '키 패턴',
    database: '데이터베이스',
    none: '일치하는 키가 없습니다.',
    columns: { key: '키', type: '타입', slot: '슬롯', ttl: 'TTL', value: '값' },
    count: (keys) => (keys === '0' ? '키 없음' : `키 ${keys}개`),
    page: (page, pages) => `${page}/${pages} 페이지`,
    before: '이전 페이지',
    next: '다음 페이지',
    elements: (n) => `요소 ${n}개`,
    forever: '없음',
    over: '만료됨, 아직 삭제되지 않음',
  },
  settings: {
    find: '설정 검색',
    onlyChanged: '기본값과 다른 설정만',
    none: '일치하는 설정이 없습니다.',
    fixed: '실행 중 변경 불가',
    usual: (value) => `기본값 ${value}`,
    inFile: (value) => `redis.conf 값 ${value}`,
    set: (parameter) => `${parameter} 변경`,
    sent: (command) => `${command} 명령을 보냈습니다. 재생하면 적용됩니다.`,
    empty: '(비어 있음)',
  },
  beliefs: {
    see: (name) => `${name} 기준으로 보기`,
    asSeen: (name) => `${name} 기준`,
    leave: '전체 기준으로',
    differ: (n) => `서로 다른 판단 ${n}건`,
    matrix: '노드 간 장애 의심',
    who: '노드',
    nobodySuspects: '장애를 의심하는 노드가 없습니다.',
    held: {
      ok: '·',
      pfail: 'PFAIL',
      fail: 'FAIL',
      none: '정보 없음',
      myself: '–',
      sdown: 'sdown',
      odown: 'odown',
    },
    disputes: '서로 다른 판단',
    agree: '실행 중인 노드의 판단이 모두 같습니다.',
    nobody: '없음',
    replicaOf: (replica, master) => (master === '' ? replica : `${master}의 ${replica}`),
    topics: {
      slots: (range) => `슬롯 ${range} 담당 노드`,
      state: (about) => `${about}의 상태`,
      role: (about) => (about === 'master' ? '마스터' : `${about}의 역할`),
      clusterState: () => '클러스터 상태',
      epoch: () => '현재 에포크',
    },
    states: {
      ok: '정상',
      pfail: '장애 의심(PFAIL)',
      fail: '장애 확정(FAIL)',
      none: '정보 없음',
      myself: '자기 자신',
      sdown: '다운 판단(SDOWN)',
      odown: '다운 확정(ODOWN)',
    },
  },
  wire: {
    none: '전송 중인 메시지가 없습니다. 화면에서 메시지를 클릭하면 전송 중이던 시점으로 돌아갑니다.',
    hint: (all) =>
      `메시지 ${all}개를 전송하고 있습니다. 일시 정지하거나 화면에서 메시지를 클릭하면 자세히 볼 수 있습니다.`,
    arrived: '선택한 메시지가 도착했거나 변경됐습니다.',
    arrives: (wait) => `${wait} 뒤 도착`,
    ways: { drop: '버리기', duplicate: '두 번 보내기' },
    by: '지연, ms',
    delay: '지연시키기',
    wrongDelay: (least, most) => `${least}~${most}ms 사이로 입력하세요.`,
    byHand: 'TCP에서는 메시지가 버려지거나 중복되지 않습니다. 직접 변경했다고 이벤트에 기록됩니다.',
    tcp: 'TCP는 유실된 패킷을 다시 보내고 중복된 패킷을 버리므로 이 메시지는 지연만 시킬 수 있습니다. 뒤이어 보낸 메시지도 함께 기다립니다.',
    message: '메시지',
    notYet: (at) => `아직 보내지 않은 메시지입니다. 도착 시각은 ${at}입니다.`,
    there: (at) => `${at}에 도착했거나 변경됐습니다.`,
    back: '전송 중이던 시점으로',
    gossip: '가십 대상',
    flags: '플래그',
  },
  link: {
    link: '연결',
    open: (a, b) => `${a} ↔ ${b} 연결`,
    ways: '방향별',
    cut: '네트워크',
    isCut: '차단됨',
    isOpen: '연결됨',
    latency: '지연',
    jitter: '최대 지터',
    loss: '손실',
    duplicate: '중복',
    underWay: '전송 중',
    held: '차단으로 대기 중',
    doCut: '차단',
    heal: '차단 해제',
    connections: 'TCP 연결',
    nothing: '열린 연결이 없습니다.',
    nobody: '연결된 프로세스가 없습니다.',
    known: '서로에 대한 정보',
    what: {
      bus: '버스',
      replication: '복제',
      migrate: '키 이동',
      command: '센티널 명령',
      pubsub: 'hello 메시지',
      client: '클라이언트',
    },
    state: { connecting: '연결 중', open: '연결됨', closing: '종료 중' },
    knows: (name, of) => `${name}에 저장된 ${of} 정보`,
    flags: '플래그',
    own: '직접 연 버스 연결',
    connected: '연결됨',
    disconnected: '끊김',
    pingSent: '응답 없는 PING',
    answered: '없음',
    pongReceived: '마지막 PING 응답',
    never: '없음',
    ago: (length) => `${length} 전`,
    replica: '마스터에 기록된 레플리카 상태',
    acknowledged: '복제를 확인한 오프셋',
    master: '마스터 연결',
    heard: '마지막 수신',
    verdict: '판단',
    up: '정상',
  },
  watched: {
    caption: (name) => `${name}의 감시 대상과 판단`,
    who: '대상',
    holds: '판단',
    okPing: (ago) => `PING 응답 ${ago}`,
    well: '정상',
    replica: (linkUp, offset, priority) =>
      `${linkUp ? '연결됨' : '연결 끊김'} · 오프셋 ${offset} · 우선순위 ${priority}`,
    vote: (leader, epoch) => `에포크 ${epoch} 선거에서 ${leader}에 투표`,
  },
  client: {
    client: '클라이언트',
    slotTable: '슬롯 테이블',
    unknown: '담당 노드 정보 없음',
    writesTo: '쓰기 대상',
  },
  slots: {
    owner: '마스터',
    replicas: '레플리카',
    keys: '키',
    share: '전체 슬롯 중',
    map: '슬롯 맵 열기',
  },
  stream: {
    history: '복제 이력',
    kept: (first, last) => `${first}~${last}바이트 구간 보관`,
    nothing: '레플리카가 연결된 적이 없어 백로그가 없습니다.',
    replica: (name, state, offset) => `${name} · ${state} · 오프셋 ${offset}까지 복제`,
    caption: '복제 스트림의 최근 명령, 최신순',
    columns: { offset: '오프셋', command: '명령' },
  },
  disk: {
    memory: '메모리',
    afterKill: '강제 종료 후 남는 데이터',
    afterOutage: '전원 차단 후 남는 데이터',
    keys: (n) => (n === '0' ? '키 없음' : `키 ${n}개`),
    rdb: 'dump.rdb',
    aof: 'appendonlydir',
    file: (keys, bytes) => `키 ${keys}개, ${bytes} B`,
    appended: (bytes, changes) => `추가 ${bytes} B, 변경 ${changes}회`,
    none: '없음',
    child: '자식 프로세스',
    writes: (type, until) => `${type} 저장 중, ${until} 완료`,
    nodesConf: 'nodes.conf',
  },
};
