// Decides what a drag and drop on the stage would do, or why it is refused: slots to another master, or a
// replica to another master. Pure.
// Boundary: i18n/texts/stage/gestures.ts has the words.
import type { Action } from '../../engine/record.ts';
import type { GestureRefusal } from '../../i18n/texts/stage/gestures.ts';
import { countSlots } from '../../runs/slotRanges.ts';
import type { SlotMove } from '../actions/boundaries.ts';
import { hasSlots, isResponsive, isServer } from '../../story/state/servers.ts';
import { isUp } from '../../story/state/run.ts';
import type { NodeView, Range, ServerView } from '../../story/state/run.ts';
import { canReshard, clusterRoleOffers } from '../available/clusterOffers.ts';
import {
  actingMaster,
  isMaster,
  isReplica,
  knowsNoOtherNode,
  operatorAction,
  replicasOf,
  serverNamed,
} from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { followOffers } from '../available/slotlessOffers.ts';
import { MOVE_SLOTS } from '../actions/shellLines.ts';
import { migratesAtomically, migrationOrder } from '../../engine/versions/index.ts';
import type { Order } from '../../engine/versions/migrationOrder.ts';

const refusal = (why: GestureRefusal['why'], node = '', other = ''): GestureRefusal => ({ why, node, other });

const isOperatorRunning = ({ servers }: OfferContext): boolean =>
  servers.some(({ relations }) => relations.operated);

/** Returns why no slots can move between the named masters now, or null if they can. */
export function slotMoveRefusal(names: readonly string[], context: OfferContext): GestureRefusal | null {
  if (isOperatorRunning(context)) return refusal('busy');
  const stopped = context.servers.find((node) => names.includes(node.name) && !isUp(node));
  if (stopped) return refusal('stopped', stopped.name);
  const busy = context.servers.find((node) => isUp(node) && node.migrations);
  if (busy) return refusal('migrating', busy.name);
  const open = findOpenSlot(context);
  if (open) return refusal('openSlot', open.node);
  const short = context.servers.find((node) => names.includes(node.name) && node.refusesWrites);
  if (short) return refusal('needsReplicas', short.name);
  return canReshard(context) ? null : refusal('unsettled');
}

/**
 * Returns a cluster's running masters without slots. They have no boundary to drag, so slots are dropped on
 * them.
 */
export const emptyMastersIn = ({ deployment, servers }: OfferContext): readonly ServerView[] =>
  deployment === 'cluster' ? servers.filter((node) => isUp(node) && isMaster(node) && !hasSlots(node)) : [];

/** Returns why slots of `from` cannot be dropped on the empty master `to` now, or null if they can. */
export function slotDropRefusal(
  from: string,
  to: string | null,
  context: OfferContext,
): GestureRefusal | null {
  const target = emptyMastersIn(context).find(({ name }) => name === to);
  if (!target) return refusal('notEmpty');
  if (knowsNoOtherNode(target) && !isOperatorRunning(context)) return refusal('outside', target.name);
  return slotMoveRefusal([from, target.name], context);
}

/**
 * Finds a slot that is open for a move, with the first running node that has it open and all that do. Null if
 * there is none.
 */
export function findOpenSlot({
  servers,
}: OfferContext): { readonly node: string; readonly slot: number; readonly nodes: readonly string[] } | null {
  const running = servers.filter(isUp);
  for (const { name, relations } of running) {
    const slot = relations.migrating[0] ?? relations.importing[0];
    if (slot === undefined) continue;
    const ends = running.filter(
      ({ relations: { migrating, importing } }) => migrating.includes(slot) || importing.includes(slot),
    );
    return { node: name, slot, nodes: ends.map((end) => end.name) };
  }
  return null;
}

/** Whether the move takes all slots of its source. */
export const takesAllSlots = ({ from, count }: SlotMove, context: OfferContext): boolean =>
  count === countSlots(serverNamed(context, from)?.slots ?? []);

/**
 * Returns the action for a slot move. `redis-cli --cluster reshard` takes the source's lowest slots, so any
 * others are moved by hand (SPEC O10).
 */
