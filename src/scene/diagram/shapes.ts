// The types of a scene: the shapes that are drawn, with their positions and meanings.
// Boundary: types only. Tones and classes become colours in colors.css.
import type { ServerCondition } from '../../story/state/run.ts';
import type { Box, Point } from './geometry.ts';
import type { TextAnchor } from './labels.ts';
import type { Layout } from './layout.ts';
import type { Doubt, NodeView, Timer, VoteShortage } from './input.ts';
import type { Path } from './paths.ts';

/** A semantic colour. Each tone has one meaning in the whole picture. */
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

/** The style in which a node is drawn. Each one shows one state. */
export type NodeLook =
  | 'master'
  | 'replica'
  | 'dead'
  | 'left'
  | 'outside'
  | 'frozen'
  | 'candidate'
  | 'watcher'
  | 'leader';

export interface LabelLine {
  readonly text: string;
  readonly tone: Tone;
  /** The prefix or suffix of `text` that is written in a lighter style. */
  readonly aside?: string;
  /** Whether a label's first line has the font of the other lines. */
  readonly isPlain?: boolean;
  /** Whether a later line is in the strong font too, because it continues the first. */
  readonly isStrong?: boolean;
  readonly pile?: TextShape['pile'];
  /** The key names that make up the text, if the line lists keys. */
  readonly keys?: readonly KeyName[];
}

export interface KeyName {
  readonly text: string;
  /** The key as bytes. Null for the entry that counts the keys which are not listed. */
  readonly key: string | null;
  readonly isLost: boolean;
}

export interface NodeLabel {
  /** The box that is reserved for the label. It stays the same while the label's numbers change. */
  readonly kept?: Box;
  readonly anchor: TextAnchor;
  /** The x at which the label's lines start, are centred or end, depending on `anchor`. */
  readonly x: number;
  /** The y of the middle of all lines. */
  readonly y: number;
  /**
   * The label's lines of text. The first says what the node is, and a second its most important state, if
   * any.
   */
  readonly lines: readonly LabelLine[];
}

export interface SentinelWatch {
  /** The servers that the sentinel considers down, in the format of data-verdicts: `n1:odown n3:sdown`. */
  readonly verdicts: string;
  readonly follows: string | null;
}

export interface NodeShape {
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly r: number;
  readonly shard: number;
  readonly look: NodeLook;
  readonly condition: ServerCondition | null;
  /** A server's load, and the share of maxmemory that it uses, 0…1. Absent for a sentinel. */
  readonly usage?: { readonly load: number; readonly memory: number };
  /** How many requests a second fail because of this node. */
  readonly failing: number;
  /**
   * The clockwise rotation of a master's crown in degrees. It is set if a neighbouring node would hide the
   * crown.
   */
  readonly crownTurn?: number;
  readonly role: NodeView['role'];
  readonly process: NodeView['process'];
  readonly state: NodeView['state'];
  /** The slots that it owns, in the format of data-slots: `0-5460 9000-9001`. */
  readonly slots: string;
  readonly claims: string | null;
  /** The state of a sentinel. Null for a server. */
  readonly watch: SentinelWatch | null;
  readonly suspectedBy: number;
  readonly needed: number;
  /**
   * How many processes suspect the node, and how many must for it to count as failed. Null once they have
   * agreed.
   */
  readonly doubt: Doubt | null;
  /** The countdown that is running for the node, drawn as an arc that fills. */
  readonly timer: Timer | null;
  readonly votes: { readonly have: number; readonly need: number } | null;
  /** The voters that it has and needs, if it is stuck without a majority. They are drawn in place of ballots. */
  readonly seats?: VoteShortage;
  /**
   * Where the ballots of its election are drawn: 1 below the node, -1 above it (if its label or the edge is
   * below), 0 to its right.
   */
  readonly ballots: 1 | 0 | -1;
  /** Whether the node is cut off from the largest side of the network. */
  readonly cutOff: boolean;
  readonly isPromoted: boolean;
  readonly selected: boolean;
  readonly highlighted: boolean;
  /** Whether the node is dimmed because the figure is about other nodes. */
  readonly isDimmed?: true;
  /** Whether the node is drawn fainter, because it is healthy and the headline is about others. */
  readonly recedes: boolean;
  readonly disputed: boolean;
  /** Whether the node is among those that a what-if scenario loses. */
  readonly lost: boolean;
  readonly spoken: string;
  /**
   * The accessible description: its keys, piles and arrows. Empty while the run plays, since changing numbers
   * would flood a screen reader.
   */
  readonly described: string;
  /** The accessible texts of the keys that are drawn in the node. */
  readonly contents?: readonly string[];
  /** The name or abbreviation inside the node. Empty if there is no room. */
  readonly caption: string;
  readonly crowned: boolean;
  readonly label: NodeLabel | null;
}

