// The types that `import { serve } from 'hashslot/bridge'` gives to a program. They need nothing of the other sources, so any
// TypeScript can read them. Boundary: index.ts is the code; package.test.ts compares the two.
import type { ActionOf } from '../../engine/actions/fields.js';

/** The options of a transcript's first line, and every directive of redis.conf. Numbers and booleans may be strings too. */
export interface ServeOptions {
  /** What is served: a cluster (default), one server, a master with replicas, or the same with sentinels. */
  readonly deployment?: 'cluster' | 'standalone' | 'replication' | 'sentinel';
  /** Default: 3. */
  readonly masters?: number;
  /** Replicas of each master. Default: 1. */
  readonly replicas?: number;
  /** Empty nodes beside the cluster, for `redis-cli --cluster add-node`. */
  readonly spares?: number;
  /** False: nodes that have not met yet, for `redis-cli --cluster create`. */
  readonly formed?: boolean;
  /** Port of the first server; the others follow. Default: 7000. Sentinels listen from 26379 on. */
  readonly port?: number;
  /** The address on which servers listen. Default: 127.0.0.1. 0.0.0.0 and :: mean all addresses. */
  readonly host?: string;
  /** The address that they announce, to which clients are redirected. Default: the host, or loopback if that is 0.0.0.0 or ::. */
  readonly ip?: string;
  /**
   * IP:PORT of a node of a real cluster (7.0). n1 meets it, and all nodes listen on their bus ports, too. Best with
   * formed: false.
   */
  readonly join?: string;
  /** The same seed and the same actions at the same instants make the same run. Default: 1. */
  readonly seed?: number;
  /** cluster-node-timeout in milliseconds. Default: 5000. */
  readonly 'node-timeout'?: number;
  readonly [name: string]: string | number | boolean | undefined;
}

/**
 * What you can do to the servers: the actions of a transcript, as JSON. Processes are n1, n2 …, s1 … and `clients`, which are all
 * real connections together. Times are microseconds, shares go from 0 to 1.
 */
export type Action = ActionOf<number>;

/** Something that happened: `promoted`, `fail`, `clusterDown`, `writeLost` … Each type has keys of its own. */
export interface Note {
  readonly n: number;
  /** Microseconds since the beginning. */
  readonly at: number;
  readonly process: string;
  readonly type: string;
  /** Numbers of the notes that caused it. */
  readonly causes: readonly number[];
}

export interface Served {
  /** By name: n1 → 127.0.0.1:7000. An IPv6 address has the form of MOVED: ::1:7000. */
  readonly addresses: Readonly<Record<string, string>>;
  /** Carries out an action at once and returns its instant in µs. Throws an Error with the reason when it is refused. */
  act(action: Action): number;
  /** Calls back with every new note; returns how to stop. */
  notes(follower: (note: Note & Readonly<Record<string, unknown>>) => void): () => void;
  /**
   * The transcript that replays this session up to now (`hashslot run`); null when the session is too long. The servers stand still
   * until it is made, which takes seconds after a million commands.
   */
  timeline(): string | null;
  /** The same text in pieces, to be written to a file or a socket. The servers go on between them. */
  timelineInPieces(): AsyncIterable<string> | null;
  /** Ends every connection and frees the ports. */
  close(): Promise<void>;
}

/** Thrown for invalid options. The message names the option and the allowed values. */
export declare class WrongWorld extends Error {}

/**
 * Starts a simulated Redis in real time and resolves once it listens. Rejects with WrongWorld for invalid options, and with the
 * system's error when a port is taken.
 */
export declare function serve(options?: ServeOptions): Promise<Served>;
