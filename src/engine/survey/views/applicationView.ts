// What an observer sees of the application, as plain data. Source: SPEC Y6 to Y8. Boundary: types only.

/** The results of the application so far. */
export interface AppTotals {
  /** The pages that users have asked for, and the orders that they have placed. */
  readonly requests: number;
  /** The requests that have failed for their user. */
  readonly failed: number;
  /** The queries that were sent to the database, including those that it has refused. */
  readonly databaseQueries: number;
  readonly ordersConfirmed: number;
  /** The confirmed orders that no server has. */
  readonly ordersLost: number;
  /** The orders that are in their list more than once. Each counts once. */
  readonly ordersDoubled: number;
}

/** Y6. A time in which requests fail again and again, or queries are late. Times are in µs. */
export interface TroubleView {
  readonly from: number;
  readonly lastAt: number;
  readonly count: number;
  /** Whether a success has come at least two seconds after the last failure. */
  readonly isOver: boolean;
}

export interface DatabaseView {
  /** The queries that it has got in a second, averaged over the last two. */
  readonly queriesPerSecond: number;
  /** `queriesPerSecond` as a share of `database-rate`. It may be above 1. */
  readonly load: number;
  /** How many queries are in its queue, and how many fit. */
  readonly queued: number;
  readonly capacity: number;
  /** How long a query would wait in the queue now, µs. */
  readonly wait: number;
  /** The latest time in which queries were late or refused, or null. */
  readonly overload: TroubleView | null;
}

export interface OrderSet {
  readonly immutable: true;
  readonly count: number;
  /** The three highest order numbers, in rising order. */
  readonly latest: readonly number[];
}

export interface OrdersView {
  /** The number of the latest order. Those that are neither confirmed nor failed wait for their reply. */
  readonly placed: number;
  readonly confirmed: number;
  readonly failed: number;
  readonly lost: OrderSet;
  readonly doubled: OrderSet;
  /** The orders that have failed for their user, but are in their list. */
  readonly placedAnyway: OrderSet;
  /** Y5. Whether the application has stopped, because a run takes no more orders. */
  readonly isAtLimit: boolean;
}

interface UsersView {
  /** The requests that have ended in the last second. With fewer than three, up to five seconds count. */
  readonly recent: { readonly succeeded: number; readonly failed: number };
  /** How many requests have waited for Redis for more than a second. */
  readonly waiting: number;
  /** The latest time in which requests failed, or null. */
  readonly failing: TroubleView | null;
}

export type ApplicationView = UsersView &
  (
    | {
        readonly job: 'cache';
        /** The pages that have failed in the run, without the orders of an earlier job. */
        readonly pagesFailed: number;
        readonly database: DatabaseView;
        /** The share of the traffic that has been taken away since the database was last overloaded, 0…1. */
        readonly turnedAway: number;
        /** By server name: the GETs that it has answered in the last two seconds, and those that found a value. */
        readonly lookups: Readonly<Record<string, { readonly reads: number; readonly hits: number }>>;
      }
    | { readonly job: 'orders'; readonly orders: OrdersView }
  );