export function reshardActionFor({ from, to, count, ranges }: SlotMove, context: OfferContext): Action {
  const highest = ranges.at(-1)?.[1] ?? 0;
  const below = (serverNamed(context, from)?.slots ?? [])
    .filter(([first]) => first <= highest)
    .map(([first, last]): Range => [first, Math.min(last, highest)]);
  const ends = ['--cluster-from', from, '--cluster-to', to];
  return countSlots(below) === count
    ? operatorAction('reshard', from, ...ends, '--cluster-slots', `${count}`, '--cluster-yes')
    : operatorAction(MOVE_SLOTS, from, ranges.map((range) => range.join('-')).join(), ...ends);
}

/** Returns the command for a slot move as an atomic migration, or null if the two servers cannot do that. */
export function atomicMoveAction(
  { from, to, ranges }: Pick<SlotMove, 'from' | 'to' | 'ranges'>,
  { servers }: Pick<OfferContext, 'servers'>,
): (Order & { readonly type: 'command' }) | null {
  const [source, target] = [from, to].map((name) => servers.find((node) => node.name === name));
  if (!source || !target || !migratesAtomically(source, target)) return null;
  return { type: 'command', ...migrationOrder(source, target, ranges) };
}

/** Whether a node can be dragged to another master: it is a replica, or a server without slots. */
export const isMovable = (node: NodeView): node is ServerView =>
  isServer(node) && (isReplica(node) || !hasSlots(node));

/** Returns one offer for each server that the node can become a replica of. */
export function newMasterOffers(node: NodeView, context: OfferContext): readonly Offer[] {
  if (!isMovable(node) || isOperatorRunning(context)) return [];
  const offers =
    context.deployment === 'cluster' ? clusterRoleOffers(node, context) : followOffers(node, context);
  return offers.filter(({ kind }) => kind === 'follow' || kind === 'joinAsReplica');
}

/**
 * Returns the master that would lose its last living replica if this node moved, or null. Only a master with
 * slots counts.
 */
export function masterLeftWithoutReplica(node: ServerView, context: OfferContext): string | null {
  const master = serverNamed(context, node.master);
  if (!master || !hasSlots(master)) return null;
  return replicasOf(master, context).some((other) => other !== node && other.process !== 'dead')
    ? null
    : master.name;
}

/** Whether `former`, the previous master of a moved replica, has slots and no living replica left. */
export function hasLostLastReplica(former: string | null, context: OfferContext): boolean {
  const master = serverNamed(context, former);
  if (!master || !hasSlots(master)) return false;
  return replicasOf(master, context).every(({ process }) => process === 'dead');
}

/** Returns why a replica cannot be dropped on a target for which `newMasterOffers` has no offer. */
export function replicaDropRefusal(
  node: ServerView,
  target: NodeView | undefined,
  context: OfferContext,
): GestureRefusal {
  if (isOperatorRunning(context)) return refusal('busy');
  if (!isUp(node)) return refusal('stopped', node.name);
  if (!target) return refusal('noTarget', node.name);
  const both = [node.name, target.name] as const;
  if (!isServer(target)) return refusal('sentinel', ...both);
  if (node.master === target.name) return refusal('already', ...both);
  if (!isUp(target)) return refusal('stopped', target.name);
  if (context.deployment !== 'cluster')
    return refusal(target.master === node.name ? 'circle' : 'unready', ...both);
  if (isReplica(target)) return refusal('replica', ...both);
  if (!hasSlots(target)) return refusal('noSlots', ...both);
  return refusal(context.isApart(...both) ? 'cut' : 'unready', ...both);
}

/**
 * Says whether sentinels would undo an offer that gives a replica another master. They point each replica
 * that they know at their own master: the result is `will` if nothing hinders them, and otherwise `may`. It
 * is null without sentinels, or if the offer names their master.
 */
export function sentinelUndoRisk({ who, whom }: Offer, context: OfferContext): 'will' | 'may' | null {
  const { sentinels, servers, nodes, cuts } = context;
  const master = actingMaster(context);
  const node = serverNamed(context, who);
  if (!master || !node || master.name === whom || sentinels.length === 0) return null;
  const isCalm =
    cuts.length === 0 &&
    isMaster(master) &&
    servers.every(({ condition }) => condition === null) &&
    nodes.every((each) => isResponsive(each) && !each.relations.locked && each.relations.slowTo.length === 0);
  const knowAll = sentinels.every(
    ({ follows, failover, verdicts, knownReplicas }) =>
      follows === master.name &&
      !failover &&
      verdicts.length === 0 &&
      knownReplicas === servers.filter(({ spare }) => !spare).length - 1,
  );
  return isCalm && knowAll && node.master === master.name ? 'will' : 'may';
}
