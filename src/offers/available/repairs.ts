// The offers that end an outage, by its cause, and that repair whatever else is broken. The gentlest comes
// first. Pure.
// Boundary: a world may have a thousand nodes, so only a few candidates are compared with all the others.
import {
  chainedReplicasOf,
  hasSlots,
  isRetired,
  MAX_RESPONSIVE_COMMAND_TIME_US,
} from '../../story/state/servers.ts';
import { isUp } from '../../story/state/run.ts';
import type { NodeView, OutageCause, ServerView } from '../../story/state/run.ts';
import { followMasterOffers } from './applicationOffers.ts';
import { wholeClusterOffers, clusterPromotionOffers } from './clusterOffers.ts';
import {
  assignSlotsOffers,
  closeSlotsOffers,
  createClusterOffers,
  finishMoveOffers,
  isOrphanedReplica,
  isOutsideCluster,
  meetAllOffers,
} from './clusterRepairs.ts';
import { isHinderedByCut } from '../risks/disputes.ts';
import { noMemoryLimitOffers, noMinReplicasOffers } from './durabilityOffers.ts';
import { fasterServerOffers, largerMemoryOffers } from './loadOffers.ts';
import { restoreLinkOffers } from './networkOffers.ts';
import { networkRepairOffers } from './networkRepairs.ts';
import {
  actingMaster,
  canTalk,
  isMaster,
  knowsNoOtherNode,
  acceptsCommands,
  createOffer,
  replicasOf,
  serverNamed,
  isTakeover,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { lifecycleOffers, zoneOffers } from './offers.ts';
import { raisePriorityOffers, forgottenMasterOffers, manualPromotionOffers } from './sentinelRepairs.ts';
import {
  masterauthOffers,
  moveBackOffers,
  unlockOffers,
  unpauseOffers,
  upgradeOffers,
} from './serverRepairs.ts';
import { unreadableMoves } from './versionOffers.ts';
import { followOffers, sentinelFailoverOffers } from './slotlessOffers.ts';
import { strayServerOffers, isCutFromClientsAndReplicas, replaceMasterOffers } from './replicationRepairs.ts';
import { hasSlot } from '../../runs/slotRanges.ts';

const MAX_REPAIR_CANDIDATES = 8;

/** Offers to restart a dead node, or to thaw a frozen one. */
export const reviveOffers = (node: NodeView): readonly Offer[] =>
  lifecycleOffers(node).filter(({ kind }) => kind === 'restart' || kind === 'thaw');

const deadZoneRestarts = (context: OfferContext): readonly Offer[] =>
  zoneOffers(context).filter(({ kind, who }) => {
    const members = context.nodes.filter(({ zone }) => zone === who);
    return kind === 'restart' && members.length > 1 && members.every(({ process }) => process === 'dead');
  });

/**
 * Offers to restart all members of a cluster in which every node is dead, since one alone would serve
 * nothing.
 */
export function restartAllOffers({ servers, deployment }: OfferContext): readonly Offer[] {
  if (deployment !== 'cluster' || servers.some(({ process }) => process !== 'dead')) return [];
  const members = servers.filter(({ scaling }) => !scaling?.hasLeft);
  const actions = members.flatMap(reviveOffers).flatMap((one) => one.actions);
  return members.length > 1 ? [createOffer('restart', { who: '*' }, ...actions)] : [];
}

const isHalfMoved = ({ relations: { importing, migrating, hasLeftKeys } }: ServerView): boolean =>
  importing.length > 0 || (migrating.length > 0 && !hasLeftKeys);

/**
 * Offers `redis-cli --cluster fix` to finish an interrupted migration. There is no offer for a migration that
 * left keys on replicas, since the tool does not look for keys there.
 */
const slotFixOffers = (context: OfferContext): readonly Offer[] =>
  context.servers.some((node) => isUp(node) && isHalfMoved(node))
    ? wholeClusterOffers(context).filter(({ kind }) => kind === 'repair')
    : [];

/**
 * Offers to cancel a slot migration on its source or target, if the other of the two has restarted without
 * its disk. The migration cannot be finished then.
 */
function cancelMigrationOffers(context: OfferContext): readonly Offer[] {
  const isEmptied = (node: ServerView): boolean => isUp(node) && knowsNoOtherNode(node);
  return context.servers.flatMap((source) => {
    const target = source.movesSlotsTo === null ? undefined : serverNamed(context, source.movesSlotsTo);
    if (!target) return [];
    const rest = isEmptied(target) ? source : isEmptied(source) ? target : undefined;
    return rest?.relations.listsLostMaster ? closeSlotsOffers(rest) : [];
  });
}

/**
 * Returns the repairs for everything that is broken, whether clients notice it or not. Masters come first.
 */
export const allRepairOffers = (context: OfferContext): readonly Offer[] => [
  ...networkRepairOffers(context),
  ...strayServerOffers(context),
  ...forgottenMasterOffers(context),
  ...context.servers.flatMap((node) => finishMoveOffers(node, context)),
  ...slotFixOffers(context),
  ...cancelMigrationOffers(context),
  // Once the source has closed the slot, a fix brings back the keys that clients have written at the target.
  ...unreadableMoves(context).flatMap(({ source }) => closeSlotsOffers(source)),
  ...context.servers.flatMap(masterauthOffers),
  ...context.servers.filter(({ linkUp }) => !linkUp).flatMap(upgradeOffers),
  ...deadZoneRestarts(context),
  ...context.nodes
    .filter((node) => context.blockers.length > 0 || node.role === 'sentinel' || !isRetired(node, context))
    .toSorted((a, b) => Number(hasSlots(b)) - Number(hasSlots(a)))
    .flatMap(reviveOffers),
  // A replica that still follows can wait until clients are served.
  ...context.servers.filter(({ linkUp }) => linkUp && context.blockers.length === 0).flatMap(upgradeOffers),
];

/**
 * Whether the node still suspects a running master because their link has only just healed. If the node were
 * promoted now, that suspicion would count, and could get the master replaced while it takes writes.
 */
const hasStaleSuspicion = ({ name, relations }: ServerView, { servers, isApart }: OfferContext): boolean =>
  servers.some(
    (one) =>
      isUp(one) &&
      hasSlots(one) &&
      one.suspectedBy.includes(name) &&
      relations.resendsTo.includes(one.name) &&
      !isApart(name, one.name),
  );

/**
 * Offers the least forceful promotion of a replica whose master is gone for good. Of several such replicas,
 * the one with the most keys is chosen. An empty replica has nothing to save, so it can wait until its
 * suspicions are up to date.
 */
const orphanPromotionOffer = (context: OfferContext): readonly Offer[] =>
  context.servers
    .filter((node) => isOrphanedReplica(node, context))
    .toSorted((a, b) => b.keys - a.keys)
    .slice(0, MAX_REPAIR_CANDIDATES)
    .filter((node) => node.keys > 0 || !hasStaleSuspicion(node, context))
    .flatMap((node) => [...clusterPromotionOffers(node, context), ...unlockOffers(node, context)])
    .slice(0, 1);

function clusterRepairOffers(context: OfferContext): readonly Offer[] {
  const { servers, ring } = context;
  const believed = new Set(ring.flatMap(({ owner, blocker }) => (blocker?.cause === 'noOwner' ? owner : [])));
  const rank = (node: ServerView): number => 2 * Number(believed.has(node.name)) + Number(hasSlots(node));
  const creating = createClusterOffers(context);
  // A server outside the cluster gets slots only as the last resort.
  const mayBeOutside =
    creating.length === 0 &&
    context.cuts.length === 0 &&
    servers.every((node) => isUp(node) && !node.relations.operated);
  // Another master would get the slots without their keys.
  const masters = servers.some((node) => isOrphanedReplica(node, context))
    ? []
    : servers
        .filter((node) => isMaster(node) && (mayBeOutside || !isOutsideCluster(node)))
        .toSorted((a, b) => rank(b) - rank(a));
  return [
    ...creating,
    ...meetAllOffers(context),
    ...orphanPromotionOffer(context),
    // A node ignores what gossip says about the owner of a slot that it imports.
    ...servers.filter(({ relations }) => relations.freeSlots.length > 0).flatMap(closeSlotsOffers),
    ...masters
      .slice(0, MAX_REPAIR_CANDIDATES)
      .flatMap((node) => assignSlotsOffers(node, context))
      .slice(0, 1),
  ];
}

const slowServerOffers = (context: OfferContext): readonly Offer[] =>
  context.servers
    .filter(
      ({ condition, commandTime }) =>
        condition === 'overloaded' || commandTime > MAX_RESPONSIVE_COMMAND_TIME_US,
    )
    .slice(0, MAX_REPAIR_CANDIDATES)
    .flatMap((node) => speedUpOffers(node, context));

/** Returns the repairs for an outage whose cause may lie at any node or link. */
const generalRepairOffers = (context: OfferContext): readonly Offer[] => [
  ...allRepairOffers(context),
  ...context.nodes.flatMap((node) => restoreLinkOffers(node, context)),
  ...slowServerOffers(context),
  ...(context.deployment === 'cluster' ? clusterRepairOffers(context) : replaceMasterOffers(context)),
];

/** Returns the offers that end an outage with one cause. `node` is where the requests fail. */
type OutageRepair = (node: NodeView | undefined, context: OfferContext) => readonly Offer[];

const atServer =
  (offers: (node: ServerView, context: OfferContext) => readonly Offer[]): OutageRepair =>
  (node, context) =>
    node && node.role !== 'sentinel' ? offers(node, context) : [];

const speedUpOffers = (node: ServerView, context: OfferContext) => fasterServerOffers([node], context);

/**
 * Offers to double a server's `maxmemory`. It offers to remove the limit instead if twice the limit is too
 * little, or is more than a machine has.
 */
function moreMemoryOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  const larger = acceptsCommands(node) ? largerMemoryOffers([node], context) : [];
  return larger.length > 0 ? larger : noMemoryLimitOffers(node);
}

