// What is going on in a world without slots, in English: a short sentence, and a quieter line below it.
import type { SlotlessSituationTexts, Keeps } from '../../slotless';
import { count } from '../format';
import {
  atRisk,
  capital,
  costOf,
  does,
  few,
  isAway,
  lineIsCut,
  lossOf,
  repeatedCopy,
  names,
  replicaIsAway,
  some,
  waiting,
} from '../said';

const keeping: Readonly<Record<Keeps, string>> = {
  nothing: 'It keeps nothing on disk: a crash loses everything.',
  rdb: 'A crash loses all writes after the last RDB file.',
  aof: 'Its append-only file survives a crash; a power cut can take the last second.',
  aofAlways: 'Its append-only file keeps every write.',
};

const STEADY = 'There was a master all the time.';

const came = { rdb: 'its RDB file', aof: 'its append-only file' } as const;

/** By Redis's name of the step. */
const steps = (state: string, replica: string): string => {
  switch (state) {
    case 'select_slave':
      return 'It chooses the best replica.';
    case 'send_slaveof_noone':
    case 'wait_promotion':
      return `It makes ${replica} the master.`;
    case 'reconf_slaves':
      return `${replica} is the master. The other replicas are told to follow it.`;
    default:
      return `${replica} is the master. The other sentinels are told.`;
  }
};

