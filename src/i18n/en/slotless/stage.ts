// What stands in the picture of a world without slots, in English.
import type { Doubts, NodeView, SentinelView } from '../../../engine/survey/view';
import type { SentinelTexts, StageTexts, StateKind, StateText, WatchKind } from '../../stage';
import { common, inZone, lagOf, roles, stage as cluster, state } from '../stage';

const saidBySentinels = ({ suspicions, needed }: Doubts): string =>
  `${suspicions} ${suspicions === 1 ? 'says' : 'say'} down, quorum ${needed}`;

/** What is the same for both, and what a server or a sentinel has besides, before and after its address. */
const inWords = (node: NodeView, role: string, before: readonly string[], after: readonly string[]): string =>
  [
    node.name,
    role,
    node.state === 'up' || node.state === node.process ? state[node.state] : saidBySentinels(node),
    node.process === 'up' || node.state === node.process ? '' : `its process is ${node.process}`,
    node.cutOff ? 'cut off' : '',
    ...before,
    `address ${node.address}`,
    node.zone ? `zone ${node.zone}` : '',
    ...after,
  ]
    .filter(Boolean)
    .join(', ');

/** Of those whom it holds down the master matters. */
function saysOf({ verdicts, follows }: SentinelView): string[] {
  const others = verdicts.filter(({ about }) => about !== follows).map(({ about }) => about);
  if (others.length < verdicts.length) return ['says: down'];
  return [`says: ${others.join(', ')} down`, `${others.length} down`];
}

const watching: Readonly<Record<WatchKind, (sentinel: SentinelView) => readonly string[]>> = {
  dead: common.dead,
  frozen: common.frozen,
  asksVotes: () => ['wants to lead'],
  leads: () => ['leads the failover', 'leads'],
  tilt: () => ['only watches (TILT)', 'only watches'],
  says: saysOf,
  up: () => [],
};

const sentinel: SentinelTexts = {
  name(node) {
    const { follows, verdicts, vote, failover, tilt, currentEpoch } = node;
    const held = verdicts.map(({ about, odown }) => `${about} ${odown ? 'odown' : 'sdown'}`).join(', ');
    const beliefs = [
      follows === null ? '' : `watches ${follows}`,
      held && `says ${held}`,
      vote ? `voted for ${vote.for} in epoch ${vote.epoch}` : '',
      failover?.state === 'wait_start' ? `${failover.votes} of ${failover.needed} votes` : '',
      tilt ? 'TILT' : '',
    ];
    return inWords(node, 'sentinel', beliefs, [`epoch ${currentEpoch}`]);
  },
  role: (node) => inZone(node, 'sentinel'),
  state: (kind, node) => watching[kind](node),
};

const states: Partial<Record<StateKind, StateText>> = {
  ...common,
  unserved: common.dead,
  suspected: (_, { doubt }) => [
    `suspected · needs ${doubt?.need ?? 0} ${doubt?.need === 1 ? 'sentinel' : 'sentinels'}`,
    'suspected',
  ],
  chosen: () => ['chosen to take over', 'chosen'],
  deposed: () => ['still takes writes'],
  up: ({ role }, { lag }) => (role === 'master' ? ['takes all writes'] : lag === null ? [] : ['keeps up']),
};

export const stage: StageTexts = {
  ...cluster,
  stage: 'The servers',
  serverName: (node, metrics) =>
    inWords(
      node,
      node.role === 'master' || node.master === null ? node.role : `replica of ${node.master}`,
      [],
      [`offset ${metrics.offset}`, lagOf(metrics)],
    ),
  sentinel,
  role: (node, standing) =>
    inZone(node, standing === 'replica' ? 'replica' : standing === 'dead' ? 'master' : roles[standing]),
  state: (kind, ...values) => states[kind]?.(...values) ?? [],
  segment: (_, owner, isServed) =>
    `all keys, ${owner === null ? 'no owner' : `owner ${owner}`}${isServed ? '' : ', not served'}`,
  idle: 'client',
  says: (kind, from, about) =>
    kind === 'voteRequest' ? 'may I lead?' : kind === 'update' ? 'new role' : cluster.says(kind, from, about),
  slot: () => '',
};
