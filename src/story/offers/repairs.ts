// The offers that end an outage, by its cause, and that repair whatever else is broken. The gentlest comes
// first. Pure.
// Boundary: a world may have a thousand nodes, so only a few candidates are compared with all the others.
import { chainedTo, hasSlots, isRetired, slowestPrompt } from '../state/servers';
import { isUp } from '../state/run';
import type { NodeView, OutageCause, ServerView } from '../state/run';
import { cluster, clusterPromotionOffers } from './clusterOffers';
import {
  assignOffers,
  closeSlotsOffers,
  createOffers,
  finishMoveOffers,
  isOrphan,
  isOutside,
  meetAllOffers,
} from './clusterRepairs';
import { isHinderedByCut } from './disputes';
import { fasterOffers, largerOffers } from './loadOffers';
import { restoreLinkOffers } from './networkOffers';
import { networkRepairs } from './networkRepairs';
import { actingMaster, canTalk, isMaster, isStranger, obeys, offer, replicasOf, serverNamed } from './offer';
import type { Offer, OfferContext } from './offer';
import { lifeOffers, offersFor, zoneOffers } from './offers';
import { candidacies, forgottenMasters, handPromotions } from './sentinelRepairs';
import {
  masterauthOffers,
  moveBackOffers,
  unlockOffers,
  unpauseOffers,
  upgradeOffers,
} from './serverRepairs';
import { unreadableMoves } from './versionOffers';
import { followOffers, replaceOffers } from './slotlessOffers';
import { attachments, isMarooned, newMasters } from './replicationRepairs';

const few = 8;

export const reviveOffers = (node: NodeView): readonly Offer[] =>
  lifeOffers(node).filter(({ kind }) => kind === 'restart' || kind === 'thaw');

const deadZones = (context: OfferContext): readonly Offer[] =>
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
  return members.length > 1 ? [offer('restart', { who: '*' }, ...actions)] : [];
}

const isHalfMoved = ({ relations: { importing, migrating, hasLeftKeys } }: ServerView): boolean =>
  importing.length > 0 || (migrating.length > 0 && !hasLeftKeys);

/**
 * Offers `redis-cli --cluster fix` to finish an interrupted migration. Not for one that left keys on
 * replicas, where it does not look.
 */
const slotFixes = (context: OfferContext): readonly Offer[] =>
  context.servers.some((node) => isUp(node) && isHalfMoved(node))
    ? cluster(context).filter(({ kind }) => kind === 'repair')
    : [];

/**
 * Offers to cancel a migration at one end if the other end has come back without its disk. It cannot be
 * finished then.
 */
