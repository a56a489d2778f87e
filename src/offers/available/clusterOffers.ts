// The offers that change a cluster's members, roles and slots, by commands to nodes and by redis-cli
// --cluster. Pure.
import { countSlots } from '../../runs/slotRanges.ts';
import { isUp } from '../../story/state/run.ts';
import type { ServerView } from '../../story/state/run.ts';
import { hasSlots, isResponsive } from '../../story/state/servers.ts';
import {
  canMeet,
  canTalk,
  isMaster,
  acceptsCommands,
  isReplica,
  knowsNoOtherNode,
  createOffer,
  operatorAction,
  hostAndPortOf,
  replicasOf,
  commandActionFor,
  serverNamed,
} from '../actions/offer.ts';
import { finishMoveOffers, isOrphanedReplica, meetAllOffers } from './clusterRepairs.ts';
import { unreadableMoves } from './versionOffers.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';

const slotOwningMasters = ({ servers }: OfferContext): readonly ServerView[] =>
  servers.filter((node) => isMaster(node) && hasSlots(node));

const knowsNode = (node: ServerView, other: ServerView): boolean =>
  !knowsNoOtherNode(node) && !knowsNoOtherNode(other) && !node.relations.lacks.includes(other.name);
const canGossip = (a: ServerView, b: ServerView, context: OfferContext): boolean =>
  canTalk(a, b, context) &&
  knowsNode(a, b) &&
  knowsNode(b, a) &&
  !a.relations.addressUnknown &&
  !b.relations.addressUnknown;
const membersOf = ({ servers }: OfferContext): readonly ServerView[] =>
  servers.filter((node) => !knowsNoOtherNode(node) || hasSlots(node) || node.relations.stillListed);

/**
 * Whether redis-cli --cluster can work with this cluster member. The tool connects to every member, and skips
 * a dead one without slots. It hangs or fails on a member that is slow, cut off, busy or refusing
 * connections, or that disagrees with the others.
 */
function isOperable(node: ServerView): boolean {
  const { process, condition, cutOff, state, relations } = node;
  const { operated, locked, lacks, slowTo, resendsTo, addressUnknown, agrees, manualFailover } = relations;
  if (process === 'dead') return !hasSlots(node);
  const isHindered = operated || locked || addressUnknown || manualFailover || cutOff || condition !== null;
  return (
    isResponsive(node) &&
    state === 'up' &&
    agrees &&
    !isHindered &&
    !relations.listsStaleId &&
    lacks.length + slowTo.length + resendsTo.length === 0
  );
}

/**
 * Returns a master other than `but` for redis-cli --cluster to connect to first. Undefined if there is a
 * member that the tool cannot work with.
 */
const operatorEntryNode = (context: OfferContext, but?: ServerView): ServerView | undefined =>
  membersOf(context).every(isOperable) &&
  context.servers.every((node) => isResponsive(node) || (node.process === 'dead' && !node.relations.dark))
    ? slotOwningMasters(context).find((node) => node !== but)
    : undefined;

/**
 * Whether `redis-cli --cluster check` would pass: all slots have an owner, and none is open. No atomic
 * migration may run either, since SETSLOT needs that.
 */
const passesClusterCheck = (context: OfferContext): boolean =>
  membersOf(context)
    .filter(isUp)
    .every(
      ({ clusterState, migrations, relations: { freeSlots, migrating, importing } }) =>
        clusterState === 'ok' && !migrations && freeSlots.length + migrating.length + importing.length === 0,
    );

/** Whether redis-cli would find nothing wrong with the cluster, and could move slots. */
export const canReshard = (context: OfferContext): boolean =>
  operatorEntryNode(context) !== undefined && passesClusterCheck(context);

/**
 * Offers CLUSTER FAILOVER TAKEOVER on this replica, unless a running master does not know the replica. Such a
 * master would ignore the replica's claim, and keep the slots' old owner. If it is the only way, it is the
 * plain "Make it the master".
 */
const takeoverOffers = (node: ServerView, isOnlyWay: boolean, context: OfferContext): readonly Offer[] =>
  slotOwningMasters(context).some((master) => isUp(master) && master.relations.lacks.includes(node.name))
    ? []
    : [
        createOffer(
          isOnlyWay ? 'promote' : 'promoteUnvoted',
          { who: node },
          commandActionFor(node, 'CLUSTER', 'FAILOVER', 'TAKEOVER'),
        ),
      ];

/**
 * Offers to promote a replica whose master is gone for good. The master cannot be asked, so this takes FORCE
 * or TAKEOVER.
 */
