// What an observer sees of clients, as plain data. Boundary: types only; clients.ts fills them.
import type { WorkloadView } from './loadView';

export interface ClientView {
  readonly name: string; // c1, w1
  readonly requests: number;
  readonly errors: number;
  /** Counted by the first word of the error, or by the reason why there was no reply: timeout, unreachable, hops. */
  readonly errorsBy: Readonly<Record<string, number>>;
  readonly redirects: number;
  /** Without a cluster: name of the master that it writes to, or the address if no server is there. Null while it looks for one, and in a cluster. */
  readonly master: string | null;
  /** Reads that missed a write of the same client, and the greatest age of such a write when it was missed, µs. */
  readonly staleReads: number;
  readonly stalest: number;
  /** Only of the workload. */
  readonly workload?: WorkloadView;
  /** Only of `clients`: the real programs, by the name of their connections. */
  readonly programs?: readonly ProgramView[];
}

export interface ProgramView extends Pick<ClientView, 'name' | 'requests' | 'errors' | 'redirects'> {
  readonly connections: number;
}
