// What the story knows of a cut.

/** One side of a cut. */
export interface Side {
  readonly nodes: readonly string[];
  /** Whether this side has all nodes that the other side does not have. */
  readonly isRest: boolean;
  readonly clients: number | 'all';
}

export interface Cut {
  readonly from: Side;
  readonly to: Side;
  readonly oneWay: boolean;
  /** The side from which real programs are cut off. Absent without real programs. */
  readonly programsLose?: 'from' | 'to' | 'none';
}
