// How a world without slots can grow. Boundary: types only.
import type { Refusal } from '../../actions/refusals';
import type { ConversionStep } from '../../operator/host';

export interface GrowthView {
  /** Why `add sentinels` and `make-cluster` would be refused now. */
  readonly noSentinels: Refusal;
  readonly noCluster: Refusal;
  /** Where `make-cluster` is, or has left the cluster unfinished. */
  readonly step: ConversionStep | null;
  readonly isRunning: boolean;
  /** A process has ended since the world last grew. */
  readonly hasHadFailure: boolean;
}