export const situations: SlotlessSituationTexts = {
  alone: ({ node, keeps }) => ({
    headline: `${node} has all keys`,
    line: keeps ? keeping[keeps] : 'While it is away, clients have to wait.',
  }),
  copied: ({ node, replicas, chained }) =>
    replicas === 0
      ? { headline: `${node} has no replica`, line: 'While it is away, clients have to wait.' }
      : {
          headline: `One master, ${some(replicas, 'replica', 'replicas')}`,
          line:
            chained > 0
              ? `${capital(some(chained, 'replica copies', 'replicas copy'))} another replica instead of ${node}.`
              : `${capital(few(replicas + 1))} copies take ${replicas === 1 ? 'twice' : `${few(replicas + 1)} times`} the memory. If ${node} dies, you have to promote a replica.`,
        },
  watched: ({ node, sentinels, need }) => ({
    headline: `${capital(some(sentinels, 'sentinel watches', 'sentinels watch'))} the master`,
    line:
      sentinels === 1
        ? `If ${node} dies, it makes a replica the master.`
        : `If ${node} dies, ${few(need)} of them must agree. Then a replica takes over.`,
  }),
  silent: ({ node, away, hope, timeout, atRisk: open }) => ({
    headline: isAway([node], away),
    line:
      open > 0
        ? `It still takes writes. ${atRisk(open)}`
        : {
            restart: 'No other server has its keys: clients wait until it is back.',
            hand: 'No replica takes over by itself: REPLICAOF NO ONE makes one the master.',
            sentinels: `The sentinels have not noticed yet. After ${timeout === null ? 'some time' : waiting(timeout)} without an answer they call it down.`,
          }[hope],
  }),
  starting: ({ node }) => ({
    headline: `${node} is back`,
    line: 'Only the data on its disk is left.',
  }),
  returning: ({ node, master }) => ({
    headline: `${node} is back`,
    line: `It still thinks it is the master. The sentinels are about to make it follow ${master}.`,
  }),
  back: ({ node, from, keys, ...cost }) => ({
    headline: from ? `${node} is back with ${count(keys, 'key', 'keys')}` : `${node} is back, and empty`,
    line: `${from ? `They come from ${came[from]}.` : 'Its disk had no data.'} ${lossOf(cost)}`.trim(),
  }),
  stale: ({ nodes, seen }) =>
    seen
      ? {
          headline: `A client read an old value from ${names(nodes)}`,
          line: `${names(nodes)} has not received the latest write yet.`,
        }
      : {
          headline: `${does(nodes, 'is', 'are', 'replicas')} behind the master`,
          line: 'Clients that read there may get old values.',
        },
  copying: ({ node, master }) => ({
    headline: `${node} copies all data from ${master}`,
    line: 'When it is done, it follows write by write.',
  }),
  replicaAway: ({ nodes, away, master, alone, behind }) => ({
    headline: replicaIsAway(nodes, away),
    line:
      behind.length > 0
        ? `${does(behind, 'gets', 'get', 'replicas')} no new writes.`
        : `${master} goes on ${alone ? 'without a replica' : 'with fewer replicas'}.`,
  }),
  refusing: ({ nodes }) => ({
    headline: `${does(nodes, 'refuses', 'refuse')} writes`,
    line: 'Too few replicas keep up (min-replicas-to-write).',
  }),
  twoMasters: ({ nodes, refusing, atRisk: open }) => ({
    headline: `${names(nodes)} are masters at once`,
    line:
      open > 0
        ? `Only one of them keeps its writes in the end. ${atRisk(open)}`
        : refusing.length > 0
          ? `${does(refusing, 'refuses', 'refuse')} writes, because too few replicas keep up.`
          : 'Only one of them keeps its writes in the end.',
  }),
  byHand: ({ node, others, ...cost }) => ({
    headline: `${node} is the new master`,
    line:
      others.length > 0
        ? `${does(others, 'does', 'do', 'replicas')} not follow it yet. REPLICAOF changes that.`
        : costOf(cost, STEADY),
  }),
  sdown: ({ node, have, need }) => ({
    headline: `${node} does not answer the sentinels`,
    line: `${capital(some(have, 'sentinel calls', 'sentinels call'))} it down. ${have < need ? `${capital(few(need))} must agree.` : 'Once they have told each other, it counts as down.'}`,
  }),
  odown: ({ node }) => ({
    headline: `The sentinels agree: ${node} is down`,
    line: 'One of them is about to ask the others for their votes.',
  }),
  tooFew: ({ node, have, need }) => ({
    headline: `${node} cannot be replaced`,
    line: `That takes ${some(need, 'sentinel', 'sentinels')}, and ${have === 0 ? 'none runs' : `only ${some(have, 'runs', 'run')}`}.`,
  }),
  noReplica: ({ node }) => ({
    headline: `No replica can replace ${node}`,
    line: 'Clients wait until it is back.',
  }),
  leader: ({ node, sentinel, have, need }) => ({
    headline: `The sentinels agree: ${node} is down`,
    line: `${sentinel} wants to replace it. It ${have < need ? `needs ${some(need, 'vote', 'votes')} and has ${few(have)}` : 'has the votes that it needs'}.`,
  }),
  leads: ({ sentinel, state, promoted }) => ({
    headline: `${sentinel} leads the failover`,
    line: steps(state, promoted ?? 'the replica'),
  }),
  switched: ({ node, ...cost }) => ({ headline: `${node} is the new master`, line: costOf(cost, STEADY) }),
  sentinelAway: ({ node, away, have, need }) => ({
    headline: `Sentinel ${isAway([node], away)}`,
    line:
      have >= need
        ? `The other ${have === 1 ? 'one is' : `${few(have)} are`} enough to replace a master.`
        : `${capital(have === 0 ? 'none' : few(have))} ${have === 1 ? 'is' : 'are'} left, and a failover takes ${few(need)}.`,
  }),
  tilt: ({ sentinel }) => ({
    headline: `${sentinel} does not trust its clock`,
    line: 'For 30 s it only watches (TILT).',
  }),
  follows: ({ node, master, ...cost }) => ({
    headline: `${node} is a replica of ${master} now`,
    line: cost.lost || cost.atRisk > 0 ? lossOf(cost) : `It copies what ${master} has.`,
  }),
  cutLine: lineIsCut,
  repeatedCopy,
  well: (cost) => ({ headline: 'All servers are back', line: costOf(cost, STEADY) }),
};
