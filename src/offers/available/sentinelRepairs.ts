// The offers that repair what sentinels will not repair by themselves. Pure.
import { isUp } from '../../story/state/run.ts';
import {
  actingMaster,
  isMaster,
  isUpAndReachable,
  lacksWritesOf,
  replicasOf,
  serverNamed,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { promotionByHandOffers } from './promotion.ts';
import { areReplicasStale, followOffers, priorityOffers } from './slotlessOffers.ts';

/**
 * Offers to make a former master a replica when the sentinels will not. They do so only if they know its
 * address, and it may have moved, or they were told to forget it.
 */
export function forgottenMasterOffers(context: OfferContext): readonly Offer[] {
  const master = actingMaster(context);
  if (context.deployment !== 'sentinel' || !master || !isMaster(master) || master.failed) return [];
  const isUnhindered =
    context.cuts.length === 0 &&
    context.blockers.length === 0 &&
    context.sentinels.every((one) => isUp(one) && !one.tilt && !one.failover && one.follows === master.name);
  return context.servers
    .filter((node) => isMaster(node) && node !== master && !node.spare && !node.chosen && !node.cutOff)
    .filter(
      ({ prospects, relations }) => !prospects?.willFollow && (relations.movedFrom !== null || isUnhindered),
    )
    .flatMap((node) => followOffers(node, context).filter(({ whom }) => whom === master.name));
}

/**
 * Offers to raise the priority of the replica with the most writes, if only priority 0 keeps the sentinels
 * from choosing one.
 */
export function raisePriorityOffers(context: OfferContext): readonly Offer[] {
  const master = actingMaster(context);
  const obstacle = master?.sentinelOutlook?.obstacle;
  // Sentinels hear of a priority only with the next INFO, so it may not be their obstacle yet.
  const isComing = context.deployment === 'sentinel' && master?.process === 'dead';
  if (!master || !(isComing || (obstacle?.type === 'noReplica' && obstacle.why === 'priority'))) return [];
  const replicas = replicasOf(master, context).filter((node) => isUpAndReachable(node, context));
  // The sentinels are about to learn of a priority that has just been raised.
  if (replicas.some(({ relations }) => relations.priority > 0)) return [];
  return replicas
    .toSorted((a, b) => b.offset - a.offset)
    .flatMap((node) => priorityOffers(node, context))
    .slice(0, 1);
}

/** Offers to promote the replica with the most writes by hand, if the sentinels will choose none. */
export function manualPromotionOffers(context: OfferContext): readonly Offer[] {
  const master = actingMaster(context);
  if (!master || !areReplicasStale(context)) return [];
  const eligible = replicasOf(master, context).filter(
    (node) => promotionByHandOffers(node, context).length > 0,
  );
  const [best] = eligible
    .toSorted((a, b) => b.offset - a.offset)
    .toSorted((a, b) => Number(lacksWritesOf(a, b)) - Number(lacksWritesOf(b, a)));
  return best ? promotionByHandOffers(best, context) : [];
}

/**
 * Whether the offer brings back a master with fewer writes, just before the sentinels may replace it. Its
 * replicas would copy it. A failover that is certain does not count, since the story then shows no offers.
 */
export function preemptsFailover({ kind, who }: Offer, context: OfferContext): boolean {
  const master = kind === 'restart' ? serverNamed(context, who) : undefined;
  const outlook = master?.sentinelOutlook;
  if (!master || !outlook || master.forecast?.outcome !== 'unsure' || outlook.obstacle || outlook.delay)
    return false;
  return (
    (outlook.step === 'unnoticed' || outlook.step === 'sdown') &&
    replicasOf(master, context).some(({ relations }) => relations.hasLastCopy)
  );
}
