// The layout of Flow as data. Boundary: types only.
import type { Border } from '../../story/state/cuts';
import type { Box } from '../diagram/geometry';
import type { Layout } from '../diagram/layout';
import type { Zone } from '../diagram/zones';
import type { TilesWanted } from '../../story/state/run';
import type { Row } from './rows';
import type { PlacedSentinels } from './sentinels';
import type { Sizes } from './sizes';

export interface PlacedRow {
  readonly kind: Row['kind'];
  readonly names: readonly string[];
  readonly y: number;
  readonly label: Box;
  readonly strip: Box | null;
}

export interface PlacedIsland {
  readonly box: Box;
  readonly border: Border | null;
  readonly rows: readonly PlacedRow[];
  readonly sentinels: readonly string[];
}

/** The clients of one island. */
export interface PlacedClients {
  readonly names: readonly string[];
  /** The servers that they write to, and all nodes of the island. */
  readonly masters: readonly string[];
  readonly nodes: readonly string[];
  readonly box: Box;
}

export interface FlowLayout extends Layout {
  /** The tiles that it has room for. */
  readonly tiles: TilesWanted;
  readonly sizes: Sizes;
  readonly islands: readonly PlacedIsland[];
  readonly zones: readonly (Zone & { readonly box: Box })[];
  readonly more: PlacedSentinels['more'];
  readonly clients: readonly PlacedClients[];
  /** Of a single server: the room for its files, and for the arrows above them. */
  readonly disk?: Box;
  /** The room for tiles, each with its gap, px. */
  readonly stripLength: number;
  /** The values of the followed key stand after the strips. */
  readonly hasChipColumn: boolean;
}