function deadEnds(context: OfferContext): readonly Offer[] {
  const isEmptied = (node: ServerView): boolean => isUp(node) && isStranger(node);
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
export const allRepairs = (context: OfferContext): readonly Offer[] => [
  ...networkRepairs(context),
  ...attachments(context),
  ...forgottenMasters(context),
  ...context.servers.flatMap((node) => finishMoveOffers(node, context)),
  ...slotFixes(context),
  ...deadEnds(context),
  // Once the source has closed the slot, a fix brings back the keys that clients have written at the target.
  ...unreadableMoves(context).flatMap(({ source }) => closeSlotsOffers(source)),
  ...context.servers.flatMap(masterauthOffers),
  ...context.servers.filter(({ linkUp }) => !linkUp).flatMap(upgradeOffers),
  ...deadZones(context),
  ...context.nodes
    .filter((node) => context.blockers.length > 0 || node.role === 'sentinel' || !isRetired(node, context))
    .toSorted((a, b) => Number(hasSlots(b)) - Number(hasSlots(a)))
    .flatMap(reviveOffers),
  // A replica that still follows can wait until clients are served.
  ...context.servers.filter(({ linkUp }) => linkUp && context.blockers.length === 0).flatMap(upgradeOffers),
];

/** Offers the gentlest promotion of the orphaned replica that has the most keys of its lost master. */
const rescues = (context: OfferContext): readonly Offer[] =>
  context.servers
    .filter((node) => isOrphan(node, context))
    .toSorted((a, b) => b.keys - a.keys)
    .slice(0, few)
    .flatMap((node) => [...clusterPromotionOffers(node, context), ...unlockOffers(node, context)])
    .slice(0, 1);

function inCluster(context: OfferContext): readonly Offer[] {
  const { servers, ring } = context;
  const believed = new Set(ring.flatMap(({ owner, blocker }) => (blocker?.cause === 'noOwner' ? owner : [])));
  const rank = (node: ServerView): number => 2 * Number(believed.has(node.name)) + Number(hasSlots(node));
  const creating = createOffers(context);
  // A server outside the cluster gets slots only as the last resort.
  const mayBeOutside =
    creating.length === 0 &&
    context.cuts.length === 0 &&
    servers.every((node) => isUp(node) && !node.relations.operated);
  // Another master would get the slots without their keys.
  const masters = servers.some((node) => isOrphan(node, context))
    ? []
    : servers
        .filter((node) => isMaster(node) && (mayBeOutside || !isOutside(node)))
        .toSorted((a, b) => rank(b) - rank(a));
  return [
    ...creating,
    ...meetAllOffers(context),
    ...rescues(context),
    // A node ignores what gossip says about the owner of a slot that it imports.
    ...servers.filter(({ relations }) => relations.freeSlots.length > 0).flatMap(closeSlotsOffers),
    ...masters
      .slice(0, few)
      .flatMap((node) => assignOffers(node, context))
      .slice(0, 1),
  ];
}

const slowServers = (context: OfferContext): readonly Offer[] =>
  context.servers
    .filter(({ condition, commandTime }) => condition === 'overloaded' || commandTime > slowestPrompt)
    .slice(0, few)
    .flatMap((node) => faster(node, context));

/** Returns the repairs for an outage whose cause may lie at any node or link. */
const anywhere = (context: OfferContext): readonly Offer[] => [
  ...allRepairs(context),
  ...context.nodes.flatMap((node) => restoreLinkOffers(node, context)),
  ...slowServers(context),
  ...(context.deployment === 'cluster' ? inCluster(context) : newMasters(context)),
];

/** Returns the offers that end an outage with one cause. `node` is where the requests fail. */
type Cure = (node: NodeView | undefined, context: OfferContext) => readonly Offer[];

const atServer =
  (offers: (node: ServerView, context: OfferContext) => readonly Offer[]): Cure =>
  (node, context) =>
    node && node.role !== 'sentinel' ? offers(node, context) : [];

const setting = (node: ServerView, context: OfferContext, wanted: Offer['kind'], value: number) =>
  offersFor(node, context).filter(({ kind, amount }) => kind === wanted && amount === value);

const faster = (node: ServerView, context: OfferContext) => fasterOffers([node], context);

/**
 * Offers to double the memory limit. It offers to remove the limit only if double is too little, or more than
 * a machine has.
 */
function moreMemory(node: ServerView, context: OfferContext): readonly Offer[] {
  const larger = obeys(node) ? largerOffers([node], context) : [];
  return larger.length > 0 ? larger : setting(node, context, 'memory', 0);
}

/**
 * Returns the repairs for a dead or frozen server. Offers that let a replica take over come first, since a
 * master that returns empty wipes its replicas.
 */
const gone: Cure = (node, context) => {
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
    ...(isBarred ? networkRepairs(context) : []),
    ...(node?.process === 'frozen' ? reviveOffers(node) : []),
    ...newMasters(context),
    ...candidacies(context),
    ...handPromotions(context),
    ...(isHindered ? [...survivors.flatMap(reviveOffers), ...networkRepairs(context)] : []),
    ...deadZones(context),
    ...sentinels.flatMap(reviveOffers),
    ...(node ? reviveOffers(node) : []),
    ...candidates
      .flatMap((heir) => clusterPromotionOffers(heir, context))
      .filter(({ kind }) => kind === 'promote'),
    ...sentinels
      .flatMap((sentinel) => replaceOffers(sentinel, context))
      .filter(({ who }) => who !== successor?.name),
  ];
};