/** The replication arrow from a master to one replica. */
export interface LinkShape {
  /** The name of the replica, which identifies the arrow. */
  readonly key: string;
  readonly master: string;
  /** The link's name, as the stage input's `selection` has it when this link is selected. */
  readonly name: string;
  readonly shard: number;
  readonly state: 'follows' | 'behind' | 'copying' | 'parted';
  readonly spoken: string;
  readonly selected: boolean;
  readonly recedes: boolean;
  /** Whether the network is cut between master and replica. */
  readonly isCut: boolean;
  /** Whether the line has a gap with scissors, a bar or a clock. */
  readonly hasIcon: boolean;
  /** The whole line from master to replica. */
  readonly path: Path;
  /** The SVG path data of the line's dotted part. */
  readonly shaft: string;
  /** The SVG path data of the line's solid part, which shows the progress of a resync. */
  readonly copied: string;
  /** The SVG path data of the arrowhead. */
  readonly head: string;
  /** The position of the link's mark, and the direction of the line there in degrees. */
  readonly middle: Point & { readonly turn: number };
  /** The position and font size of the RDB icon during a full resync. */
  readonly file?: Point & { readonly size: number };
}

/**
 * The icon on a cut's line: scissors (`cut`), a tick (`open`), or an arrow in the direction that still works
 * (`passes`). `turn` is its rotation in degrees.
 */
export interface CutIcon extends Point {
  readonly kind: 'cut' | 'open' | 'passes';
  readonly turn: number;
}

/** The line that shows a network cut. */
export interface CutShape {
  /**
   * The kind of cut. A `border` surrounds nodes that are cut from all others, apart from `open` links. A
   * `partial` one surrounds nodes that are cut only from those named in `words`. A `link` is a single cut
   * link, and a `fence` lies between the client and nodes. A `healed` one is the trace of a border.
   */
  readonly kind: 'border' | 'partial' | 'link' | 'open' | 'fence' | 'healed';
  readonly names: readonly string[];
  /** The SVG path data of the cut's line, with gaps for labels. */
  readonly path: string;
  /** The SVG path data of the region within a border. */
  readonly area?: string;
  /** Whether the line has so many turns that it must be drawn thin. */
  readonly fine: boolean;
  /** The angles at which the cut's line crosses the ring's track of bus messages, radians. */
  readonly crossings: readonly number[];
  readonly signs: readonly CutIcon[];
  readonly words: (Point & { readonly text: string }) | null;
}

/**
 * What a ray shows. `again` is a request that follows a redirect or has succeeded, `lookup` a question to a
 * sentinel, `delivery` a Pub/Sub message, and `lost` a request without a reply. The other kinds after
 * `request` are replies.
 */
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

/** A ray: the arrow of a request or a reply between a client and a server. */
export interface RayShape {
  readonly key: string;
  readonly kind: RayKind;
  readonly client: string;
  readonly server: string;
  /** The line from its sender to its receiver. */
  readonly path: Path;
  /** The fractions of its length between which the ray is hidden, because a pin or the slot bar takes its place. */
  readonly gap?: readonly [number, number];
  /** Whether the ray is drawn faint, behind something more important. */
  readonly past: boolean;
}

/** An arrow without words: a sentinel's line to its master, or the way that keys or a replica have moved. */
export interface LineShape {
  readonly kind: 'answered' | 'unanswered' | 'keys' | 'replica';
  readonly tone: Tone;
  /** The names of the processes at its ends. It points at the last one. */
  readonly ends: readonly string[];
  readonly path: Path;
}

/** The card of a node. The nodes of a group have the same box. */
export interface CardShape {
  readonly name: string;
  readonly box: Box;
  readonly shard: number;
  readonly look: 'plain' | 'group' | 'apart' | 'dead' | 'owner' | 'strained';
}

