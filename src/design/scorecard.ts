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

/** Adds up the boxes of one row. */
export function totalOf(boxes: readonly ScoredBox[], fault: Fault): Total {
  const all = (count: keyof Total): number =>
    sum(boxes.flatMap((box) => (box.fault === fault ? box.result[count] : [])));
  return { failed: all('failed'), lost: all('lost'), atRisk: all('atRisk'), doubled: all('doubled') };
}

const othersOf = ({ failed, doubled }: Total): number => failed + doubled;

/**
 * Returns the first box that loses most, or else fails most. A customer can repeat a failed order, but never hears
 * of a lost one. Null if all orders are served.
 */
export const worstOf = (boxes: readonly ScoredBox[]): ScoredBox | null =>
  boxes
    .filter(({ result }) => lossOf(result) + othersOf(result) > 0)
    .toSorted(({ result: a }, { result: b }) => lossOf(b) - lossOf(a) || othersOf(b) - othersOf(a))[0] ??
  null;

/** Returns a box in which orders fail before the fault, or null. The rush does not count, since it slows the servers. */
export const failingBeforeFault = (boxes: readonly ScoredBox[]): ScoredBox | null =>
  boxes.find(({ fault, result }) => fault !== 'rush' && result.before.failed > 0) ?? null;
