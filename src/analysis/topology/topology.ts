// A deployment as its own servers report it: what CLUSTER NODES, CLUSTER SHARDS, INFO replication, SENTINEL … say, put together.
// Boundary: data only. Nothing here has been checked against Redis's rules: findings.ts does that.

/** The commands and files whose output is understood. */
export const sources = [
  'CLUSTER NODES',
  'nodes.conf',
  'CLUSTER SHARDS',
  'CLUSTER SLOTS',
  'CLUSTER INFO',
  'INFO',
  'SENTINEL masters',
  'SENTINEL replicas',
  'SENTINEL sentinels',
  'CONFIG GET',
] as const;
export type SourceName = (typeof sources)[number];

export interface Topology {
  readonly deployment: 'cluster' | 'sentinel' | 'replication';
  /** In the order in which they were first named. */
  readonly servers: readonly Server[];
  readonly sentinels: readonly Sentinel[];
  /** Of the sentinels: the master's name there, and their settings for it. */
  readonly watched: Watched | null;
  /** Parameters of redis.conf that were given, by name, as text. */
  readonly settings: Readonly<Record<string, string>>;
  /** What was understood, each once. */
  readonly read: readonly SourceName[];
  readonly unread: readonly UnreadLine[];
}

export interface Server {
  /** Short and unique: the host name without what all share, or the part of the address that tells it from the others. */
  readonly name: string;
  /** 40 hexadecimal digits, or null where no text has it. */
  readonly id: string | null;
  /** '' if it is not known (`noaddr`, or a node that has not learned its own). */
  readonly ip: string;
  readonly port: number;
  /** The bus port, if it is not the port + 10,000. */
  readonly busPort: number | null;
  readonly hostname: string | null;
  readonly role: 'master' | 'replica';
  /** The name of the server that it copies; null for a master, or if no text names that one. */
  readonly master: string | null;
  /** First and last slot of each range, in order. Empty for a replica. */
  readonly slots: readonly Range[];
  readonly epoch: number;
  /** `fail?` = suspected by the server that was asked. `noaddr`, `handshake` as in CLUSTER NODES. `unreachable` = no more is known. */
  readonly state: 'ok' | 'fail?' | 'fail' | 'noaddr' | 'handshake' | 'unreachable';
  /** Open slots: the server gives them to another one, or gets them. `other` is a name, or an id that no server has. */
  readonly migrating: readonly OpenSlot[];
  readonly importing: readonly OpenSlot[];
  /** The replication offset, if a text has it. */
  readonly offset: number | null;
}

export type Range = readonly [first: number, last: number];

export interface OpenSlot {
  readonly slot: number;
  readonly other: string;
}

export interface Sentinel {
  /** '' if no text has it: a sentinel does not list itself. */
  readonly ip: string;
  readonly port: number;
  readonly isDown: boolean;
}

export interface Watched {
  readonly name: string;
  readonly quorum: number | null;
  readonly downAfterMs: number | null;
  readonly failoverTimeoutMs: number | null;
  readonly parallelSyncs: number | null;
}

/** A line that was not understood. The others were read all the same. */
export interface UnreadLine {
  /** From 1, in the text as it was given. */
  readonly line: number;
  readonly text: string;
  readonly why: UnreadReason;
}

/**
 * unknown: no such output is known · cut: the line ends too early · slots: no slots such as 0-5460 · address: no address ·
 * id: no node id · twice: the line says something else than an earlier one about the same server.
 */
export type UnreadReason = 'unknown' | 'cut' | 'slots' | 'address' | 'id' | 'twice';

/** The text is none of these outputs, or more than is read. */
export type NoTopology =
  | { readonly why: 'nothing'; readonly first: UnreadLine | null }
  | { readonly why: 'tooLarge'; readonly limit: number }
  | { readonly why: 'tooMany'; readonly count: number; readonly limit: number };
