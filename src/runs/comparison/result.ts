// The result of a comparison, as plain data. Boundary: types only, which the page imports without the engine.
import type { Config } from '../../engine/config.ts';
import type { TimedAction } from '../../engine/record.ts';
import type { Blocker, LedgerRow } from '../../engine/survey/view.ts';

/** A value for side A, and one for side B. */
export type Both<T> = readonly [a: T, b: T];

/** One of two compared runs. */
export interface ComparedRun {
  /** The configuration at time 0. */
  readonly config: Config;
  readonly seed: number;
  readonly timeline: readonly TimedAction[];
}

/**
 * What a run has cost from time 0 on, as its counters say. `failed` counts what users see: pages or orders with
 * a job, and otherwise requests. `outage` is the time without service, in µs.
 */
export type Measure =
  | 'failed'
  | 'outage'
  | 'writesLost'
  | 'writesAtRisk'
  | 'keysLost'
  | 'ordersLost'
  | 'ordersDoubled'
  | 'ordersPlacedAnyway'
  | 'databaseQueries';

export type Costs = Readonly<Record<Measure, number>>;

/**
 * What became of a run's requests, by the tick (`TICK_US`) in which each was made. The lists begin at time 0, and
 * are equally long. A request that is in none of the last three was served.
 */
export type RequestFates = Readonly<Record<'made' | 'failed' | 'lost' | 'waiting', readonly number[]>>;

export interface SideResult {
  readonly costs: Costs;
  /** Null if the workload has made no request. */
  readonly requests: RequestFates | null;
  /** The keys that the person has stored, as byte strings. One that was deleted or has expired is in neither list. */
  readonly ownKeys: Readonly<Record<'kept' | 'lost', readonly string[]>>;
  /** Whether clients are served again at the end, and no write is at risk. */
  readonly hasRecovered: boolean;
  /** Why Redis does not serve some key at the end, or null. An application may be down without that. */
  readonly blocker: Blocker | null;
  readonly isDatabaseBehind: boolean;
  /** A limit of the client that has failed requests before their timeout, or null. */
  readonly limit: 'queue' | 'attempts' | null;
  /** The fields that change when a world grows, as they are at the end. */
  readonly deployed: Pick<Config, 'deployment' | 'replicas' | 'down-after-milliseconds'>;
  /** The processes that this side needs. */
  readonly servers: number;
  readonly sentinels: number;
  /** For each action, a text that says what it has hit: see targets.ts. */
  readonly targets: readonly string[];
}

export interface ComparisonResult {
  readonly job: Config['app'];
  /** The instant (µs) of the first action that the result is about. */
  readonly from: number;
  /** The instant (µs) at which both runs have recovered, or a minute after the last action. */
  readonly until: number;
  /** Whether the costs include harm from before `from`. */
  readonly hasEarlierHarm: boolean;
  readonly sides: Both<SideResult>;
}

/** The lowest and the highest costs of each side under other seeds. */
export type SeedRanges = Both<Readonly<Record<'low' | 'high', Costs>>>;

export interface OrderCounts {
  readonly requests: number;
  /** The orders that have failed, or that still wait at the end. */
  readonly failed: number;
  readonly lost: number;
  /** The confirmed orders that are not lost yet, but will be if the run goes on. */
  readonly atRisk: number;
  readonly doubled: number;
}

/** What has become of the orders of one run. */
export interface OrderResult extends OrderCounts {
  readonly fates: RequestFates;
  /** How many of the failed orders still wait at the end. */
  readonly waiting: number;
  /** The counts up to the first action. Only an order that has waited for a second has failed there. */
  readonly before: OrderCounts & { readonly outage: Blocker['cause'] | null };
  /** Why writes have failed for the longest time, or null if they never have. */
  readonly outage: Blocker['cause'] | null;
  /** Why most of the lost orders are lost. */
  readonly loss: LedgerRow['lost'];
  /** How many replicas have become masters. */
  readonly promotions: number;
}
