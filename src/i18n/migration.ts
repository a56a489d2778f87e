// What is said about an atomic slot migration, in any language.
import type { MigrationFailure } from '../engine/record';

export type MigrationNote =
  | 'slotMigrationStarted'
  | 'slotSnapshotBegun'
  | 'slotMigrationPaused'
  | 'slotsTakenOver'
  | 'slotMigrationFailed'
  | 'slotsTrimmed';

/** The slots of a migration, with their source and target. `slots` are written as in notes. */
interface MovingSlots {
  readonly slots: string;
  readonly from: string;
  readonly to: string;
}

export type MigrationSummary = MovingSlots & { readonly type: 'migration' } &
  /** `keys` are those of the snapshot, null before it has begun. */
  (
    | { readonly step: 'begun'; readonly keys: number | null }
    /** `dropped`: the keys that the source has dropped since, if any. */
    | { readonly step: 'handedOver'; readonly epoch: number; readonly dropped: number }
    /** `node` is the end that has stopped first. `retries`: the target was going to try again. */
    | {
        readonly step: 'stopped';
        readonly node: string;
        readonly why: MigrationFailure;
        readonly retries: boolean;
      }
  );

export interface MigrationSituation extends Omit<MovingSlots, 'slots'> {
  readonly type: 'migrating';
  /** The target's last attempt has failed. */
  readonly isRetrying: boolean;
}
