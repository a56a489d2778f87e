// What stands in the picture, in English; and a node in words for those who do not see it.
import type { NodeView, ServerView } from '../../engine/survey/view';
import { rangesText } from '../format';
import type { NodeMetrics, StageTexts, Standing, StateKind, StateText } from '../stage';
import { percentOf, seconds, tenths } from '../stage';
import { list, namedSlots } from './format';

export const state: Readonly<Record<NodeView['state'], string>> = {
  up: 'up',
  suspected: 'suspected',
  failed: 'failed',
  frozen: 'frozen',
  dead: 'dead',
};

const moreRanges = (more: number): string => `+${more}`;

export const slotsOf = ({ slots }: ServerView): string =>
  slots.length === 0 ? 'none' : rangesText(slots, moreRanges);

export const stateOf = (node: NodeView): string =>
  node.state !== 'suspected'
    ? state[node.state]
    : node.suspicions > node.needed
      ? `suspected by ${node.suspicions}, ${node.needed} needed`
      : `suspected by ${node.suspicions} of ${node.needed} needed`;

/** What it lacks of what clients were told. */
export const lagOf = ({ lag, behind }: NodeMetrics): string =>
  lag === null && behind === null
    ? ''
    : `${[
        ...(lag === null ? [] : [`${lag} bytes`]),
        ...(behind === null ? [] : [`${tenths(behind)} seconds`]),
      ].join(' and ')} behind`;

/** Everything about a server in words. */
function serverName(node: ServerView, metrics: NodeMetrics): string {
  const slots = node.slots.map(([first, last]) => (first === last ? `${first}` : `${first} to ${last}`));
  return [
    node.name,
    node.master === null ? node.role : `${node.role} of ${node.master}`,
    stateOf(node),
    node.process === 'up' || node.state === node.process ? '' : `its process is ${node.process}`,
    node.cutOff ? 'cut off' : '',
    node.election === null ? '' : `${node.election.votes} of ${node.election.needed} votes`,
    `address ${node.address}`,
    node.zone ? `zone ${node.zone}` : '',
    slots.length > 0 ? `slots ${list(slots)}` : 'no slots',
    `epoch ${node.configEpoch}`,
    `offset ${metrics.offset}`,
    lagOf(metrics),
  ]
    .filter((part) => part !== '')
    .join(', ');
}

const slotsLine = ({ slots }: ServerView): string =>
  slots.length === 0 ? 'no slots yet' : namedSlots(rangesText(slots, moreRanges));

/** z2 is zone 2. */
export const inZone = ({ zone }: NodeView, role: string): string =>
  zone === null ? role : `zone ${zone.replace(/^z(?:one-)?/, '')} · ${role}`;

export const roles: Readonly<Record<Exclude<Standing, 'replica'>, string>> = {
  master: 'master',
  candidate: 'candidate',
  former: 'former master',
  dead: 'dead',
};

/** Those that are said alike with and without slots. */
export const common = {
  dead: () => ['dead'],
  frozen: () => ['frozen'],
  failed: () => ['marked as failed'],
  cutOff: () => ['cut off'],
  refuses: () => ['refuses writes'],
  copying: ({ copying }) => [
    `copies everything: ${percentOf(copying ?? 0)}`,
    `copies ${percentOf(copying ?? 0)}`,
  ],
  parted: () => ['lost its master'],
  behind: (_, { behind }) => [`${seconds(behind ?? 0)} s behind`],
} satisfies Partial<Record<StateKind, StateText>>;

const states: Partial<Record<StateKind, StateText>> = {
  ...common,
  unserved: (node) => [`${slotsLine(node)} not served`, 'not served'],
  suspected: (_, { doubt }) => [
    `suspected · needs ${doubt?.need ?? 0} ${doubt?.need === 1 ? 'master' : 'masters'}`,
    'suspected',
  ],
  waitingVotes: ({ election }) => {
    const { votes, needed } = election ?? { votes: 0, needed: 0 };
    return needed > 4
      ? [`${votes} of ${needed} votes`]
      : [`needs ${needed} ${needed === 1 ? 'vote' : 'votes'}`];
  },
  waitingDelay: () => ['about to ask for votes', 'about to ask'],
  deposed: () => ['does not know it yet', 'unaware'],
  up: (node) => (node.role === 'master' ? [slotsLine(node)] : []),
};

export const stage: StageTexts = {
  stage: 'The cluster',
  serverName,
  role: (node, standing) =>
    inZone(
      node,
      standing === 'replica'
        ? node.master === null || node.zone !== null
          ? 'replica'
          : `replica of ${node.master}`
        : roles[standing],
    ),
  state: (kind, ...values) => states[kind]?.(...values) ?? [],
  segment: ([first, last], owner, isServed) =>
    `slots ${first} to ${last}, ${owner === null ? 'no owner' : `owner ${owner}`}${isServed ? '' : ', not served'}`,
  client: (name) => `client ${name}`,
  link: (master, replica) => `${master} sends its writes to ${replica}`,
  slot: (slot) => `slot ${slot}`,
  idle: 'clients',
  hop: (how) => ({ timeout: 'no answer', refused: 'no connection', disconnected: 'connection lost' })[how],
  refused: 'refused',
  stale: (from) => `from ${from}: old`,
  seeks: 'who is master?',
  says: (kind, from, about) =>
    ({
      fail: about === null ? 'failed' : `${about} has failed`,
      voteRequest: 'vote for me?',
      vote: `${from}: yes`,
      update: 'not yours any more',
      handover: 'let me take over?',
    })[kind],
  cut: (oneWay) => (oneWay ? 'one way' : ''),
};
