// What a lost master would start with, and how a replica can replace it. Boundary: data only; recovery.ts has the rules.

/** What a server starts with, the least first. */
export const persistences = ['none', 'snapshot', 'unknown', 'aof'] as const;
export type Persistence = (typeof persistences)[number];

/**
 * How a replica becomes the master. automatic: by a vote · takeover, force: CLUSTER FAILOVER · sentinel: SENTINEL FAILOVER ·
 * priority: the same, once a replica is allowed to · manual: REPLICAOF NO ONE · monitor: the same, and sentinels must be told.
 */
export type Promotion = 'automatic' | 'takeover' | 'force' | 'sentinel' | 'priority' | 'manual' | 'monitor';

/** How many of the running sentinels have their version in the texts. */
export type SentinelsTold = 'none' | 'some' | 'all';

/** A lost master whose replicas are all lost too, and may have files with more data than it has. */
export interface ReplicaFiles {
  readonly master: string;
  readonly replicas: readonly string[];
  /** The settings show that their files are better. */
  readonly areBetter: boolean;
}

/** Of lost masters that have a running replica with data. */
export interface Recovery {
  /** Of the one that keeps least. */
  readonly persistence: Persistence;
  readonly promotion: Promotion;
  /** No replica of one of them is in sync, so its disk may have writes that they lack. */
  readonly isBehind: boolean;
  /** An earlier finding has said what a restart would cost. */
  readonly isExplained?: true;
}
