// Flow, in Korean.
import type { FlowTexts } from '../texts/stage/flow.ts';
import { length, number } from './format.ts';
import type { RoleNoun } from './roleNoun.ts';

const someOrders = (orders: number, latest: number): string =>
  orders === 1 ? `${latest}번 주문` : `주문 ${number(orders)}개`;

/** `write` is the word for what a tile stands for. */
export const flow = (roleNoun: RoleNoun, write = '쓰기'): FlowTexts => ({
  clients: '클라이언트',
  cut: (oneWay) => (oneWay ? '네트워크 단방향 단절' : '네트워크 단절'),
  wasCut: '앞서 단절됐던 곳',
  scale: (writes) => `타일 1개 = ${write} 최대 ${number(writes)}개`,
  delay: (us) => [`링크 지연 ${length(us)}`, `지연 ${length(us)}`],
  packetLoss: (percent) => [`패킷 손실 ${percent}%`, `손실 ${percent}%`],
  initial: [`이전 ${write}`, '…'],
  backlog: '백로그',
  catchUp: {
    behind: (writes) => [`${write} ${number(writes)}개 뒤처짐`, `${number(writes)}개 뒤처짐`],
    needsPartial: (writes) => [`놓친 ${number(writes)}개가 백로그에 있음`, '백로그에 있음'],
    pastBacklog: () => ['놓친 쓰기가 백로그 범위를 벗어남', '백로그 범위 초과'],
    needsFull: () => ['전체 복사 필요'],
    gotPartial: (writes) => [`놓친 ${write} ${number(writes)}개만 받음`, `${number(writes)}개만 받음`],
    gotFull: () => ['전체 복사: 모두 새로 받음', '전체 복사'],
  },
  storage: {
    memory: ['메모리: 키의 현재 값', '메모리'],
    titles: { rdb: ['스냅샷(RDB)', 'RDB'], aof: ['로그(AOF)', 'AOF'] },
    written: { rdb: '가끔 저장', aof: '쓰기마다' },
    loaded: ['재시작 시 로딩', '로딩'],
    noFile: '파일 없음',
    age: (seconds) => (seconds < 120 ? `${seconds}초 전` : `${number(Math.floor(seconds / 60))}분 전`),
    base: (keys) => `베이스: 키 ${number(keys)}개`,
    earlier: (commands) => `이전 명령 ${number(commands)}개`,
    more: (keys) => `외 ${number(keys)}개`,
    unsynced: (commands) => [
      `fsync 전 ${number(commands)}개: 정전 시 유실`,
      `fsync 전 ${number(commands)}개`,
      'fsync 전',
    ],
    unsaved: (writes) => [`디스크에 없는 ${write} 최대 ${number(writes)}개`, `미저장 ${number(writes)}개`],
    sinceRestart: (writes) => [
      `재시작 후 새 ${write} ${number(writes)}개`,
      `재시작 후 ${number(writes)}개`,
      `새 ${write} ${number(writes)}개`,
    ],
  },
  orders: {
    same: '같은 주문',
    lost: (order) => `${order}번 주문 유실`,
    doubled: (orders, latest) => [`${someOrders(orders, latest)} 중복`, '중복'],
    placedAnyway: (orders, latest) => [
      `${someOrders(orders, latest)}: 실패했지만 접수됨`,
      '실패했지만 접수됨',
    ],
  },
  promoted: (leader) => `${leader}의 지시로 승격됨`,
  strip: (server) => `${server}에 있는 ${write}`,
  bundle: (writes, keys, isOpen) =>
    [
      ...(keys > 0 ? [`초기 키 ${number(keys)}개`] : []),
      ...(writes > 0 ? [`${write} ${number(writes)}개${isOpen ? ' 이상' : ''}`] : []),
    ].join(', '),
  states: {
    copied: '다른 곳에도 있음',
    'only-here': '여기에만 있음',
    'at-risk': '유실 위험',
    lost: '유실',
    dropped: '여기서도 유실',
    moved: '다른 샤드로 이동',
    missing: '여기에는 없음',
  },
  sentinels: () => '센티널',
  watches: (master) => `${master} 감시 중`,
  lostPlace: (place) => `${place} 장애`,
  outside: '클러스터 밖',
  noClients: ['클라이언트', '없음'],
  others: (others, areMasters) => `다른 ${areMasters ? roleNoun.master : '서버'} ${number(others)}대`,
  othersBriefly: '나머지',
  report: (from, about) => `${from}: ${about} 장애 보고`,
  inZones: (zones) => `존 ${zones.join(', ')}에 있음`,
  shown: (shown) => `${number(shown)}대만 표시`,
});
