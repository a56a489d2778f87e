// The types of the layout and the scene of the Shards view.
// Boundary: types only.
import type { PlacedKey } from '../../story/state/run.ts';
import type { Box, Point } from '../diagram/geometry.ts';
import type { Layout, SceneRequest } from '../diagram/layout.ts';
import type { arrowAlong } from '../diagram/paths.ts';
import type { SegmentShape } from '../diagram/segments.ts';
import type { CardShape, ClientShape, LineShape, Scene, TextShape } from '../diagram/shapes.ts';
import type { GridCell, ShardGrid } from './grid.ts';

export type GaugeSize = 'grown' | 'large' | 'full' | 'thin';

/** The card of one node in the layout: its cell in the grid, and the boxes inside it. */
export interface NodeCard extends GridCell {
  readonly box: Box;
  /** The card's place in the grid. A dead server's card is lower than that. */
  readonly cell: Box;
  /** Whether it shares its box: in a narrow column, or in a group of sentinels. */
  readonly isGrouped: boolean;
  /** The box of the load gauge, under heavy traffic. A thin gauge has only its bar, and no text. */
  readonly gauge: { readonly box: Box; readonly size: GaugeSize } | null;
  /** The area that its squares fill from the bottom. Null if keys are few, or if there is no room. */
  readonly squares: Box | null;
  /** The area of the card in which its keys are named. */
  readonly keys: Box;
  /** The number of lines of keys that fit in that area. */
  readonly lines: number;
  /** Whether its label is below its node, with its keys centred. */
  readonly isStacked: boolean;
  /** Whether the server is not a member of the deployment. */
  readonly isApart: boolean;
}

/** The application's row: people, the application's box and, with the cache, the database. */
export interface AppRow {
  /** The bounds of everything in the row. */
  readonly box: Box;
  /** The block of people, without its caption. */
  readonly people: Box;
  readonly columns: number;
  readonly rows: number;
  /** The start of the people's caption, and the width that it may take. */
  readonly caption: Point & { readonly width: number };
  /** The line for the clients' cards. The application's box is at its right end. */
  readonly cards: Box;
  readonly database: DatabasePlace | null;
}

export interface DatabasePlace {
  readonly cylinder: Box;
  /** The room for its gauge and the gauge's texts. */
  readonly gauge: Box;
  /** Whether the gauge is beside the cylinder. Otherwise it is above the stream, and its title has the rate. */
  readonly isGaugeBeside: boolean;
}

export interface ShardsLayout extends Layout {
  readonly cards: readonly NodeCard[];
  readonly zones: readonly (ShardGrid['zones'][number] & { readonly box: Box })[];
  /** The bounding box of the servers' cards. */
  readonly grid: Box;
  /** The gaps between two columns (`x`) and between two rows (`y`), in px. Lines run there. */
  readonly gap: Point;
  /** The font size of labels in px, by which all lengths are scaled. */
  readonly em: number;
  /** The y at which the lines from above enter the grid. */
  readonly entry: number;
  /** The height of the room for lines below the last row, px. */
  readonly lane: number;
  readonly captionY: number | null;
  /** Whether the names of zones are above their first column, because there is no room at the left. */
  readonly hasZoneNamesAbove: boolean;
  /** The box for the pins, the key names above the slot bar. Null on a low stage. */
  readonly pins: Box | null;
  /** The box for the clients' cards. Null on a low stage. */
  readonly client: Box | null;
  /** The row around the clients' cards. Null without a job. */
  readonly app: AppRow | null;
  readonly hasSentinelsBelow: boolean;
  /** The largest distance between two squares, in em. */
  readonly squarePitch: number;
  /** Whether a server has a memory limit, so that squares stand for bytes, and not for keys. */
  readonly hasVessels: boolean;
  /** Whether traffic is heavy, so that servers show queues. */
  readonly isHeavy: boolean;
  /**
   * The number of masters, if the picture marks the keys that sharding by a modulo would move. Otherwise 0.
   */
  readonly modulo: number;
  /** The number of nodes that are left out for lack of room. */
  readonly hidden: number;
}

export type ShardsSceneRequest = SceneRequest<ShardsLayout>;

export interface KeyShape extends Pick<PlacedKey, 'key' | 'state' | 'from' | 'to'> {
  readonly server: string;
  readonly text: string;
  /** The shard that owns the key's slot. In an open slot, that need not be the shard of its server. */
  readonly shard: number;
  readonly isPinned: boolean;
  /** Whether the key was lost with the user's last write to it. */
  readonly isLost: boolean;
  /** Whether the key fell back to an older value when the user's last write to it was lost. */
  readonly isOlder: boolean;
  readonly box: Box;
}

/**
 * The squares that represent a server's data. They lie in a grid of cells, which fills row by row from its
 * bottom left corner at `x` and `y`: first the base, then the squares, then the outlines.
 */
