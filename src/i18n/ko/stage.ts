// What stands in the picture, in Korean; and a node in words for those who do not see it.
import type { NodeView, ServerView, VoteRefusal } from '../../engine/survey/view.ts';
import { countSlots } from '../../runs/slotRanges.ts';
import { rangesText } from '../formatting/format.ts';
import { josa } from '../formatting/josa.ts';
import type {
  BlockerLabels,
  SharedKind,
  StageTexts,
  ServerRoleLabel,
  StateKind,
  StateText,
  StatedLag,
  Status,
  TimerTexts,
} from '../texts/stage/stage.ts';
import {
  namedStateOf,
  percentOf,
  placeText,
  seconds,
  secondsGone,
  secondsLeft,
  spokenAnyway,
  withTimer,
  zoneName,
} from '../texts/stage/stage.ts';
import { data } from './data.ts';
import { clients } from './clients.ts';
import { flow } from './flow.ts';
import { list, number } from './format.ts';
import type { RoleNoun } from './roleNoun.ts';

export const role = (roleNoun: RoleNoun): Readonly<Record<NodeView['role'], string>> => ({
  master: roleNoun.master,
  replica: '레플리카',
  sentinel: '센티널',
});

export const state: Readonly<Record<NodeView['state'], string>> = {
  up: '정상',
  suspected: '장애 의심',
  failed: '장애',
  frozen: '정지',
  dead: '종료됨',
};

export const process: Readonly<Record<NodeView['process'], string>> = {
  up: '실행 중',
  frozen: '정지',
  dead: '종료됨',
};

const moreRanges = (more: number): string => `외 ${more}개`;

export const slotsOf = ({ slots }: ServerView): string =>
  slots.length === 0 ? '없음' : rangesText(slots, moreRanges);

export const stateOf = (node: NodeView): string =>
  namedStateOf(node) !== 'suspected'
    ? state[namedStateOf(node)]
    : node.suspicions > node.needed
      ? `장애 의심 ${node.suspicions}대, ${node.needed}대 필요`
      : `장애 의심, 필요한 ${node.needed}대 중 ${node.suspicions}대`;

const lagNotes = (roleNoun: RoleNoun) => ({
  lacksWrites: '일부 쓰기 누락',
  hasNoKeys: '비어 있음',
  followsOld: `이전 ${roleNoun.master}를 따름`,
  ownWrites: '직접 쓰기로 변경됨',
});

/** The states as accessible names have them, in place of labels with a number that changes. */
export const steadyStates: Partial<Record<StateKind, string>> = { behind: '뒤처짐', copying: '전체 복사 중' };

export const lagNoteOf = (roleNoun: RoleNoun, { lagNote }: StatedLag): string =>
  lagNote ? lagNotes(roleNoun)[lagNote] : '';

/** Returns a server's state for its accessible name. It leaves out the slots, which the name has already. */
function spokenState(roleNoun: RoleNoun, node: ServerView, status: Status): string | undefined {
  const texts = states(roleNoun)[status.kind];
  return steadyStates[status.kind] ?? texts(node, status).find((text) => !text.startsWith(slotsLine(node)));
}

/** Returns the accessible name of a server, which stays the same while only time passes. */
const serverName =
  (roleNoun: RoleNoun) =>
  (node: ServerView, status: Status): string => {
    const slots = node.slots.map(([first, last]) =>
      first === last ? `${first}` : `${first}부터 ${last}까지`,
    );
    return [
      node.name,
      node.master === null ? role(roleNoun)[node.role] : `${node.master}의 ${role(roleNoun)[node.role]}`,
      stateOf(node),
      node.process === 'up' || namedStateOf(node) === node.process ? '' : `프로세스 ${process[node.process]}`,
      node.cutOff ? '네트워크 단절' : '',
      node.election === null ? '' : `${node.election.needed}표 중 ${node.election.votes}표`,
      `주소 ${node.address}`,
      node.zone ? `존 ${zoneName(node.zone)}` : '',
      node.host && !node.address.startsWith(`${node.host}:`) ? `호스트 ${node.host}` : '',
      slots.length > 0 ? `슬롯 ${list(slots)}` : '슬롯 없음',
      `config epoch ${node.configEpoch}`,
      lagNoteOf(roleNoun, status),
      spokenAnyway.has(status.kind) ? '' : (spokenState(roleNoun, node, status) ?? ''),
    ]
      .filter((part) => part !== '')
      .join(', ');
  };

