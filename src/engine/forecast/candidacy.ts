// How far one replica will get with replacing its master, if nothing changes. Source: SPEC E1 to E7, F6.
// Boundary: reads only; outlook.ts chooses among the replicas.
import type { SeenNode } from '../checkers/world.ts';
import { CLOCK_BASE_MS, myMaster, quorum } from '../cluster/cluster.ts';
import { deadlines } from '../cluster/election.ts';
import { reconnectLimit } from '../cluster/links.ts';
import { NOBODY, assign, eachPiece, slotsOf } from '../cluster/slots.ts';
import { FAIL, hasFlag, isVoter, knows } from '../cluster/table.ts';
import { votePause } from '../cluster/voting.ts';
import { replicaLink } from '../server/index.ts';
import { traitsOf } from '../versions/index.ts';
import { nodeTimeoutUs } from './bus.ts';
import { ELECTION_DELAY } from './detection.ts';
import type { Cluster, Detection } from './detection.ts';
import { standingOf } from './standing.ts';
import type { Outlook, ServerView } from '../survey/view.ts';

/** From a node's clock (ms) to virtual time (µs). */
export const toInstant = (clockMs: number): number => (clockMs - CLOCK_BASE_MS) * 1000;

export interface Failure extends Cluster, Detection {
  readonly owner: SeenNode;
  readonly view: ServerView;
}

export type CandidacyVerdict = Pick<Outlook, 'state'> &
  Partial<Pick<Outlook, 'replica' | 'due' | 'have' | 'need' | 'isUnaware'>>;

export function candidacyOf(failure: Failure, replica: SeenNode): CandidacyVerdict {
  const verdict = lackOfVotes(failure, replica) ?? refusal(failure, replica) ?? progress(failure, replica);
  return { replica: replica.name, ...verdict };
}

const isAsking = ({ run }: Failure, { cluster: { election }, node }: SeenNode): boolean =>
  election.asked && !election.expired && run.now <= toInstant(election.startsAt + deadlines(node).timeout);

/**
 * E6. Whether the voter has one of the replica's slots under a later epoch, because the replica has missed a
 * move or its master's new epoch.
 */
function claimsTooMuch({ cluster }: SeenNode, { cluster: voter }: SeenNode): boolean {
  const master = myMaster(cluster);
  const epoch = cluster.table.configEpoch[master] ?? 0;
  if ((voter.table.configEpoch[master] ?? 0) > epoch) return true;
  if (cluster.ownership === voter.ownership) return false;
  let isStale = false;
  eachPiece(voter.ownership, slotsOf(cluster.ownership, master), (_first, _last, owner) => {
    isStale ||= owner !== NOBODY && (voter.table.configEpoch[owner] ?? 0) > epoch;
  });
  return isStale;
}

/**
 * E7. Returns how many votes the replica will need by its own table. That table gains the masters that it is
 * about to hear of, and may keep those that they replaced.
 */
function quorumToCome({ bus, voters }: Failure, replica: SeenNode): number {
  const { table, ownership } = replica.cluster;
  const news = voters.filter((voter) => !isVoter(table, voter.cluster.id) && bus(replica, voter) === null);
  if (news.length === 0) return quorum(replica.cluster);
  const { owners } = news.reduce(
    (before, { cluster }) => assign(before, slotsOf(cluster.ownership, cluster.id), cluster.id),
    ownership,
  );
  return Math.floor(new Set(owners.filter((id) => id !== NOBODY)).size / 2) + 1;
}

function lackOfVotes(failure: Failure, replica: SeenNode): CandidacyVerdict | null {
  const { bus, voters, owner, need } = failure;
  const { election, attempt } = replica.cluster;
  const barriers = voters
    .filter((voter) => voter !== owner)
    .map(
      (voter) => bus(replica, voter) ?? (knows(voter.cluster.table, replica.cluster.id) ? null : 'unknown'),
    );
  const count = (barrier: (typeof barriers)[number]): number =>
    barriers.filter((one) => one === barrier).length;
  const have = count(null);
  if (attempt !== null || quorum(replica.cluster) !== need) return { state: 'uncertain' };
  if (have >= need) {
    const mayLose =
      have < quorumToCome(failure, replica) || voters.some((voter) => claimsTooMuch(replica, voter));
    return mayLose ? { state: 'uncertain' } : null;
  }
  // A master that has not heard of its own replacement still votes.
  const believed = failure.masters.filter(
    ({ cluster }) => isVoter(cluster.table, cluster.id) && isVoter(replica.cluster.table, cluster.id),
  );
  if (believed.filter((voter) => voter !== owner && bus(replica, voter) === null).length >= need)
    return { state: 'uncertain' };
  // Votes may be on their way, and gossip introduces unknown nodes.
  const hasJustAsked = failure.run.now - toInstant(election.startsAt) < ELECTION_DELAY / 2;
  if ((isAsking(failure, replica) && hasJustAsked) || have + count('slowLink') + count('unknown') >= need)
    return { state: 'uncertain' };
  if (barriers.length < need) return { state: 'noQuorum', have: barriers.length };
  const state = have + count('newAddress') >= need ? 'newAddresses' : 'replicaCutOff';
  return { state, have: have + count('slowLink') + count('unknown') };
}

