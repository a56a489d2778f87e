// What stands in the picture of a world without slots, in Korean.
import type { Doubts, NodeView, SentinelView } from '../../../engine/survey/view';
import { josa } from '../../josa';
import type { SentinelTexts, StageTexts, StateKind, StateText, WatchKind } from '../../stage';
import { common, inZone, lagOf, role, roles, stage as cluster, state } from '../stage';

const saidBySentinels = ({ suspicions, needed }: Doubts): string =>
  `다운 판정 ${suspicions}대, 쿼럼 ${needed}`;

/** What is the same for both, and what a server or a sentinel has besides, before and after its address. */
const inWords = (
  node: NodeView,
  standing: string,
  before: readonly string[],
  after: readonly string[],
): string =>
  [
    node.name,
    standing,
    node.state === 'up' || node.state === node.process ? state[node.state] : saidBySentinels(node),
    node.process === 'up' || node.state === node.process ? '' : `프로세스 ${state[node.process]}`,
    node.cutOff ? '네트워크 단절' : '',
    ...before,
    `주소 ${node.address}`,
    node.zone ? `존 ${node.zone}` : '',
    ...after,
  ]
    .filter(Boolean)
    .join(', ');

/** Of those whom it holds down the master matters. */
function saysOf({ verdicts, follows }: SentinelView): string[] {
  const others = verdicts.filter(({ about }) => about !== follows).map(({ about }) => about);
  return others.length < verdicts.length
    ? ['다운으로 판단']
    : [`${others.join(', ')} 다운으로 판단`, '다운 판단'];
}

const watching: Readonly<Record<WatchKind, (sentinel: SentinelView) => readonly string[]>> = {
  dead: common.dead,
  frozen: common.frozen,
  asksVotes: () => ['리더 투표 요청'],
  leads: () => ['페일오버 진행', '리더'],
  tilt: () => ['시계 이상으로 대기', '대기'],
  says: saysOf,
  up: () => [],
};

const sentinel: SentinelTexts = {
  name(node) {
    const { follows, verdicts, vote, failover, tilt, currentEpoch } = node;
    const held = verdicts.map(({ about, odown }) => `${about} ${odown ? 'odown' : 'sdown'}`).join(', ');
    const beliefs = [
      follows === null ? '' : `${josa(follows, '을/를')} 감시`,
      held && `판정 ${held}`,
      vote ? `에포크 ${vote.epoch}에서 ${vote.for}에 투표` : '',
      failover?.state === 'wait_start' ? `${failover.needed}표 중 ${failover.votes}표` : '',
      tilt ? 'TILT' : '',
    ];
    return inWords(node, role.sentinel, beliefs, [`에포크 ${currentEpoch}`]);
  },
  role: (node) => inZone(node, role.sentinel),
  state: (kind, node) => watching[kind](node),
};

const states: Partial<Record<StateKind, StateText>> = {
  ...common,
  unserved: common.dead,
  suspected: (_, { doubt }) => [`장애 의심 · 센티널 ${doubt?.need ?? 0}대 필요`, '장애 의심'],
  chosen: () => ['승격 대상'],
  deposed: () => ['아직 쓰기를 받음'],
  up: (node, { lag }) => (node.role === 'master' ? ['모든 쓰기 처리'] : lag === null ? [] : ['지연 없음']),
};

export const stage: StageTexts = {
  ...cluster,
  stage: '서버',
  serverName: (node, metrics) =>
    inWords(
      node,
      node.role === 'master' || node.master === null ? role[node.role] : `${node.master}의 ${role.replica}`,
      [],
      [`오프셋 ${metrics.offset}`, lagOf(metrics)],
    ),
  sentinel,
  role: (node, standing) => inZone(node, standing === 'dead' ? role.master : roles[standing]),
  state: (kind, ...values) => states[kind]?.(...values) ?? [],
  segment: (_, owner, isServed) =>
    `모든 키, ${owner === null ? '담당 노드 없음' : `${owner} 담당`}${isServed ? '' : ', 서비스 중단'}`,
  idle: '클라이언트',
  says: (kind, from, about) =>
    kind === 'voteRequest'
      ? '리더 투표 요청'
      : kind === 'update'
        ? '새 역할'
        : cluster.says(kind, from, about),
  slot: () => '',
};
