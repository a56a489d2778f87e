// The types and helpers that the layouts of all views share: the positions of nodes and labels, and the paths
// between them.
import { MAX_NODES_WITH_MESSAGES } from '../../engine/config.ts';
import type { FontSizes, Typography } from './fontSizes.ts';
import type { Box, Circle, RingGeometry } from './geometry.ts';
import type { Exchange, StageInput } from './input.ts';
import type { LabelPosition } from './labels.ts';
import type { Path } from './paths.ts';

/** The circle of a node on the stage. */
export interface NodePosition extends Circle {
  readonly name: string;
  readonly shard: number;
  /**
   * Whether the node is drawn large: it has slots, is a living master, or is the master of a shard without
   * slots.
   */
  readonly front: boolean;
  /** The names of the nodes next to this one, on both sides. */
  readonly beside: readonly string[];
}

/**
 * The level of detail that there is room for: a label at every node (`labels`), labels only at important
 * nodes (`nodes`), or bands of nodes on a canvas (`bands`).
 */
type DetailLevel = 'labels' | 'nodes' | 'bands';

/**
 * The hit area of a node that is drawn as a box. A drag may be dropped anywhere in it, and the node's action
 * button is placed in it.
 */
interface NodeTarget {
  readonly name: string;
  readonly box: Box;
}

export interface SentinelGroup {
  readonly names: readonly string[];
  readonly box: Box;
  /** The sentinels that have room. */
  readonly positions: readonly NodePosition[];
  readonly labels: readonly (readonly [string, LabelPosition])[];
  /** The room beside the card for its caption. */
  readonly caption: Box;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly positions: ReadonlyMap<string, NodePosition>;
  readonly labels: ReadonlyMap<string, LabelPosition>;
  readonly detail: DetailLevel;
  /** The font sizes of a picture that is scaled up. They replace those for the stage's width. */
  readonly type?: FontSizes;
  /** The length of arrowheads, px. */
  readonly head: number;
  /** The factor by which the dots of messages are scaled. */
  readonly dotScale: number;
  /** Returns the path of a replication link. In views other than the ring, heartbeats take it too. */
  route(from: NodePosition, to: NodePosition, layout: this): Path;
  /** Returns the lines that a message's arrow may take between two nodes, the best first. */
  arrowLines(from: NodePosition, to: NodePosition, layout: this): readonly Path[];
  /** The groups of sentinels, in a view that does not show them one by one. */
  readonly groups?: readonly SentinelGroup[];
  readonly track?: Track;
  /** The boxes, other than nodes and labels, that buttons and message arrows must not cover. */
  readonly taken?: readonly Box[];
  /** The view's own arrows, as rows of small circles, which the suggested action's button avoids. */
  readonly arrows?: readonly Circle[];
  /** The ring's centre and radii, in the view that has a ring. Buttons and message arrows avoid it. */
  readonly geometry?: RingGeometry;
  /** The bounds of the slot bar, in a view that has one. Slot 0 is at its left edge. */
  readonly bar?: Box;
  /** The hit targets of nodes that are drawn as boxes. A node without one is hit at its circle. */
  readonly nodeTargets?: readonly NodeTarget[];
  /** Whether the view has no lines for bus messages. It then draws no heartbeats, and other messages only on arrows. */
  readonly hidesHeartbeats?: boolean;
}

export interface ViewLayoutRequest extends Typography {
  readonly input: StageInput;
  readonly size: { readonly width: number; readonly height: number };
  /** The middle part of the stage that the picture keeps to. The default is the whole stage. */
  readonly frame?: ViewLayoutRequest['size'];
}

export interface SceneRequest<L extends Layout> extends Typography {
  readonly input: StageInput;
  readonly layout: L;
  /** The featured client request, as far as it is revealed. */
  readonly exchange: Exchange | null;
  /** Whether the request's rays are hidden. */
  readonly quiet: boolean;
}

/** The cuts, each with the names of its nodes and the angles at which it crosses the track. */
export type TrackCrossings = readonly {
  readonly names: readonly string[];
  readonly crossings: readonly number[];
}[];

/** The track: one line that all bus messages share. A position on a path is a fraction of its length. */
export interface Track {
  path(from: NodePosition, to: NodePosition, layout: Layout): Path;
  isForward(from: NodePosition, to: NodePosition): boolean;
  /** Returns the position on the path at which a message to this node leaves the track. */
  exit(to: NodePosition, path: Path, layout: Layout): number;
  /** Returns the position of the first cut on the path, or null if none is known. */
  cut(
    ends: readonly [NodePosition, NodePosition],
    path: Path,
    layout: Layout,
    walls: TrackCrossings,
  ): number | null;
}

/** Returns the sizes of arrowheads and message dots that suit a master of this radius. */
export const arrowAndDotSizes = (r: number): Pick<Layout, 'head' | 'dotScale'> => ({
  head: Math.min(13, Math.max(6.5, r * 0.405)),
  dotScale: r / 32.6,
});

/** The number of nodes from which only the important ones get a label. */
export const MIN_NODES_FOR_FEW_LABELS = 20;

/** The number of nodes from which they are drawn as mere dots. */
export const MIN_NODES_FOR_DOTS = 100;

/**
 * A stage of at least this size in px, such as half a laptop screen, can shrink its ring to make room for
 * other things. A phone cannot.
 */
export const MIN_ROOMY_STAGE_PX = 460;

/** Whether the "+" button stands on the stage, as in a figure with controls. */
export const hasAddButton = ({ hasField, isPlayground }: StageInput): boolean =>
  hasField === true && !isPlayground;

/** Returns the circle of a figure's "+" button, in the bottom right corner. */
export function addButtonOn({ width, height }: Pick<Layout, 'width' | 'height'>): Circle {
  const inset = Math.min(width, height) >= MIN_ROOMY_STAGE_PX ? 32 : 22;
  return { x: width - inset, y: height - inset, r: 16 };
}

/** Returns the circles that a node covers: its body, and its crown if `isCrowned`. */
export const nodeFootprint = ({ x, y, r }: Circle, isCrowned: boolean): Circle[] => [
  { x, y, r: r * 1.15 },
  ...(isCrowned ? [{ x, y: y - r * 1.3, r: r * 0.4 }] : []),
];

const serializeLayout = (layout: Layout): string =>
  JSON.stringify([layout, [...layout.positions], [...layout.labels]]);

/**
 * Returns the previous layout if the new one equals it, so that callers can compare layouts by identity.
 * Otherwise returns the new one.
 */
export const reuseEqualLayout = <L extends Layout>(before: L | null, layout: L): L =>
  before && serializeLayout(before) === serializeLayout(layout) ? before : layout;

const MAX_NARROW_STAGE_PX = 560;
const MAX_UNCROWDED_NODES_ON_NARROW_STAGE = 8;

/** Whether a stage has too many nodes to say the same thing at each of them. */
export const isCrowdedStage = ({ positions, width }: Layout): boolean =>
  positions.size >
  (width < MAX_NARROW_STAGE_PX ? MAX_UNCROWDED_NODES_ON_NARROW_STAGE : MAX_NODES_WITH_MESSAGES);
