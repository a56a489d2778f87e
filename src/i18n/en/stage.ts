// What stands in the picture, in English; and a node in words for those who do not see it.
import type { NodeView, ServerView, VoteRefusal } from '../../engine/survey/view.ts';
import { countSlots } from '../../runs/slotRanges.ts';
import { rangesText } from '../formatting/format.ts';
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
import { count, list, namedSlots, number } from './format.ts';
import type { RoleNoun } from './roleNoun.ts';

export const role = (roleNoun: RoleNoun): Readonly<Record<NodeView['role'], string>> => ({
  master: roleNoun.master,
  replica: 'replica',
  sentinel: 'sentinel',
});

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
  namedStateOf(node) !== 'suspected'
    ? state[namedStateOf(node)]
    : node.suspicions > node.needed
      ? `suspected by ${node.suspicions}, ${node.needed} needed`
      : `suspected by ${node.suspicions} of ${node.needed} needed`;

const lagNotes = (roleNoun: RoleNoun) => ({
  lacksWrites: 'lacks some writes',
  hasNoKeys: 'is empty',
  followsOld: `follows the old ${roleNoun.master}`,
  ownWrites: 'changed locally by clients',
});

/** The states as accessible names have them, in place of labels with a number that changes. */
export const steadyStates: Partial<Record<StateKind, string>> = {
  behind: 'behind',
  copying: 'copies everything',
};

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
    const slots = node.slots.map(([first, last]) => (first === last ? `${first}` : `${first} to ${last}`));
    return [
      node.name,
      node.master === null ? role(roleNoun)[node.role] : `${role(roleNoun)[node.role]} of ${node.master}`,
      stateOf(node),
      node.process === 'up' || namedStateOf(node) === node.process ? '' : `its process is ${node.process}`,
      node.cutOff ? 'cut off' : '',
      node.election === null ? '' : `${node.election.votes} of ${node.election.needed} votes`,
      `address ${node.address}`,
      node.zone ? `zone ${zoneName(node.zone)}` : '',
      node.host && !node.address.startsWith(`${node.host}:`) ? `host ${node.host}` : '',
      slots.length > 0 ? `slots ${list(slots)}` : 'no slots',
      `epoch ${node.configEpoch}`,
      lagNoteOf(roleNoun, status),
      spokenAnyway.has(status.kind) ? '' : (spokenState(roleNoun, node, status) ?? ''),
    ]
      .filter((part) => part !== '')
      .join(', ');
  };

const slotsLine = (node: ServerView): string => namedSlots(slotsOf(node));

const slotsCounted = (node: ServerView): string => count(countSlots(node.slots), 'slot', 'slots');

export const inZone = ({ zone }: NodeView, role: string): string =>
  zone === null ? role : `zone ${zoneName(zone)} · ${role}`;

export const roles = (roleNoun: RoleNoun): Readonly<Record<Exclude<ServerRoleLabel, 'replica'>, string>> => ({
  master: roleNoun.master,
  candidate: 'candidate',
  left: 'has left',
  // A label has room for “former master”, and for no letter more.
  former: `${roleNoun.terms === 'primary' ? 'old' : 'former'} ${roleNoun.master}`,
  dead: 'dead',
  second: `second ${roleNoun.master}`,
  promoted: `new ${roleNoun.master}`,
  spare: 'new server',
});

export const shared: Readonly<
  Record<SharedKind, (node: NodeView, status: Pick<Status, 'others'>) => readonly string[]>
> = {
  dead: () => ['dead'],
  frozen: () => ['frozen'],
  cutOff: () => ['cut off'],
  linkCut: (_, { others }) =>
    others.length === 1
      ? [`link to ${others[0]} is cut`, 'a link is cut']
      : ['several links are cut', 'links are cut'],
};

const blockers: BlockerLabels = {
  unreachable: ['cut off from a client'],
  retransmission: ['a client still waits'],
  slowLink: ['slow link to a client'],
  noAuth: ['asks for a password'],
  maxClients: ['too many clients'],
  overloaded: ['overloaded'],
};

const refusals: Readonly<Record<VoteRefusal, string>> = {
  notMaster: 'has no slots',
  starting: 'just started',
  oldEpoch: 'old epoch',
  alreadyVoted: 'already voted',
  notReplica: 'sees no replica',
  masterUp: 'sees no failure',
  tooSoon: 'voted recently',
  slotEpoch: 'slots have moved',
};

