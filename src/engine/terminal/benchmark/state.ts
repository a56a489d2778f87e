// The state of one redis-benchmark. Plain data, so a checkpoint in the middle of a test rewinds.
import type { Address, ConnectionId, Instant } from '../../kernel/process';
import type { BenchmarkOptions } from './options';

/** A server that gets requests: the one on the command line, or with --cluster each master. */
export interface Target {
  readonly to: Address;
  /** The node's id and its ranges of slots. Both are empty without --cluster. */
  readonly id: string;
  readonly slots: readonly (readonly [first: number, last: number])[];
  /** The settings that the report shows. */
  readonly settings: Map<string, string>;
}

export interface BenchmarkClient {
  /** An index into the benchmark's targets. */
  readonly target: number;
  /** The next reply is that of AUTH. */
  logsIn: boolean;
  /** The replies that its pipeline still waits for. */
  pending: number;
  sentAt: Instant;
}

export interface Benchmark {
  readonly kind: 'benchmark';
  readonly options: BenchmarkOptions;
  /** Before the tests, it asks a cluster for its masters, and each target for its settings. */
  phase: 'topology' | 'settings' | 'tests';
  targets: readonly Target[];
  /** The index of the running test. */
  test: number;
  readonly clients: Map<ConnectionId, BenchmarkClient>;
  startedAt: Instant;
  issued: number;
  finished: number;
  /** The number of requests by their latency in µs. */
  readonly latencies: Map<number, number>;
}
