// The story in English: how it opens, what is still to come, and what will not.
import type { ChapterTexts } from '../chapters';
import { count, number } from './format';
import { at, summaries } from './chapterSummaries';

export const chapters: ChapterTexts = {
  summaries,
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
  at,
  replay: 'Replay',
  saidYes: (node) => `${node} says yes`,
  notAnswered: (node) => `No vote from ${node} yet`,
  votes: (have, need) => `${number(have)} of ${count(need, 'vote', 'votes')} so far`,
};
