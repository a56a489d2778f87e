// Decides whether an offer may stop writes that succeed now. offerText.ts warns of such an offer. Pure.
// Boundary: a fault needs no warning, and safety.ts is about lost data.
import type { OfferKind } from '../../i18n/texts/stage/offers.ts';
import { SLOTS } from '../../engine/server/keyspace/slot.ts';
import { countSlots } from '../../runs/slotRanges.ts';
import { isUp } from '../../story/state/run.ts';
import type { ServerView } from '../../story/state/run.ts';
import { hasSlots } from '../../story/state/servers.ts';
import type { SlotMove } from '../actions/boundaries.ts';
import {
  actingMaster,
  isMaster,
  isTakeover,
  isUpAndReachable,
  knowsNoOtherNode,
  replicasOf,
  serverNamed,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { hasAutomaticFailover } from './overwrites.ts';

type OutageCheck = (node: ServerView, context: OfferContext, offer: Offer) => boolean;

/** Whether the node is a working master. It may be about to take writes, as just after its start. */
const takesWrites = (node: ServerView | undefined, context: OfferContext): boolean =>
  node !== undefined && isMaster(node) && hasSlots(node) && isUpAndReachable(node, context) && !node.failed;

const countLinkedReplicas = (node: ServerView, context: OfferContext): number =>
  replicasOf(node, context).filter((one) => isUp(one) && one.linkUp).length;

/** Whether the node takes writes, and would refuse them with this value of min-replicas-to-write. */
export const wouldLackReplicas = (node: ServerView, minReplicas: number, context: OfferContext): boolean =>
  takesWrites(node, context) && minReplicas > countLinkedReplicas(node, context);

/** Whether the node's master would have fewer replicas than min-replicas-to-write without it. */
const isNeededReplica: OutageCheck = (node, context) => {
  const master = serverNamed(context, node.master);
  if (!master || !takesWrites(master, context) || !isUp(node)) return false;
  const left = countLinkedReplicas(master, context) - Number(node.linkUp);
  // A replica migrates to a master that has none left, however many its own master needs.
  const mayDrainOthers = left === 0 && context.servers.some(({ minReplicas = 0 }) => minReplicas > 1);
  return left < (master.minReplicas ?? 0) || mayDrainOthers;
};

/** Whether clients write to the node, or its master needs it. */
const isNeeded: OutageCheck = (node, context, offer) =>
  takesWrites(node, context) || isNeededReplica(node, context, offer);

/**
 * Whether the shard works, and a new master may lack replicas for min-replicas-to-write. They may need a full
 * sync first, and a replica that migrates to it meanwhile is missed elsewhere.
 */
const awaitsReplicas: OutageCheck = (node, context) => {
  const shard = context.servers.filter((one) => one.shard === node.shard);
  return shard.some((one) => takesWrites(one, context)) && shard.some(({ minReplicas }) => minReplicas);
};

/** Whether a forced promotion may stop writes. It also leaves the slot open that redis-cli is moving. */
const breaksWhenForced: OutageCheck = (node, context, offer) =>
  awaitsReplicas(node, context, offer) || context.servers.some(({ relations }) => relations.operated);

/** Returns the members of a cluster that are running masters, with or without slots. */
export const memberMastersIn = ({ servers }: OfferContext): readonly ServerView[] =>
  servers.filter((node) => isUp(node) && isMaster(node) && !knowsNoOtherNode(node));

/** Whether the keys of `count` slots of `from` may take `to` to a memory limit at which it refuses writes. */
function mayOverfill(from: ServerView, to: ServerView, count: number): boolean {
  const moved = (from.memory * count) / Math.max(1, countSlots(from.slots));
  // The keys also fill the replication backlog, which counts towards maxmemory.
  const added = moved + Math.min(moved, to.backlogSize ?? 0);
  return to.refusesWhenFull === true && to.memory + added > to.maxmemory;
}

/** Whether a move of slots may fill its target so that it refuses writes. */
export function overfillsTarget(move: Omit<SlotMove, 'ranges'>, context: OfferContext): boolean {
  const [from, to] = [move.from, move.to].map((name) => serverNamed(context, name));
  return from !== undefined && to !== undefined && mayOverfill(from, to, move.count);
}

/** Whether the other masters may be unable to hold the node's keys. Those with the fewest slots get the most. */
const overfillsOthers: OutageCheck = (node, context) => {
  const others = memberMastersIn(context).filter((one) => one !== node && hasSlots(one));
  return others.some((one) =>
    mayOverfill(node, one, Math.max(0, SLOTS / others.length - countSlots(one.slots))),
  );
};

const CHECKS: Readonly<Partial<Record<OfferKind, OutageCheck>>> = {
  follow: isNeeded,
  detach: isNeeded,
  remove: isNeeded,
  shutDown: isNeeded,
  upgrade: isNeeded,
  changeVersion: isNeeded,
  reboot: isNeeded,
  moveBack: isNeeded,
  // Without sentinels or a cluster, nothing tells the clients of the new master.
  promote: (node, context, offer) =>
    hasAutomaticFailover(context)
      ? (isTakeover(offer) ? breaksWhenForced : awaitsReplicas)(node, context, offer)
      : takesWrites(actingMaster(context), context),
  promoteUnasked: breaksWhenForced,
  promoteUnvoted: breaksWhenForced,
  replace: awaitsReplicas,
  repoint: (node, { blockers }) => node.refusesWrites && blockers.length === 0,
  moveSlots: (_, context, { who, whom, amount }) =>
    overfillsTarget({ from: who, to: whom, count: amount }, context),
  empty: overfillsOthers,
  scaleIn: overfillsOthers,
};

/** Whether the offer may stop writes that succeed now, for seconds or until the user steps in. */
export function mayStopWrites(offer: Offer, context: OfferContext): boolean {
  const continuesConversion = offer.kind === 'makeCluster' && offer.amount > 0;
  // Slots that move to a master which others have forgotten are lost to those.
  if (continuesConversion && new Set(memberMastersIn(context).map(({ knows }) => knows)).size > 1)
    return true;
  if (offer.kind === 'rebalance' || offer.kind === 'fill' || continuesConversion)
    return memberMastersIn(context).some((node) => node.refusesWrites && !hasSlots(node));
  const node = serverNamed(context, offer.who);
  return node !== undefined && (CHECKS[offer.kind]?.(node, context, offer) ?? false);
}

/** Whether the offer restarts all servers in cluster mode, which interrupts the service. */
export const restartsAsCluster = ({ kind }: Offer, { deployment }: OfferContext): boolean =>
  (kind === 'makeCluster' || kind === 'split') && deployment !== 'cluster';
