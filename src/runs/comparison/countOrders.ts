// Runs a world up to a fixed instant, and counts what becomes of its orders.
// Boundary: imports the engine, so the page uses it only in a worker.
import { create, totalsIn } from '../../engine/index.ts';
import type { Instant, Note, ReadableRun } from '../../engine/index.ts';
import { mostCommon } from '../lists.ts';
import { promotionIn } from '../study/observe.ts';
import { createRequestLog, lostWritesIn, waitingIn } from './requestLog.ts';
import type { OrderCounts, OrderResult } from './result.ts';
import { TICK_US } from './trial.ts';
import type { OrderTrial } from './trial.ts';

const SECOND_US = 1_000_000;
/** Some seconds of processor time. A cluster of 100 servers with a timeout of 5 s needs about 360,000. */
export const MAX_EVENTS = 2_000_000;

/** The error for a run with more than `MAX_EVENTS` events. */
export class TooManyEventsError extends Error {}

/** Counts the orders so far. One that has waited for at least `patienceUs` has failed. */
function countsIn(seen: ReadableRun, patienceUs: number): OrderCounts {
  const { app: totals, writesAtRisk: atRisk } = totalsIn(seen.run);
  const { requests = 0, failed = 0, ordersLost = 0, ordersDoubled = 0 } = totals ?? {};
  const waiting = waitingIn(seen, 'orders').filter((madeAt) => seen.run.now - madeAt >= patienceUs);
  return { requests, failed: failed + waiting.length, lost: ordersLost, atRisk, doubled: ordersDoubled };
}

/** Throws a `TooManyEventsError` if the settings make the run too long to compute. */
export function countOrders({ config, seed, timeline, end }: OrderTrial): OrderResult {
  let promotions = 0;
  let events = 0;
  const promotion = promotionIn({ config });
  const note = ({ type }: Note): void => void (promotions += Number(type === promotion));
  const simulation = create(config, seed, { listener: { note } });
  const seen = { run: simulation.state, config };
  const log = createRequestLog('orders');
  const outages: NonNullable<OrderResult['outage']>[] = [];
  function runUntil(until: number): void {
    while (simulation.now < until) {
      const tickEnd = Math.min(until, simulation.now + TICK_US) as Instant;
      while (simulation.step(tickEnd)) {
        if (++events > MAX_EVENTS) throw new TooManyEventsError(`a run has more than ${MAX_EVENTS} events`);
        log.look(seen);
      }
      simulation.runUntil(tickEnd);
      const { blocker } = simulation.service();
      if (blocker) outages.push(blocker.cause);
    }
  }
  runUntil(timeline[0]?.at ?? end);
  const before = { ...countsIn(seen, SECOND_US), outage: mostCommon(outages) ?? null };
  for (const { at, action } of timeline) {
    runUntil(at);
    simulation.act(action);
    log.look(seen);
  }
  runUntil(end);
  const counts = countsIn(seen, 0);
  return {
    ...counts,
    fates: log.fates(seen) ?? { made: [], failed: [], lost: [], waiting: [] },
    waiting: waitingIn(seen, 'orders').length,
    before,
    outage: mostCommon(outages) ?? null,
    loss: (counts.lost > 0 && mostCommon(lostWritesIn(seen).map(({ lost }) => lost))) || null,
    promotions,
  };
}
