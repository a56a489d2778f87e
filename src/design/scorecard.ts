// Sums up the boxes of a scorecard. Pure.
// Boundary: runs nothing. `countOrders` gives the result of a box, in a worker or in Node.
import type { OrderResult } from '../runs/comparison/result.ts';
import { sum } from '../runs/lists.ts';
import type { Box, Fault } from './faults.ts';

export interface ScoredBox extends Box {
  readonly result: OrderResult;
}

export type Total = Pick<OrderResult, 'failed' | 'lost' | 'atRisk' | 'doubled'>;

/** Counts the orders that are lost, with those that will be if the run goes on. */
export const lossOf = ({ lost, atRisk }: Total): number => lost + atRisk;

/** Adds up the boxes of one row, or of all. */
export function totalOf(boxes: readonly ScoredBox[], fault?: Fault): Total {
  const all = (count: keyof Total): number =>
    sum(boxes.flatMap((box) => (!fault || box.fault === fault ? box.result[count] : [])));
  return { failed: all('failed'), lost: all('lost'), atRisk: all('atRisk'), doubled: all('doubled') };
}

/** Whether a total has fewer lost orders than another, or as many and fewer failed ones. */
export const beats = (total: Total, other: Total): boolean =>
  (lossOf(total) - lossOf(other) || total.failed - other.failed) < 0;

/** A customer can repeat a failed order, but never hears of a lost one. So it weighs as much as this many. */
const LOSS_WEIGHT = 10;

const harmOf = ({ result }: ScoredBox): number =>
  LOSS_WEIGHT * lossOf(result) + result.failed + result.doubled;

/**
 * Returns the first box with the most harm, or null if all orders are served. The rush has slowed servers and
 * twelve times the orders, so its failures count only if no box loses any.
 */
export function worstOf(boxes: readonly ScoredBox[]): ScoredBox | null {
  const hasLoss = boxes.some(({ result }) => lossOf(result) > 0);
  const counts = (box: ScoredBox): boolean =>
    box.fault === 'rush' && hasLoss ? lossOf(box.result) > 0 : harmOf(box) > 0;
  return boxes.filter(counts).toSorted((a, b) => harmOf(b) - harmOf(a))[0] ?? null;
}

/** Returns a box in which orders fail before the fault, or null. The rush does not count, since it slows the servers. */
export const failingBeforeFault = (boxes: readonly ScoredBox[]): ScoredBox | null =>
  boxes.find(({ fault, result }) => fault !== 'rush' && result.before.failed > 0) ?? null;
