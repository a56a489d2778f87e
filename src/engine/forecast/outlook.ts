// Whether a replica will take over the slots of a master that the others miss, and if not, which condition is missing.
// Source: SPEC F3, E1, E2, E5, E7. Boundary: reads only; the page has the texts.
import type { SeenNode } from '../checkers/world.ts';
import { iAmMaster, myMaster, myShard } from '../cluster/cluster.ts';
import { ownerOf } from '../cluster/slots.ts';
import { countVoters } from '../cluster/state.ts';
import { isVoter } from '../cluster/table.ts';
import type { RunState } from '../kernel/state.ts';
import { busOf } from './bus.ts';
import type { Barrier } from './bus.ts';
import { candidacyOf, mayRunOut } from './candidacy.ts';
import type { CandidacyVerdict, Failure } from './candidacy.ts';
import { detectionOf } from './detection.ts';
import type { Cluster } from './detection.ts';
import type { Cut, Outlook, ServerView } from '../survey/view.ts';

const passable: ReadonlySet<Barrier | null> = new Set([null, 'slowLink', 'unknown'] as const);

/** What only the observers know. */
interface Observed {
  readonly claims: { readonly slots: ReadonlyMap<number, unknown>; readonly owners: number };
  readonly cuts: readonly Cut[];
  /** The present condition of each process, by its index. */
  readonly episodes: readonly ({ readonly from: number } | null | undefined)[];
}

export function outlook(
  run: RunState,
  nodes: readonly SeenNode[],
  { claims, cuts, episodes }: Observed,
  views: readonly ServerView[],
): Outlook[] {
  const running = nodes.filter(({ status }) => status === 'up');
  const bus = busOf(run, nodes, cuts);
  // A replaced master soon hears of it from any node that knows.
  const stepsDown = (node: SeenNode): boolean => {
    const { id, table } = node.cluster;
    const isReplaced = table.slots[id] !== 0 && !claims.slots.has(id);
    return (
      isReplaced && running.some((other) => other.cluster.table.slots[id] === 0 && bus(other, node) === null)
    );
  };
  const masters = running.filter((node) => iAmMaster(node.cluster) && !stepsDown(node));
  const voters = masters.filter(
    ({ cluster }) => claims.slots.has(cluster.id) && cluster.table.slots[cluster.id] !== 0,
  );
  const need = Math.floor(claims.owners / 2) + 1;
  const reach = new Map<SeenNode, number>();
  function reachOf(node: SeenNode): number {
    const count = reach.get(node) ?? masters.filter((master) => bus(node, master) === null).length;
    reach.set(node, count);
    return count;
  }
  const heard = new Map<SeenNode, readonly SeenNode[]>();
  function mayHear(node: SeenNode): readonly SeenNode[] {
    const found = heard.get(node) ?? masters.filter((master) => passable.has(bus(node, master)));
    heard.set(node, found);
    return found;
  }
  const cluster: Cluster = { run, bus, running, masters, voters, need, reachOf, mayHear };
  const late = nodes.filter((_, i) => answersLate(views[i]));
  const each = nodes.flatMap((owner, i): Outlook[] => {
    const view = views[i];
    if (!view || view.slots.length === 0) return [];
    const isBusy =
      view.condition === 'busy' ||
      (view.condition === 'diskStalled' && (run.processes[owner.index]?.busyUntil ?? 0) > run.now);
    const hasMoved = voters.slice(0, 2).some((other) => bus(other, owner) === 'newAddress');
    if (view.state === 'up' && !view.cutOff && !isBusy && !hasMoved) return [];
    const isSafe = view.process === 'up' && !view.failed && !isBusy && masters.length === voters.length;
    if (isSafe && reachOf(owner) >= need) return [];
    const busySince = isBusy ? (episodes[owner.index]?.from ?? run.now) : null;
    const failure = { ...cluster, ...detectionOf(cluster, owner, busySince), owner, view };
    const verdict = verdictOf(failure, views);
    const { silence, willSuspect, willFail } = failure;
    const usual = { master: view.name, replica: null, due: null, have: view.suspicions, need };
    if (!verdict) return [];
    const risks = { mayStall: needsOneOf(late, failure, verdict), mayRunOut: mayRunOut(failure, verdict) };
    return [{ ...usual, silence, willSuspect, willFail, ...risks, ...verdict }];
  });
  return withNewVoters(each, cluster);
}

/**
 * The command time from which a node counts as slow, µs. From there, a hundred requests a second make a queue
 * that only grows.
 */
const SLOW_COMMAND = 10_000;
const delaying: ReadonlySet<ServerView['condition']> = new Set([
  'busy',
  'overloaded',
  'diskStalled',
] as const);

/** Whether a node may answer the bus late. Its packets wait for the same thread as the commands. */
const answersLate = (view: ServerView | undefined): boolean =>
  view?.process === 'up' && (delaying.has(view.condition) || view.commandTime >= SLOW_COMMAND);

/**
 * Whether the failover depends on one of the `late` nodes: it may stand for election, or there is no majority
 * without them.
 */
