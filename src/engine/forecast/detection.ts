// Whether the nodes will suspect a master and agree that it has failed, if nothing changes. Source: SPEC F1 to F4.
// Boundary: reads only; outlook.ts says what follows.
import type { SeenNode } from '../checkers/world.ts';
import { myMaster, quorum } from '../cluster/cluster.ts';
import { countsOwnSuspicion } from '../cluster/failure.ts';
import { FAILING, NOADDR, hasFlag, isVoter, knows } from '../cluster/table.ts';
import { processAtIndex } from '../kernel/state.ts';
import type { RunState } from '../kernel/state.ts';
import { traitsOf } from '../versions/index.ts';
import { nodeTimeoutUs } from './bus.ts';
import type { Bus } from './bus.ts';
import type { Outlook } from '../survey/view.ts';

export interface Cluster {
  readonly run: RunState;
  readonly bus: Bus;
  /** The nodes whose process is up. */
  readonly running: readonly SeenNode[];
  /** The running masters, without replaced ones that are about to step down. */
  readonly masters: readonly SeenNode[];
  /** The running masters that have slots. */
  readonly voters: readonly SeenNode[];
  readonly need: number;
  /** The number of masters that a node can talk to. */
  reachOf(node: SeenNode): number;
  /**
   * The masters that a node may hear from, including those behind a slow link and those that gossip may
   * introduce.
   */
  mayHear(node: SeenNode): readonly SeenNode[];
}

export interface Detection extends Pick<Outlook, 'silence' | 'willSuspect' | 'willFail'> {
  /** Whether a node gets no answer from the master, for long enough to suspect it. */
  readonly misses: (node: SeenNode) => boolean;
  /** How many masters get no answer from that master for long enough to suspect it. */
  readonly accusers: number;
  /**
   * Whether some node may still collect enough failure reports to flag the master FAIL: by the majority in
   * its own table, or over slow links.
   */
  mayFail(): boolean;
}

/** E3. The longest time from FAIL to the first request for votes, including two cron ticks, µs. */
export const ELECTION_DELAY = 1_200_000;
const FOUR_CRONS = 400_000;

/**
 * Whether a long command keeps the master busy long enough for a failover. Detection takes up to two node
 * timeouts of the observer. F6: a FAIL then stays for two more, in which the election must begin.
 */
function isBusyTooLong(run: RunState, owner: SeenNode, observer: SeenNode, since: number): boolean {
  const { busyUntil } = processAtIndex(run, owner.index);
  const twice = 2 * nodeTimeoutUs(observer);
  return (
    busyUntil > run.now &&
    busyUntil - since > twice + FOUR_CRONS + (twice < ELECTION_DELAY ? ELECTION_DELAY : 0)
  );
}

/** F3. Whether `node` counts a failure report of the master that is the second argument. */
const counts = (node: SeenNode, { cluster }: SeenNode): boolean =>
  traitsOf(node.server).reporters === 'masters' || isVoter(cluster.table, cluster.id);

/** About how many nodes of a large cluster are checked for whether they would hear enough reports. */
const SAMPLE = 24;

export function detectionOf(cluster: Cluster, owner: SeenNode, busySince: number | null): Detection {
  const isBusy = busySince !== null;
  const { run, bus, running, masters, need } = cluster;
  const { id } = owner.cluster;
  const isSilentTo = (node: SeenNode): boolean =>
    owner.status !== 'up' || (isBusy && isBusyTooLong(run, owner, node, busySince));
  const misses = (node: SeenNode): boolean => {
    const barrier = isSilentTo(node) ? 'stopped' : bus(node, owner);
    if (barrier === null || node === owner) return false;
    const { table } = node.cluster;
    return (
      knows(table, id) &&
      (hasFlag(table, id, FAILING) || (barrier !== 'slowLink' && !hasFlag(table, id, NOADDR)))
    );
  };
  const accusers = masters.filter(misses);
  const step = Math.ceil(running.length / SAMPLE);
  const isAsked = (node: SeenNode, i: number): boolean => i % step === 0 || myMaster(node.cluster) === id;
  const mayMiss = (node: SeenNode): boolean =>
    node !== owner && (isSilentTo(node) || bus(node, owner) !== null);
  const mayAgree = (node: SeenNode, i: number): boolean =>
    isAsked(node, i) &&
    mayMiss(node) &&
    cluster.mayHear(node).length >= quorum(node.cluster) &&
    cluster.mayHear(node).filter(mayMiss).length >= quorum(node.cluster);
  const agrees = (node: SeenNode, i: number): boolean =>
    isAsked(node, i) &&
    misses(node) &&
    cluster.reachOf(node) >= need &&
    accusers.filter((other) => bus(node, other) === null && counts(node, other)).length >=
      Math.max(need, quorum(node.cluster)) &&
    // F4. On 7.0 a node counts only when a report arrives, so its own suspicion is never enough.
    (countsOwnSuspicion(node.node) || accusers.some((other) => other !== node && bus(node, other) === null));
  const barrier = accusers[0] ? bus(accusers[0], owner) : null;
  const network = barrier === 'stopped' || barrier === 'unknown' ? null : barrier;
  return {
    silence: owner.status === 'up' ? (isBusy ? 'busy' : network) : owner.status,
    willSuspect: accusers.length > 0 || running.some(misses),
    willFail: accusers.length >= need && running.some(agrees),
    misses,
    accusers: accusers.length,
    mayFail: () => running.some(mayAgree),
  };
}
