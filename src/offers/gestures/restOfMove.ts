// Works out how to resume a slot move that a fault or the user has interrupted. Pure.
import type { Action, AnswerTo } from '../../engine/index.ts';
import { SLOTS } from '../../engine/server/keyspace/slot.ts';
import { hasSlot, parseSlotRanges, countSlots, slotsIn } from '../../runs/slotRanges.ts';
import { SCALE_IN } from '../../runs/timeline/growth.ts';
import type { SlotMove } from '../actions/boundaries.ts';
import { hasSlots } from '../../story/state/servers.ts';
import { isUp, namesOf } from '../../story/state/run.ts';
import type { Range, ServerView } from '../../story/state/run.ts';
import { allRepairOffers } from '../available/repairs.ts';
import { isOfferSafe } from '../warnings/safety.ts';
import { findOpenSlot, reshardActionFor, slotMoveRefusal } from './gestures.ts';
import { isMaster, operatorAction, serverNamed } from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { memberMastersIn } from '../risks/outages.ts';
import { AND, MOVE_SLOTS, SCALE_OUT, isAtomicMove } from '../actions/shellLines.ts';

type ReshardState = AnswerTo<{ readonly kind: 'reshard' }>;

/** Matches the errors with which a scale-out ends if a server is out of reach before any slot has moved. */
const OUT_OF_REACH = /Could not connect|The connection to \S+ is lost| still /;

const hasLostNewMaster = ({ sent, error }: ReshardState): boolean =>
  sent !== undefined && (sent.met.length > 0 || OUT_OF_REACH.test(error));

/**
 * Whether a slot move has ended early and can be resumed. False if the target cannot read the keys, since the
 * move would fail again. Also false for a stopped atomic migration, which the servers continue by themselves.
 */
function isResumableMove(status: ReshardState): boolean {
  const { state, down, slots, error, argv } = status;
  if (state === 'stopped') return !isAtomicMove(argv);
  const isInterrupted = down !== null || slots > 0 || hasLostNewMaster(status);
  return state === 'failed' && isInterrupted && !error.includes('DUMP payload version');
}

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
function restOfMove(status: ReshardState, context: OfferContext): SlotMove | null {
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
function restOfRebalance(status: ReshardState, context: OfferContext): Action | null {
  if (status.argv[0] === SCALE_OUT) return restOfScaleOut(status, context);
  if (status.argv[0] === SCALE_IN) {
    const leaving = masterFor(status.argv[1] ?? '', context);
    return leaving && isResumableMove(status) && !slotMoveRefusal([leaving.name], context)
      ? operatorAction(...status.argv.with(1, leaving.name))
      : null;
  }
  const [subcommand, , ...options] = status.argv.slice(2);
  const masters = namesOf(memberMastersIn(context));
  if (subcommand !== 'rebalance' || !isResumableMove(status) || slotMoveRefusal(masters, context))
    return null;
  // A weight may name a master that has been replaced.
  const current = options.map((word) =>
    word.replace(/^[^=]+(?==)/, (id) => masterFor(id, context)?.name ?? id),
  );
  const entry = context.servers.find((node) => isUp(node) && hasSlots(node));
  return entry ? operatorAction(subcommand, entry.name, ...current) : null;
}

/**
 * Returns the action that resumes a scale-out, or null if the new master already has its share of the slots.
 * A migration that was under way at the interruption may have brought the missing slots.
 */
function restOfScaleOut(status: ReshardState, context: OfferContext): Action | null {
  const target = serverNamed(context, status.argv[1] ?? null);
  if (!target || !isMaster(target) || !isResumableMove(status) || slotMoveRefusal(status.argv, context))
    return null;
  const masters = context.servers.filter((node) => node === target || hasSlots(node)).length;
  return countSlots(target.slots) < SLOTS / masters - masters ? operatorAction(...status.argv) : null;
}

/** What finishes an interrupted job with one press. */
export interface RestOfJob {
  readonly actions: readonly Action[];
  /** The slots that are left, if the job has one source and one target. */
  readonly move: SlotMove | null;
  /** The offer to repair an open slot, with which `actions` begin. Null if none is open. */
  readonly repair: Offer | null;
}

/** Returns the context as it will be once no slot is open. */
const withClosedSlots = (context: OfferContext): OfferContext => ({
  ...context,
  servers: context.servers.map((node) => ({
    ...node,
    relations: { ...node.relations, migrating: [], importing: [] },
  })),
});

/**
 * Returns the actions that repair the slot which an interrupted job has left open, and then do the rest of its
 * work. Null if no work is left, if the cluster is not ready, or if the repair might lose keys.
 */
export function restOfJob(status: ReshardState, context: OfferContext): RestOfJob | null {
  if (!isResumableMove(status)) return null;
  const closed = withClosedSlots(context);
  const move = restOfMove(status, closed);
  const isOpen = findOpenSlot(context) !== null;
  const rest = move ? moveAction(move, isOpen, context) : restOfRebalance(status, closed);
  if (!rest) return null;
  if (!isOpen) return { actions: [rest], move, repair: null };
  const repair = allRepairOffers(context).find(({ kind }) => kind === 'finishMove' || kind === 'repair');
  const last = repair?.actions.at(-1);
  if (!repair || last?.type !== 'operate' || rest.type !== 'operate' || !isOfferSafe(repair, context))
    return null;
  // The open slot may be the job's last one, and the repair may move it.
  if (move?.count === 1) return null;
  const chained = operatorAction(...last.argv, AND, ...rest.argv);
  return { actions: [...repair.actions.slice(0, -1), chained], move, repair };
}

/** Returns the action for a move. After a repair, which may move a slot, it must name its slots and not count them. */
function moveAction(move: SlotMove, followsRepair: boolean, context: OfferContext): Action {
  if (!followsRepair) return reshardActionFor(move, context);
  const slots = move.ranges.map((range) => range.join('-')).join();
  return operatorAction(MOVE_SLOTS, move.from, slots, '--cluster-from', move.from, '--cluster-to', move.to);
}
