// Turns a finished drag of slots or of a replica into actions. Its store holds the result for the stage to
// show: a refusal, a cancellation, or the moved replica.
import { createStore } from 'zustand';
import type { GestureRefusal } from '../../../i18n/gestures';
import { clamped, isSameBoundary, moveOf, moveOfHalf } from '../../../story/offers/boundaries';
import type { Boundary, Half, SlotMove } from '../../../story/offers/boundaries';
import { atomicMoveOf, reshardOf, undoingOf, whyNoFill, whyNoMove } from '../../../story/offers/gestures';
import { serverNamed } from '../../../story/offers/offer';
import type { Offer, OfferContext } from '../../../story/offers/offer';
import { typedLine } from '../../../story/offers/typed';
import { frames } from '../../store';
import { useAtomicMoves } from '../../store/atomicMoves';
import { carryOut, takeStep } from './carryOut';

/** A replica that the user has just given another master. `line` is the command that was sent. */
export interface MovedReplica {
  readonly offer: Offer;
  readonly line: string;
  /** The replica's master before the gesture. */
  readonly former: string | null;
  readonly undoing: ReturnType<typeof undoingOf>;
  /** The number of the run. `at` is the time of the last frame before the gesture, in µs. */
  readonly run: number;
  readonly at: number;
}

interface Outcome {
  readonly refusal: GestureRefusal | null;
  readonly replica: MovedReplica | null;
  readonly isCancelled: boolean;
}

const nothing: Outcome = { refusal: null, replica: null, isCancelled: false };

export const outcome = createStore<Outcome>(() => nothing);

/** Replaces the last gesture's result. Without an argument, it clears the result. */
export const tell = (result: Partial<Outcome> = {}): void => outcome.setState({ ...nothing, ...result });

/** Returns why a slot boundary cannot be moved now, or null if it can. */
export const whyFixed = ({ before, after }: Boundary, context: OfferContext): GestureRefusal | null =>
  whyNoMove([before.owner, after.owner], context);

const actionOf = (move: SlotMove, context: OfferContext) =>
  (useAtomicMoves.getState().isChosen && atomicMoveOf(move, context)) || reshardOf(move, context);

/**
 * Reshards by moving the boundary between two masters by `by` slots, or reports why it cannot.
 * `currentBoundaries` are those at the end of the drag: if they no longer allow the move, it is cancelled.
 */
export function moveBoundary(
  boundary: Boundary,
  by: number,
  currentBoundaries: readonly Boundary[],
  context: OfferContext,
): void {
  if (by === 0) return tell({ isCancelled: true });
  const refusal = whyFixed(boundary, context);
  if (refusal) return tell({ refusal });
  const isCancelled = !currentBoundaries.some(
    (each) => isSameBoundary(each, boundary) && clamped(each, by) === by,
  );
  tell({ isCancelled });
  if (!isCancelled) takeStep([actionOf(moveOf(boundary, by), context)]);
}

/** Reshards half of a slot range to the master `to`, or reports why it cannot. */
export function moveHalf(half: Half, to: string | null, context: OfferContext): void {
  const refusal = whyNoFill(half.from, to, context);
  if (refusal || to === null) return tell({ refusal });
  const [first, last] = half.range;
  const isCancelled = !serverNamed(context, half.from)?.slots.some(([a, b]) => a <= first && last <= b);
  tell({ isCancelled });
  if (!isCancelled) takeStep([actionOf(moveOfHalf(half, to), context)]);
}

/** Carries out an offer that gives a replica another master, and records it for the progress box. */
export function moveReplica(offer: Offer, context: OfferContext): void {
  const { run = 0, at = 0 } = frames.current() ?? {};
  const line = offer.actions.map((action) => typedLine(action, context)).join('\n');
  const former = serverNamed(context, offer.who)?.master ?? null;
  tell({ replica: { offer, line, former, undoing: undoingOf(offer, context), run, at } });
  carryOut(offer);
}
