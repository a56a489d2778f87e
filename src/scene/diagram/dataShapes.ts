// The shapes that show data. Boundary: types only.
import type { Box, Point } from './geometry';

export interface HistogramShape {
  /** All bars, and the width of one. */
  readonly path: string;
  readonly width: number;
}

/** A triangle; the point is the middle of its words, which a small ring leaves out. */
export interface HotShape extends Point {
  readonly path: string;
  readonly text: string;
}

/** A stack of sheets with words to its right. */
export interface PileShape {
  readonly kind: 'unreplicated' | 'atRisk' | 'lost';
  readonly name: string;
  readonly sheets: number;
  readonly lines: readonly string[];
  readonly box: Box;
}

/** The memory or the disk of a single server. */
export interface StoreShape {
  readonly kind: 'memory' | 'disk';
  readonly title: string;
  readonly keys: string;
  /** What is not safe yet, or empty. */
  readonly pending: string;
  /** Its keys, as a share of those in the fuller of the two. */
  readonly filled: number;
  readonly box: Box;
}

export interface DataShapes {
  readonly histogram: HistogramShape;
  readonly hot: HotShape | null;
  readonly piles: readonly PileShape[];
  readonly stores: readonly StoreShape[];
}
