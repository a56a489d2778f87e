// What Flow draws besides the shapes that it shares with the ring. Boundary: types only.
import type { Box, Point } from '../diagram/geometry';
import type { Scene, TextShape, Tone } from '../diagram/shapes';
import type { Tie } from '../diagram/ties';
import type { TileRow, WriteState } from '../../story/state/run';
import type { FlowLayout } from './places';

export interface TileShape extends Point {
  /** It stays the same while the tile moves, and while other servers get its writes. */
  readonly key: string;
  /** The tiles of one bundle share its writes evenly, and a click picks them together. */
  readonly bundle: string;
  readonly width: number;
  readonly height: number;
  readonly state: WriteState;
  readonly writes: number;
  /** The place of its column in the history; -1 for the initial keys. */
  readonly place: number;
  /** Its key, or a sign. */
  readonly text: string;
  /** Its text is the value of the followed key on this server. */
  readonly valueOn?: string;
  /** It is one write, and moves as one. */
  readonly isSingle: boolean;
  /** A resync has just brought it. */
  readonly isSent: boolean;
  readonly hasDot: boolean;
  readonly isPicked: boolean;
  /** What a click says: how many writes, and their keys. */
  readonly told: readonly string[];
}

export interface StripShape {
  readonly key: string;
  readonly server: string;
  readonly shard: number;
  readonly isDead: boolean;
  readonly spoken: string;
  readonly box: Box;
  readonly tiles: readonly TileShape[];
  /** Where the scale of its writes ends. Lost writes may stand beyond it. */
  readonly end: number;
  /** The frame around the writes in its backlog, while one of its replicas catches up. */
  readonly backlog: Box | null;
  readonly catchUp: NonNullable<TileRow['catchUp']>['kind'] | null;
  /** New tiles come from the strip of that server, or along this line from the clients. */
  readonly source: string | null;
  readonly inlet: readonly [Point, Point] | null;
}

/** A bracket below tiles, the frame of a backlog, the box of a zone, the line between two shards, or an arrow between memory and disk. */
export interface StrokeShape {
  readonly kind: 'bracket' | 'backlog' | 'frame' | 'rule' | 'disk';
  readonly path: string;
  readonly tone: Tone;
}

/** A line from a sentinel to a server. */
export interface WatchLine extends Tie {
  readonly tone: Tone;
  readonly path: string;
  readonly head: string;
}

/** A single server's memory, its disk, a file, the unsynced end of one, or a key. */
export interface StorageBox {
  readonly kind:
    | 'memory'
    | 'used'
    | 'disk'
    | 'rdb'
    | 'aof'
    | 'absent'
    | 'unsynced'
    | 'key'
    | 'saved'
    | 'lost';
  readonly box: Box;
  readonly text?: string;
  /** Of a key in memory. */
  readonly held?: { readonly key: string; readonly on: string };
}

export interface FlowScene extends Scene<FlowLayout> {
  /** Empty unless the network is partitioned. */
  readonly islands: readonly Box[];
  readonly strips: readonly StripShape[];
  /** A paused run shows a person's own writes arrive, but not the bundles that a jump brings. */
  readonly tilesTravel: boolean;
  readonly texts: readonly TextShape[];
  readonly strokes: readonly StrokeShape[];
  readonly watching: readonly WatchLine[];
  readonly storage: readonly StorageBox[];
}
