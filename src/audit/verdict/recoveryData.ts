// The types for recovering a lost master: what data it would restart with, and how a replica can replace it.
// Boundary: data only. recovery.ts has the rules.

/** The kinds of persistence that a server can restart from, ordered from least data to most. */
export const persistences = ['none', 'snapshot', 'unknown', 'aof'] as const;
export type Persistence = (typeof persistences)[number];

/**
 * How a replica can become the master.
 * `automatic`: by a vote.
 * `takeover`, `force`: by CLUSTER FAILOVER with that option.
 * `sentinel`: by SENTINEL FAILOVER.
 * `priority`: by SENTINEL FAILOVER, once a replica's priority allows it.
 * `manual`: by REPLICAOF NO ONE.
 * `monitor`: by REPLICAOF NO ONE, after which the sentinels must be pointed at it.
 */
export type PromotionMethod =
  | 'automatic'
  | 'takeover'
  | 'force'
  | 'sentinel'
  | 'priority'
  | 'manual'
  | 'monitor';

/** How many of the running sentinels have their version in the pasted output. */
export type KnownSentinelVersions = 'none' | 'some' | 'all';

/** A lost master whose replicas are all lost too, and may have files with more data than it has. */
export interface ReplicaFiles {
  readonly master: string;
  readonly replicas: readonly string[];
  /** Whether the settings show that the replicas' files are better than the master's. */
  readonly areBetter: boolean;
}

/** The facts that decide how to recover lost masters which have a running replica with data. */
export interface Recovery {
  /** The persistence of the master that keeps the least data. */
  readonly persistence: Persistence;
  readonly promotion: PromotionMethod;
  /** Whether one of the masters has no replica in sync, so that its disk may have writes that they lack. */
  readonly isBehind: boolean;
  /** Set if an earlier finding has already said what a restart would cost. */
  readonly isExplained?: true;
}
