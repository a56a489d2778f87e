// The shapes that show data. Boundary: types only.
import type { Store } from '../diagram/data';
import type { Box, Point } from '../diagram/geometry';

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

export interface StoreShape extends Store {
  readonly box: Box;
}

export interface DataShapes {
  readonly histogram: HistogramShape;
  readonly hot: HotShape | null;
  readonly piles: readonly PileShape[];
  readonly stores: readonly StoreShape[];
}