/**
 * Returns the repairs for clients that cannot find their server. They find a cluster by its nodes, and a
 * master by its sentinels, so if all of those have moved, one must move back.
 */
const lost: Cure = (_, context) => {
  const entryPoints = context.deployment === 'cluster' ? context.servers : context.sentinels;
  const cheapest = entryPoints.toSorted((a, b) => Number(hasSlots(a)) - Number(hasSlots(b)));
  const isLost = entryPoints.every(
    (node) => node.relations.movedFrom || (node.role !== 'sentinel' && node.knows === 1 && !hasSlots(node)),
  );
  return [
    ...newMasters(context),
    ...anywhere(context),
    ...(isLost ? cheapest.slice(0, few).flatMap((node) => moveBackOffers(node, context)) : []),
  ];
};

/** Whether a replica is about to catch up, so that min-replicas-to-write can stay. */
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
  (context.deployment === 'replication' ? chainedTo(node, context.servers) : [])
    .slice(0, few)
    .flatMap((replica) => followOffers(replica, context).filter(({ whom }) => whom === node.name));

/**
 * Offers to finish or close the import on each node that has missed the failover of a slot which it imports.
 * The old master's return would not inform it either.
 */
export const staleImports = (context: OfferContext): readonly Offer[] =>
  context.servers
    .filter(({ downBecause }) => downBecause === 'openImport')
    .filter(({ relations }) =>
      relations.importing.every((slot) =>
        context.servers.some(
          (one) =>
            isUp(one) && !one.failed && one.slots.some(([first, last]) => first <= slot && slot <= last),
        ),
      ),
    )
    .flatMap((node) => [...finishMoveOffers(node, context), ...closeSlotsOffers(node)].slice(0, 1));

const endsByItself: Cure = () => [];

const cures: Readonly<Record<OutageCause, Cure>> = {
  dead: gone,
  frozen: gone,
  unreachable: (node, context) => [
    ...networkRepairs(context),
    ...atServer((server) => (isMarooned(server, context) ? newMasters(context) : []))(node, context),
  ],
  slowLink: (node, context) => (node ? restoreLinkOffers(node, context) : []),
  oldAddress: lost,
  announcedAddress: lost,
  noSentinel: (node, context) => [...context.sentinels.flatMap(reviveOffers), ...lost(node, context)],
  readOnly: (_, context) => [...newMasters(context), ...anywhere(context)],
  masterDown: (_, context) => anywhere(context),
  clusterDown: (_, context) => [...staleImports(context), ...anywhere(context)],
  // The replica is about to copy an empty server at its master's address, so its promotion cannot wait.
  noOwner: (_, context) => [
    ...rescues(context).filter(({ kind }) => kind === 'promote'),
    ...anywhere(context),
  ],
  redirectLoop: (_, { servers }) =>
    servers.filter(({ relations }) => relations.migrating.length > 0).flatMap(closeSlotsOffers),
  noReplicas: atServer((node, context) => [
    ...anywhere(context),
    ...unchainOffers(node, context),
    ...(expectsReplica(node, context) ? [] : setting(node, context, 'guard', 0)),
    ...unlockOffers(node, context),
  ]),
  outOfMemory: atServer((node, context) => [...moreMemory(node, context), ...unlockOffers(node, context)]),
  overloaded: atServer(faster),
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
export function curesIn(context: OfferContext): readonly Offer[] {
  const blockers = new Map(context.blockers.toReversed().map(({ cause, node }) => [cause, node]));
  return [...blockers]
    .toSorted(([a], [b]) => Number(a === 'clusterDown') - Number(b === 'clusterDown'))
    .flatMap(([cause, at]) =>
      cures[cause](
        context.nodes.find(({ name }) => name === at),
        context,
      ),
    );
}
