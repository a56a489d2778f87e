// What is going on in a cluster, in English: a short sentence, and a quieter line below it.
import type { SituationTexts } from '../catalogue';
import { rangeText } from '../format';
import type { Refused, SituationOf } from '../situation';
import { number } from './format';
import { outage } from './outages';
import {
  atRisk,
  capital,
  costOf,
  does,
  few,
  isAway,
  lineIsCut,
  lossOf,
  names,
  replicaIsAway,
  some,
  waiting,
} from './said';

const STEADY = 'Every slot was served all the time.';

const masters = (n: number): string => some(n, 'master', 'masters');

/** "Until then the cluster refuses all reads and writes." */
function refusal(until: string, refused: Refused, gone: readonly string[]): string {
  if (refused === 'none') return '';
  return refused === 'all'
    ? `${until} the cluster refuses all reads and writes.`
    : `${until} the keys of ${names(gone, 'masters')} cannot be read or written.`;
}

function sharing({ masters: owners, replicas, each }: SituationOf<'quiet'>): string {
  if (replicas === 0)
    return 'There are no replicas. If a master fails, its keys cannot be used until it is back.';
  const asking = 'Clients ask the master that owns the key.';
  if (each === 1) return `${owners === 1 ? 'It' : 'Each'} has a replica that follows it. ${asking}`;
  if (each !== null)
    return `${owners === 1 ? 'It' : 'Each'} has ${few(each)} replicas that follow it. ${asking}`;
  return `${capital(some(replicas, 'replica follows', 'replicas follow'))} them. ${asking}`;
}

function missing({ nodes, timeout, atRisk: open }: SituationOf<'unnoticed'>): string {
  if (open > 0) return `The other nodes have not noticed yet. ${atRisk(open)}`;
  const wait = timeout === null ? 'the node timeout' : waiting(timeout);
  const them = nodes.length === 1 ? 'it' : 'them';
  return `The other nodes have not noticed yet. After ${wait} without an answer they suspect ${them}.`;
}

function suspicion({ have, need, reached, atRisk: open }: SituationOf<'suspected'>): string {
  if (reached && open > 0) return `Clients still reach it. ${atRisk(open)}`;
  if (have === 0)
    return `No master suspects it yet. ${capital(masters(need))} must agree that it has failed.`;
  const so = `${capital(some(have, 'master suspects', 'masters suspect'))} it.`;
  return have < need
    ? `${so} When ${few(need)} agree, it counts as failed.`
    : `${so} Once they have told each other, it counts as failed.`;
}

function voting({ nodes, masters: gone, need, yes, refused }: SituationOf<'asksVotes'>): string {
  const rule = `${capital(masters(need))} must say yes`;
  if (nodes.length > 1) return `${rule} to each of them. ${refusal('Until then', refused, gone)}`;
  if (yes.length === 0) return `${rule}. ${refusal('Until then', refused, gone)}`;
  return yes.length === 1 ? `${rule}. ${yes[0]} just did.` : `${rule}. ${capital(few(yes.length))} have.`;
}

const returns = {
  claims: 'It still thinks it is a master. The others are about to correct it.',
  doubted: 'The other nodes have not accepted it again yet.',
  waits: 'It waits a moment for news from the others before it serves its keys.',
} as const;