const slotsLine = (node: ServerView): string => `슬롯 ${slotsOf(node)}`;

export const inZone = ({ zone }: NodeView, standing: string): string =>
  zone === null ? standing : `존 ${zoneName(zone)} · ${standing}`;

export const roles = (roleNoun: RoleNoun): Readonly<Record<ServerRoleLabel, string>> => ({
  master: roleNoun.master,
  replica: role(roleNoun).replica,
  candidate: '후보',
  left: '제거됨',
  former: `이전 ${roleNoun.master}`,
  dead: state.dead,
  second: `또 다른 ${roleNoun.master}`,
  promoted: `새 ${roleNoun.master}`,
  spare: '새 서버',
});

export const shared: Readonly<
  Record<SharedKind, (node: NodeView, status: Pick<Status, 'others'>) => readonly string[]>
> = {
  dead: () => [state.dead],
  frozen: () => [state.frozen],
  cutOff: () => ['네트워크 단절', '단절'],
  linkCut: (_, { others }) => [
    others.length === 1 ? `${others[0]} 쪽 링크 단절` : '여러 링크 단절',
    '링크 단절',
  ],
};

const blockers: BlockerLabels = {
  unreachable: ['클라이언트와 단절'],
  retransmission: ['TCP 재전송 대기'],
  slowLink: ['클라이언트 링크 지연'],
  noAuth: ['비밀번호 필요'],
  maxClients: ['연결 수 초과'],
  overloaded: ['과부하'],
};

const refusals: Readonly<Record<VoteRefusal, string>> = {
  notMaster: '슬롯 없음',
  starting: '시작 직후',
  oldEpoch: '지난 에포크',
  alreadyVoted: '이미 투표함',
  notReplica: '레플리카로 보지 않음',
  masterUp: '장애로 보지 않음',
  tooSoon: '최근에 투표함',
  slotEpoch: '슬롯 담당 바뀜',
};

