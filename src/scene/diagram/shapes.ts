// The picture as data: what is drawn, where, and what it means.
// Boundary: types only. Tones and classes become colours in colors.css.
import type { ServerCondition } from '../../story/state/run';
import type { Box, Point } from './geometry';
import type { Anchor } from './labels';
import type { Layout } from './layout';
import type { Doubt, NodeView, Timer } from './stage';

/** Each tone has one meaning. */
export type Tone =
  | 'ink'
  | 'quiet'
  | 'failed'
  | 'suspected'
  | 'asking'
  | 'agreed'
  | 'redirected'
  | 'frozen'
  | 'shard';

/** Each look stands for one state. */
export type Look =
  | 'master'
  | 'replica'
  | 'dead'
  | 'left'
  | 'outside'
  | 'frozen'
  | 'candidate'
  | 'watcher'
  | 'leader';

export interface Line {
  readonly text: string;
  readonly tone: Tone;
  /** The beginning or the end of the text that is written in quiet letters. */
  readonly aside?: string;
  readonly pile?: TextShape['pile'];
  /** The names of keys, of which the text consists. */
  readonly keys?: readonly KeyName[];
}

export interface KeyName {
  readonly text: string;
  /** As bytes. Null for the number of the others. */
  readonly key: string | null;
  readonly isLost: boolean;
}

export interface NodeLabel {
  /** The room that is kept for it, which stays the same while its numbers change. */
  readonly kept?: Box;
  readonly anchor: Anchor;
  /** Where its lines begin, are centred or end; and the middle of all lines. */
  readonly x: number;
  readonly y: number;
  /** What the node is, then the one thing that matters now, if there is one. */
  readonly lines: readonly Line[];
  /** Both lines are one phrase, in the letters of the first. */
  readonly isWrapped?: boolean;
}

export interface Watch {
  /** `n1:odown n3:sdown`, as data-verdicts has it. */
  readonly verdicts: string;
  /** Redis's name for the step of its failover. */
  readonly failover: string | null;
  readonly tilt: boolean;
  readonly follows: string | null;
}

export interface NodeShape {
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly r: number;
  readonly shard: number;
  readonly look: Look;
  readonly condition: ServerCondition | null;
  /** Of a server: its load, and the share of maxmemory that is in use, 0…1. */
  readonly usage?: { readonly load: number; readonly memory: number };
  /** Requests a second that fail because of it. */
  readonly failing: number;
  /** Degrees clockwise, where a neighbour stands in the crown's usual place. */
  readonly crownTurn?: number;
  readonly role: NodeView['role'];
  readonly process: NodeView['process'];
  readonly state: NodeView['state'];
  /** `0-5460 9000-9001`, as data-slots has it. */
  readonly slots: string;
  readonly claims: string | null;
  /** For a sentinel only. */
  readonly watch: Watch | null;
  readonly suspectedBy: number;
  readonly needed: number;
  /** Shown until the nodes have agreed. */
  readonly doubt: Doubt | null;
  /** The timeout that runs for it, as an arc that fills. */
  readonly timer: Timer | null;
  readonly votes: { readonly have: number; readonly need: number } | null;
  /** Ballots stand below a node, or above it where its label or the edge is below. With 0 they stand to its right. */
  readonly ballots: 1 | 0 | -1;
  /** It is walled off from the largest side. */
  readonly cutOff: boolean;
  readonly isPromoted: boolean;
  readonly selected: boolean;
  readonly highlighted: boolean;
  /** The figure is about other nodes. */
  readonly isDimmed?: true;
  /** It is well, and the headline is about others. */
  readonly recedes: boolean;
  readonly disputed: boolean;
  /** The loss that is thought of takes it. */
  readonly lost: boolean;
  readonly spoken: string;
  /** Its keys and piles in words, while the run is paused. Figures that move would drown a screen reader. */
  readonly described: string;
  /** The keys that are drawn in it, in words. */
  readonly contents?: readonly string[];
  /** Its name, if there is room for it inside. */
  readonly caption: string;
  readonly crowned: boolean;
  readonly label: NodeLabel | null;
}

export interface LinkShape {
  /** The replica's name. */
  readonly key: string;
  readonly master: string;
  /** Its name in a selection. */
  readonly name: string;
  readonly shard: number;
  readonly state: 'follows' | 'behind' | 'copying' | 'parted';
  readonly spoken: string;
  readonly selected: boolean;
  readonly recedes: boolean;
  /** The network is cut between its ends. */
  readonly isCut: boolean;
  /** Paths: the whole arrow from master to replica, its dotted part, the part that has been copied, and its head. */
  readonly way: string;
  readonly shaft: string;
  readonly copied: string;
  readonly head: string;
  /** The place of its mark, with the direction of the line there in degrees. */
  readonly middle: Point & { readonly turn: number };
  /** The RDB file of a full resync, and the size of its letters. */
  readonly file?: Point & { readonly size: number };
}

