// What can be done now, in Korean: buttons are nouns.
import { josa } from '../formatting/josa.ts';
import type { OfferTexts } from '../texts/stage/offers.ts';
import { length, number } from './format.ts';
import { loadOffers } from './load.ts';
import { isTrafficName, isZoneName } from '../../engine/names.ts';
import { versionName } from '../../engine/versions/index.ts';
import { zoneName } from '../texts/stage/stage.ts';
import type { RoleNoun } from './roleNoun.ts';

const named = (who: string): string => (isZoneName(who) ? `존 ${zoneName(who)}` : who);
const peer = (name: string): string => (isTrafficName(name) ? '클라이언트' : name);
const size = (bytes: number): string =>
  bytes === 0 ? '제한 없음' : bytes < 1 << 20 ? `${bytes >> 10}kB` : `${bytes >> 20}MB`;
const time = (us: number): string => length(us).replace('.0', '');

export const offers = (roleNoun: RoleNoun): OfferTexts => ({
  names: {
    ...loadOffers(roleNoun),
    kill: ({ who }) => `${named(who)} 강제 종료`,
    restart: ({ who, version }) =>
      `${version ? `${versionName(version)} 버전으로 ` : ''}${who === '*' ? '모두' : named(who)} 재시작`,
    restartEmpty: ({ who }) => `빈 디스크로 ${who} 재시작`,
    restartAs: ({ who, whom }) => `${whom} 버전으로 ${who} 재시작`,
    freeze: ({ who, whom }) => (whom ? `승격되지 않도록 ${who} 정지` : `${who} 정지`),
    thaw: ({ who }) => `${who} 재개`,
    cutOff: ({ who }) => `${named(who)} 네트워크 차단`,
    heal: ({ who }) => `${named(who)} 네트워크 차단 해제`,
    unplug: ({ who }) => `${who} 전원 차단`,
    processor: ({ who, amount }) => `${who} 명령당 처리 시간 ${time(amount)}`,
    stallDisk: ({ who, amount }) => `${who} 디스크 ${time(amount)} 정지`,
    promote: ({ who }) => `${josa(who, '을/를')} ${roleNoun.master}로 승격`,
    promoteUnasked: ({ who, whom }) => `${whom} 확인 없이 ${josa(who, '을/를')} ${roleNoun.master}로 승격`,
    promoteUnvoted: ({ who }) => `투표 없이 ${josa(who, '을/를')} ${roleNoun.master}로 승격`,
    detach: ({ who, whom }) => `${whom}에서 ${who} 분리`,
    follow: ({ who, whom }) => `${josa(who, '을/를')} ${whom}의 레플리카로 변경`,
    replace: ({ who }) => `투표 없이 ${who} 강제 페일오버`,
    repoint: ({ who }) => `클라이언트 접속 주소를 ${josa(who, '으로/로')} 변경`,
    join: ({ who }) => `${josa(who, '을/를')} 클러스터에 추가`,
    joinAsReplica: ({ who, whom }) => `${josa(who, '을/를')} ${whom}의 레플리카로 추가`,
    meet: ({ who, whom }) => `${josa(who, '과/와')} ${whom} 연결(MEET)`,
    addReplica: ({ who }) => `${who}의 레플리카로 쓸 서버 시작`,
    fill: ({ who }) => `${who}에 슬롯 분배`,
    empty: ({ who }) => `${who} 슬롯을 다른 ${roleNoun.master}로 이동`,
    remove: ({ who }) => `${josa(who, '을/를')} 클러스터에서 제거`,
    forget: ({ who }) => `모든 노드에서 ${who} 제거(FORGET)`,
    shutDown: ({ who }) => `${who} 정상 종료`,
    resetSentinel: ({ who, whom }) => `${who}의 감시 목록에서 ${whom} 제거`,
    wait: ({ who }) => `${who}에 쓰고 레플리카 응답 대기`,
    guard: ({ who }) => `${who} 레플리카 없이도 쓰기 허용`,
    keepAof: ({ who }) => `${who} AOF 저장`,
    memory: ({ who }) => `${who} 메모리 제한 해제`,
    healLink: ({ who, whom }) => `${who} ↔ ${peer(whom)} 링크 차단 해제`,
    restoreLink: ({ who, whom }) => `${who} ↔ ${peer(whom)} 링크 지연과 손실 해제`,
    moveBack: ({ who }) => `이전 주소로 ${who} 재시작`,
    reboot: ({ who }) => `redis.conf 설정으로 ${who} 재시작`,
    unlock: ({ who }) => `${who} 비밀번호와 연결 수 제한 해제`,
    upgrade: ({ who, version }) => `${version ? versionName(version) : '다른'} 버전으로 ${who} 재시작`,
    masterauth: ({ who }) => `${who}의 masterauth 수정`,
    priority: ({ who }) => `${who} 승격 허용(replica-priority)`,
    unpause: ({ who }) => `${who} 쓰기 보류 해제`,
    abortFailover: ({ who }) => `${who} 페일오버 중단`,
    monitor: ({ who, whom }) => `${who}의 감시 대상을 ${josa(whom, '으로/로')} 지정`,
    create: () => '클러스터 만들기',
    meetAll: () => '노드끼리 연결(MEET)',
    assign: ({ who }) => `담당 없는 슬롯을 ${who}에 할당`,
    finishMove: ({ who, amount }) => `슬롯 ${amount}의 나머지 키를 ${josa(who, '으로/로')} 이동`,
    closeSlots: ({ who }) => `${who} 슬롯 이동 취소`,
    slowLink: ({ amount }) => `${time(amount)} 지연시키기`,
    lossyLink: ({ amount }) => `패킷 ${amount}% 손실시키기`,
    cutLink: () => '연결 차단',
    cutClient: () => '모든 서버와 연결 차단',
    cutShard: ({ who }) => `${josa(who, '을/를')} 클라이언트와 함께 격리`,
    killShard: ({ who }) => `${who} 샤드 전체 강제 종료`,
    unplugAll: () => '모든 서버 전원 차단',
    chaos: ({ amount }) => (amount > 0 ? '무작위 장애 시작' : '무작위 장애 중지'),
    job: ({ whom }) =>
      ({ cache: '데이터베이스의 캐시로 전환', orders: '주문 저장으로 전환' })[whom] ??
      '단순 읽기와 쓰기로 전환',
    lessTraffic: ({ amount }) => `트래픽을 초당 ${number(amount)}개로 줄이기`,
    followMaster: () => `클라이언트가 새 ${roleNoun.master}를 따라가게 하기`,
    loseReplies: ({ who }) => `${who}의 응답 유실시키기`,
    hotKey: ({ amount }) => (amount > 0 ? '핫 키 만들기' : '모든 키를 고르게 사용'),
    readFrom: ({ amount }) => (amount > 0 ? '레플리카에서도 읽기' : `${roleNoun.master}에서만 읽기`),
    valueSize: ({ amount }) => (amount > 0 ? `큰 값 쓰기(${size(amount)})` : '짧은 값 쓰기'),
    snapshot: () => '스냅샷 저장',
    moveSlots: ({ whom, amount }) =>
      `${amount > 1 ? `슬롯 ${amount}개를` : '이 슬롯을'} ${josa(whom, '으로/로')} 이동`,
    newReplica: ({ who, amount }) => `${amount > 0 ? '쓰기에 필요한 ' : ''}${who}의 레플리카 추가`,
    newMaster: ({ amount }) =>
      `${roleNoun.master}${amount > 0 ? `와 레플리카 ${amount}대` : ''}를 추가하고 슬롯 나누기`,
    newSentinels: () => '센티널 3대 추가',
    makeCluster: ({ amount }) => (amount > 0 ? '클러스터 전환 계속' : '클러스터로 전환'),
    scaleIn: ({ who, amount }) => `스케일 인: ${who}${amount > 0 ? ' 및 레플리카' : ''} 제거`,
    newClient: () => '클라이언트 추가',
    changeVersion: ({ who, whom }) => `${whom} 버전으로 ${who} 재시작`,
    healAll: () => '네트워크 차단 모두 해제',
    add: () => '빈 서버 시작',
    rebalance: () => '슬롯 균등 분배',
    repair: () => '슬롯 검사 및 복구',
  },
  costly: (name) => `${name}(데이터 유실 가능)`,
  costlyIn: (name, world) => `${name}(${world}에서 데이터 유실 가능)`,
  stopping: (name, mayLoseData) => `${name}(${mayLoseData ? '데이터 유실, ' : ''}쓰기 중단 가능)`,
  interrupting: (name) => `${name}(잠시 서비스 중단)`,
  groups: {
    faults: '그 밖의 장애',
    process: '프로세스와 링크',
    role: `${roleNoun.master}와 레플리카`,
    members: '노드와 슬롯',
    promises: '쓰기 안전',
    machine: '장비',
  },
  menu: (node) => `${node} 제어`,
  noPassword: '이 페이지에는 비밀번호가 없어 명령을 보내는 작업은 표시하지 않습니다.',
  more: '더 보기',
  back: '뒤로',
  wait: {
    title: '쓰고 나서 WAIT',
    replicas: '레플리카 수',
    timeout: '최대 대기 시간, ms',
    range: (least, most) => `${least}부터 ${most}까지의 정수`,
  },
});