export const states = (roleNoun: RoleNoun): Readonly<Record<StateKind, StateText>> => ({
  ...shared,
  unserved: (node) => [`${slotsLine(node)} 서비스 중단`, '서비스 중단'],
  suspected: ({ process }, { doubt }) => [
    process === 'frozen'
      ? `${state.frozen} · 장애 의심`
      : `장애 의심 · ${roleNoun.master} ${doubt?.need ?? 0}대 필요`,
    '장애 의심',
  ],
  failed: ({ downBecause }) =>
    downBecause === 'minority' ? ['과반수와 끊겨 요청 거부', '과반수와 끊김'] : ['장애 확정'],
  loading: () => ['데이터 로딩 중', '로딩 중'],
  diskStalled: () => ['디스크 정지'],
  busy: ({ busyWith }) => [...(busyWith === null ? [] : [`${busyWith} 처리 중`]), '긴 작업 중'],
  paused: () => ['CLIENT PAUSE로 요청 보류', '요청 보류 중'],
  overloaded: ({ hotKey }) => [...(hotKey === null ? [] : ['핫 키로 과부하']), '과부하'],
  outOfMemory: () => ['메모리 부족으로 쓰기 거부', '메모리 부족'],
  noReplicas: () => ['레플리카 부족으로 쓰기 거부', '레플리카 부족'],
  newAddress: () => ['새 주소가 전파되지 않음', '주소 바뀜'],
  givesSlots: () => ['슬롯을 넘기는 동안 쓰기 보류', '슬롯 인계'],
  handsOver: () => ['수동 페일오버로 쓰기 보류', '수동 페일오버'],
  takesOver: () => ['수동 페일오버 시도 중', '수동 페일오버'],
  shutDown: () => ['정상 종료됨'],
  ending: ({ ending }) =>
    ending === 'crashes'
      ? ['비정상 종료 중']
      : [...(ending === 'saves' ? ['종료 전 저장 중'] : []), '종료 중'],
  shutsDown: () => ['종료 중'],
  refusesVote: ({ refusedVote = 'notMaster' }) => [
    `투표 거부 · ${refusals[refusedVote]}`,
    refusals[refusedVote],
    '투표 거부',
  ],
  deposed: () => [`새 ${roleNoun.master}를 아직 감지 못함`, '페일오버 미감지'],
  stillWrites: () => ['아직 쓰기를 받음'],
  someWrites: () => ['일부 쓰기 처리', '쓰기 처리'],
  allWrites: () => ['모든 쓰기 처리'],
  noWrites: () => ['지금 들어오는 쓰기 없음', '쓰기 없음'],
  barred: () => ['클라이언트와 단절', '클라이언트 단절'],
  blocked(node, { blocker, readsFail }) {
    const failing = readsFail ? ['읽기·쓰기 실패', '요청 실패'] : ['쓰기 실패'];
    if (blocker?.cause === 'clusterDown') return node.claims === null ? [slotsLine(node)] : failing;
    if (blocker?.cause === 'oldAddress') return ['클라이언트는 다른 주소 사용', '클라이언트 대기'];
    if (blocker?.cause === 'announcedAddress' && blocker.node === node.name)
      return ['잘못된 주소를 알림', '주소 오류'];
    if (blocker?.cause === 'noOwner' || blocker?.cause === 'redirectLoop')
      return [readsFail ? '일부 요청 실패' : '일부 쓰기 실패'];
    if (blocker?.node !== node.name && node.movesSlotsTo === null)
      return ['클라이언트가 아직 찾지 못함', '클라이언트 대기'];
    return [...((blocker?.node === node.name && blockers[blocker.cause]) || []), ...failing];
  },
  serves: (node) => [slotsLine(node), `슬롯 ${number(countSlots(node.slots))}개`],
  empty: () => ['슬롯 없음'],
  stranger: () => ['클러스터 미참여', '미참여'],
  waitingVotes: ({ election }) => {
    const { votes, needed } = election ?? { votes: 0, needed: 0 };
    return [needed > 4 ? `${needed}표 중 ${votes}표` : `${needed}표 필요`];
  },
  waitingDelay: () => ['투표 요청 대기'],
  chosen: () => ['승격 대상'],
  cannotCopy: ({ keys }) => [
    ...(keys === 0 ? ['키 0개 · 전체 복사 읽기 실패', '키 0개 · 복사 실패'] : ['전체 복사 읽기 실패']),
    '복사 실패',
  ],
  copiesAgain: ({ copyLoop }) => [`전체 복사 반복 · ${copyLoop?.attempts}회째`, '전체 복사 반복'],
  copying: ({ copying }) => [`전체 복사 ${copying === 1 ? '중' : percentOf(copying ?? 0)}`],
  noMaster: () => [`${roleNoun.master}를 찾지 못함`, `${roleNoun.master} 없음`],
  awaitsCopy: () => ['첫 복사 대기'],
  parted: () => ['복제 연결 대기'],
  behind: (_, { behind }) => [`${seconds(behind ?? 0)}초 뒤처짐`],
  lacksWrites: () => [lagNotes(roleNoun).lacksWrites, '쓰기 누락'],
  hasNoKeys: () => [lagNotes(roleNoun).hasNoKeys],
  followsOld: () => [lagNotes(roleNoun).followsOld, `이전 ${roleNoun.master} 따름`],
  ownWrites: () => [lagNotes(roleNoun).ownWrites, '직접 변경됨'],
  keepsUp: () => [],
  up: () => [],
});

export const timers: TimerTexts = {
  silence: (timer) => {
    const gone = `${secondsGone(timer)}/${number(timer.length / 1_000_000)}초`;
    return [`응답 없음 ${gone}`, gone];
  },
  election: (timer) => [`${secondsLeft(timer)}초 뒤 투표 요청`],
  retry: (timer) => [`${secondsLeft(timer)}초 뒤 재시도`],
  demotion: (timer) => [`${secondsLeft(timer)}초 뒤 레플리카로 전환`, `${secondsLeft(timer)}초 뒤 강등`],
  link: (timer) => [`${secondsLeft(timer)}초 뒤 링크 타임아웃`, `${secondsLeft(timer)}초 뒤 타임아웃`],
};

