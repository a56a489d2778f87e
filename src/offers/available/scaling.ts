// The offers by which a deployment scales out and in: join, take slots or become a replica, drain, leave,
// shut down. Pure.
// Boundary: most steps are chosen from the offers of clusterOffers.ts and slotlessOffers.ts.
import { countEach } from '../../runs/lists.ts';
import { hasSlots, isDispensable, isRetired } from '../../story/state/servers.ts';
import { isUp } from '../../story/state/run.ts';
import type { ServerView } from '../../story/state/run.ts';
import {
  wholeClusterOffers,
  clusterRoleOffers,
  newcomerMeetOffers,
  sharesOwnersId,
} from './clusterOffers.ts';
import { isOutsideCluster } from './clusterRepairs.ts';
import {
  actingMaster,
  canTalk,
  isMaster,
  isReplica,
  knowsNoOtherNode,
  acceptsCommands,
  createOffer,
  replicasOf,
  commandActionFor,
  serverNamed,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { newReplicaOffer } from './growth.ts';
import { mayStopWrites, memberMastersIn } from '../risks/outages.ts';
import { followOffers, sentinelMasterName } from './slotlessOffers.ts';

/** The size of the smallest cluster that redis-cli creates. The page suggests no smaller one. */
const MIN_SUGGESTED_MASTERS = 3;
/** The most servers whose next steps are computed, since a world may have a thousand. */
const MAX_SCALING_CANDIDATES = 4;

const shutdownOffers = (node: ServerView, context: OfferContext): readonly Offer[] =>
  isDispensable(node, context) && acceptsCommands(node) && node.condition === null && !node.diskStalled
    ? [createOffer('shutDown', { who: node }, commandActionFor(node, 'SHUTDOWN'))]
    : [];

/**
 * Offers SENTINEL RESET on one sentinel that still lists a replica which was shut down on purpose. A sentinel
 * never forgets a replica by itself. Sentinels are reset one at a time, since each must find the others
 * again.
 */
function sentinelResetOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  const { sentinels } = context;
  const master = actingMaster(context);
  if (!master || !isMaster(master) || !isRetired(node, context)) return [];
  const isCalm = sentinels.every(
    (each) =>
      acceptsCommands(each) &&
      canTalk(each, master, context) &&
      each.follows === master.name &&
      each.knownSentinels === sentinels.length - 1 &&
      !each.failover &&
      each.verdicts.every(({ about }) => about !== master.name),
  );
  const who = sentinels.find(({ verdicts }) => verdicts.some(({ about }) => about === node.name));
  return isCalm && who
    ? [
        createOffer(
          'resetSentinel',
          { who, whom: node },
          commandActionFor(who, 'SENTINEL', 'RESET', sentinelMasterName(context)),
        ),
      ]
    : [];
}

const isEmptyMaster = (node: ServerView, context: OfferContext): boolean =>
  isUp(node) &&
  isMaster(node) &&
  !knowsNoOtherNode(node) &&
  !hasSlots(node) &&
  !sharesOwnersId(node, context);

const fillOffers = (node: ServerView, context: OfferContext): readonly Offer[] =>
  context.deployment === 'cluster' && isEmptyMaster(node, context)
    ? wholeClusterOffers(context)
        .filter(({ kind }) => kind === 'rebalance')
        .map(({ actions }) => createOffer('fill', { who: node }, ...actions))
    : [];

/** Whether the node is an added master that serves slots and has no replica. */
const isAddedMasterWithoutReplica = (node: ServerView, context: OfferContext): boolean =>
  context.deployment === 'cluster' &&
  node.scaling?.isAdded === true &&
  isUp(node) &&
  hasSlots(node) &&
  replicasOf(node, context).every((replica) => isRetired(replica, context));

/**
 * Offers to start a server as the future replica of an added master. Not while a server waits to join, or
 * redis-cli is running.
 */
const startReplicaOffers = (node: ServerView, context: OfferContext): readonly Offer[] =>
  isAddedMasterWithoutReplica(node, context) &&
  !node.relations.operated &&
  !context.servers.some((each) => isUp(each) && isOutsideCluster(each))
    ? [createOffer('addReplica', { who: node }, { type: 'add' })]
    : [];

/** Returns the offers that only a joining or leaving server has. */
export const scalingOffers = (node: ServerView, context: OfferContext): readonly Offer[] => [
  ...fillOffers(node, context),
  ...startReplicaOffers(node, context),
  ...shutdownOffers(node, context),
  ...sentinelResetOffers(node, context),
];

/** Picks, from offers to become a replica, the one for the master with the fewest running replicas. */
function forLeastReplicatedMaster(offers: readonly Offer[], { servers }: OfferContext): readonly Offer[] {
  const counts = countEach(servers.filter(isUp).map(({ master }) => master));
  return offers.toSorted((a, b) => (counts.get(a.whom) ?? 0) - (counts.get(b.whom) ?? 0)).slice(0, 1);
}