export const situations: SituationTexts = {
  quiet: (world) => ({
    headline:
      world.masters === 1 ? 'One master has all keys' : `${capital(masters(world.masters))} share all keys`,
    line: sharing(world),
  }),
  unformed: ({ nodes }) => ({
    headline: `${capital(some(nodes, 'server', 'servers'))}, and no cluster yet`,
    line: 'They do not know each other. redis-cli --cluster create joins them and shares out the slots.',
  }),
  unowned: ({ count, range, refused }) => ({
    headline:
      range && count === 1
        ? `Slot ${range[0]} has no master`
        : `${range ? `Slots ${rangeText(range)}` : `${number(count)} slots`} have no master`,
    line:
      refused === 'all'
        ? 'Until every slot has one, the cluster refuses all reads and writes.'
        : 'Keys that belong there cannot be read or written.',
  }),
  lagging: ({ replicas, masters: ahead }) => ({
    headline: `${does(replicas, 'falls', 'fall', 'replicas')} behind ${names(ahead, 'masters')}`,
    line: `If ${ahead.length === 1 ? ahead[0] : 'a master'} fails now, its latest writes may be lost.`,
  }),

  unfed: ({ node, master }) => ({
    headline: `${node} hears nothing from ${master}`,
    line: `Clients notice nothing: ${master} still answers them.`,
  }),
  cutLine: lineIsCut,
  outage,

  unnoticed: (gone) => ({ headline: isAway(gone.nodes, gone.away), line: missing(gone) }),
  suspected: (suspect) => ({
    headline: `${suspect.node} does not answer${suspect.reached ? ' the other nodes' : ''}`,
    line: suspicion(suspect),
  }),
  failed: ({ nodes, candidate }) => ({
    headline: `The masters agree: ${does(nodes, 'has', 'have')} failed`,
    line: candidate
      ? `Its replica ${candidate} is about to ask for votes.`
      : `${nodes.length === 1 ? 'Its' : 'Their'} replicas are about to ask for votes.`,
  }),
  asksVotes: (election) => ({
    headline: `${does(election.nodes, 'asks', 'ask', 'replicas')} for votes`,
    line: voting(election).trim(),
  }),
  noQuorum: ({ nodes, have, need, refused }) => ({
    headline: `${names(nodes, 'masters')} cannot be replaced`,
    line: [
      `That takes the votes of ${masters(need)}, and ${have === 0 ? 'none' : `only ${few(have)}`} can vote.`,
      refused === 'all' ? 'The cluster refuses all reads and writes.' : '',
    ]
      .join(' ')
      .trim(),
  }),
  noReplica: ({ nodes, refused }) => ({
    headline: `No replica can replace ${names(nodes, 'masters')}`,
    line:
      refusal(`Until ${nodes.length === 1 ? 'it returns' : 'they return'},`, refused, nodes) ||
      'If it fails, its keys cannot be used until it is back.',
  }),
  dataTooOld: ({ node, replica, never }) => ({
    headline: `${replica ?? 'The replica'} may not replace ${node}`,
    line: never
      ? `It has not reached ${node} since it started, so its data may be old.`
      : `It was without ${node} for too long: its data is too old.`,
  }),
  forbidden: ({ node, replica }) => ({
    headline: `${replica ?? 'The replica'} may not replace ${node}`,
    line: 'Its setting cluster-replica-no-failover keeps it from asking for votes.',
  }),
  retry: ({ replica, have, need }) => ({
    headline: `${replica ?? 'The replica'} did not get enough votes`,
    line: `It got ${few(have)} of ${few(need)} in time. It will ask again.`,
  }),

  promoted: ({ nodes, open, ...cost }) => ({
    headline: does(nodes, 'is the new master', 'are new masters', 'replicas'),
    line: open ? 'The other masters serve again as soon as they hear of it.' : costOf(cost, STEADY),
  }),
  returning: ({ node, how }) => ({ headline: `${node} is back`, line: returns[how] }),
  rejoined: ({ node, master, ...cost }) => ({
    headline: `${node} is a replica of ${master} now`,
    line: `${master} had replaced it. ${cost.lost || cost.atRisk > 0 ? lossOf(cost) : `It copies what ${master} has.`}`,
  }),
  recovered: (cost) => ({
    headline: cost.unserved > 0 ? 'All keys are served again' : 'All keys are served',
    line: costOf(cost, STEADY),
  }),

  manualFailover: ({ node, master, how }) => ({
    headline: `${node} takes over from ${master}`,
    line:
      how === 'FAILOVER'
        ? `${master} takes no writes until ${node} has caught up.`
        : `It was told to, and does not wait for ${master}.`,
  }),
  handedOver: ({ node, master, ...cost }) => ({
    headline: `${node} is the new master`,
    line: `It was told to take over from ${master}. ${lossOf(cost)}`.trim(),
  }),
  moving: ({ from, to }) => ({
    headline: from && to ? `Slots move from ${from} to ${to}` : 'Slots move between masters',
    line: 'Every key can still be used. If a key has moved already, its client is redirected (ASK).',
  }),
  reset: ({ node, how, heirs: [heir] }) => ({
    headline: how === 'hard' ? `${node} starts over as a new node` : `${node} has forgotten the cluster`,
    line: [
      how === 'hard'
        ? 'It has a new ID and no slots.'
        : 'It has no slots, but the others still think it does.',
      heir ? `${heir} takes over only when told: CLUSTER FAILOVER FORCE.` : 'No replica can take over.',
    ].join(' '),
  }),
  newcomer: ({ node, known }) => ({
    headline: known ? `${node} has joined the cluster` : `${node} is not part of the cluster`,
    line: known
      ? 'It has no slots yet, so it serves no keys.'
      : 'It is empty and knows no other node. CLUSTER MEET adds it.',
  }),
  follows: ({ node, master, left }) => ({
    headline: `${node} is a replica of ${master} now`,
    line: left
      ? `${master} had no replica left, and ${left} can spare one.`
      : `It was told to, and copies what ${master} has.`,
  }),
  redirected: ({ by, to, how, learns }) =>
    how === 'ASK'
      ? {
          headline: `Key on the move: ${by} sends the client to ${to}`,
          line: `Its slot is moving to ${to}. The client asks there for this request only.`,
        }
      : {
          headline: `Wrong server: ${by} sends the client to ${to}`,
          line: learns
            ? `The client remembers this and asks ${to} directly next time.`
            : `${to} has the key. A cluster client would ask there and remember it.`,
        },

  stale: ({ node }) => ({
    headline: `A client read an old value from ${node}`,
    line: `${node} has not received the latest write yet.`,
  }),
  copying: ({ node, master }) => ({
    headline: `${node} copies all data from ${master}`,
    line: 'When it is done, it follows write by write.',
  }),
  replicaAway: ({ nodes, away, masters: left, alone }) => ({
    headline: left.length === 0 ? isAway(nodes, away) : replicaIsAway(nodes, away),
    line:
      left.length === 0
        ? `${nodes.length === 1 ? 'It' : 'They'} served no slots, so every key can still be used.`
        : `Every key can still be used. ${does(left, 'goes', 'go', 'masters')} on ${alone ? 'without a replica' : 'with fewer replicas'}.`,
  }),
  refusing: ({ nodes }) => ({
    headline: `${does(nodes, 'refuses', 'refuse', 'masters')} writes`,
    line: 'Too few replicas keep up (min-replicas-to-write).',
  }),
  clusterDown: ({ why, nodes, everywhere }) => ({
    headline: everywhere
      ? 'The cluster refuses all reads and writes'
      : `${does(nodes, 'refuses', 'refuse', 'masters')} all reads and writes`,
    line:
      why === 'uncovered'
        ? `${everywhere ? 'There is' : nodes.length === 1 ? 'It knows' : 'They know'} no working master for some slots.`
        : 'A master stops when it cannot reach a majority of the masters.',
  }),
};
