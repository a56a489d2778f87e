// An atomic slot migration as the texts show it. Boundary: data only; read/parsers/migrations.ts finds them.

export interface Migration {
  /** Empty if only a field of INFO counts it. */
  readonly slots: readonly (readonly [first: number, last: number])[];
  /** Names of servers, or null if no text tells. */
  readonly from: string | null;
  readonly to: string | null;
  /** The end that begins and cancels it: the source on Valkey, the target on Redis. */
  readonly starter: 'source' | 'target';
  /** retrying: it has failed, and its target tries again until it is cancelled. */
  readonly state: 'running' | 'retrying' | 'failed';
}

export const underWayIn = ({ migrations = [] }: { readonly migrations?: readonly Migration[] }) =>
  migrations.filter(({ state }) => state !== 'failed');
