// The state of one redis-benchmark. Plain data, so a checkpoint in the middle of a test rewinds.
import type { ConnectionId, Instant } from '../../kernel/process';
import type { Version } from '../../versions';
import type { BenchmarkOptions } from './options';
import type { Measured } from './report';

export interface BenchmarkClient {
  /** The next reply is that of AUTH. */
  logsIn: boolean;
  /** The replies that its pipeline still waits for. */
  pending: number;
  sentAt: Instant;
}

export interface Benchmark extends Measured {
  readonly kind: 'benchmark';
  readonly version: Version;
  readonly options: BenchmarkOptions;
  /** The index of the running test; -1 while the server's settings are read. */
  test: number;
  readonly settings: Map<string, string>;
  readonly clients: Map<ConnectionId, BenchmarkClient>;
  startedAt: Instant;
  issued: number;
}
