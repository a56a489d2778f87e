// The types of Flow's layout.
// Boundary: types only.
import type { PartitionBorder } from '../../story/state/cuts.ts';
import type { TilesWanted } from '../../story/state/run.ts';
import type { FontSizes } from '../diagram/fontSizes.ts';
import type { Box } from '../diagram/geometry.ts';
import type { Layout, SentinelGroup } from '../diagram/layout.ts';
import type { NodeGroup } from '../diagram/zones.ts';
import type { FlowPlan } from './plan.ts';
import type { FlowRow, IslandClients } from './rows.ts';

/** The x of Flow's columns, and the sizes of what is in them, in px. */
export interface FlowSizes extends Pick<FlowPlan, 'form' | 'hasCaptionLine' | 'labelLines'> {
  readonly isWide: boolean;
  readonly left: number;
  readonly right: number;
  /** The width of the clients' column. It is 0 unless rows are wide. */
  readonly client: number;
  /** The lanes left of the nodes: for replication, for sentinels, and the two for messages. */
  readonly lanes: { readonly link: number; readonly outer: number; readonly messages: readonly number[] };
  /** The x of the servers' centres. */
  readonly node: number;
  /** The radius of a master, and of a replica. */
  readonly master: number;
  readonly replica: number;
  readonly label: number;
  /** The column for the followed key's values, or null if they go beside or below the labels. */
  readonly chip: number | null;
  readonly strip: number;
  readonly stripEnd: number;
  /** The side of a tile, and the gap between two. */
  readonly tile: number;
  readonly gap: number;
}

export interface PlacedRow {
  readonly kind: FlowRow['kind'];
  readonly names: readonly string[];
  readonly top: number;
  readonly bottom: number;
  /** The y of its nodes. */
  readonly y: number;
  readonly label: Box;
  readonly strip: Box | null;
  /** The place for the caption of the strip. */
  readonly caption: Box | null;
}

export interface PlacedIsland {
  readonly box: Box;
  readonly border: PartitionBorder | null;
  readonly rows: readonly PlacedRow[];
}

export interface PlacedClients extends IslandClients {
  /** The room for their cards: a column beside wide rows, or else a line above the rows. */
  readonly box: Box;
}

export interface FlowLayout extends Layout {
  /** The servers that have a strip, and how many keys a tile lists. The worker sends tiles for these. */
  readonly tiles: TilesWanted;
  readonly type: FontSizes;
  readonly sizes: FlowSizes;
  readonly islands: readonly PlacedIsland[];
  readonly groups: readonly SentinelGroup[];
  readonly zones: readonly (NodeGroup & { readonly box: Box })[];
  readonly clients: readonly PlacedClients[];
  /** The area for a single server's files and the arrows above them. Absent for other deployments. */
  readonly disk?: Box;
  /** The length available for tiles, including their gaps, in px. */
  readonly stripLength: number;
}
