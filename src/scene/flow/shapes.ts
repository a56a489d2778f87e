// The types of Flow's scene, beyond the shapes that it shares with the ring.
// Boundary: types only.
import type { TileRow, WriteState } from '../../story/state/run.ts';
import type { Box, Point } from '../diagram/geometry.ts';
import type { Path } from '../diagram/paths.ts';
import type { Scene, TextShape, Tone } from '../diagram/shapes.ts';
import type { FlowLayout } from './layoutTypes.ts';

/** A rectangle in a strip, which shows one write or a share of many. */
export interface TileShape extends Point {
  /**
   * The tile's identity for animation. It stays the same while the tile moves, and while other servers get
   * its writes.
   */
  readonly key: string;
  /**
   * The id of the bundle that the tile belongs to. A click selects the tiles of a bundle together.
   */
  readonly bundle: string;
  readonly width: number;
  readonly height: number;
  readonly state: WriteState;
  readonly writes: number;
  /** The position of its writes in the history of writes, or -1 for the initial keys and for folded writes. */
  readonly place: number;
  /** The text on the tile: its key, a key with its value in one or two lines, or a symbol. */
  readonly text: string;
  readonly fontSize: number;
  /** The name of the server, if the tile's text is the followed key's value there. */
  readonly valueOn?: string;
  /** Whether a later write has replaced the tile's value on this server. */
  readonly isOverwritten?: true;
  /** The client that still counts on the lock that this lost write took. The tile is then not struck out. */
  readonly lockHolder?: string | undefined;
  /** Whether the tile is a single write, which is animated on its own. */
  readonly isSingle: boolean;
  /** Whether a resync has just sent the tile's writes to this server. */
  readonly isSent: boolean;
  /** Whether the tile's writes are in a single server's memory, but not on its disk. */
  readonly isUnsaved?: boolean;
  /** The tile's orders that were placed twice, or although they failed. */
  readonly marks?: TileRow['marks'];
  readonly isPicked: boolean;
  /** The lines of the tooltip that a click shows: how many writes, and their keys. */
  readonly told: readonly string[];
}

/** The row of tiles that shows the writes of one server. */
export interface StripShape {
  readonly key: string;
  readonly server: string;
  readonly shard: number;
  readonly isDead: boolean;
  readonly spoken: string;
  readonly box: Box;
  readonly tiles: readonly TileShape[];
  /** The number of writes that a full tile stands for. */
  readonly writesPerTile: number;
  /**
   * The outline around the writes in the replication backlog, while one of the server's replicas catches up.
   */
  readonly backlog: Box | null;
  readonly catchUp: NonNullable<TileRow['catchUp']>['kind'] | null;
  /** The name of the server from whose strip new tiles come. Null for a master. */
  readonly source: string | null;
  /** Whether a caption is below the tiles, so that none may travel down from there. */
  readonly hasCaptionBelow?: boolean;
  /** The line from the clients, along which a master's new tiles come. */
  readonly inlet?: Path | undefined;
}

/**
 * A decorative line: a bracket below tiles, the dotted line to their caption, the outline of a backlog or of a zone, the separator between two
 * shards, or an arrow between memory and disk.
 */
export interface StrokeShape {
  readonly kind: 'bracket' | 'leader' | 'backlog' | 'frame' | 'rule' | 'disk';
  readonly path: string;
  readonly tone: Tone;
}

export interface Caption extends Pick<TextShape, 'tone' | 'pile'> {
  /** The tiles that the caption counts. */
  readonly tiles: readonly Pick<TileShape, 'x' | 'width'>[];
  /** The possible texts, longest first. */
  readonly wordings: readonly string[];
  /** The outline that the caption names. It is drawn only together with the caption. */
  readonly outline?: StrokeShape;
  /** Whether its tiles look like any others, so that only a bracket shows which are meant. */
  readonly needsBracket?: true;
}

/**
 * A box in the picture of a single server's storage: its memory, its disk, a file, the unsynced end of a
 * file, or a key.
 */
export interface StorageBox {
  readonly kind:
    | 'memory'
    | 'used'
    | 'disk'
    | 'file'
    | 'rdb'
    | 'aof'
    | 'absent'
    | 'unsynced'
    | 'key'
    | 'saved'
    | 'lost';
  readonly box: Box;
  readonly text?: string;
  /** The key and its server, if this box is a key in memory. */
  readonly held?: { readonly key: string; readonly on: string; readonly isFollowed: boolean };
}

export interface FlowScene extends Scene<FlowLayout> {
  readonly strips: readonly StripShape[];
  /**
   * Whether new tiles are animated. A paused run animates a person's own writes, but not the bundles that a
   * jump in time brings.
   */
  readonly tilesTravel: boolean;
  readonly texts: readonly TextShape[];
  readonly strokes: readonly StrokeShape[];
  readonly storage: readonly StorageBox[];
}
