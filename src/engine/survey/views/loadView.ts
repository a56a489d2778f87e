// How busy a server is, and the requests that a picture shows. Source: SPEC V8, V9. Boundary: types only.
import type { ReadFrom, distributions } from '../../actions/ranges';

/** All but `waiting` are averages of the last two seconds. */
export interface LoadView {
  /** The share of the time in which it works, 0…1. */
  readonly share: number;
  /** From when a request of the workload is due until its reply, µs. Null without any reply. */
  readonly responseTime: number | null;
  /** The workload's requests that it has answered well, those that have failed, and evicted keys: each in a second. */
  readonly answered: number;
  readonly failed: number;
  readonly evicted: number;
  /** The workload's requests that wait for it now: in the pool, on the wire, or in its input. */
  readonly waiting: number;
}

/** The present settings of the workload. */
export interface WorkloadView {
  readonly rate: number;
  readonly keys: number;
  readonly reads: number;
  readonly distribution: (typeof distributions)[number];
  readonly readFrom: ReadFrom;
}

export interface TracedRequest {
  /** When it was due, or when it failed, µs. */
  readonly at: number;
  readonly server: string;
  readonly slot: number;
  readonly hasFailed: boolean;
}

export interface EvictedKey {
  readonly at: number;
  readonly server: string;
  /** As bytes. */
  readonly key: string;
}

/** What has happened in the last moment. */
export interface TrafficView {
  /** Only if the traffic is heavy. */
  readonly requests: readonly TracedRequest[];
  /** A sample. */
  readonly evicted: readonly EvictedKey[];
}

/** V10. A period in which a server cannot keep up with the workload's pool, or is full and evicts keys. */
export interface Strain {
  readonly kind: 'overload' | 'eviction';
  readonly from: number;
  /** Null while it lasts. */
  readonly to: number | null;
  /** It ended because the server got better, and not because it stopped or its trouble changed. */
  readonly isCured: boolean;
  readonly hotKey: string | null;
}