export const states = (roleNoun: RoleNoun): Readonly<Record<StateKind, StateText>> => ({
  ...shared,
  unserved: (node) => [`${slotsLine(node)} not served`, 'not served'],
  suspected: ({ process }, { doubt }) => [
    process === 'frozen'
      ? 'frozen and suspected'
      : `suspected · needs ${doubt?.need ?? 0} ${doubt?.need === 1 ? roleNoun.master : roleNoun.masters}`,
    'suspected',
  ],
  failed: ({ downBecause }) =>
    downBecause === 'minority' ? ['refuses: no majority', 'no majority'] : ['marked as failed'],
  loading: () => ['loads its data', 'loading'],
  diskStalled: () => ['its disk is stalled', 'disk stalled'],
  busy: ({ busyWith }) => [...(busyWith === null ? [] : [`busy with ${busyWith}`]), 'busy'],
  paused: () => ['paused by CLIENT PAUSE', 'paused'],
  overloaded: ({ hotKey }) => [...(hotKey === null ? [] : ['overloaded by a hot key']), 'overloaded'],
  outOfMemory: () => ['refuses writes: out of memory', 'out of memory'],
  noReplicas: () => ['refuses writes: too few replicas', 'too few replicas'],
  newAddress: () => ['new address, not known to all', 'new address'],
  givesSlots: () => ['pauses to hand over slots', 'hands over slots'],
  handsOver: () => ['pauses for a planned failover', 'planned failover'],
  takesOver: () => ['told to take over'],
  shutDown: () => ['shut down'],
  ending: ({ ending }) =>
    ending === 'crashes'
      ? ['crashing']
      : [...(ending === 'saves' ? ['saving before shutting down'] : []), 'shutting down'],
  shutsDown: () => ['shutting down'],
  refusesVote: ({ refusedVote = 'notMaster' }) => [
    `no vote: ${refusals[refusedVote]}`,
    refusals[refusedVote],
    'no vote',
  ],
  deposed: () => ['does not know it yet', 'unaware'],
  stillWrites: () => ['still takes writes', 'takes writes'],
  someWrites: () => ['takes some writes', 'takes writes'],
  allWrites: () => ['takes all writes'],
  noWrites: () => ['no client writes to it', 'gets no writes'],
  barred: () => ['cut off from a client', 'client cut off'],
  blocked(node, { blocker, readsFail }) {
    const failing = readsFail ? ['reads and writes fail', 'requests fail'] : ['writes fail'];
    if (blocker?.cause === 'clusterDown') return node.claims === null ? [slotsLine(node)] : failing;
    if (blocker?.cause === 'oldAddress') return ['clients use another address', 'awaits clients'];
    if (blocker?.cause === 'announcedAddress' && blocker.node === node.name)
      return ['announces a wrong address', 'wrong address'];
    if (blocker?.cause === 'noOwner' || blocker?.cause === 'redirectLoop')
      return [readsFail ? 'some requests fail' : 'some writes fail'];
    if (blocker?.node !== node.name && node.movesSlotsTo === null)
      return ['a client has not found it', 'awaits clients'];
    return [...((blocker?.node === node.name && blockers[blocker.cause]) || []), ...failing];
  },
  serves: (node) => [slotsLine(node), slotsCounted(node)],
  empty: () => ['no slots'],
  stranger: () => ['knows no other node', 'not a member'],
  waitingVotes: ({ election }) => {
    const { votes, needed } = election ?? { votes: 0, needed: 0 };
    return needed > 4
      ? [`${votes} of ${needed} votes`, `${votes}/${needed} votes`]
      : [`needs ${needed} ${needed === 1 ? 'vote' : 'votes'}`, `${votes}/${needed} votes`];
  },
  waitingDelay: () => ['waits to ask for votes', 'waits to ask'],
  chosen: () => ['chosen to take over', 'chosen'],
  cannotCopy: ({ keys }) => [
    ...(keys === 0
      ? ['0 keys · cannot read the full copy', '0 keys · cannot read copy', '0 keys · cannot read']
      : ['cannot read the full copy']),
    'cannot read copy',
  ],
  copiesAgain: ({ copyLoop }) => [`full copy again: attempt ${copyLoop?.attempts}`, 'full copy again'],
  copying: ({ copying }) =>
    ['copies everything', 'full copy'].map((text) =>
      copying === 1 ? text : `${text}: ${percentOf(copying ?? 0)}`,
    ),
  noMaster: () => [`cannot find its ${roleNoun.master}`, `no ${roleNoun.master}`],
  awaitsCopy: () => ['waits for its first copy', 'waits for first copy', 'waits for copy'],
  parted: () => ['not replicating'],
  behind: (_, { behind }) => [`${seconds(behind ?? 0)} s behind`],
  lacksWrites: () => [lagNotes(roleNoun).lacksWrites, 'lacks writes'],
  hasNoKeys: () => [lagNotes(roleNoun).hasNoKeys],
  followsOld: () => [lagNotes(roleNoun).followsOld, `follows old ${roleNoun.master}`],
  ownWrites: () => [lagNotes(roleNoun).ownWrites, 'changed locally'],
  keepsUp: () => [],
  up: () => [],
});