/**
 * Offers a replica for a master without slots that has fewer than min-replicas-to-write. Not in the lab, where
 * a new server's name is not known in advance.
 */
const neededReplicaOffers = (context: OfferContext): readonly Offer[] =>
  memberMastersIn(context)
    .filter((node) => !context.config?.lab && !hasSlots(node))
    .filter((node) => replicasOf(node, context).filter(isUp).length < (node.minReplicas ?? 0))
    .slice(0, 1)
    .map((node) => ({ ...newReplicaOffer(node, context), amount: 1 }));

function clusterScalingSteps(node: ServerView, context: OfferContext): readonly Offer[] {
  const { isAdded = false, gaveSlots = false, hasLeft = false } = node.scaling ?? {};
  const isDrained = gaveSlots && !hasSlots(node);
  if (!isUp(node) || !(isAdded || isDrained || isOutsideCluster(node) || isEmptyMaster(node, context)))
    return [];
  if (hasLeft && isOutsideCluster(node)) return shutdownOffers(node, context);
  const roles = clusterRoleOffers(node, context);
  const ofKind = (wanted: Offer['kind']) => roles.filter(({ kind }) => kind === wanted);
  if (knowsNoOtherNode(node)) {
    const unreplicated = context.servers.findLast((each) => isAddedMasterWithoutReplica(each, context));
    const needed = ofKind('joinAsReplica').filter(({ whom }) => whom === unreplicated?.name);
    return needed.length > 0
      ? [...needed, ...ofKind('join')]
      : [...ofKind('join'), ...forLeastReplicatedMaster(ofKind('joinAsReplica'), context)];
  }
  const maySpare = context.servers.filter(hasSlots).length > MIN_SUGGESTED_MASTERS;
  if (hasSlots(node)) return [...startReplicaOffers(node, context), ...(maySpare ? ofKind('empty') : [])];
  if (isDrained || isReplica(node)) return ofKind('remove');
  // The choice waits until all nodes know it, since only then can it take slots.
  return fillOffers(node, context).flatMap((fill) => [
    ...(mayStopWrites(fill, context) ? neededReplicaOffers(context) : [fill]),
    ...forLeastReplicatedMaster(ofKind('follow'), context),
  ]);
}

function slotlessScalingSteps(node: ServerView, context: OfferContext): readonly Offer[] {
  if (!node.spare) return node.linkUp || !isUp(node) ? scalingOffers(node, context) : [];
  const master = actingMaster(context);
  if (!master || !isMaster(master) || !canTalk(node, master, context)) return [];
  return followOffers(node, context).filter(({ whom }) => whom === master.name);
}

/**
 * Returns the offers for the next step of a joining or leaving server, the most common choice first. None of
 * them stops writes.
 */
export const scalingStepsOf = (node: ServerView, context: OfferContext): readonly Offer[] =>
  (context.deployment === 'cluster' ? clusterScalingSteps : slotlessScalingSteps)(node, context).filter(
    (step) => !mayStopWrites(step, context),
  );

/**
 * Whether the server is halfway through joining or leaving. Its next step may have to wait for redis-cli or
 * for gossip.
 */
const isJoiningOrLeaving = (node: ServerView, context: OfferContext): boolean =>
  isUp(node) &&
  (context.deployment === 'cluster'
    ? isEmptyMaster(node, context) ||
      isOutsideCluster(node) ||
      (node.scaling?.gaveSlots === true && !hasSlots(node))
    : node.spare);

/** Whether the offer would begin to remove a server that is not already joining or leaving. */
export function removesSettledServer({ kind, who }: Offer, context: OfferContext): boolean {
  const node = ['empty', 'remove', 'shutDown'].includes(kind) ? serverNamed(context, who) : undefined;
  return node !== undefined && !isJoiningOrLeaving(node, context);
}

/** Whether slots or members are changing. The page suggests no fault then. */
export const isScaling = (context: OfferContext): boolean =>
  context.servers.some(
    (node) =>
      node.relations.operated ||
      (node.scaling && !knowsNoOtherNode(node) && isJoiningOrLeaving(node, context)),
  );

/**
 * Returns the next scaling steps for one server: one that is joining or leaving, or else the one that was
 * added last.
 */
export function nextScalingSteps(context: OfferContext): readonly Offer[] {
  const latest = context.servers.toReversed();
  const underWay = latest
    .filter((node) => isJoiningOrLeaving(node, context))
    .slice(0, MAX_SCALING_CANDIDATES);
  const firstOf = (nodes: readonly ServerView[]) =>
    nodes.map((node) => scalingStepsOf(node, context)).find(({ length }) => length > 0);
  if (underWay.length === 0)
    return firstOf(latest.filter(({ scaling }) => scaling?.isAdded).slice(0, MAX_SCALING_CANDIDATES)) ?? [];
  // redis-cli adds a server only to a healthy cluster.
  return (
    firstOf(underWay) ??
    (context.servers.some(({ relations }) => relations.operated) ? [] : newcomerMeetOffers(context))
  );
}
