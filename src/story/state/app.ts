// Reduces the application's figures, which change in every frame, to the few values that sentences need. They
// are flat, so that the page can compare them cheaply. Pure.
import type { ClientView } from '../../engine/index.ts';
import type { ApplicationView } from '../../engine/survey/view.ts';
import type { OrderNews } from '../../i18n/texts/story/app.ts';

/** Empty without a job. Times are in µs. */
export type AppMetrics = {
  /** What the recent requests have met. With `down`, at least nine in ten have failed. */
  readonly users?: 'served' | 'idle' | 'waiting' | 'failing' | 'down';
  /** The server that the application takes for the master, outside a cluster. */
  readonly appMaster?: string | null | undefined;
  /** The first failure of the latest time in which requests failed. */
  readonly failingFrom?: number | undefined;
  /** Once they no longer fail: the last failure, and how many there were. */
  readonly failedAt?: number;
  readonly failedRequests?: number;
  /** Whether the database gets more queries than it can answer. */
  readonly isDatabaseBehind?: boolean;
  /** Whether queries pile up at the database, so that pages may still fail. */
  readonly isDatabaseBusy?: boolean;
  /** Whether Redis has answered reads lately, and none has found its key. */
  readonly isCacheEmpty?: boolean;
  /** The requests a second that have overloaded the database, while the traffic is lower than that. */
  readonly formerRate?: number;
  readonly isAtOrderLimit?: boolean;
} & { readonly [F in OrderNews['fate'] as `${F}Orders` | `${F}Latest`]?: number | undefined };

/** So many reads must have missed before the cache is called empty. */
const MIN_MISSES = 10;
const MAX_CALM_WAIT_US = 250_000;

export const appViewOf = (clients: readonly ClientView[]): ApplicationView | undefined =>
  clients.find(({ app }) => app)?.app;

function usersOf({ recent: { succeeded, failed }, failing, waiting }: ApplicationView) {
  if (failed > 0 && !failing?.isOver) return failed >= 9 * succeeded ? 'down' : 'failing';
  return waiting > 0 ? 'waiting' : succeeded > 0 ? 'served' : 'idle';
}

export function appMetricsOf(clients: readonly ClientView[]): AppMetrics {
  const app = appViewOf(clients);
  if (!app) return {};
  const { failing } = app;
  const users = usersOf(app);
  const isOver = failing && users !== 'down' && users !== 'failing';
  const common = {
    users,
    failingFrom: failing?.from,
    ...(isOver && { failedAt: failing.lastAt, failedRequests: failing.count }),
  } as const;
  if (app.job === 'cache') {
    const lookups = Object.values(app.lookups);
    const isCacheEmpty =
      lookups.some(({ reads }) => reads >= MIN_MISSES) && lookups.every(({ hits }) => !hits);
    const { load, wait } = app.database;
    const rate = clients.find((client) => client.app)?.workload?.rate ?? 0;
    return {
      ...common,
      isDatabaseBehind: load > 1,
      isDatabaseBusy: load > 1 || wait > MAX_CALM_WAIT_US,
      isCacheEmpty,
      ...(app.turnedAway > 0 && rate > 0 && { formerRate: Math.round(rate / (1 - app.turnedAway)) }),
    };
  }
  const { lost, doubled, placedAnyway, isAtLimit } = app.orders;
  return {
    ...common,
    appMaster: clients.find((client) => client.app)?.master,
    isAtOrderLimit: isAtLimit,
    lostOrders: lost.count,
    lostLatest: lost.latest.at(-1),
    doubledOrders: doubled.count,
    doubledLatest: doubled.latest.at(-1),
    placedAnywayOrders: placedAnyway.count,
    placedAnywayLatest: placedAnyway.latest.at(-1),
  };
}
