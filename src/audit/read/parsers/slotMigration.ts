// The type of an atomic slot migration, as the pasted outputs show it.
// Boundary: read/parsers/migrations.ts finds them.

export interface SlotMigration {
  /** The ranges of slots that move. Empty if only a counter in INFO shows the migration. */
  readonly slots: readonly (readonly [first: number, last: number])[];
  /** The name of the source server, or null if no output names it. */
  readonly from: string | null;
  /** The name of the target server, or null if no output names it. */
  readonly to: string | null;
  /** The end that starts the migration and can cancel it: the source on Valkey, the target on Redis. */
  readonly starter: 'source' | 'target';
  /**
   * How the migration stands. `retrying` means that it has failed, and its target tries again until it is
   * cancelled.
   */
  readonly state: 'running' | 'retrying' | 'failed';
}

export const activeMigrationsIn = ({ migrations = [] }: { readonly migrations?: readonly SlotMigration[] }) =>
  migrations.filter(({ state }) => state !== 'failed');
