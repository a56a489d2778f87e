// What `make-cluster` needs besides commands: a shell on the servers' machines. Source: SPEC O17.
// Boundary: types only. actions/convert.ts carries it out.
import type { Address } from '../kernel/process';
import type { Version } from '../versions';

export const CLUSTER_MASTERS = 3;

/** `stopping`: the old processes end · `joining`: they run as nodes · `copying`: the cluster serves, and replicas sync. */
export type ConversionStep = 'stopping' | 'joining' | 'copying' | 'moving' | 'done';

/** The addresses of each shard, its master first. The first shard has the old master. */
export type ShardPlan = readonly (readonly Address[])[];

/** The running processes of a deployment without slots. */
export interface OldDeployment {
  readonly master: Address;
  readonly others: readonly Address[];
  readonly sentinels: readonly Address[];
}

export interface ConversionOrder {
  readonly version: Version;
  /** A plan, if an earlier attempt has started the nodes. */
  readonly from: OldDeployment | ShardPlan;
}

export interface Host {
  /** The old master has ended by its SHUTDOWN. A kill closes the connection in the same way. */
  hasSaved(): boolean;
  /** Starts all servers in cluster mode, and reconfigures the clients. A text says why it does not. */
  startNodes(): ShardPlan | string;
  /** `slots` are those that have to move. */
  report(step: ConversionStep, slots: number): void;
}
