// The ring as data, besides the shapes that all views have. Boundary: types only.
import type { Box, Geometry, Point } from '../diagram/geometry';
import type { Layout, Seat } from '../diagram/layout';
import type { MigrationShape, SegmentShape } from '../diagram/segments';
import type { Scene } from '../diagram/shapes';
import type { DataShapes } from './dataShapes';

export interface RingSeat extends Seat {
  readonly angle: number;
}

export interface RingLayout extends Layout {
  readonly geometry: Geometry;
  readonly seats: ReadonlyMap<string, RingSeat>;
  /** The radius that the ring would have without `largestRing`, px. */
  readonly fullRadius: number;
}

/** A line from the ring to the node that serves the slots; or a stub from the track to any other node. */
export interface SpokeShape {
  readonly key: string;
  readonly kind: 'spoke' | 'stub';
  readonly shard: number;
  readonly from: Point;
  readonly to: Point;
}

/** The zone or host of a node, around its middle. */
export interface TagShape extends Point {
  /** The node's name; '' for the example in the legend, which has its meaning beside it. */
  readonly name: string;
  readonly legend: string;
  readonly text: string;
  readonly size: number;
  readonly width: number;
  readonly height: number;
  readonly framed: boolean;
  readonly lost: boolean;
}

export interface CentreLine {
  readonly kind: 'command' | 'detail';
  readonly text: string;
  readonly size: number;
  /** Px from the middle. */
  readonly y: number;
}

export interface CentreShape {
  readonly radius: number;
  readonly lines: readonly CentreLine[];
}

/** The frame of a zone or host: the edge of a thick line through each row of its nodes. */
export interface ZoneShape {
  readonly zone: string;
  readonly lines: readonly (readonly Point[])[];
  readonly width: number;
  readonly isLost: boolean;
  readonly title: { readonly text: string; readonly box: Box } | null;
}

export interface RingScene extends Scene<RingLayout> {
  readonly segments: readonly SegmentShape[];
  readonly migrations: readonly MigrationShape[];
  readonly zones: readonly ZoneShape[];
  readonly spokes: readonly SpokeShape[];
  readonly tags: readonly TagShape[];
  readonly data: DataShapes | null;
  /** Angle of the key's slot. */
  readonly mark: { readonly key: string; readonly angle: number } | null;
  /** Angle of the followed key's slot. */
  readonly pin: number | null;
  /** A loss that is only thought of, in place of the clients. */
  readonly centre: CentreShape | null;
}