export const stage = (roleNoun: RoleNoun): StageTexts => ({
  language: 'ko',
  stage: '클러스터',
  serverName: serverName(roleNoun),
  data: data(),
  flow: flow(roleNoun),
  ofOrders: { data: data('주문'), flow: flow(roleNoun, '주문') },
  clients,
  pin(hashed, slot, owner) {
    const found = `슬롯 ${slot}${owner === null ? '' : ` → ${owner}`}`;
    return [`CRC16(${hashed}) mod 16384 = ${found}`, `CRC16 → ${found}`, found, `슬롯 ${slot}`, `${slot}`];
  },
  olderKey: (key) => `${key}(이전 값)`,
  role: (node, standing) =>
    inZone(
      node,
      standing === 'replica' || standing === 'replicaOf'
        ? node.master === null || (node.zone !== null && standing === 'replica')
          ? role(roleNoun).replica
          : `${node.master}의 ${role(roleNoun).replica}`
        : roles(roleNoun)[standing],
    ),
  wasReplica: ['레플리카에서 승격됨', '이전 레플리카'],
  wasMaster: [`${roleNoun.master}였던 레플리카`, `이전 ${roleNoun.master}`],
  state: withTimer(states(roleNoun), timers),
  segment: ([first, last], owner, isServed) =>
    `슬롯 ${first}부터 ${last}까지, ${owner === null ? '담당 노드 없음' : `${owner} 담당`}${isServed ? '' : ', 서비스 중단'}`,
  partly: { readOnly: '쓰기 실패', writeOnly: '읽기 실패' },
  client: (name) => `클라이언트 ${name}`,
  link: (master, replica) => `${master}에서 ${josa(replica, '으로/로')} 가는 복제 링크`,
  slot: (slot) => `슬롯 ${slot}`,
  ringCaption: ['해시 슬롯', '16,384개'],
  idle: '클라이언트',
  hop: (how) => ({ timeout: '응답 없음', refused: '연결 실패', disconnected: '연결 끊김' })[how],
  refused: '거부됨',
  scriptFailed: '스크립트 실패',
  wroteAndFailed: '쓰기 후 실패',
  stale: (from) => `${from}의 오래된 값`,
  seeks: `${roleNoun.master} 조회`,
  migrationEnds: ['슬롯 보내는 중', '슬롯 받는 중'],
  redirectTo: (server) => `→ ${server}`,
  says: (kind, about) =>
    ({
      noAnswer: ['응답 없음', '무응답'],
      report: [`${about} 장애 보고`, `${about} 장애`],
      voteRequest: ['투표 요청', '투표?'],
      vote: ['✓ 찬성', '찬성'],
      promote: ['승격 지시', '승격'],
      promoted: ['승격시킴', '승격'],
      update: ['슬롯 담당 바뀜', '담당 바뀜'],
      handover: ['페일오버 요청', '전환 요청'],
      publish: ['메시지 전달', '전달'],
    })[kind],
  refusing: ['요청 거부: 클러스터 다운', '요청 거부'],
  replaces: (master) => `${josa(master, '을/를')} 대신함`,
  suspicion: ['장애 의심', '의심'],
  missingVote: ['표를 받지 못함', '표 없음'],
  voteShortage: ({ have, need }, role) =>
    role === 'master'
      ? [
          `요청 거부 · ${roleNoun.master} ${need}대 필요, ${have}대뿐`,
          `${roleNoun.master} ${need}대 필요, ${have}대뿐`,
          '과반수와 끊김',
        ]
      : [`${need}표 필요, ${have === 0 ? '받을 표 없음' : `${have}표만 가능`}`, `${need - have}표 부족`],
  unfit(why) {
    const reason = {
      dataTooOld: '데이터가 오래됨',
      neverSynced: '동기화한 적 없음',
      forbidden: '페일오버 꺼짐',
    }[why];
    return [`${reason} · 투표 요청 안 함`, reason];
  },
  arrowTo: (receiver, words) => `${receiver} 방향 화살표: ${words}`,
  rank: (rank) => `순위 ${rank}`,
  epoch: (epoch) => `epoch ${epoch}`,
  failing: (requests) => [`요청 실패 초당 ${number(requests)}개`, `실패 ${number(requests)}개/초`],
  place: (zone, host) => placeText(['존', zone], ['호스트', host]),
  cut: (oneWay) => (oneWay ? '한 방향' : ''),
});