/**
 * Returns the repairs for a dead or frozen server. Offers that let a replica take over come first, since a
 * master that returns empty wipes its replicas.
 */
const repairStoppedServer: OutageRepair = (node, context) => {
  const { deployment, sentinels } = context;
  const replicas = node ? replicasOf(node, context) : [];
  const candidates = deployment === 'cluster' ? replicas : [];
  const survivors = replicas.filter(({ process }) => process !== 'dead');
  const isHindered =
    survivors.length > 0 && survivors.every((each) => !isUp(each) || isHinderedByCut(each, context));
  const master = deployment === 'sentinel' ? actingMaster(context) : undefined;
  // The sentinels have replaced it already. Another failover would not bring the clients to the new master.
  const successor =
    master && master !== node && isMaster(master) && isUp(master) && !master.failed ? master : undefined;
  const isBarred = context.blockers.some(
    ({ client }) => successor && client !== null && context.isApart(client, successor.name),
  );
  return [
    ...(isBarred ? networkRepairOffers(context) : []),
    ...(node?.process === 'frozen' ? reviveOffers(node) : []),
    ...replaceMasterOffers(context),
    ...raisePriorityOffers(context),
    ...manualPromotionOffers(context),
    ...(isHindered ? [...survivors.flatMap(reviveOffers), ...networkRepairOffers(context)] : []),
    ...deadZoneRestarts(context),
    ...sentinels.flatMap(reviveOffers),
    ...(node ? reviveOffers(node) : []),
    ...candidates
      .flatMap((heir) => clusterPromotionOffers(heir, context))
      .filter((offer) => offer.kind === 'promote' && !isTakeover(offer)),
    ...sentinels
      .flatMap((sentinel) => sentinelFailoverOffers(sentinel, context))
      .filter(({ who }) => who !== successor?.name),
  ];
};