export interface SquaresShape extends Point {
  readonly server: string;
  readonly shard: number;
  /** The server from which new squares fly in: its master, or the source of a migration. */
  readonly source: string | null;
  /** The number of cells for the server's own overhead. It is 0 if squares stand for keys. */
  readonly base: number;
  /** The number of squares. */
  readonly count: number;
  /** The number of keys or bytes that each cell represents. The last square may represent fewer. */
  readonly unit: number;
  /** How many of the last squares are drawn hollow, because sharding by a modulo would move their keys. */
  readonly hollow: number;
  /** The number of empty outlines, for the keys that have moved away since the last action, or that a cache had. */
  readonly outlines: number;
  readonly columns: number;
  readonly pitch: number;
}

/** The walls around the squares of a server with a memory limit. The top of `box` is the rim, at that limit. */
export interface VesselShape {
  readonly server: string;
  readonly box: Box;
  readonly isFull: boolean;
  /** The y of the rim before the server was given more memory, or null. */
  readonly oldLimitY: number | null;
}

export interface ServerCardShape extends CardShape {
  /** The number of all keys on the server. Null for a sentinel or a dead server. */
  readonly count: number | null;
  readonly keys: readonly KeyShape[];
}

/** One range of slots in the slot bar. */
export interface BarPieceShape extends Omit<SegmentShape, 'from' | 'to'> {
  readonly first: number;
  readonly last: number;
  readonly box: Box;
  readonly title: { readonly text: string; readonly left: number; readonly right: number } | null;
}

/**
 * A background shape. A `fan` leads from the clients to the slots, and a `ribbon` from slots to their owner. An
 * atomic migration is a `range` under the bar that fills with `copied`. `vacated` is the place that a replica has
 * left, and `drained` that of a queue which is gone.
 */
export interface AreaShape {
  readonly kind: 'fan' | 'ribbon' | 'range' | 'copied' | 'zone' | 'lost-zone' | 'vacated' | 'drained';
  readonly shard: number;
  readonly path: string;
  /** A ribbon's width, and the server at its end. */
  readonly width?: number;
  readonly server?: string;
}

/**
 * A marker at a slot of the bar, with a key's name above it. A pin without a name marks an open slot, or a
 * key whose name has no room.
 */
export interface PinShape {
  readonly slot: number;
  readonly shard: number;
  /** The key that the pin names, as a byte string. */
  readonly key?: string | undefined;
  /** The key's name in three parts: before, in and after the part that is hashed. */
  readonly parts: readonly [string, string, string];
  readonly box: Box | null;
  /** The x at which the pin crosses the bar. */
  readonly x: number;
}

export interface GaugeShape {
  readonly server: string;
  readonly shard: number;
  /** How full the gauge is, from 0 to 1. */
  readonly share: number;
  /** Whether the server is overloaded. */
  readonly isAtLimit: boolean;
  /** The x at which the gauge ended before the server was made faster, or null. */
  readonly oldLimitX: number | null;
  /** The arrow below a large gauge, from its old limit to its end. Null if the capacity has not grown. */
  readonly growthArrow: ReturnType<typeof arrowAlong> | null;
  readonly box: Box;
}

/** The pile of dots that shows the requests waiting for a server. */
export interface QueueShape {
  readonly server: string;
  readonly shard: number;
  readonly dots: readonly Point[];
  /** The bounding box of the dots and of the text above them. */
  readonly box: Box;
}

/** A square that falls out of a full vessel. */
export interface EvictedShape extends Pick<KeyShape, 'server' | 'shard' | 'box'> {
  readonly opacity: number;
}

/** One of the application's users, in a square of this `size`. All are `idle` without requests, and some are `away` if they are turned away. */
export interface PersonShape extends Point {
  readonly state: 'served' | 'waiting' | 'failed' | 'idle' | 'away';
  readonly size: number;
}

export interface AppShape {
  readonly people: readonly PersonShape[];
  /** The line from the people to the application's box. Empty while other clients stand between them. */
  readonly link: readonly Point[];
  /** The database's cylinder. Its gauge and its queue are among those of the servers. */
  readonly database: Pick<GaugeShape, 'box' | 'isAtLimit'> | null;
}

export interface ShardsScene extends Scene<ShardsLayout> {
  readonly bar: readonly BarPieceShape[];
  readonly areas: readonly AreaShape[];
  readonly pins: readonly PinShape[];
  readonly cards: readonly ServerCardShape[];
  readonly squares: readonly SquaresShape[];
  readonly vessels: readonly VesselShape[];
  readonly lines: readonly LineShape[];
  readonly gauges: readonly GaugeShape[];
  readonly queues: readonly QueueShape[];
  readonly evicted: readonly EvictedShape[];
  readonly texts: readonly TextShape[];
  readonly clients: readonly ClientShape[];
  readonly app: AppShape | null;
}
