// What the run is waiting for, read from a survey. The director runs through a wait, so it must know whether one will end.
// Source: the outlook that the engine derives from its rules. Pure.
import type { Config } from '../../engine/config';
import type { NodeView, Survey } from '../../engine/survey/view';
import { traitsOf } from '../../engine/versions';

export type Situation =
  /** Nothing is expected to happen. */
  | { readonly waiting: 'nothing' }
  /** A process is silent, and the others are about to notice it or to agree on it. */
  | { readonly waiting: 'detection'; readonly isUnnoticed?: true }
  /** A replica waits for its delay, or for the next try: until `due` (virtual µs). */
  | { readonly waiting: 'election' | 'retry'; readonly due: number | null }
  /** A master that is back will be accepted, or made a replica. */
  | { readonly waiting: 'return' }
  /** Votes are on the wire. */
  | { readonly waiting: 'votes' }
  /** A redis-cli --cluster is at work: hundreds of slots, one after the other. */
  | { readonly waiting: 'operation'; readonly isKeyByKey?: true; readonly pace?: number }
  /** A queue grows or drains, or memory fills up, after a change. */
  | { readonly waiting: 'load' }
  /** A new master is not yet known to all, or not yet ready. */
  | { readonly waiting: 'gossip' }
  /** A replica is about to migrate or to reach its master, or is copying it. A sentinel may be about to promote one. */
  | { readonly waiting: 'copy'; readonly isPromoting?: true };

const turning: ReadonlySet<Situation['waiting']> = new Set([
  'detection',
  'election',
  'retry',
  'votes',
  'return',
]);

/** Whether a turning point will come without an action. A copy or an operation only comes to its end. */
export const isTurnComing = (situation: Situation): boolean =>
  turning.has(situation.waiting) || 'isPromoting' in situation;

const urgency: Readonly<Record<Situation['waiting'], number>> = {
  votes: 5,
  election: 4,
  detection: 3,
  retry: 2,
  return: 1.8,
  operation: 1.5,
  gossip: 1.2,
  copy: 1,
  load: 0.5,
  nothing: 0,
};

type Seen = Pick<Survey, 'outlook' | 'nodes' | 'isSettling'> & {
  readonly sentinels?: Survey['sentinels'];
  readonly operating?: boolean;
};

/** Virtual seconds per wall second for thousands of slots that move key by key on slowed servers. */
export const KEY_BY_KEY_PACE = 40;

/** O17. The outage passes in real time. An atomic migration would be over before it is seen. */
function conversionPace({ nodes }: Seen): number | null {
  const master = nodes.find(({ growth }) => growth?.isRunning);
  const step = master?.growth?.step;
  if (!master || (step !== 'stopping' && nodes.some(({ process, cutOff }) => process !== 'up' || cutOff)))
    return null;
  if (step !== 'moving') return step === 'copying' ? 2 : 1;
  return traitsOf(master).migrationStarter ? 0.2 : Math.min(KEY_BY_KEY_PACE, 1 + master.commandTime / 500);
}

export function situationOf(seen: Seen, deployment: Config['deployment'] = 'cluster'): Situation {
  const pace = conversionPace(seen);
  if (pace !== null) return { waiting: 'operation', pace };
  const wait = deployment === 'cluster' ? clusterWait(seen) : groupWait(seen);
  return wait.waiting === 'nothing' && seen.isSettling ? { waiting: 'load' } : wait;
}

function clusterWait(seen: Seen): Situation {
  const { outlook, nodes, operating = false } = seen;
  const byName = new Map(nodes.map((node) => [node.name, node]));
  const judged = new Set(outlook.map(({ master }) => master));
  const waits: Situation[] = outlook.map((view) => waitOf(view, byName));
  if (nodes.some((node) => !judged.has(node.name) && isMissed(node, byName)))
    waits.push({ waiting: 'detection' });
  if (nodes.some((node) => isCopying(node) && byName.get(node.master ?? '')?.state === 'up'))
    waits.push({ waiting: 'copy' });
  if (nodes.some(({ process, relations }) => process === 'up' && relations.spareFor))
    waits.push({ waiting: 'copy' });
  if (nodes.some(isReturning)) waits.push({ waiting: 'return' });
  if (newcomerIn(nodes)) waits.push({ waiting: 'gossip' });
  if (operating)
    waits.push({
      waiting: 'operation',
      ...(nodes.some(({ isResharded }) => isResharded) && { isKeyByKey: true }),
    });
  return mostUrgent(waits);
}

export const mostUrgent = (waits: readonly Situation[]): Situation =>
  waits.reduce<Situation>((most, wait) => (urgency[wait.waiting] > urgency[most.waiting] ? wait : most), {
    waiting: 'nothing',
  });