/**
 * Returns the repairs for clients that cannot find their server. Clients find a cluster through its nodes,
 * and a master through its sentinels. If all of these have changed their address, one must move back.
 */
const repairLostAddresses: OutageRepair = (_, context) => {
  const entryPoints = context.deployment === 'cluster' ? context.servers : context.sentinels;
  const cheapest = entryPoints.toSorted((a, b) => Number(hasSlots(a)) - Number(hasSlots(b)));
  const isLost = entryPoints.every(
    (node) => node.relations.movedFrom || (node.role !== 'sentinel' && node.knows === 1 && !hasSlots(node)),
  );
  return [
    ...replaceMasterOffers(context),
    ...generalRepairOffers(context),
    ...(isLost
      ? cheapest.slice(0, MAX_REPAIR_CANDIDATES).flatMap((node) => moveBackOffers(node, context))
      : []),
  ];
};

/**
 * Whether one of this master's replicas is about to sync, so that min-replicas-to-write need not be lowered.
 */
const expectsReplica = (node: ServerView, context: OfferContext): boolean =>
  node.relations.movedFrom === null &&
  replicasOf(node, context).some(
    (replica) => !replica.linkUp && !replica.copyLoop && canTalk(node, replica, context),
  );

/**
 * Offers to attach chained replicas directly to the master, since min-replicas-to-write counts only direct
 * ones.
 */
