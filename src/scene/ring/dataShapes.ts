// The shapes that show data. Boundary: types only.
import type { Store } from '../diagram/data';
import type { Box, Point } from '../diagram/geometry';

/** A triangle; the point is the middle of its words, which a small ring leaves out. */
export interface HotShape extends Point {
  readonly path: string;
  readonly text: string;
}

export interface StoreShape extends Store {
  readonly box: Box;
}

export interface DataShapes {
  readonly hot: HotShape | null;
  readonly stores: readonly StoreShape[];
}
