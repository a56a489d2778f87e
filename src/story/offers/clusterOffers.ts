// The offers that change a cluster's members, roles and slots, by commands to nodes and by redis-cli
// --cluster. Pure.
import { isUp } from '../state/run';
import type { ServerView } from '../state/run';
import { hasSlots, isPrompt } from '../state/servers';
import {
  canMeet,
  canTalk,
  isMaster,
  obeys,
  isReplica,
  isStranger,
  offer,
  operate,
  placeOf,
  replicasOf,
  say,
  serverNamed,
} from './offer';
import { finishMoveOffers, isOrphan, meetAllOffers } from './clusterRepairs';
import { unreadableMoves } from './versionOffers';
import type { Offer, OfferContext } from './offer';

const mastersOf = ({ servers }: OfferContext): readonly ServerView[] =>
  servers.filter((node) => isMaster(node) && hasSlots(node));

const knows = (node: ServerView, other: ServerView): boolean =>
  !isStranger(node) && !isStranger(other) && !node.relations.lacks.includes(other.name);
const hears = (a: ServerView, b: ServerView, context: OfferContext): boolean =>
  canTalk(a, b, context) &&
  knows(a, b) &&
  knows(b, a) &&
  !a.relations.addressUnknown &&
  !b.relations.addressUnknown;
const membersOf = ({ servers }: OfferContext): readonly ServerView[] =>
  servers.filter((node) => !isStranger(node) || hasSlots(node) || node.relations.stillListed);

/**
 * Whether redis-cli --cluster can work with this member. It connects to every member, skips a dead replica,
 * and hangs or fails on any other trouble.
 */
function isOperable(node: ServerView): boolean {
  const { process, condition, cutOff, state, relations } = node;
  const { operated, locked, lacks, slowTo, resendsTo, addressUnknown, agrees, manualFailover } = relations;
  if (process === 'dead') return !hasSlots(node);
  const isHindered = operated || locked || addressUnknown || manualFailover || cutOff || condition !== null;
  return (
    isPrompt(node) &&
    state === 'up' &&
    agrees &&
    !isHindered &&
    !relations.listsStaleId &&
    lacks.length + slowTo.length + resendsTo.length === 0
  );
}

/**
 * Returns a master other than `but` for redis-cli --cluster to connect to first. Undefined unless it can work
 * with all members.
 */
const entryFor = (context: OfferContext, but?: ServerView): ServerView | undefined =>
  membersOf(context).every(isOperable) &&
  context.servers.every((node) => isPrompt(node) || (node.process === 'dead' && !node.relations.dark))
    ? mastersOf(context).find((node) => node !== but)
    : undefined;

/**
 * Whether `redis-cli --cluster check` would pass: all slots have an owner, and none is open. No atomic
 * migration may run either, since SETSLOT needs that.
 */
const isHealthy = (context: OfferContext): boolean =>
  membersOf(context)
    .filter(isUp)
    .every(
      ({ clusterState, migrations, relations: { freeSlots, migrating, importing } }) =>
        clusterState === 'ok' && !migrations && freeSlots.length + migrating.length + importing.length === 0,
    );

/** Whether redis-cli would find nothing wrong with the cluster, and could move slots. */
export const canReshard = (context: OfferContext): boolean =>
  entryFor(context) !== undefined && isHealthy(context);

/**
 * Offers CLUSTER FAILOVER TAKEOVER, unless a master does not know the node. That master would ignore its
 * claim, and keep the slots' old owner.
 */
const takeovers = (node: ServerView, context: OfferContext): readonly Offer[] =>
  mastersOf(context).some((master) => isUp(master) && master.relations.lacks.includes(node.name))
    ? []
    : [offer('promoteUnvoted', { who: node }, say(node, 'CLUSTER', 'FAILOVER', 'TAKEOVER'))];

/**
 * Offers to promote a replica whose master is gone for good. The master cannot be asked, so this takes FORCE
 * or TAKEOVER.
 */
function orphanPromotions(node: ServerView, context: OfferContext): readonly Offer[] {
  const isUnderWay = context.servers.some(
    (one) => isUp(one) && one.relations.manualFailover && isOrphan(one, context),
  );
  if (!obeys(node) || isUnderWay) return [];
  const masters = mastersOf(context);
  const voters = masters.filter(
    (voter) =>
      hears(node, voter, context) &&
      voter.relations.freeSlots.length === 0 &&
      voter.currentEpoch <= node.currentEpoch,
  );
  // Masters that are gone still count for the majority.
  const size = masters.length + context.ring.filter(({ owner }) => owner === null).length;
  const canWin = !node.election && !node.relations.mustWait && 2 * voters.length > size;
  return [
    ...(canWin ? [offer('promote', { who: node }, say(node, 'CLUSTER', 'FAILOVER', 'FORCE'))] : []),
    ...takeovers(node, context),
  ];
}

/**
 * Offers to promote a replica with its master's help, without it (FORCE), or without any votes (TAKEOVER).
 * The gentlest comes first.
 */
export function clusterPromotionOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  if (isOrphan(node, context)) return orphanPromotions(node, context);
  const master = serverNamed(context, node.master);
  if (!master || !hasSlots(master) || !obeys(node)) return [];
  const isHeard =
    hears(node, master, context) && !master.failed && node.linkUp && master.condition !== 'paused';
  const who = { who: node };
  const forced = say(node, 'CLUSTER', 'FAILOVER', 'FORCE');
  const voters = mastersOf(context).filter(
    (voter) =>
      hears(node, voter, context) &&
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
    ...(canWin ? [offer('promote', who, isHeard ? say(node, 'CLUSTER', 'FAILOVER') : forced)] : []),
    ...(canWin && isHeard ? [offer('promoteUnasked', { who: node, whom: master }, forced)] : []),
    ...takeovers(node, context),
  ];
}

function replicateOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  if (
    !obeys(node) ||
    node.election ||
    node.relations.manualFailover ||
    node.claims !== null ||
    !node.relations.agrees
  )
    return [];
  // A master that hands over may be a replica by the time the command arrives.
  return mastersOf(context)
    .filter((whom) => whom !== node && whom.name !== node.master && hears(node, whom, context))
    .filter((whom) => !whom.relations.manualFailover)
    .map((whom) => offer('follow', { who: node, whom }, say(node, 'CLUSTER', 'REPLICATE', whom.id)));
}

/**
 * Offers CLUSTER MEET with each node that this one does not know, because one of the two is new or was
 * forgotten.
 */
function meetOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  return context.servers
    .filter((whom) => obeys(node) && !knows(node, whom) && canMeet(node, whom, context))
    .map((whom) => offer('meet', { who: node, whom }, say(node, 'CLUSTER', 'MEET', ...placeOf(whom))));
}

/**
 * Offers CLUSTER MEET for a running node that is not part of the cluster. Not for one that claims slots,
 * since it would lose their keys.
 */
export function newcomerMeetOffers(context: OfferContext): readonly Offer[] {
  const node = context.servers.find(
    (one) => one.knows === 1 && !hasSlots(one) && one.claims === null && obeys(one),
  );
  return node ? meetOffers(node, { ...context, servers: mastersOf(context) }).slice(0, 1) : [];
}

/**
 * Offers to send CLUSTER FORGET for this node to all nodes that know it. Not if one is its replica, which
 * would refuse.
 */
function forgetOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  const others = context.servers.filter(
    (other) => other !== node && other.process !== 'dead' && knows(other, node),
  );
  if (others.length === 0 || !others.every((other) => obeys(other) && other.master !== node.name)) return [];
  return [offer('forget', { who: node }, ...others.map((other) => say(other, 'CLUSTER', 'FORGET', node.id)))];
}

function joinOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  const entry = entryFor(context, node);
  const isEmpty = !hasSlots(node) && node.claims === null;
  if (
    !entry ||
    !isHealthy(context) ||
    !isEmpty ||
    !canTalk(node, entry, context) ||
    node.relations.locked ||
    node.refusesWrites || // redis-cli writes the cluster's functions to it
    node.outOfMemory ||
    node.condition !== null
  )
    return [];
  const masters = mastersOf(context);
  return [
    offer('join', { who: node }, operate('add-node', node.name, entry.name)),
    ...masters.map((whom) =>
      offer(
        'joinAsReplica',
        { who: node, whom },
        operate('add-node', node.name, whom.name, '--cluster-slave', '--cluster-master-id', whom.name),
      ),
    ),
  ];
}

/** Offers the next step in removing a node. A master with slots is first emptied, and only then deleted. */
function leaveOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  const entry = entryFor(context, node);
  if (!entry) return [];
  if (!hasSlots(node)) return [offer('remove', { who: node }, operate('del-node', entry.name, node.name))];
  return isHealthy(context)
    ? [offer('empty', { who: node }, operate('rebalance', entry.name, '--cluster-weight', `${node.name}=0`))]
    : [];
}

/** Returns the gentlest promotion for each running replica of the node. */
const heirs = (node: ServerView, context: OfferContext): readonly Offer[] =>
  replicasOf(node, context)
    .filter(isUp)
    .flatMap((replica) => clusterPromotionOffers(replica, context).slice(0, 1));

/** Returns the offers that change one node's role or membership in a cluster. */
export function clusterRoles(node: ServerView, context: OfferContext): readonly Offer[] {
  if (!isUp(node))
    return hasSlots(node) ? heirs(node, context) : isStranger(node) ? [] : forgetOffers(node, context);
  if (isStranger(node)) return [...joinOffers(node, context), ...meetOffers(node, context)];
  if (sharesOwnersId(node, context)) return [];
  const ownsNoSlots = isReplica(node) || !hasSlots(node);
  return [
    ...(isReplica(node) ? clusterPromotionOffers(node, context) : []),
    ...heirs(node, context),
    ...finishMoveOffers(node, context),
    ...(ownsNoSlots ? replicateOffers(node, context) : []),
    ...leaveOffers(node, context),
    ...(ownsNoSlots ? forgetOffers(node, context) : []),
    ...meetOffers(node, context),
  ];
}

const slotsOf = ({ slots }: ServerView): number =>
  slots.reduce((sum, [first, last]) => sum + last - first + 1, 0);
const tolerated = 0.02; // of a master's share: redis-cli does not move fewer

function isUneven(context: OfferContext): boolean {
  const masters = context.servers.filter((node) => isMaster(node) && isUp(node) && !isStranger(node));
  const share = 16_384 / masters.length;
  return masters.some((node) => Math.abs(slotsOf(node) - share) > share * tolerated);
}

/**
 * Returns the offers for the cluster as a whole: rebalance and fix, or else to introduce nodes that have lost
 * each other.
 */
export function cluster(context: OfferContext): readonly Offer[] {
  const entry = entryFor(context);
  if (!entry) return meetAllOffers(context);
  const rebalance = operate('rebalance', entry.name, '--cluster-use-empty-masters');
  // redis-cli refuses to fix anything while it cannot reach a master.
  const isRefused = entry.relations.listsLostMaster && !isHealthy(context);
  return [
    ...(isHealthy(context) && isUneven(context) ? [offer('rebalance', {}, rebalance)] : []),
    ...(!isRefused &&
    unreadableMoves(context).length === 0 &&
    membersOf(context).every((node) => isUp(node) || isReplica(node))
      ? [offer('repair', {}, operate('fix', entry.name))]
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