const unchainOffers = (node: ServerView, context: OfferContext): readonly Offer[] =>
  (context.deployment === 'replication' ? chainedReplicasOf(node, context.servers) : [])
    .slice(0, MAX_REPAIR_CANDIDATES)
    .flatMap((replica) => followOffers(replica, context).filter(({ whom }) => whom === node.name));

/**
 * Offers to finish or cancel the slot import on each node that has missed a failover of the imported slot.
 * Restarting the old master would not tell such a node of the slot's new owner.
 */
export const staleImportOffers = (context: OfferContext): readonly Offer[] =>
  context.servers
    .filter(({ downBecause }) => downBecause === 'openImport')
    .filter(({ relations }) =>
      relations.importing.every((slot) =>
        context.servers.some((one) => isUp(one) && !one.failed && hasSlot(one.slots, slot)),
      ),
    )
    .flatMap((node) => [...finishMoveOffers(node, context), ...closeSlotsOffers(node)].slice(0, 1));

const endsByItself: OutageRepair = () => [];

const REPAIRS_BY_CAUSE: Readonly<Record<OutageCause, OutageRepair>> = {
  dead: repairStoppedServer,
  frozen: repairStoppedServer,
  unreachable: (node, context) => [
    ...networkRepairOffers(context),
    ...atServer((server) =>
      isCutFromClientsAndReplicas(server, context) ? replaceMasterOffers(context) : [],
    )(node, context),
  ],
  slowLink: (node, context) => (node ? restoreLinkOffers(node, context) : []),
  oldAddress: repairLostAddresses,
  announcedAddress: repairLostAddresses,
  noSentinel: (node, context) => [
    ...context.sentinels.flatMap(reviveOffers),
    ...repairLostAddresses(node, context),
  ],
  readOnly: (_, context) => [...replaceMasterOffers(context), ...generalRepairOffers(context)],
  masterDown: (_, context) => generalRepairOffers(context),
  clusterDown: (_, context) => [...staleImportOffers(context), ...generalRepairOffers(context)],
  // The replica is about to copy an empty server at its master's address, so its promotion cannot wait.
  noOwner: (_, context) => [
    ...orphanPromotionOffer(context).filter((offer) => offer.kind === 'promote' && !isTakeover(offer)),
    ...generalRepairOffers(context),
  ],
  redirectLoop: (_, { servers }) =>
    servers.filter(({ relations }) => relations.migrating.length > 0).flatMap(closeSlotsOffers),
  noReplicas: atServer((node, context) => [
    ...generalRepairOffers(context),
    ...unchainOffers(node, context),
    ...(expectsReplica(node, context) ? [] : noMinReplicasOffers(node)),
    ...unlockOffers(node, context),
  ]),
  outOfMemory: atServer((node, context) => [
    ...moreMemoryOffers(node, context),
    ...unlockOffers(node, context),
  ]),
  overloaded: atServer(speedUpOffers),
  paused: atServer(unpauseOffers),
  noAuth: atServer(unlockOffers),
  maxClients: atServer(unlockOffers),
  busy: endsByItself,
  loading: endsByItself,
  diskStalled: endsByItself,
  retransmission: endsByItself,
};

/**
 * Returns the offers that end the current outage, for one blocker of each cause. CLUSTERDOWN comes last,
 * since it follows from another cause.
 */
export function outageRepairOffers(context: OfferContext): readonly Offer[] {
  const blockers = new Map(context.blockers.toReversed().map(({ cause, node }) => [cause, node]));
  const repairs = [...blockers]
    .toSorted(([a], [b]) => Number(a === 'clusterDown') - Number(b === 'clusterDown'))
    .flatMap(([cause, at]) =>
      REPAIRS_BY_CAUSE[cause](
        context.nodes.find(({ name }) => name === at),
        context,
      ),
    );
  return [...followMasterOffers(context), ...repairs];
}