/** Scissors, a tick, or an arrow in the direction that still passes. `turn` is in degrees. */
export interface WallSign extends Point {
  readonly kind: 'cut' | 'open' | 'passes';
  readonly turn: number;
}

export interface WallShape {
  /**
   * A `border` surrounds nodes that are cut from all others, apart from `open` links; a `partial` one, nodes that are cut from
   * those in its words. A `fence` stands between the client and nodes.
   */
  readonly kind: 'border' | 'partial' | 'link' | 'open' | 'fence';
  readonly names: readonly string[];
  /** Its line, with gaps for labels, and the closed shape within a border. */
  readonly path: string;
  readonly area?: string;
  /** It has so many turns that it needs a thin line. */
  readonly fine: boolean;
  /** The angles at which it crosses the track. */
  readonly crossings: readonly number[];
  readonly signs: readonly WallSign[];
  readonly words: (Point & { readonly text: string }) | null;
}

export type RayKind =
  | 'request'
  | 'again'
  | 'lookup'
  | 'delivery'
  | 'stale'
  | 'moved'
  | 'ask'
  | 'error'
  | 'lost';

export interface RayShape {
  readonly key: string;
  readonly kind: RayKind;
  /** The server at its outer end. */
  readonly server: string;
  readonly from: Point;
  readonly to: Point;
  /** The way on from its outer end, round other things to the server. */
  readonly rest?: readonly Point[];
  /** The shares of its length between which it passes behind something. */
  readonly gap?: readonly [number, number];
  /** It recedes behind something more important. */
  readonly past: boolean;
  /** Its place in a redirect: asked, redirected, asked again. */
  readonly step?: number;
  /** The share of its length at which that number stands; half by default. */
  readonly stepAt?: number;
}

export interface PillShape {
  readonly key: string;
  readonly tone: Tone;
  readonly lines: readonly string[];
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The value of the followed key at a server. */
export interface ChipShape {
  readonly node: string;
  readonly text: string;
  readonly differs: boolean;
  readonly isEmpty: boolean;
  /** It belongs to the key's master, from which a new value comes to the others. */
  readonly isSource: boolean;
  /** As bytes, where nothing else names the key at its master. */
  readonly key?: string;
  readonly box: Box;
}

/** Between two nodes of which at least one knows the other. */
export interface MeshLine {
  readonly names: readonly [string, string];
  readonly path: string;
  readonly isMutual: boolean;
}

/** What the scenes of all views have. */
export interface Scene<L extends Layout = Layout> {
  readonly layout: L;
  readonly nodes: readonly NodeShape[];
  readonly links: readonly LinkShape[];
  /** The line between the ends of the selected link. */
  readonly thread: readonly Point[] | null;
  readonly clients: readonly ClientShape[];
  readonly mesh?: readonly MeshLine[];
  readonly walls: readonly WallShape[];
  readonly rays: readonly RayShape[];
  readonly pills: readonly PillShape[];
  readonly chips: readonly ChipShape[];
  /** The view's own shapes that buttons should leave in sight, if the layout does not know them. */
  readonly taken?: readonly Box[];
}

export interface TextShape extends Point {
  /** It stays readable while dots pass behind it. */
  readonly isOutlined?: boolean;
  readonly key: string;
  readonly text: string;
  readonly tone: Tone;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly size: number;
  readonly isStrong: boolean;
  readonly isMono?: boolean;
  /** It is the title of this zone. */
  readonly zone?: string;
  /** It counts such writes. */
  readonly pile?: 'unreplicated' | 'atRisk' | 'lost';
}

export interface ClientLine extends Point {
  readonly kind: 'name' | 'command' | 'reply' | 'detail';
  readonly text: string;
  readonly tone: Tone;
}

/** Consecutive slots in a client's own table. */
export interface TableCell {
  readonly first: number;
  readonly last: number;
  readonly server: string | null;
  readonly shard: number;
  readonly state: 'right' | 'stale' | 'corrected' | 'unknown';
  readonly text: string;
}

export interface ClientShape {
  /** The one that a click selects, and all that it stands for. */
  readonly name: string | null;
  readonly names: readonly string[];
  readonly spoken: string;
  readonly selected: boolean;
  readonly box: Box;
  /** What the card says, for a screen reader. */
  readonly described: string;
  readonly lines: readonly ClientLine[];
  readonly table: readonly (TableCell & { readonly box: Box })[];
}