function needsOneOf(late: readonly SeenNode[], failure: Failure, { replica }: CandidacyVerdict): boolean {
  const { running, voters, owner, bus, need } = failure;
  if (late.every((node) => node === owner)) return false;
  if (late.some((node) => node.name === replica || myMaster(node.cluster) === owner.cluster.id)) return true;
  const candidate = running.find(({ name }) => name === replica);
  const asked = voters.filter((voter) => voter !== owner && (!candidate || bus(candidate, voter) === null));
  const prompt = asked.filter((voter) => !late.includes(voter));
  return prompt.length < Math.min(need, asked.length);
}

/**
 * Marks an outlook as uncertain if another shard's election could change it. A replica that wins can report
 * the next master, and vote for its replica.
 */
function withNewVoters(all: Outlook[], { running, bus }: Cluster): Outlook[] {
  const isShort = ({ state }: Outlook): boolean => state === 'replicaCutOff' || state === 'noQuorum';
  if (!all.some((one) => isShort(one) || one.state === 'minority')) return all;
  const byName = new Map(running.map((node) => [node.name, node]));
  const winners = all.filter(mayWin).flatMap(({ replica }) => byName.get(replica ?? '') ?? []);
  return all.map((one) => {
    const replica = isShort(one) ? byName.get(one.replica ?? '') : undefined;
    const isEnough =
      replica && one.have + winners.filter((winner) => bus(replica, winner) === null).length >= one.need;
    const master = one.state === 'minority' ? byName.get(one.master) : undefined;
    const getsAccuser = master && winners.some((winner) => bus(winner, master) !== null);
    return isEnough || getsAccuser ? { ...one, state: 'uncertain' } : one;
  });
}

/**
 * The states of a candidacy, the most advanced first. The shard's outlook is that of the replica that gets
 * furthest.
 */
const furthest: readonly Outlook['state'][] = [
  'waitingVotes',
  'waitingElection',
  'retry',
  'suspected',
  'unnoticed',
  'uncertain',
  'dataTooOld',
  'forbidden',
  'newAddresses',
  'replicaCutOff',
  'noQuorum',
];

const mayWin = ({ state }: CandidacyVerdict): boolean =>
  furthest.slice(0, furthest.indexOf('uncertain') + 1).includes(state);

function bestCandidacy(failure: Failure): CandidacyVerdict | undefined {
  const { running, owner, view } = failure;
  const slot = view.slots[0]?.[0] ?? 0;
  // A node that has missed a failover in its shard will follow the new master when it hears of it.
  const isInShard = ({ cluster }: SeenNode): boolean =>
    myMaster(cluster) === owner.cluster.id ||
    (cluster.ownership !== owner.cluster.ownership && ownerOf(cluster.ownership, slot) === myShard(cluster));
  const never = Number.MAX_SAFE_INTEGER;
  return running
    .filter((node) => node !== owner && isInShard(node))
    .map((replica) => candidacyOf(failure, replica))
    .toSorted(
      (a, b) =>
        furthest.indexOf(a.state) - furthest.indexOf(b.state) ||
        (a.due ?? never) - (b.due ?? never) ||
        (b.have ?? 0) - (a.have ?? 0),
    )[0];
}

function verdictOf(failure: Failure, views: readonly ServerView[]): CandidacyVerdict | null {
  const { running, voters, owner, need, willFail } = failure;
  if (running.length === 0) return { state: 'nobodyLeft', have: 0 };
  if (owner.status === 'up' && !willFail) return whileRunning(failure);
  const have = voters.filter((voter) => voter !== owner).length;
  // Votes help only if there is a replica to vote for, at least a stopped one.
  const lacksVotes = have < need && views.some(({ master }) => master === owner.name);
  return (
    bestCandidacy(failure) ??
    (lacksVotes ? { state: 'noQuorum', have } : { state: 'noReplica', have: 0, need: 1 })
  );
}

/**
 * Returns the verdict for a running master that too few masters suspect for a FAIL. Null means that it is
 * well: no earlier FAIL has begun an election, and it keeps its own majority.
 */
function whileRunning(failure: Failure): CandidacyVerdict | null {
  const { bus, voters, owner, view, need, accusers, silence } = failure;
  const best = view.failed ? bestCandidacy(failure) : undefined;
  if (best && mayWin(best)) return best;
  if (accusers === 0) return null;
  const have = voters.filter((voter) => bus(owner, voter) === null).length;
  if (have >= need) return null;
  if (failure.mayFail()) return { state: 'uncertain' };
  if (silence === 'newAddress') return { state: 'newAddresses', have };
  // S8. It counts by its own table.
  const mayReach = (other: SeenNode): boolean =>
    isVoter(owner.cluster.table, other.cluster.id) && (bus(owner, other) ?? 'slowLink') === 'slowLink';
  const isShort =
    mayReach(owner) && 2 * failure.masters.filter(mayReach).length <= countVoters(owner.cluster).voters;
  return silence === 'cut' && isShort ? { state: 'minority', have } : { state: 'uncertain' };
}
