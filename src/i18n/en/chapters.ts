// The story in English: what each chapter says, what is still to come, and what will not.
import type { By, ChapterTexts, Did } from '../chapters';
import { clock } from '../format';
import { tenths } from '../stage';
import { readable } from '../wire';
import { count, length, list, number } from './format';
import { isClientName } from '../../engine/names';

const are = (names: readonly string[]): string => (names.length === 1 ? 'is' : 'are');
const s = (names: readonly string[]): string => (names.length === 1 ? 's' : '');

const done: Readonly<Record<Did, string>> = {
  killed: 'killed',
  unplugged: 'cut the power to',
  frozen: 'froze',
  thawed: 'thawed',
  restarted: 'brought back',
  emptied: 'brought back',
};
const undergone: Readonly<Record<Did, string>> = {
  killed: 'killed',
  unplugged: 'without power',
  frozen: 'frozen',
  thawed: 'thawed',
  restarted: 'back',
  emptied: 'back',
};
const meaning: Partial<Record<Did, string>> = {
  frozen: 'Its connections stay open, but it does not answer.',
  thawed: 'It reads all messages that have piled up.',
  emptied: 'Its disk is empty, so its data is gone.',
  unplugged: 'The others do not see its connections close. Data that was not on disk is gone.',
};

/** "You killed n1", "Chaos killed n1", "n1 is killed". */
function actionTitle(did: Did, who: readonly string[], by: By): string {
  if (by === 'world') return `${list(who)} ${are(who)} ${undergone[did]}`;
  return `${by === 'you' ? 'You' : 'Chaos'} ${done[did]} ${list(who)}`;
}

const losses = {
  unreplicated: 'The master had said OK, but no replica had them yet.',
  minority: 'They were written on the smaller side of the split.',
  slotGone: 'Their slot went to another master without its keys.',
  unsynced: 'They were not on disk yet.',
  emptyMaster: 'The master came back empty, and its replica copied that.',
  memoryOnly: 'They were only in the memory of a process that ended.',
  copiedOver: 'The last server with them became a copy of one without them.',
  diskGone: 'Their last copy was removed from a disk.',
  reset: 'The last server that had them was reset.',
} as const;

const others = (names: readonly string[]): string =>
  names.length > 3 ? `the other ${names.length}` : list(names);

