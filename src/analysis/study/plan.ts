// A trial as data: which servers are lost, when, and what is measured.
// Boundary: the page imports this file, so it takes only types from the engine. trial.ts runs a plan.
import type { Config } from '../../engine/config';
import type { Instant, TimedAction } from '../../engine/record';

export interface Plan {
  readonly config: Config;
  /** Servers and sentinels that are killed at the same instant. */
  readonly lost: readonly string[];
}

export interface Outcome {
  readonly seed: number;
  /** µs in which clients could not write to some slot. Null if they still could not at the end. */
  readonly outage: number | null;
  /** The same for reads. Absent if it equals `outage`. */
  readonly readOutage?: number | null;
  /** Acknowledged writes that are lost, or will be if nothing changes. */
  readonly writesLost: number;
  /** µs from the first loss until all running processes agreed on who serves what. Null if they never did. */
  readonly agreement: number | null;
  /** The servers that took over, in that order. */
  readonly elected: readonly string[];
}

/** Requests a second until the loss, half of them writes. */
export const DEFAULT_RATE = 100;
/** By then clients have written and heartbeats have spread. */
export const LOST_AT = 3_000_000 as Instant;

export const killsOf = (lost: readonly string[], at = LOST_AT): readonly TimedAction[] =>
  lost.map((id) => ({ at, action: { type: 'kill', id } }));

/** Requests stop with the loss: only writes acknowledged before it can be lost, and later ones would only cost time. */
export const timelineOf = (lost: readonly string[]): readonly TimedAction[] => [
  ...killsOf(lost),
  { at: LOST_AT, action: { type: 'workload', rate: 0 } },
];

/** µs until a silent server is suspected. */
export const timeoutOf = (config: Config): number =>
  1000 * config[config.deployment === 'cluster' ? 'cluster-node-timeout' : 'down-after-milliseconds'];

/** When a trial gives up. It leaves time for a few failed elections. */
export function deadlineOf(config: Config): Instant {
  const attemptMs =
    config.deployment === 'sentinel'
      ? config['down-after-milliseconds'] + config['failover-timeout']
      : config['cluster-node-timeout'];
  return (LOST_AT + 60_000_000 + 6000 * attemptMs) as Instant;
}
