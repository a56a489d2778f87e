// The places and shapes of Shards. Boundary: types only.
import type { Box, Point } from '../diagram/geometry';
import type { Layout } from '../diagram/layout';
import type { SegmentShape } from '../diagram/segments';
import type { ClientShape, Scene, TextShape, Tone } from '../diagram/shapes';
import type { Tie } from '../diagram/ties';
import type { SceneRequest } from '../stage/view';
import type { Zone } from '../diagram/zones';
import type { PlacedKey } from '../../story/state/run';

export interface Cell {
  readonly name: string;
  readonly column: number;
  readonly row: number;
}

export type GaugeKind = 'load' | 'memory';

export interface Card extends Cell {
  readonly box: Box;
  /** The room of each gauge. A thin one has only its bar. */
  readonly gauges: readonly { readonly kind: GaugeKind; readonly box: Box; readonly isThin: boolean }[];
  /** The room for keys, and the number of its lines. */
  readonly keys: Box;
  readonly lines: number;
  /** Its label stands below its node, and its keys are centred. */
  readonly isStacked: boolean;
  readonly isApart: boolean;
}

export interface ShardsLayout extends Layout {
  readonly cards: readonly Card[];
  readonly zones: readonly (Zone & { readonly box: Box })[];
  /** Around all rows and columns. */
  readonly grid: Box;
  /** Between two columns and between two rows, px. Lines run there. */
  readonly gap: Point;
  /** The line of the pins, and that of the client. A low stage has neither. */
  readonly pins: Box | null;
  readonly client: Box | null;
  /** Servers have queues. */
  readonly isHeavy: boolean;
  /** The divisor with which the slots are compared, or 0. */
  readonly modulo: number;
  /** The number of nodes that have no place. */
  readonly hidden: number;
}

export type ShardsRequest = SceneRequest<ShardsLayout>;

export interface KeyShape extends Pick<PlacedKey, 'key' | 'state' | 'from' | 'to'> {
  readonly server: string;
  readonly text: string;
  /** Of its slot's owner, which in an open slot need not be its server. */
  readonly shard: number;
  readonly isPinned: boolean;
  /** The person's last write to it is lost, with the key or back to an older value. */
  readonly isLost: boolean;
  readonly isOlder: boolean;
  readonly box: Box;
}

/** Its point is the upper left corner. */
export interface SquaresShape extends Point {
  readonly server: string;
  readonly shard: number;
  /** Its master, or the source of a migration. */
  readonly source: string | null;
  /** The last square may stand for fewer keys. */
  readonly count: number;
  readonly keysEach: number;
  /** So many of the last squares would move under a modulo. */
  readonly hollow: number;
  readonly columns: number;
  readonly pitch: number;
}

export interface CardShape extends Pick<Card, 'name' | 'box'> {
  readonly look: 'plain' | 'apart' | 'dead' | 'owner' | 'strained';
  readonly shard: number;
  /** Of all its keys. Null for a sentinel or a dead server. */
  readonly count: number | null;
  readonly keys: readonly KeyShape[];
}

export interface PieceShape extends Omit<SegmentShape, 'from' | 'to'> {
  readonly first: number;
  readonly last: number;
  readonly box: Box;
  readonly title: { readonly text: string; readonly left: number; readonly right: number } | null;
}

/** A `funnel` leads from slots to their shard, and a `channel` on to an owner in a lower row. An atomic migration is a `range` under the bar that fills with `copied`. */
export interface AreaShape {
  readonly kind: 'funnel' | 'channel' | 'range' | 'copied' | 'zone' | 'lost-zone';
  readonly shard: number;
  readonly path: string;
}

/** A key above the bar, or without a name an open slot. */
export interface PinShape {
  readonly slot: number;
  readonly shard: number;
  /** The name before, in and after its hashed part. */
  readonly parts: readonly [string, string, string];
  readonly box: Box | null;
  /** Where it crosses the bar. */
  readonly x: number;
}

/** `keys` migrate. */
export interface ArrowShape {
  readonly kind: Tie['kind'] | 'keys';
  readonly tone: Tone;
  readonly path: string;
  readonly head: string;
}

export interface GaugeShape {
  readonly server: string;
  readonly kind: GaugeKind;
  readonly shard: number;
  /** 0…1. */
  readonly share: number;
  /** The server is overloaded, or full. */
  readonly isAtLimit: boolean;
  /** Where each multiple of the initial `maxmemory` ends. */
  readonly ticks: readonly number[];
  readonly box: Box;
}

/** The requests that wait for a server. */
export interface QueueShape {
  readonly server: string;
  readonly shard: number;
  readonly dots: readonly Point[];
  /** Around its dots, and words above them. */
  readonly box: Box;
}

export interface EvictedShape extends Pick<KeyShape, 'server' | 'text' | 'box'> {
  readonly opacity: number;
}

export interface ShardsScene extends Scene<ShardsLayout> {
  readonly bar: readonly PieceShape[];
  readonly areas: readonly AreaShape[];
  readonly pins: readonly PinShape[];
  readonly cards: readonly CardShape[];
  readonly squares: readonly SquaresShape[];
  readonly arrows: readonly ArrowShape[];
  readonly gauges: readonly GaugeShape[];
  readonly queues: readonly QueueShape[];
  readonly evicted: readonly EvictedShape[];
  readonly texts: readonly TextShape[];
  readonly clients: readonly ClientShape[];
}
