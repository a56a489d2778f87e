// The offers that save the last copy of acknowledged writes. Pure.
// A replica that reaches a master with fewer writes copies it, so the replica must take over before they meet
// again.
import { hasSlots } from '../../story/state/servers.ts';
import { isUp } from '../../story/state/run.ts';
import type { ServerView } from '../../story/state/run.ts';
import { clusterPromotionOffers } from './clusterOffers.ts';
import { isOrphanedReplica } from './clusterRepairs.ts';
import { createDisputeTest } from '../risks/disputes.ts';
import {
  hasRunningMaster,
  isMaster,
  isReplica,
  lacksWritesOf,
  createOffer,
  replicasOf,
  serverNamed,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { lifecycleOffers } from './offers.ts';
import { reviveOffers } from './repairs.ts';
import { unlockOffers, upgradeOffers } from './serverRepairs.ts';
import { slotlessPromotionOffers } from './promotion.ts';
import { detachOffers, sentinelFailoverOffers } from './slotlessOffers.ts';

const MAX_RESCUE_CANDIDATES = 8;

/** A replica with writes that no master has, and the master that would overwrite them. */
interface EndangeredCopy {
  /** The replica that has the last copy of the writes. */
  readonly keeper: ServerView;
  readonly master: ServerView;
}

/**
 * Whether the replica's master has lost power and is back with fewer writes, while the replica has not yet
 * noticed that the link is gone.
 */
function hasStaleLink(node: ServerView, context: OfferContext): boolean {
  const master = node.linkUp && node.relations.outlivedMaster && serverNamed(context, node.master);
  return !!master && isUp(master) && lacksWritesOf(master, node);
}

/**
 * Whether another replica has become master and has all writes of the replica `keeper`, while `keeper` still
 * follows the old master.
 */
const isKeptBySuccessor = (keeper: ServerView, { servers }: OfferContext): boolean =>
  servers.some(
    (one) =>
      one.shard === keeper.shard &&
      one.name !== keeper.master &&
      isUp(one) &&
      isMaster(one) &&
      hasSlots(one) &&
      !lacksWritesOf(one, keeper),
  );

/**
 * Finds the replicas that have the last copy of some writes and may be overwritten by their master. In each
 * shard, the one with the most data comes first. A replica of a replaced master is left out, since it cannot
 * take over from that master.
 */
const findEndangeredCopies = (context: OfferContext): readonly EndangeredCopy[] =>
  context.servers
    .filter((node) => isReplica(node) && (node.relations.hasLastCopy || hasStaleLink(node, context)))
    .toSorted((a, b) => a.shard - b.shard || Number(isUp(b)) - Number(isUp(a)) || b.offset - a.offset)
    .flatMap((keeper) => {
      const master = serverNamed(context, keeper.master);
      const isChained = context.deployment === 'replication' && !!master && isReplica(master);
      return master && (hasSlots(master) || isChained) && !isKeptBySuccessor(keeper, context)
        ? [{ keeper, master }]
        : [];
    });

/**
 * Offers the next step in safely restarting or thawing the replica `keeper`. It cannot be promoted while
 * stopped, and would resync from its master as soon as it runs, so the master is frozen first.
 */
function wakeKeeperOffers({ keeper, master }: EndangeredCopy, context: OfferContext): readonly Offer[] {
  if (!isUp(master)) return reviveOffers(keeper);
  // Another replica would take over, and overwrite the keeper in its turn.
  const hasRival =
    context.deployment !== 'replication' &&
    replicasOf(master, context).some((node) => isUp(node) && !node.relations.hasLastCopy);
  return hasRival ? [] : lifecycleOffers(master).filter(({ kind }) => kind === 'freeze');
}

/**
 * Whether the sentinels would replace the stopped master with another replica than this writable one. Its offset
 * does not count the writes that it accepted itself.
 */
const isPassedOver = ({ keeper, master }: EndangeredCopy, context: OfferContext): boolean =>
  !isUp(master) &&
  keeper.relations.priority > 1 &&
  context.sentinels.some(({ relations }) => {
    const other = serverNamed(context, relations.wouldPromote);
    return (
      other && other.offset >= keeper.offset && lacksWritesOf(other, keeper) && !lacksWritesOf(keeper, other)
    );
  });

/** Returns the offers for the next step towards promoting the replica `keeper`, the least forceful first. */
function rescueOffers(danger: EndangeredCopy, context: OfferContext): readonly Offer[] {
  const { keeper, master } = danger;
  if (!isUp(keeper)) return wakeKeeperOffers(danger, context);
  // The keeper's writes are in a copy that it cannot read, and a promotion would give them up.
  if (keeper.relations.refusedCopy && keeper.relations.neededVersion) return upgradeOffers(keeper);
  if (context.deployment === 'cluster') return clusterPromotionOffers(keeper, context);
  // A promotion would overwrite a running master, which may have writes of its own.
  if (context.deployment !== 'sentinel')
    return [
      ...(hasRunningMaster(context) ? [] : slotlessPromotionOffers(keeper, context)),
      ...detachOffers(keeper, context),
    ];
  // Sentinels undo the promotion of a replica that they know.
  if (context.sentinels.every(({ knownReplicas }) => knownReplicas === 0))
    return detachOffers(keeper, context);
  // Sentinels cannot promote a replica that refuses their connections.
  if (keeper.relations.locked) return unlockOffers(keeper, context).filter(({ kind }) => kind === 'unlock');
  if (isPassedOver(danger, context)) return slotlessPromotionOffers(keeper, context);
  const failovers = context.sentinels
    .filter(({ relations }) => serverNamed(context, relations.wouldPromote)?.relations.hasLastCopy)
    .flatMap((sentinel) => sentinelFailoverOffers(sentinel, context));
  // The sentinels need time to choose the keeper, and only a cut keeps it from being overwritten meanwhile.
  const canWait = isUp(master) && context.isApart(keeper.name, master.name) && !lacksWritesOf(keeper, master);
  return failovers.length === 0 && canWait ? slotlessPromotionOffers(keeper, context) : failovers;
}

/**
 * Finds the replicas that are about to resync from a master which has restarted with fewer writes. A replica
 * that was given another master is left out.
 */
const findCopiesAboutToBeLost = (context: OfferContext): readonly EndangeredCopy[] =>
  findEndangeredCopies(context).filter(
    ({ keeper, master }) =>
      isUp(keeper) &&
      keeper.relations.outlivedMaster &&
      (!keeper.linkUp || hasStaleLink(keeper, context)) &&
      isUp(master) &&
      isMaster(master) &&
      !context.isApart(keeper.name, master.name),
  );

/**
 * Offers to promote the replica, which makes its master follow it. As long as clients use the master that has lost
 * its data, that master takes new writes, which cannot be merged with the replica's.
 */
const rescueFromEndpointOffers = (
  { keeper, master }: EndangeredCopy,
  context: OfferContext,
): readonly Offer[] =>
  context.deployment === 'replication' && master.isEndpoint && !keeper.cutOff && !keeper.relations.locked
    ? slotlessPromotionOffers(keeper, context)
    : [];

/** Returns the offer that saves a replica which is about to be overwritten, if there is one. */
export const urgentRescueOffers = (context: OfferContext): readonly Offer[] =>
  findCopiesAboutToBeLost(context)
    .slice(0, 1)
    .flatMap((danger) =>
      [...rescueFromEndpointOffers(danger, context), ...rescueOffers(danger, context)].slice(0, 1),
    );

/**
 * Whether the replica `keeper` has come from another shard. Promoting it would overwrite the keys of its new
 * master.
 */
const isKeeperFromOtherShard = ({ keeper, master }: EndangeredCopy, { deployment }: OfferContext): boolean =>
  deployment === 'cluster' &&
  !keeper.relations.outlivedMaster &&
  isUp(master) &&
  lacksWritesOf(keeper, master);

/**
 * Offers to promote a replica whose master is gone for good, if only a cut keeps the replica from resyncing
 * with an empty server at the master's old address.
 */
const orphanRescues = (context: OfferContext): readonly Offer[] =>
  context.servers
    .filter((node) => node.cutOff && node.relations.hasLastCopy && isOrphanedReplica(node, context))
    .toSorted((a, b) => b.keys - a.keys)
    .slice(0, MAX_RESCUE_CANDIDATES)
    .flatMap((node) => clusterPromotionOffers(node, context))
    .slice(0, 1);

/**
 * Offers to freeze a stale replica that could be elected in place of its running master once a cut heals.
 * Freezing keeps the replica from standing for election until the other nodes trust the master again. A
 * replica whose data is too old to stand gets no offer.
 */
function freezeStaleReplicaOffers(context: OfferContext): readonly Offer[] {
  if (context.deployment !== 'cluster') return [];
  const isDisputed = createDisputeTest(() => false, context);
  return context.servers
    .filter((node) => isUp(node) && node.master !== null && context.isApart(node.name, node.master))
    .slice(0, MAX_RESCUE_CANDIDATES)
    .filter((node) => {
      const master = serverNamed(context, node.master);
      if (!master || !isUp(master) || !hasSlots(master)) return false;
      if (node.relations.hasLastCopy && node.relations.outlivedMaster) return false; // it should take over
      return !node.relations.isTooOld && lacksWritesOf(node, master) && isDisputed(master);
    })
    .map((node) =>
      createOffer('freeze', { who: node, whom: node.master }, { type: 'freeze', id: node.name }),
    );
}

/**
 * Returns the offers to take before a repair, to save writes that the repair would let another server
 * overwrite.
 */
export const precautionOffers = (context: OfferContext): readonly Offer[] => [
  ...findEndangeredCopies(context)
    .filter((danger) => !isKeeperFromOtherShard(danger, context))
    .slice(0, MAX_RESCUE_CANDIDATES)
    .flatMap((danger) => rescueOffers(danger, context).slice(0, 1)),
  ...orphanRescues(context),
  ...freezeStaleReplicaOffers(context),
];
