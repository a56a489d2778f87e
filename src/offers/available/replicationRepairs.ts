// The repairs of replication outside a cluster: attach stray servers to the master, choose between two
// masters, or replace a master that is gone. Pure.
import { isUp } from '../../story/state/run.ts';
import type { ServerView } from '../../story/state/run.ts';
import {
  actingMaster,
  canTalk,
  isMaster,
  isReplica,
  acceptsCommands,
  replicasOf,
  serverNamed,
  findWrittenReplica,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { promotionByHandOffers } from './promotion.ts';
import {
  areReplicasStale,
  detachOffers,
  followOffers,
  monitorOffers,
  repointOffers,
} from './slotlessOffers.ts';

/** The most servers for which `strayServerOffers` computes offers, since a world may have a thousand. */
const MAX_STRAY_SERVERS = 8;

/**
 * Whether a second master should stay master instead of the one that clients use. Two masters cannot be
 * merged, so the second one stays only if it has more writes to lose.
 */
const outranks = ({ relations: rival }: ServerView, { relations: master }: ServerView): boolean =>
  rival.hasLastCopy && (!master.hasLastCopy || rival.outweighsEndpoint);

/**
 * Offers to make a server a replica of `master`. If the server is a replica with writes that `master` lacks,
 * the offer detaches it instead, so that it can replace `master`. This does not apply if `master` also has
 * writes that no other master has.
 */
function attachOffersFor(node: ServerView, master: ServerView, context: OfferContext): readonly Offer[] {
  if (isReplica(node) && node.relations.hasLastCopy && isUp(master) && !master.relations.hasLastCopy)
    return detachOffers(node, context);
  return followOffers(node, context).filter(({ whom }) => whom === master.name);
}

/**
 * Offers to make servers that have no working master replicate the current one, or to choose between two
 * masters. Without sentinels or a cluster, only the user can do that.
 */
export function strayServerOffers(context: OfferContext): readonly Offer[] {
  const written = findWrittenReplica(context);
  // The replica's next full copy would drop the writes that it has taken.
  if (written) return detachOffers(written, context);
  const master = actingMaster(context);
  if (context.deployment !== 'replication' || !master?.isEndpoint || !isMaster(master)) return [];
  const isRival = (node: ServerView): boolean => isMaster(node) && node !== master && !node.spare;
  const heir = context.servers.find((node) => isRival(node) && isUp(node) && outranks(node, master));
  // Clients may be unable to reach it until the network is repaired.
  if (heir) return heir.cutOff || !acceptsCommands(heir) || heir.relations.locked ? [] : repointOffers(heir);
  const isStray = (node: ServerView): boolean => {
    const currentMaster = serverNamed(context, node.master);
    if (!isReplica(node)) return isRival(node);
    if (!currentMaster || currentMaster.process === 'dead') return true;
    // The master that it follows has been replaced, and sends it nothing.
    const isSilent = !isUp(currentMaster) || context.isApart(node.name, currentMaster.name);
    return currentMaster !== master && isMaster(currentMaster) && isSilent && canTalk(node, master, context);
  };
  const isApart = ({ name }: ServerView): number => Number(context.isApart(name, master.name));
  return context.servers
    .filter(isStray)
    .toSorted((a, b) => isApart(a) - isApart(b))
    .slice(0, MAX_STRAY_SERVERS)
    .flatMap((node) => attachOffersFor(node, master, context));
}

/**
 * Whether `one` is a writable replica that has accepted writes from clients, and also has all writes of
 * `other`. A replica's offset does not count the writes that it accepted itself.
 */
const hasAllAndMore = (one: ServerView, other: ServerView): boolean =>
  one.unmeasured === 'ownWrites' &&
  other.unmeasured !== 'ownWrites' &&
  other.relations.lacksWritesOf.includes(one.name) &&
  (one.offset >= other.offset || !one.relations.lacksWritesOf.includes(other.name));

/**
 * Whether a master in plain replication is cut off from its clients and from all its replicas. It is then as
 * good as gone.
 */
export function isCutFromClientsAndReplicas(master: ServerView, context: OfferContext): boolean {
  return (
    context.deployment === 'replication' &&
    context.blockers.some(({ cause, node }) => cause === 'unreachable' && node === master.name) &&
    replicasOf(master, context).every((replica) => !canTalk(master, replica, context))
  );
}

/**
 * Returns the offers that give the clients a master outside a cluster: promote a replica, and point clients
 * or sentinels at the master.
 */
export function replaceMasterOffers(context: OfferContext): readonly Offer[] {
  const { servers, sentinels, deployment } = context;
  const master = actingMaster(context);
  if (deployment === 'cluster' || !master) return [];
  // sentinelRepairs.ts chooses among replicas that are too stale for the sentinels.
  const promotable = (areReplicasStale(context) ? [] : servers).filter(
    (node) => !context.isolated.has(node.name) && promotionByHandOffers(node, context).length > 0,
  );
  const able = promotable.filter((node) => !promotable.some((other) => hasAllAndMore(other, node)));
  // The offset of a replica that its master still feeds says nothing: it grows.
  const candidates = able
    .filter((node) => node.lag !== null || able.every(({ offset }) => offset <= node.offset))
    .toSorted((a, b) => Number(a.cutOff) - Number(b.cutOff) || b.offset - a.offset);
  const isThere =
    isUp(master) &&
    isMaster(master) &&
    deployment !== 'sentinel' &&
    !isCutFromClientsAndReplicas(master, context);
  return [
    ...repointOffers(master),
    ...(isThere ? [] : candidates.flatMap((node) => promotionByHandOffers(node, context))),
    ...sentinels.flatMap((sentinel) => monitorOffers(sentinel, context)),
  ];
}