function orphanPromotions(node: ServerView, context: OfferContext): readonly Offer[] {
  const isUnderWay = context.servers.some(
    (one) => isUp(one) && one.relations.manualFailover && isOrphanedReplica(one, context),
  );
  if (!acceptsCommands(node) || isUnderWay) return [];
  const masters = slotOwningMasters(context);
  const voters = masters.filter(
    (voter) =>
      canGossip(node, voter, context) &&
      voter.relations.freeSlots.length === 0 &&
      voter.currentEpoch <= node.currentEpoch,
  );
  // Masters that are gone still count for the majority.
  const size = masters.length + context.ring.filter(({ owner }) => owner === null).length;
  const canWin = !node.election && !node.relations.mustWait && 2 * voters.length > size;
  return [
    ...(canWin
      ? [createOffer('promote', { who: node }, commandActionFor(node, 'CLUSTER', 'FAILOVER', 'FORCE'))]
      : []),
    ...takeoverOffers(node, !canWin, context),
  ];
}

/**
 * Offers to promote a replica with CLUSTER FAILOVER: with its master's help, without it (FORCE), or without
 * any votes (TAKEOVER). The least forceful offer comes first.
 */
export function clusterPromotionOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  if (isOrphanedReplica(node, context)) return orphanPromotions(node, context);
  const master = serverNamed(context, node.master);
  if (!master || !hasSlots(master) || !acceptsCommands(node)) return [];
  const isHeard =
    canGossip(node, master, context) && !master.failed && node.linkUp && master.condition !== 'paused';
  const who = { who: node };
  const forced = commandActionFor(node, 'CLUSTER', 'FAILOVER', 'FORCE');
  const voters = slotOwningMasters(context).filter(
    (voter) =>
      canGossip(node, voter, context) &&
      voter.claims?.length !== 0 && // after a reset it has no slots in its own table, and so no vote
      !voter.relations.lacks.includes(master.name) &&
      voter.currentEpoch <= node.currentEpoch,
  );
  const hasNoRivalElection = replicasOf(master, context).every(
    ({ election, relations }) => !election && !relations.manualFailover,
  );
  const canWin =
    hasNoRivalElection &&
    node.relations.agrees &&
    !node.relations.mustWait &&
    !node.relations.operated &&
    voters.length >= node.needed;
  return [
    ...(canWin
      ? [createOffer('promote', who, isHeard ? commandActionFor(node, 'CLUSTER', 'FAILOVER') : forced)]
      : []),
    ...(canWin && isHeard ? [createOffer('promoteUnasked', { who: node, whom: master }, forced)] : []),
    // Anything else that keeps it from winning soon passes.
    ...takeoverOffers(node, !canWin && (!isHeard || voters.length < node.needed), context),
  ];
}

function replicateOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  if (
    !acceptsCommands(node) ||
    node.election ||
    node.relations.manualFailover ||
    node.claims !== null ||
    !node.relations.agrees
  )
    return [];
  // A master that hands over may be a replica by the time the command arrives.
  return slotOwningMasters(context)
    .filter((whom) => whom !== node && whom.name !== node.master && canGossip(node, whom, context))
    .filter((whom) => !whom.relations.manualFailover)
    .map((whom) =>
      createOffer('follow', { who: node, whom }, commandActionFor(node, 'CLUSTER', 'REPLICATE', whom.id)),
    );
}

/**
 * Offers CLUSTER MEET with each node that this one does not know, because one of the two is new or was
 * forgotten.
 */
function meetOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  return context.servers
    .filter((whom) => acceptsCommands(node) && !knowsNode(node, whom) && canMeet(node, whom, context))
    .map((whom) =>
      createOffer(
        'meet',
        { who: node, whom },
        commandActionFor(node, 'CLUSTER', 'MEET', ...hostAndPortOf(whom)),
      ),
    );
}

/**
 * Offers CLUSTER MEET for a running node that is not part of the cluster. Not for one that claims slots,
 * since it would lose their keys.
 */
export function newcomerMeetOffers(context: OfferContext): readonly Offer[] {
  const node = context.servers.find(
    (one) => one.knows === 1 && !hasSlots(one) && one.claims === null && acceptsCommands(one),
  );
  return node ? meetOffers(node, { ...context, servers: slotOwningMasters(context) }).slice(0, 1) : [];
}

/**
 * Offers to send CLUSTER FORGET for this node to all nodes that know it. There is no offer if one of them is
 * this node's replica, which would refuse the command.
 */
function forgetOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  const others = context.servers.filter(
    (other) => other !== node && other.process !== 'dead' && knowsNode(other, node),
  );
  if (others.length === 0 || !others.every((other) => acceptsCommands(other) && other.master !== node.name))
    return [];
  return [
    createOffer(
      'forget',
      { who: node },
      ...others.map((other) => commandActionFor(other, 'CLUSTER', 'FORGET', node.id)),
    ),
  ];
}

function joinOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  const entry = operatorEntryNode(context, node);
  const isEmpty = !hasSlots(node) && node.claims === null;
  if (
    !entry ||
    !passesClusterCheck(context) ||
    !isEmpty ||
    !canTalk(node, entry, context) ||
    node.relations.locked ||
    node.refusesWrites || // redis-cli writes the cluster's functions to it
    node.outOfMemory ||
    node.condition !== null
  )
    return [];
  const masters = slotOwningMasters(context);
  return [
    createOffer('join', { who: node }, operatorAction('add-node', node.name, entry.name)),
    ...masters.map((whom) =>
      createOffer(
        'joinAsReplica',
        { who: node, whom },
        operatorAction('add-node', node.name, whom.name, '--cluster-slave', '--cluster-master-id', whom.name),
      ),
    ),
  ];
}

/** Offers the next step in removing a node. A master with slots is first emptied, and only then deleted. */
function leaveOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  const entry = operatorEntryNode(context, node);
  if (!entry) return [];
  if (!hasSlots(node))
    return [createOffer('remove', { who: node }, operatorAction('del-node', entry.name, node.name))];
  return passesClusterCheck(context)
    ? [
        createOffer(
          'empty',
          { who: node },
          operatorAction('rebalance', entry.name, '--cluster-weight', `${node.name}=0`),
        ),
      ]
    : [];
}

/** Returns the least forceful promotion offer for each running replica of the node. */
const replicaPromotionOffers = (node: ServerView, context: OfferContext): readonly Offer[] =>
  replicasOf(node, context)
    .filter(isUp)
    .flatMap((replica) => clusterPromotionOffers(replica, context).slice(0, 1));

/** Returns the offers that change one node's role or membership in a cluster. */
export function clusterRoleOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  if (!isUp(node))
    return hasSlots(node)
      ? replicaPromotionOffers(node, context)
      : knowsNoOtherNode(node)
        ? []
        : forgetOffers(node, context);
  if (knowsNoOtherNode(node)) return [...joinOffers(node, context), ...meetOffers(node, context)];
  if (sharesOwnersId(node, context)) return [];
  const ownsNoSlots = isReplica(node) || !hasSlots(node);
  return [
    ...(isReplica(node) ? clusterPromotionOffers(node, context) : []),
    ...replicaPromotionOffers(node, context),
    ...finishMoveOffers(node, context),
    ...(ownsNoSlots ? replicateOffers(node, context) : []),
    ...leaveOffers(node, context),
    ...(ownsNoSlots ? forgetOffers(node, context) : []),
    ...meetOffers(node, context),
  ];
}

const REBALANCE_THRESHOLD = 0.02; // of a master's share: redis-cli does not move fewer

function isUneven(context: OfferContext): boolean {
  const masters = context.servers.filter((node) => isMaster(node) && isUp(node) && !knowsNoOtherNode(node));
  const share = 16_384 / masters.length;
  return masters.some((node) => Math.abs(countSlots(node.slots) - share) > share * REBALANCE_THRESHOLD);
}

/**
 * The most slots without an owner for which a fix is offered. redis-cli covers them one by one, which takes
 * minutes for thousands. The offer `assign` does that at once.
 */
const MAX_SLOTS_TO_COVER = 100;

/**
 * Returns the offers for the cluster as a whole: rebalance and fix, or else to introduce nodes that have lost
 * each other.
 */
export function wholeClusterOffers(context: OfferContext): readonly Offer[] {
  const entry = operatorEntryNode(context);
  if (!entry) return meetAllOffers(context);
  const rebalance = operatorAction('rebalance', entry.name, '--cluster-use-empty-masters');
  // redis-cli refuses to fix anything while it cannot reach a master.
  const isRefused = entry.relations.listsLostMaster && !passesClusterCheck(context);
  return [
    ...(passesClusterCheck(context) && isUneven(context) ? [createOffer('rebalance', {}, rebalance)] : []),
    ...(!isRefused &&
    countSlots(entry.relations.freeSlots) <= MAX_SLOTS_TO_COVER &&
    unreadableMoves(context).length === 0 &&
    membersOf(context).every((node) => isUp(node) || isReplica(node))
      ? [createOffer('repair', {}, operatorAction('fix', entry.name))]
      : []),
  ];
}

/**
 * Whether the node has the id of a master with slots, and claims slots in its own table. That happens when a
 * nodes.conf was copied.
 */
export const sharesOwnersId = (node: ServerView, { servers }: OfferContext): boolean =>
  node.claims !== null &&
  servers.some((other) => other.id === node.id && other.name !== node.name && hasSlots(other));