export const timers: TimerTexts = {
  silence: (timer) => {
    const gone = `${secondsGone(timer)} of ${number(timer.length / 1_000_000)} s`;
    return [`silent for ${gone}`, gone];
  },
  election: (timer) => [`asks for votes in ${secondsLeft(timer)} s`, `asks in ${secondsLeft(timer)} s`],
  retry: (timer) => [`next attempt in ${secondsLeft(timer)} s`, `retry in ${secondsLeft(timer)} s`],
  demotion: (timer) => [`demoted in ${secondsLeft(timer)} s`, `${secondsLeft(timer)} s left`],
  link: (timer) => [`link times out in ${secondsLeft(timer)} s`, `timeout in ${secondsLeft(timer)} s`],
};

export const stage = (roleNoun: RoleNoun): StageTexts => ({
  language: 'en',
  stage: 'The cluster',
  serverName: serverName(roleNoun),
  data: data(),
  flow: flow(roleNoun),
  ofOrders: { data: data('order'), flow: flow(roleNoun, 'order') },
  clients,
  pin(hashed, slot, owner) {
    const found = `slot ${slot}${owner === null ? '' : ` → ${owner}`}`;
    return [`CRC16(${hashed}) mod 16384 = ${found}`, `CRC16 → ${found}`, found, `slot ${slot}`, `${slot}`];
  },
  olderKey: (key) => `${key} (older)`,
  role: (node, standing) =>
    inZone(
      node,
      standing === 'replica' || standing === 'replicaOf'
        ? node.master === null || (node.zone !== null && standing === 'replica')
          ? 'replica'
          : `replica of ${node.master}`
        : roles(roleNoun)[standing],
    ),
  wasReplica: ['was a replica'],
  wasMaster: [`replica, was ${roleNoun.master}`, `was ${roleNoun.master}`],
  state: withTimer(states(roleNoun), timers),
  segment: ([first, last], owner, isServed) =>
    `slots ${first} to ${last}, ${owner === null ? 'no owner' : `owner ${owner}`}${isServed ? '' : ', not served'}`,
  partly: { readOnly: 'writes fail', writeOnly: 'reads fail' },
  client: (name) => `client ${name}`,
  link: (master, replica) => `replication link from ${master} to ${replica}`,
  slot: (slot) => `slot ${slot}`,
  ringCaption: ['16,384', 'hash slots'],
  idle: 'clients',
  hop: (how) => ({ timeout: 'no answer', refused: 'no connection', disconnected: 'connection lost' })[how],
  refused: 'refused',
  scriptFailed: 'script failed',
  wroteAndFailed: 'wrote, failed',
  stale: (from) => `from ${from}: old`,
  seeks: `who is ${roleNoun.master}?`,
  migrationEnds: ['gives slots', 'gets slots'],
  redirectTo: (server, how) => (how === 'moved' ? `to ${server}` : server),
  says: (kind, about) =>
    ({
      noAnswer: ['no answer', 'silent'],
      report: [`${about} is down`, `${about} down`],
      voteRequest: ['vote for me?', 'vote?'],
      vote: ['✓ votes yes', '✓ yes', 'yes'],
      promote: [`be the ${roleNoun.master}`, 'take over'],
      promoted: ['promoted'],
      update: ['not yours any more', 'step down'],
      handover: ['let me take over?', 'my turn?'],
      publish: ['passes it on', 'PUBLISH'],
    })[kind],
  refusing: ['refuses: cluster down', 'cluster down'],
  replaces: (master) => `replaces ${master}`,
  suspicion: ['suspects it', 'suspects'],
  missingVote: ['vote missing', 'no vote'],
  voteShortage: ({ have, need }, role) =>
    role === 'master'
      ? [
          `refuses: needs ${need} ${roleNoun.masters}, reaches ${have}`,
          `needs ${need} ${roleNoun.masters}, has ${have}`,
          'no majority',
        ]
      : [
          `needs ${count(need, 'vote', 'votes')}, can get ${have === 0 ? 'none' : `only ${have}`}`,
          `needs ${count(need, 'vote', 'votes')}, can get ${have}`,
          'too few votes',
        ],
  unfit(why) {
    const reason = { dataTooOld: 'data too old', neverSynced: 'never synced', forbidden: 'failover is off' }[
      why
    ];
    return [`${reason}: asks for no votes`, reason];
  },
  arrowTo: (receiver, words) => `arrow to ${receiver}: ${words}`,
  rank: (rank) => `rank ${rank}`,
  epoch: (epoch) => `epoch ${epoch}`,
  failing: (requests) => [
    `${number(requests)} ${requests === 1 ? 'request/s fails' : 'requests/s fail'}`,
    `${number(requests)}/s fail`,
  ],
  place: (zone, host) => placeText(['zone', zone], ['host', host]),
  cut: (oneWay) => (oneWay ? 'one way' : ''),
});
