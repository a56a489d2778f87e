// What the layouts of all views have: the places of nodes and labels, and the lines between them.
import type { Box, Circle, Geometry } from './geometry';
import type { Label } from './labels';
import type { Path } from './paths';

export interface Seat extends Circle {
  readonly name: string;
  readonly shard: number;
  /** It is drawn large: it has slots, is a living master, or is the master of a shard without any. */
  readonly front: boolean;
  /** Its neighbours on both sides. */
  readonly beside: readonly string[];
}

/** What there is room for: labels at all nodes, labels at the important ones, or bands of nodes on a canvas. */
type Detail = 'labels' | 'nodes' | 'bands';

/** The area that belongs to a node: a drop anywhere in it counts, and the node's button stands in it. */
interface NodeTarget {
  readonly name: string;
  readonly box: Box;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly seats: ReadonlyMap<string, Seat>;
  readonly labels: ReadonlyMap<string, Label>;
  readonly detail: Detail;
  /** The length of arrow heads, px, and the scale of the dots of messages. */
  readonly head: number;
  readonly dotScale: number;
  /** The line of a replication link. Outside the ring, heartbeats take it too. */
  route(from: Seat, to: Seat, layout: this): Path;
  /** The line that an arrow between the two should take, if the view has one. */
  lane?(from: Seat, to: Seat, layout: this): Path | null;
  readonly track?: Track;
  /** What buttons and arrows should leave in sight besides nodes and labels: boxes, arrows as rows of dots, a ring. */
  readonly taken?: readonly Box[];
  readonly arrows?: readonly Circle[];
  readonly geometry?: Geometry;
  /** The slots as a straight bar, with slot 0 at its left edge. */
  readonly bar?: Box;
  /** The hit targets of nodes that are drawn as boxes. A node without one is hit at its circle. */
  readonly nodeTargets?: readonly NodeTarget[];
  /** The view leaves a row at the bottom for the page's controls, because it has no free corner. */
  readonly hasFooter?: boolean;
  /** The view draws no heartbeats, because it has no lines for them to follow. */
  readonly hidesHeartbeats?: boolean;
}

/** The places where cuts cross the track. */
export type Crossings = readonly {
  readonly names: readonly string[];
  readonly crossings: readonly number[];
}[];

/** One line that all bus messages share. A place on a path is a share of its length. */
export interface Track {
  path(from: Seat, to: Seat, layout: Layout): Path;
  isForward(from: Seat, to: Seat): boolean;
  /** Where a message leaves the track. */
  exit(to: Seat, path: Path, layout: Layout): number;
  /** Where the first cut lies, if one is known. */
  cut(ends: readonly [Seat, Seat], path: Path, layout: Layout, walls: Crossings): number | null;
}

/** Arrow heads and dots that suit a master of this radius. */
export const scalesFor = (r: number): Pick<Layout, 'head' | 'dotScale'> => ({
  head: Math.min(13, Math.max(6.5, r * 0.405)),
  dotScale: r / 32.6,
});

/** From so many nodes on, only some have labels; replicas are dots. */
export const crowdFrom = 20;

export const dotsFrom = 100;

/** A stage of this size, such as half a laptop, has a ring that can give up more. A phone does not. */
export const roomyFrom = 460;

/** The page's "+" in the bottom right corner. Labels keep clear of it also where it is not shown, so that none moves when it is. */
export function addButtonOn({ width, height }: Pick<Layout, 'width' | 'height'>): Circle {
  const inset = Math.min(width, height) >= roomyFrom ? 32 : 22;
  return { x: width - inset, y: height - inset, r: 16 };
}

/** The circles that a node covers, with its crown if there are crowns. */
export const footprint = ({ x, y, r }: Circle, isCrowned: boolean): Circle[] => [
  { x, y, r: r * 1.15 },
  ...(isCrowned ? [{ x, y: y - r * 1.3, r: r * 0.4 }] : []),
];

const printed = (layout: Layout): string => JSON.stringify([layout, [...layout.seats], [...layout.labels]]);

/** The layout before, if nothing has moved. */
export const keptIfSame = <L extends Layout>(before: L | null, layout: L): L =>
  before && printed(before) === printed(layout) ? before : layout;