export const chapters: ChapterTexts = {
  summaries: {
    action: {
      title: ({ did, who, by }) => actionTitle(did, who, by),
      line: ({ did }) => meaning[did] ?? '',
    },
    loaded: {
      title: ({ node, keys }) => `${node} has ${count(keys, 'key', 'keys')} again`,
      line: ({ from }) =>
        from === 'rdb' ? 'It read them from its RDB file.' : 'It read them from its append-only file.',
    },
    ended: {
      title: ({ node, how }) => (how === 'crash' ? `${node} crashed` : `${node} shut down`),
    },
    cut: {
      title: ({ from, to, oneWay }) =>
        oneWay
          ? `${list(from)} cannot reach ${others(to)}`
          : `${list(from)} ${are(from)} cut off from ${others(to)}`,
      line: ({ oneWay }) => (oneWay ? 'Messages the other way still arrive.' : ''),
    },
    healed: { title: ({ by }) => (by === 'you' ? 'You healed the network' : 'The network is whole again') },
    did: { title: () => '' },
    suspected: {
      title: ({ node, by }) =>
        by.length === 0
          ? `${node} is suspected`
          : `${by.length > 4 ? `${number(by.length)} masters` : list(by)} suspect${s(by)} ${node}`,
      line: ({ by, silence }) =>
        by.length === 0
          ? 'Only replicas suspect it so far, and they do not count.'
          : `${by.length === 1 ? 'It has' : 'They have'} heard nothing for ${Math.floor(silence / 1_000_000) > 0 ? count(Math.floor(silence / 1_000_000), 'second', 'seconds') : length(silence)}.`,
    },
    heardAgain: { title: ({ node }) => `The others hear ${node} again` },
    failed: {
      title: ({ node }) => `The masters agree: ${node} has failed`,
      line: ({ have, masters }) =>
        `${number(have)} of ${count(masters, 'master', 'masters')} say so. Replicas do not count.`,
    },
    election: {
      title: ({ node, step }) =>
        step === 'waits'
          ? `${node} is about to ask for votes`
          : step === 'expired'
            ? `${node} did not get enough votes`
            : `${node} asks for votes`,
      line: ({ step, delay, yes, need }) =>
        step === 'waits'
          ? `It waits ${length(delay)}, so that all masters know of the failure.`
          : step === 'asks'
            ? ''
            : step === 'won'
              ? `It got the ${count(need, 'vote', 'votes')} that it needs.`
              : `It got ${number(yes.length)} of the ${count(need, 'vote', 'votes')} that it needs.`,
    },
    standsNot: {
      title: ({ node }) => `${node} may not take over`,
      line: ({ why }) =>
        why === 'dataTooOld'
          ? 'Its data is too old.'
          : why === 'noSlots'
            ? 'Its master had no slots.'
            : 'cluster-replica-no-failover forbids it.',
    },
    promoted: { title: ({ node }) => `${node} becomes master` },
    followed: {
      title: () => 'Clients follow',
      line: ({ by, to }) =>
        by === null ? `They ask ${to} from now on.` : `${by} redirected a client to ${to}.`,
    },
    replaced: {
      title: ({ node }) => `${node} learns that it was replaced`,
      line: ({ master }) =>
        master === null ? '' : `It becomes a replica of ${master} and drops the writes that only it had.`,
    },
    minority: {
      title: ({ nodes }) =>
        `${nodes.length > 4 ? `${number(nodes.length)} nodes` : list(nodes)} cannot reach a majority`,
      line: ({ refuses }) => (refuses ? 'A node without a majority refuses all reads and writes.' : ''),
    },
    uncovered: {
      title: () => 'The cluster refuses all reads and writes',
      line: () => 'Some slots have no working master.',
    },
    ordered: {
      title: ({ node, master }) => `${node} is told to take over from ${master}`,
      line: ({ how, timedOut }) =>
        timedOut
          ? 'It did not catch up in time, so everything stays as it was.'
          : how === 'FAILOVER'
            ? 'The master takes no writes until its replica has everything.'
            : how === 'FORCE'
              ? 'It does not wait for the master.'
              : 'It does not ask for votes.',
    },
    missed: {
      title: ({ node, by }) => `${list(by)} get${by.length === 1 ? 's' : ''} no answer from ${node}`,
      line: ({ by }) =>
        by.length === 1 ? 'One sentinel alone cannot decide.' : 'Each has had no answer for too long.',
    },
    down: {
      title: ({ node, have }) =>
        have === 1 ? `${node} counts as down` : `The sentinels agree: ${node} is down`,
      line: ({ have, quorum }) =>
        `${have === 1 ? 'One sentinel says' : `${number(have)} say`} so, and the quorum is ${number(quorum)}.`,
    },
    lead: {
      title: ({ node, step }) =>
        step === 'expired' ? `${node} may not lead the failover` : `${node} asks to lead the failover`,
      line: ({ step, yes }) =>
        step === 'won'
          ? `${count(yes.length, 'sentinel', 'sentinels')} voted for it.`
          : step === 'expired'
            ? 'Too few sentinels voted for it.'
            : '',
    },
    chosen: {
      title: ({ by, node, done: isDone }) =>
        isDone ? `${by} makes ${node} the master` : `${by} chooses ${node}`,
      line: ({ done: isDone }) => (isDone ? '' : 'The replica with the most data comes first.'),
    },
    noneChosen: {
      title: () => 'No replica can take over',
      line: ({ by }) => `${by} found no suitable replica.`,
    },
    told: {
      title: ({ to }) => `The sentinels name ${to} as the master`,
      line: ({ to }) => `Clients that ask a sentinel are sent to ${to}.`,
    },
    tilt: {
      title: ({ node }) => `${node} does not trust its clock`,
      line: () => 'For 30 s it only watches (TILT).',
    },
    master: { title: ({ node }) => `${node} becomes master` },
    follows: {
      title: ({ node, master }) => `${node} follows ${master}`,
      line: ({ from, master }) =>
        from === null ? '' : `${from} had another replica; ${master} had none left.`,
    },
    copied: {
      title: ({ node, master, done: isDone }) =>
        isDone ? `${node} has copied everything from ${master}` : `${node} copies everything from ${master}`,
      line: ({ bytes }) => `${number(bytes)} bytes.`,
    },
    lost: {
      title: () => 'Acknowledged writes are lost',
      line: ({ why }) => losses[why],
    },
    moved: {
      title: ({ from, to, done: isDone }) =>
        from.length === 0
          ? `${list(to)} get${s(to)} slots`
          : `Slots ${isDone ? 'have moved' : 'move'} from ${list(from)} to ${list(to)}`,
      line: ({ done: isDone }) =>
        isDone ? '' : 'If a key has moved already, its client is redirected (ASK).',
    },
    joined: {
      title: ({ node, done: isDone }) => (isDone ? `${node} joins the cluster` : `${node} is started`),
      line: ({ done: isDone }) =>
        isDone ? 'It owns no slots yet.' : 'It is empty, and no other node knows it.',
    },
    forgotten: { title: ({ node }) => `The others forget ${node}` },
    reset: {
      title: ({ node, how }) =>
        how === 'hard' ? `${node} starts over as a new node` : `${node} has left the cluster`,
      line: ({ how }) =>
        how === 'hard'
          ? 'It has a new ID and knows no other node. The others still look for the old ID.'
          : 'It knows no other node.',
    },
    asked: {
      title: ({ who, command }) =>
        isClientName(who) ? `A client sends ${command}` : `You send ${command} to ${who}`,
      line: ({ slot, reply }) =>
        [slot === null ? '' : `The key belongs to slot ${slot}.`, reply === null ? '' : `Answer: ${reply}`]
          .filter((part) => part !== '')
          .join(' '),
    },
    redirected: {
      title: ({ by, to, how }) =>
        how === 'ASK' ? `${by} answers: ask ${to} this once` : `${by} answers: moved to ${to}`,
      line: ({ to, how, slot }) =>
        how === 'ASK'
          ? `Slot ${slot} is moving, and this key has moved already.`
          : `${to} owns slot ${slot}. The client remembers this and asks ${to} directly next time.`,
    },
    answered: {
      title: ({ from, isError }) => (isError ? `${from} refuses` : `${from} answers`),
      line: ({ text }) => text,
    },
    stale: {
      title: () => 'A client reads old data',
      line: ({ from, key, behind }) =>
        `${from} has not received the last write to ${readable(key)} yet. The client made it ${length(behind)} ago.`,
    },
    refused: { title: ({ from }) => `${from} refuses a request`, line: ({ error }) => readable(error) },
    fault: { title: () => 'A fault in Hashslot', line: ({ rule }) => `The rule ${rule} does not hold.` },
  },
  ahead: {
    killMaster: 'You kill a master',
    killReplica: 'You kill a replica',
    suspect: 'The others suspect it',
    agree: 'They agree',
    elect: 'They elect its replica',
    takeOver: 'The replica becomes master',
    clientsFollow: 'Clients follow',
    sentinelsMiss: 'Each sentinel notices',
    sentinelsAgree: 'They agree',
    sentinelLeads: 'One of them leads the failover',
    sentinelPromotes: 'It promotes the best replica',
    clientsTold: 'Clients are told',
    promoteByHand: 'You promote a replica',
    restart: 'You bring it back',
  },
  never: {
    noMajority: ({ have, need }) => ({
      title: 'No majority: no replica can be elected',
      line: `${have === 0 ? 'No master' : `Only ${count(have, 'master', 'masters')}`} can still vote; ${number(need)} must agree.`,
    }),
    noReplica: ({ node }) => ({
      title: 'No replica can take over',
      line: `Only ${node} itself can bring its data back.`,
    }),
    dataTooOld: ({ node }) => ({
      title: 'No replica may take over',
      line: `The replicas of ${node} were cut off from it for too long.`,
    }),
    forbidden: ({ node }) => ({
      title: 'No replica may take over',
      line: `cluster-replica-no-failover keeps the replicas of ${node} from asking for votes.`,
    }),
    tooFewSentinels: ({ have, need }) => ({
      title: 'Too few sentinels: none of them can lead',
      line: `${count(have, 'sentinel runs', 'sentinels run')}; ${number(need)} must agree.`,
    }),
  },
  start: {
    cluster: {
      title: 'A cluster at work',
      line: 'Each server knows only what it has heard. Kill a master: the others have to notice, agree and vote.',
    },
    sentinel: {
      title: 'A master under watch',
      line: 'The sentinels ask every server whether it is there. Kill the master: they have to agree before they replace it.',
    },
    replication: {
      title: 'A master and its replicas',
      line: 'The master answers a write first and sends it to its replicas afterwards. If it dies, you have to promote one.',
    },
    standalone: {
      title: 'One server, all keys',
      line: 'Kill it and bring it back: only the data on its disk returns.',
    },
  },
  openings: {
    'alone-rdb': {
      title: 'A server that saves now and then',
      line: 'It writes an RDB file every few seconds. Kill it: all writes after the last file are lost.',
    },
    'alone-aof': {
      title: 'A server that logs every write',
      line: 'The log goes to disk once a second. Kill the server and bring it back: almost nothing is missing.',
    },
    'stale-reads': {
      title: 'A replica that is two seconds late',
      line: 'Clients read there, too, and some get values that are out of date.',
    },
    chain: {
      title: 'A chain of replicas',
      line: 'n4 copies n3, which copies n2. Kill n2: n3 and n4 get no new writes.',
    },
    'min-replicas': {
      title: 'No write without a replica',
      line: 'n1 refuses writes while no replica keeps up. Kill its replica and watch the clients.',
    },
    'split-brain': {
      title: 'The network is about to be cut',
      line: 'One client stays on the side of the old master. Both sides take writes then, and one side loses them.',
    },
    'split-brain-limited': {
      title: 'The network is about to be cut',
      line: 'The old master soon refuses writes, because no replica confirms them. So few are lost.',
    },
    'six-masters-two-replicas': {
      title: 'Two replicas for each master',
      line: 'Kill a master: the replica that has more of its data asks for votes first.',
    },
    smallest: {
      title: 'Three masters without replicas',
      line: 'Kill one: the others agree that it has failed, but there is no replica to take over.',
    },
    'lagging-replica': {
      title: 'Replicas that are behind',
      line: 'n1 answers OK before they have the write. Kill n1: some acknowledged writes are lost.',
    },
    partition: {
      title: 'The network is about to be cut',
      line: 'Clients still reach both sides. The smaller side takes writes for a while, and these will be lost.',
    },
    zones: {
      title: 'A master in each of three zones',
      line: 'Kill a whole zone: the masters of the two others are a majority and replace it.',
    },
    'sentinel-zones': {
      title: 'A sentinel in each of three zones',
      line: 'Kill a whole zone: the sentinels of the two others are a majority and replace the master.',
    },
  },
  at: (us) => (us < 60_000_000 ? `${tenths(us)} s` : clock(us).replace(/^0|\.\d+$/g, '')),
  replay: 'Replay',
  saidYes: (node) => `${node} says yes`,
  notAnswered: (node) => `${node} has not answered yet`,
  votes: (have, need) => `${number(have)} of ${count(need, 'vote', 'votes')} so far`,
};
