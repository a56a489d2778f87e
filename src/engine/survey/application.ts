// The hook through which the observers see the application. Source: SPEC Y7, Y8.
// Boundary: the code is in engine/application, an optional part.
import type { NoteEmitter } from '../checkers/world';
import { workloadIn } from '../client/observe';
import { optional } from '../kernel/optional';
import type { RunState } from '../kernel/state';
import type { AppTotals, ApplicationView, OrderSet } from './view';

interface ApplicationObserver {
  sample(run: RunState, say: NoteEmitter): void;
  totalsIn(run: RunState): AppTotals;
  viewIn(run: RunState): ApplicationView;
}

export const optionalApplicationObserver = optional<ApplicationObserver>('application');

/** Returns the observer, or null if the run's workload has never had a job. */
export const applicationObserverOf = (run: RunState): ApplicationObserver | null =>
  workloadIn(run)?.application ? optionalApplicationObserver.get() : null;

/** Y7. The lost and the doubled orders at the last sample. */
export type ReportedOrders = Record<'lost' | 'doubled', OrderSet>;

const NO_ORDERS: OrderSet = { immutable: true, count: 0, latest: [] };

export const createReportedOrders = (): ReportedOrders => ({ lost: NO_ORDERS, doubled: NO_ORDERS });
