// What stands in the picture, in Korean; and a node in words for those who do not see it.
import type { NodeView, ServerView } from '../../engine/survey/view';
import { rangesText } from '../format';
import { josa } from '../josa';
import type { NodeMetrics, StageTexts, Standing, StateKind, StateText } from '../stage';
import { percentOf, seconds, tenths } from '../stage';
import { list } from './format';

export const role: Readonly<Record<NodeView['role'], string>> = {
  master: '마스터',
  replica: '레플리카',
  sentinel: '센티널',
};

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
  node.state !== 'suspected'
    ? state[node.state]
    : node.suspicions > node.needed
      ? `장애 의심 ${node.suspicions}대, ${node.needed}대 필요`
      : `장애 의심, 필요한 ${node.needed}대 중 ${node.suspicions}대`;

/** What it lacks of what clients were told. */
export const lagOf = ({ lag, behind }: NodeMetrics): string =>
  lag === null && behind === null
    ? ''
    : `${[
        ...(lag === null ? [] : [`${lag}바이트`]),
        ...(behind === null ? [] : [`${tenths(behind)}초`]),
      ].join(', ')} 뒤처짐`;

/** Everything about a server in words. */
function serverName(node: ServerView, metrics: NodeMetrics): string {
  const slots = node.slots.map(([first, last]) => (first === last ? `${first}` : `${first}부터 ${last}까지`));
  return [
    node.name,
    node.master === null ? role[node.role] : `${node.master}의 ${role[node.role]}`,
    stateOf(node),
    node.process === 'up' || node.state === node.process ? '' : `프로세스 ${process[node.process]}`,
    node.cutOff ? '네트워크 단절' : '',
    node.election === null ? '' : `${node.election.needed}표 중 ${node.election.votes}표`,
    `주소 ${node.address}`,
    node.zone ? `존 ${node.zone}` : '',
    slots.length > 0 ? `슬롯 ${list(slots)}` : '슬롯 없음',
    `config epoch ${node.configEpoch}`,
    `오프셋 ${metrics.offset}`,
    lagOf(metrics),
  ]
    .filter((part) => part !== '')
    .join(', ');
}

const slotsLine = ({ slots }: ServerView): string =>
  slots.length === 0 ? '아직 슬롯 없음' : `슬롯 ${rangesText(slots, moreRanges)}`;

export const inZone = ({ zone }: NodeView, standing: string): string =>
  zone === null ? standing : `존 ${zone.replace(/^z(?:one-)?/, '')} · ${standing}`;

export const roles: Readonly<Record<Standing, string>> = {
  master: role.master,
  replica: role.replica,
  candidate: '후보',
  former: '이전 마스터',
  dead: state.dead,
};

/** Those that are said alike with and without slots. */
export const common = {
  dead: () => [state.dead],
  frozen: () => [state.frozen],
  failed: () => ['장애 확정'],
  cutOff: () => ['네트워크 단절', '단절'],
  refuses: () => ['쓰기 거부 중'],
  copying: ({ copying }) => [`전체 복사 ${percentOf(copying ?? 0)}`],
  parted: () => ['마스터와 단절'],
  behind: (_, { behind }) => [`${seconds(behind ?? 0)}초 뒤처짐`],
} satisfies Partial<Record<StateKind, StateText>>;

const states: Partial<Record<StateKind, StateText>> = {
  ...common,
  unserved: (node) => [`${slotsLine(node)} 서비스 중단`, '서비스 중단'],
  suspected: (_, { doubt }) => [`장애 의심 · 마스터 ${doubt?.need ?? 0}대 필요`, '장애 의심'],
  waitingVotes: ({ election }) => {
    const { votes, needed } = election ?? { votes: 0, needed: 0 };
    return [needed > 4 ? `${needed}표 중 ${votes}표` : `${needed}표 필요`];
  },
  waitingDelay: () => ['곧 투표 요청'],
  deposed: () => ['새 마스터를 아직 감지 못함', '새 마스터 미감지'],
  up: (node) => (node.role === 'master' ? [slotsLine(node)] : []),
};

export const stage: StageTexts = {
  stage: '클러스터',
  serverName,
  role: (node, standing) =>
    inZone(
      node,
      standing === 'replica' && node.master !== null && node.zone === null
        ? `${node.master}의 ${role.replica}`
        : roles[standing],
    ),
  state: (kind, ...values) => states[kind]?.(...values) ?? [],
  segment: ([first, last], owner, isServed) =>
    `슬롯 ${first}부터 ${last}까지, ${owner === null ? '담당 노드 없음' : `${owner} 담당`}${isServed ? '' : ', 서비스 중단'}`,
  client: (name) => `클라이언트 ${name}`,
  link: (master, replica) => `${josa(master, '이/가')} ${replica}에 쓰기를 복제`,
  slot: (slot) => `슬롯 ${slot}`,
  idle: '클라이언트',
  hop: (how) => ({ timeout: '응답 없음', refused: '연결 실패', disconnected: '연결 끊김' })[how],
  refused: '거부됨',
  stale: (from) => `${from}의 오래된 값`,
  seeks: '마스터 조회',
  says: (kind, from, about) =>
    ({
      fail: about === null ? '장애' : `${about} 장애`,
      voteRequest: '투표 요청',
      vote: `${from} 찬성`,
      update: '슬롯 담당 바뀜',
      handover: '페일오버 요청',
    })[kind],
  cut: (oneWay) => (oneWay ? '한 방향' : ''),
};