function refusal({ run, owner, bus }: Failure, replica: SeenNode): CandidacyVerdict | null {
  const { server, node, cluster } = replica;
  const { isAllowed, isFresh, age: have, limit: need } = standingOf(node, run.now);
  if (!isAllowed) return { state: 'forbidden', have: 0, need: 1 };
  if (myMaster(cluster) !== owner.cluster.id) return { state: 'uncertain' };
  if (isFresh) return null;
  if ((bus(replica, owner) ?? 'slowLink') === 'slowLink') return { state: 'uncertain' };
  // E2. When a silent link times out, the age counts from then.
  const { lastInteraction } = replicaLink(server);
  const due =
    lastInteraction === null ? null : lastInteraction + server.parameters['repl-timeout'] * 1_000_000;
  return { state: 'dataTooOld', have, need, due };
}

/** F6. Whether the node will hold the master FAIL at that time. */
function holdsFailAt(failure: Failure, node: SeenNode, at: number): boolean {
  const { owner, misses, willFail, view, need } = failure;
  const { table } = node.cluster;
  const { id } = owner.cluster;
  if (hasFlag(table, id, FAIL))
    return misses(node) || at < toInstant(table.failedAt.get(id) ?? 0) + 2 * nodeTimeoutUs(node);
  // F4. FAIL is announced only once. A node that has missed it must collect the reports itself.
  if (view.failed && failure.reachOf(node) < need) return false;
  return (
    willFail &&
    knows(table, id) &&
    (misses(node) || (!view.failed && 2 * nodeTimeoutUs(node) > ELECTION_DELAY))
  );
}

/** G2, F4. The longest time until a node has suspected a peer and told the others, µs. */
const detectionTime = (seen: SeenNode): number =>
  2 * nodeTimeoutUs(seen) + (reconnectLimit(seen.node)?.pause ?? 0) * 1000;

/** E14. Whether another shard's election may end the replica's wait for its next attempt. */
const mayStartAnew = ({ running, owner }: Failure, replica: SeenNode): boolean =>
  traitsOf(replica.server).resetsElection &&
  running.some(({ cluster }) => {
    const master = myMaster(cluster);
    return master !== owner.cluster.id && (cluster.attempt !== null || hasFlag(cluster.table, master, FAIL));
  });

/**
 * F4. Returns the latest instant by which the master is marked FAIL, µs. The slowest voter may be needed for
 * the majority.
 */
const failedBy = ({ run, view, voters }: Failure, replica: SeenNode): number =>
  run.now + (view.failed ? 0 : Math.max(...[replica, ...voters].map(detectionTime)));

function progress(failure: Failure, replica: SeenNode): CandidacyVerdict {
  const { run, view, voters, bus, need, owner } = failure;
  const { election } = replica.cluster;
  const have = election.votes.length;
  const isFailed = hasFlag(replica.cluster.table, owner.cluster.id, FAIL);
  if (isFailed && isAsking(failure, replica)) return { state: 'waitingVotes', have };
  const retryAt = election.startsAt > 0 ? toInstant(election.startsAt + deadlines(replica.node).retry) : -1;
  const isRecent = run.now <= retryAt;
  const due = isRecent && !election.asked && !election.expired ? toInstant(election.startsAt) : null;
  const failsAt = failedBy(failure, replica);
  const asksAt = isFailed && due !== null ? due + 200_000 : Math.max(failsAt, retryAt) + ELECTION_DELAY;
  const isFed = replicaLink(replica.server).up && !failure.misses(replica);
  const isSure =
    (isFed || standingOf(replica.node, asksAt).isFresh) &&
    holdsFailAt(failure, replica, asksAt) &&
    voters.filter(
      (voter) => voter !== owner && holdsFailAt(failure, voter, asksAt) && bus(replica, voter) === null,
    ).length >= need;
  if (!isSure) return { state: 'uncertain' };
  if (!view.failed) return { state: view.state === 'suspected' ? 'suspected' : 'unnoticed' };
  if (isRecent && due === null && mayStartAnew(failure, replica)) return { state: 'uncertain' };
  return isRecent && due === null
    ? { state: 'retry', have, due: retryAt }
    : { state: 'waitingElection', due, ...(!isFailed && isOldNews(failure) && { isUnaware: true }) };
}

/** F4. Whether the master's FAIL is old enough for its message to have arrived over any sound link. */
const isOldNews = ({ run, running, owner }: Failure): boolean =>
  running.some(({ cluster: { table } }) => {
    const since = hasFlag(table, owner.cluster.id, FAIL) ? table.failedAt.get(owner.cluster.id) : undefined;
    return since !== undefined && run.now - toInstant(since) >= 100_000;
  });

/**
 * E2, E6. Whether the replica may lose the election, and then have data too old for another. A rival can take
 * the votes, and so can an earlier election.
 */
export function mayRunOut(failure: Failure, { replica: name }: CandidacyVerdict): boolean {
  const { run, running, voters, owner } = failure;
  const replica = running.find((node) => node.name === name);
  if (!replica) return false;
  const { id } = owner.cluster;
  const startsAt = toInstant(replica.cluster.election.startsAt);
  const hasAsked = isAsking(failure, replica);
  const asksAt = hasAsked ? startsAt : failedBy(failure, replica);
  const retryAt = asksAt + deadlines(replica.node).retry * 1000 + 2 * ELECTION_DELAY;
  if (standingOf(replica.node, retryAt).isFresh) return false;
  if (running.some((node) => node !== replica && myMaster(node.cluster) === id)) return true;
  if (hasAsked) return run.now - startsAt >= ELECTION_DELAY / 2;
  return voters.some((voter) => {
    const votedAt = voter.cluster.votedAt.get(id);
    return votedAt !== undefined && toInstant(votedAt + votePause(voter.node)) > asksAt;
  });
}