const beforePromotion: ReadonlySet<string> = new Set([
  'select_slave',
  'send_slaveof_noone',
  'wait_promotion',
]);

/** Without a cluster, only sentinels notice a silent server. */
function groupWait({ nodes, sentinels = [] }: Seen): Situation {
  const running = sentinels.filter(({ process }) => process === 'up');
  const steps = running.flatMap(({ failover }) => failover ?? []);
  if (steps.some(({ state }) => beforePromotion.has(state))) return { waiting: 'copy', isPromoting: true };
  if (steps.some(({ state }) => state !== 'wait_start')) return { waiting: 'copy' };
  const isUnnoticed = ({ process, suspicions }: NodeView): boolean =>
    process !== 'up' && suspicions < running.length;
  const isComing = ({ sentinelOutlook: outlook, suspicions }: Node): boolean =>
    outlook !== null && (outlook.obstacle === null || suspicions < outlook.missedBy.length);
  const retry = nodes.find(({ countdown }) => countdown?.kind === 'retry')?.countdown;
  if (retry && steps.length === 0) return { waiting: 'retry', due: retry.until };
  if (steps.length > 0 || [...nodes, ...sentinels].some(isUnnoticed) || nodes.some(isComing))
    return { waiting: 'detection' };
  const isResent = running.some(({ relations }) => relations.resendsTo.length > 0);
  if (isResent || nodes.some((node) => node.prospects?.willFollow === true || isReturning(node)))
    return { waiting: 'return' };
  const up = new Set(nodes.flatMap(({ name, process }) => (process === 'up' ? name : [])));
  return { waiting: nodes.some((node) => isCopying(node) && up.has(node.master ?? '')) ? 'copy' : 'nothing' };
}

type Node = Survey['nodes'][number];
type Nodes = ReadonlyMap<string, Node>;

/** It can be reached again, and the others still doubt it, or it still has to wait before it serves. */
const isReturning = ({ process, cutOff, condition, state, downBecause }: Node): boolean =>
  process === 'up' && !cutOff && condition === null && (state !== 'up' || downBecause === 'waiting');

/** Silent, and not yet agreed to be so. Suspicions of a node that has failed itself do not count: it misses all the others. */
const isMissed = (node: Node, byName: Nodes): boolean =>
  !node.failed &&
  (node.process !== 'up' ||
    (node.suspicions > 0 && node.suspectedBy.some((name) => !byName.get(name)?.failed)));

/** An added master that has met the cluster, and cannot take slots yet: not all members know each other, or its state is still `fail`. */
export function newcomerIn(
  nodes: readonly Node[],
): { readonly name: string; readonly isKnown: boolean } | null {
  const node = nodes.findLast(
    ({ scaling, process, role, slots, knows }) =>
      scaling?.isAdded &&
      !scaling.gaveSlots &&
      process === 'up' &&
      role === 'master' &&
      slots.length === 0 &&
      knows > 1,
  );
  if (!node) return null;
  const members = nodes.filter(({ process, knows }) => process === 'up' && knows > 1);
  const isKnown =
    node.relations.lacks.length === 0 &&
    members.every(({ relations }) => !relations.lacks.includes(node.name));
  return isKnown && node.clusterState === 'ok' ? null : { name: node.name, isKnown };
}

const isCopying = ({ process, role, linkUp, copying }: Node): boolean =>
  process === 'up' && role === 'replica' && (!linkUp || copying !== null);

function waitOf({ state, due, master, willFail }: Survey['outlook'][number], byName: Nodes): Situation {
  const node = byName.get(master);
  switch (state) {
    case 'unnoticed':
      return { waiting: 'detection', isUnnoticed: true };
    case 'suspected':
      return { waiting: 'detection' };
    case 'waitingElection':
      return { waiting: 'election', due };
    case 'waitingVotes':
      return { waiting: 'votes' };
    case 'retry':
      return { waiting: 'retry', due };
    default:
      // No promotion is in sight. Agreement on the failure may be; without it, all that is left is that every node notices.
      if (willFail) return { waiting: node?.failed === false ? 'detection' : 'nothing' };
      if (node?.process === 'up') return { waiting: node.state === 'up' ? 'detection' : 'nothing' };
      return { waiting: node && isUnknownToSome(node, byName) ? 'detection' : 'nothing' };
  }
}

function isUnknownToSome({ name, suspectedBy }: Node, byName: Nodes): boolean {
  const running = [...byName.values()].filter((other) => other.process === 'up' && other.name !== name);
  return suspectedBy.length < running.length;
}
