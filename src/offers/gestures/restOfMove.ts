// Works out how to resume a slot move that a fault or the user has interrupted. Pure.
// Boundary: repairs.ts offers to close a slot that was left open. Until then, no move can begin.
import type { Action, AnswerTo } from '../../engine';
import { SLOTS } from '../../engine/server/keyspace/slot';
import { hasSlot, parseSlotRanges, countSlots, slotsIn } from '../../runs/share/slotRanges';
import { SCALE_IN } from '../../runs/timeline/growth';
import type { SlotMove } from '../actions/boundaries';
import { hasSlots } from '../../story/state/servers';
import { isUp, namesOf } from '../../story/state/run';
import type { Range, ServerView } from '../../story/state/run';
import { slotMoveRefusal } from './gestures';
import { isMaster, operatorAction, serverNamed } from '../actions/offer';
import type { OfferContext } from '../actions/offer';
import { memberMastersIn } from '../risks/outages';
import { MOVE_SLOTS, SCALE_OUT, isAtomicMove } from '../actions/shellLines';

type ReshardState = AnswerTo<{ readonly kind: 'reshard' }>;

/**
 * Whether a slot move has ended early and can be resumed. False if the target cannot read the keys, since the
 * move would fail again. Also false for a stopped atomic migration, which the servers continue by themselves.
 */
const isResumableMove = ({ state, down, slots, error, argv }: ReshardState): boolean =>
  state === 'stopped'
    ? !isAtomicMove(argv)
    : state === 'failed' && (down !== null || slots > 0) && !error.includes('DUMP payload version');

/** Returns the running master that a command named by name or id, or the one that has replaced it. */
function masterFor(word: string, { servers }: OfferContext): ServerView | undefined {
  const named = servers.find(({ name, id }) => word === name || word === id);
  const masters = servers.filter((node) => node.shard === named?.shard && isUp(node) && isMaster(node));
  return masters.find(hasSlots) ?? masters[0];
}

function groupSlotsIntoRanges(slots: readonly number[]): Range[] {
  const lasts = slots.filter((slot, i) => slots[i + 1] !== slot + 1);
  return slots.filter((slot, i) => slots[i - 1] !== slot - 1).map((first, i) => [first, lasts[i] ?? first]);
}

/**
 * Returns the slots that an interrupted move has yet to move. Null if none are left, or if the cluster is not
 * ready.
 */
export function restOfMove(status: ReshardState, context: OfferContext): SlotMove | null {
  if (!isResumableMove(status)) return null;
  const { argv } = status;
  const option = (name: string): string => (argv.includes(name) && argv[argv.indexOf(name) + 1]) || '';
  const [source, target] = ['--cluster-from', '--cluster-to'].map((name) => masterFor(option(name), context));
  if (!source || !target || source === target || slotMoveRefusal([source.name, target.name], context))
    return null;
  const owned = slotsIn(source.slots);
  const named = parseSlotRanges(argv[2] ?? '');
  // redis-cli takes the lowest slots of the source.
  const rest =
    argv[0] === MOVE_SLOTS
      ? owned.filter((slot) => hasSlot(named, slot))
      : owned.slice(0, Math.max(0, Number(option('--cluster-slots')) - status.slots));
  return rest.length > 0
    ? { from: source.name, to: target.name, count: rest.length, ranges: groupSlotsIntoRanges(rest) }
    : null;
}

/**
 * Returns the action that resumes an interrupted rebalance, scale-out or scale-in, or null. These commands
 * plan their moves from the current slot owners, so running one again finishes its work.
 */
export function restOfRebalance(status: ReshardState, context: OfferContext): Action | null {
  if (status.argv[0] === SCALE_OUT) return restOfScaleOut(status, context);
  if (status.argv[0] === SCALE_IN)
    return isResumableMove(status) && !slotMoveRefusal(status.argv.slice(1, 2), context)
      ? operatorAction(...status.argv)
      : null;
  const [subcommand, , ...options] = status.argv.slice(2);
  const masters = namesOf(memberMastersIn(context));
  if (subcommand !== 'rebalance' || !isResumableMove(status) || slotMoveRefusal(masters, context))
    return null;
  // Its weights may name a master that has been replaced.
  if (status.down && options.includes('--cluster-weight')) return null;
  const entry = context.servers.find((node) => isUp(node) && hasSlots(node));
  return entry ? operatorAction(subcommand, entry.name, ...options) : null;
}

/**
 * Returns the action that resumes a scale-out, or null if the new master already has its share of the slots.
 * A migration that was under way at the interruption may have brought the missing slots.
 */
function restOfScaleOut(status: ReshardState, context: OfferContext): Action | null {
  const target = serverNamed(context, status.argv[1] ?? null);
  if (!target || !isMaster(target) || !isResumableMove(status) || slotMoveRefusal([target.name], context))
    return null;
  const masters = context.servers.filter((node) => node === target || hasSlots(node)).length;
  return countSlots(target.slots) < SLOTS / masters - masters ? operatorAction(...status.argv) : null;
}
