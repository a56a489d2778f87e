// The offers that repair the tables of a cluster's nodes: missing members, addresses and slots. Pure.
import { canStartOn } from '../../engine/versions/index.ts';
import { hasSlots, isResponsive } from '../../story/state/servers.ts';
import type { Range, ServerView } from '../../story/state/run.ts';
import {
  canMeet,
  canTalk,
  isMaster,
  knowsNoOtherNode,
  acceptsCommands,
  createOffer,
  operatorAction,
  hostAndPortOf,
  commandActionFor,
  serverNamed,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { unlockOffers } from './serverRepairs.ts';
import { MOVE_SLOTS } from '../actions/shellLines.ts';
import { hasSlot } from '../../runs/slotRanges.ts';

/**
 * Offers one CLUSTER MEET for each node that has forgotten another, was reset or has moved. Gossip does the
 * rest.
 */
export function meetAllOffers(context: OfferContext): readonly Offer[] {
  const members = context.servers.filter(
    (node) =>
      acceptsCommands(node) && (!knowsNoOtherNode(node) || hasSlots(node) || node.relations.stillListed),
  );
  const entry = members.find((node) => !knowsNoOtherNode(node)) ?? members[0];
  const actions = members.flatMap((node) => {
    const { lacks, unawarePeers } = node.relations;
    const lacked = lacks.length > 0 ? members.filter(({ name }) => lacks.includes(name)) : [];
    const unaware =
      unawarePeers.length > 0 &&
      members.find((peer) => unawarePeers.includes(peer.name) && canMeet(node, peer, context));
    return [...lacked, ...(unaware ? [unaware] : []), ...(entry && knowsNoOtherNode(node) ? [entry] : [])]
      .filter((whom) => canMeet(node, whom, context) && !whom.relations.isBanned)
      .map((whom) => commandActionFor(node, 'CLUSTER', 'MEET', ...hostAndPortOf(whom)));
  });
  return actions.length > 0 ? [createOffer('meetAll', {}, ...actions)] : [];
}

/**
 * Whether the node belongs to no cluster: it knows no other node and has no slots. With slots, it would be a
 * cluster of its own.
 */
export const isOutsideCluster = (node: ServerView): boolean => knowsNoOtherNode(node) && !hasSlots(node);

/**
 * Offers `redis-cli --cluster create`, which needs at least three servers, all empty. If some refuse
 * connections (`requirepass` or `maxclients`), it offers to fix those servers first.
 */
export function createClusterOffers(context: OfferContext): readonly Offer[] {
  const { servers } = context;
  const isReady = (node: ServerView): boolean =>
    isOutsideCluster(node) &&
    isResponsive(node) &&
    node.keys === 0 &&
    !node.cutOff &&
    !node.relations.operated;
  if (servers.length < 3 || !servers.every(isReady)) return [];
  // redis-cli must be able to connect to each of them.
  const locked = servers.filter((node) => node.relations.locked || !acceptsCommands(node));
  if (locked.length > 0) return locked.flatMap((node) => unlockOffers(node, context));
  const names = servers.map(({ name }) => name);
  return [
    createOffer(
      'create',
      {},
      operatorAction('create', ...names, '--cluster-replicas', names.length < 6 ? '0' : '1'),
    ),
  ];
}

const intersectRanges = (some: readonly Range[], others: readonly Range[]): Range[] =>
  some
    .flatMap(([a, b]) => others.map(([c, d]): Range => [Math.max(a, c), Math.min(b, d)]))
    .filter(([first, last]) => first <= last);

/**
 * Whether the node is a replica whose master is gone for good, and no node has taken over that master's
 * slots. The replica may have the only copy of the keys in those slots.
 */
export const isOrphanedReplica = (
  { relations: { orphanedSlots } }: ServerView,
  { ring }: OfferContext,
): boolean =>
  orphanedSlots.length > 0 &&
  ring.every(
    ({ first, last, owner }) =>
      owner === null || intersectRanges([[first, last]], orphanedSlots).length === 0,
  );

/** Offers to assign all slots without an owner to this master. */
export function assignSlotsOffers(node: ServerView, { ring }: OfferContext): readonly Offer[] {
  if (!isMaster(node) || !acceptsCommands(node) || node.relations.operated) return [];
  const unclaimed = ring
    .filter(({ blocker }) => blocker?.cause === 'noOwner')
    .map(({ first, last }): Range => [first, last]);
  if (unclaimed.length === 0) return [];
  const taken = intersectRanges(unclaimed, complementRanges(node.relations.freeSlots));
  const range = (verb: string, slots: readonly Range[]) =>
    commandActionFor(node, 'CLUSTER', verb, ...slots.flat().map(String));
  // A node refuses a slot that has an owner in its table, and the others accept its claim only with a newer
  // epoch.
  return [
    createOffer(
      'assign',
      { who: node },
      ...(taken.length > 0 ? [range('DELSLOTSRANGE', taken)] : []),
      range('ADDSLOTSRANGE', unclaimed),
      commandActionFor(node, 'CLUSTER', 'BUMPEPOCH'),
    ),
  ];
}

const complementRanges = (ranges: readonly Range[]): Range[] =>
  [...ranges, [16_384]].map(([next], at): Range => [(ranges[at - 1]?.[1] ?? -1) + 1, next - 1]);

/** Offers CLUSTER SETSLOT STABLE for all slots that this master is migrating or importing. */
export function closeSlotsOffers(node: ServerView): readonly Offer[] {
  const actions = [...node.relations.migrating, ...node.relations.importing].map((slot) =>
    commandActionFor(node, 'CLUSTER', 'SETSLOT', `${slot}`, 'STABLE'),
  );
  return actions.length > 0 && isMaster(node) && acceptsCommands(node)
    ? [createOffer('closeSlots', { who: node }, ...actions)]
    : [];
}

/**
 * Returns a slot that this node is importing and its owner is migrating, with the owner's name, if
 * `--cluster fix` might delete keys. Otherwise null.
 */
function riskyImport(node: ServerView, { servers }: OfferContext) {
  const { importing } = node.relations;
  const source = servers.find(({ movesSlotsTo }) => movesSlotsTo === node.name);
  const slot = source?.relations.migrating.find((one) => importing.includes(one));
  if (!source || slot === undefined || !servers.some(({ relations }) => relations.mayLoseKeysToFix))
    return null;
  const isOwner = hasSlot(source.slots, slot);
  return isOwner && isMaster(node) ? { slot, owner: source.name } : null;
}

/**
 * Offers to finish a slot move to this node without `--cluster fix`, which might delete the keys of the
 * slot's owner. This node has keys that the owner lacks, so the remaining keys and the slot move here.
 */
export function finishMoveOffers(node: ServerView, context: OfferContext): readonly Offer[] {
  const { stranded, operated } = node.relations;
  const move = stranded ?? riskyImport(node, context);
  const owner = move && serverNamed(context, move.owner);
  if (!owner || operated || !canTalk(node, owner, context)) return [];
  if ([node, owner].some((end) => !isResponsive(end) || end.relations.locked || end.cutOff)) return [];
  if (node.state !== 'up' || owner.state !== 'up') return []; // redis-cli skips a node that is flagged as failed
  if (node.relations.lacks.includes(owner.name) || owner.relations.lacks.includes(node.name)) return [];
  if (knowsNoOtherNode(node) || !canStartOn({ reader: node.version, writer: owner.version })) return [];
  const slot = String(move.slot);
  const ends = ['--cluster-from', owner.name, '--cluster-to', node.name];
  return [
    createOffer(
      'finishMove',
      { who: node, whom: owner, amount: move.slot },
      // A node ignores what gossip says about the owner of a slot that it imports.
      ...(stranded ? [commandActionFor(node, 'CLUSTER', 'SETSLOT', slot, 'NODE', owner.id)] : []),
      operatorAction(MOVE_SLOTS, owner.name, slot, ...ends, '--cluster-replace'),
    ),
  ];
}