/** A pill: the rounded box that holds a reply's text. `x` and `y` are its centre. */
export interface PillShape {
  readonly key: string;
  readonly tone: Tone;
  readonly lines: readonly string[];
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A chip: the small box that shows the followed key's value at one server. */
export interface ChipShape {
  readonly node: string;
  readonly text: string;
  readonly differs: boolean;
  readonly isEmpty: boolean;
  /** Whether the chip belongs to the key's master, from which a new value spreads to the others. */
  readonly isSource: boolean;
  /**
   * The followed key's name, as bytes. Set only on its master's chip, and only if nothing else there names
   * it.
   */
  readonly key?: string;
  readonly box: Box;
}

/** The sign for a server's lost writes: struck tiles and a caption. */
export interface LossShape {
  readonly server: string;
  /** How many writes and initial keys are lost. */
  readonly count: number;
  readonly box: Box;
  readonly tiles: readonly Box[];
  /** The caption, with the position of its left end and its font size. */
  readonly caption: Point & { readonly text: string; readonly size: number };
}

/** A line of the gossip mesh, between two nodes of which at least one knows the other. */
export interface MeshLine {
  readonly names: readonly [string, string];
  readonly path: string;
  readonly isMutual: boolean;
}

/** The shapes that the scenes of all views have in common. */
export interface Scene<L extends Layout = Layout> {
  /** The keys or writes that a square or a tile would stand for without `StageInput.leastScale`. */
  readonly ownScale?: number;
  readonly layout: L;
  readonly nodes: readonly NodeShape[];
  readonly links: readonly LinkShape[];
  /** The points of the line that highlights the selected link. */
  readonly thread: readonly Point[] | null;
  readonly clients: readonly ClientShape[];
  /** The application's users and its database, as buttons that open the clients' menu. */
  readonly appButtons?: readonly ClientButton[];
  readonly cards?: readonly CardShape[];
  readonly lines?: readonly LineShape[];
  readonly mesh?: readonly MeshLine[];
  readonly walls: readonly CutShape[];
  readonly rays: readonly RayShape[];
  readonly pills: readonly PillShape[];
  readonly chips: readonly ChipShape[];
  /** The signs for lost writes. The stage draws them for every view. */
  readonly losses?: readonly LossShape[];
  /** The boxes of the view's own shapes that buttons must not cover, if the layout does not list them. */
  readonly taken?: readonly Box[];
}

export interface TextShape extends Point {
  /** Whether the text has an outline, so that it stays readable while dots pass behind it. */
  readonly isOutlined?: boolean;
  readonly key: string;
  readonly text: string;
  readonly tone: Tone;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly size: number;
  readonly isStrong: boolean;
  readonly isMono?: boolean;
  /** The name of the server, if the text counts something of it. */
  readonly captionOf?: string;
  /** The names of the nodes that share the text as their label. */
  readonly labelOf?: readonly string[];
  /** The name of the zone, if the text is a zone's title. */
  readonly zone?: string;
  /**
   * The kind of writes that the text counts, if it is a count of a server's unreplicated, endangered or lost
   * writes.
   */
  readonly pile?: 'unreplicated' | 'atRisk' | 'lost';
}

export interface ClientLine extends Point {
  readonly kind: 'name' | 'command' | 'reply' | 'detail';
  readonly text: string;
  readonly tone: Tone;
}

/** A range of consecutive slots in a client's cached slot table. */
export interface SlotTableCell {
  readonly first: number;
  readonly last: number;
  readonly server: string | null;
  readonly shard: number;
  readonly state: 'right' | 'stale' | 'corrected' | 'unknown';
  readonly text: string;
}

export type ClientButton = Pick<ClientShape, 'name' | 'spoken' | 'described' | 'selected' | 'box'>;

export interface ClientShape {
  /** The name of the client that a click on the card selects. */
  readonly name: string | null;
  /** The names of all clients that the card represents. */
  readonly names: readonly string[];
  readonly spoken: string;
  readonly selected: boolean;
  readonly box: Box;
  /** The card's text, for a screen reader. */
  readonly described: string;
  readonly lines: readonly ClientLine[];
  /** The sign before the name of a client that holds a lock. */
  readonly padlock?: Point & { readonly tone: Tone };
  readonly table: readonly (SlotTableCell & { readonly box: Box })[];
}
