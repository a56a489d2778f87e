// What a headline is about. The story names it, and every view gives it room, labels and contrast first.
export interface Subject {
  /** Servers and sentinels, the most important first. */
  readonly nodes: readonly string[];
  /** The two ends of a replication link, a cut or a migration. */
  readonly link?: readonly [from: string, to: string];
  readonly key?: string;
  /** `request` is a client's command with its answers, such as an error. `redirect` is the MOVED to the first node, if one comes. */
  readonly message?: 'request' | 'redirect' | 'gossip' | 'vote' | 'sync' | 'migration';
  /** A zone or host that is lost as a whole. */
  readonly place?: string;
}

/** The subject of a headline that only describes the world. Nothing recedes. */
export const wholeWorld: Subject = { nodes: [] };
