// The one-press offers that grow a world from one server to a cluster, and that shrink a cluster. Pure.
import type { Action, ServerView } from '../../engine';
import { MAKE_CLUSTER, SCALE_IN } from '../../runs/timeline/growth';
import { hasSlots } from '../state/servers';
import { isUp } from '../state/run';
import { canReshard } from './clusterOffers';
import { recruit } from './loadOffers';
import { actingMaster, isMaster, offer, operate, placeOf, replicasOf } from './offer';
import type { Offer, OfferContext } from './offer';

/** The size of the smallest cluster that redis-cli creates. */
const FEWEST_MASTERS = 3;

/** Returns the engine's view of how the world can grow, and of a conversion that is under way. */
export const growthIn = ({ servers }: OfferContext): ServerView['growth'] =>
  servers.find(({ growth }) => growth)?.growth;

export function replicaOffer(master: ServerView, context: OfferContext): Offer {
  const { name, start } = recruit(context);
  const joining: Action =
    context.deployment === 'cluster'
      ? operate('add-node', name, master.name, '--cluster-slave', '--cluster-master-id', master.name)
      : { type: 'command', id: name, argv: ['REPLICAOF', ...placeOf(master)] };
  return offer('newReplica', { who: master, whom: name }, ...start, joining);
}

/**
 * Offers to add sentinels, and to become a cluster. An `amount` of 1 means that an unfinished conversion is
 * continued.
 */
export function deploymentOffers(context: OfferContext): Offer[] {
  const growth = growthIn(context);
  return [
    ...(growth?.noSentinels === null && context.deployment !== 'sentinel'
      ? [offer('newSentinels', {}, { type: 'add', sentinels: 3 })]
      : []),
    ...(growth?.noCluster === null
      ? [
          offer(
            'makeCluster',
            { amount: Number(growth.step !== null) },
            { type: 'operate', argv: [MAKE_CLUSTER] },
          ),
        ]
      : []),
  ];
}

/** Offers the next step for a healthy world outside a cluster: a replica, then sentinels, then a cluster. */
export function nextGrowth(context: OfferContext): Offer[] {
  const master = actingMaster(context);
  if (!master || context.deployment === 'cluster' || growthIn(context)?.noCluster !== null) return [];
  const replicas = replicasOf(master, context).filter(isUp);
  if (replicas.length === 0) return [replicaOffer(master, context)];
  return replicas.every(({ linkUp }) => linkUp) ? deploymentOffers(context).slice(0, 1) : [];
}

/** Offers to remove a master with its replicas, one offer for each master, newest first. */
export function scaleInOffers(context: OfferContext): Offer[] {
  const masters = context.servers.filter((node) => isMaster(node) && hasSlots(node));
  if (
    masters.length <= FEWEST_MASTERS ||
    context.config?.lab ||
    context.blockers.length > 0 ||
    !canReshard(context)
  )
    return [];
  return masters
    .toReversed()
    .map((who) =>
      offer(
        'scaleIn',
        { who, amount: replicasOf(who, context).length },
        { type: 'operate', argv: [SCALE_IN, who.name] },
      ),
    );
}
