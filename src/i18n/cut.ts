// What the story knows of a cut.

/** One side of a cut. */
export interface Side {
  readonly nodes: readonly string[];
  /** It has all nodes that the other side has not. */
  readonly isRest: boolean;
  readonly clients: number | 'all';
}

export interface Cut {
  readonly from: Side;
  readonly to: Side;
  readonly oneWay: boolean;
  /** Only with real programs: the side that they are cut off from. */
  readonly programsLose?: 'from' | 'to' | 'none';
}
