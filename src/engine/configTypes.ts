// The fields of a world's configuration, and what each means. Boundary: types only; engine/config.ts has their ranges.
import type { Discovery, Job, ReadFrom, distributions, keyNamings } from './actions/ranges.ts';
import type { Duration } from './kernel/time.ts';
import type { PlacedServer } from './servers.ts';
import type { Version } from './versions/index.ts';

export interface Config {
  /**
   * The kind of world: a cluster, one `standalone` server, a master with replicas (`replication`), or the
   * same with sentinels.
   */
  readonly deployment: 'cluster' | 'standalone' | 'replication' | 'sentinel';
  /**
   * Set if the world is a lab: one machine on which a person starts servers in a terminal. It begins without
   * any, and the fields that describe servers follow those that are started.
   */
  readonly lab?: true;
  /** In the lab: the name by which the sentinels know their master. Elsewhere it is mymaster. */
  readonly masterName?: string;
  /** The version of every server and sentinel that has none of its own. */
  readonly version: Version;
  readonly masters: number;
  /** Replicas of each master. */
  readonly replicas: number;
  /**
   * Whether the deployment is set up. If false, a cluster's nodes have not met and have no slots. In the lab,
   * false means that the deployment has never served.
   */
  readonly formed: boolean;
  /** The number of further, empty nodes that have not joined the cluster. */
  readonly spares: number;
  readonly 'cluster-node-timeout': number;
  readonly 'cluster-replica-validity-factor': number;
  readonly 'cluster-require-full-coverage': boolean;
  readonly 'repl-ping-replica-period': number;
  /** Number of zones (z1, z2 …) among which servers and sentinels are distributed; 0 means no zones. */
  readonly zones: number;
  /**
   * The number of sentinels. The next four fields are the master's settings in their sentinel.conf, with
   * times in milliseconds.
   */
  readonly sentinels: number;
  readonly quorum: number;
  readonly 'down-after-milliseconds': number;
  readonly 'failover-timeout': number;
  readonly 'parallel-syncs': number;
  /** Config epochs at the start: as redis-cli assigns them, or all zero, as after a MEET without it. */
  readonly 'config-epochs': 'assigned' | 'zero';
  readonly latency: Duration;
  readonly jitter: Duration;
  /** The probability that the network loses a TCP segment, 0…1. */
  readonly loss: number;
  /** The probability that the network delivers a TCP segment twice, 0…1. */
  readonly duplicate: number;
  /**
   * Whether real programs (the process `clients`) count as running on the servers' own machines, with no
   * network in between.
   */
  readonly 'clients-nearby': boolean;
  /** The time that every command takes at a server, µs. */
  readonly 'command-time': Duration;
  /** How many elements a slow command handles in a millisecond. */
  readonly 'elements-per-ms': number;
  /** Requests a second of the workload client; 0 means no workload. */
  readonly rate: number;
  readonly keys: number;
  /** How many of the workload's keys exist at time 0. A number above `keys` means all. */
  readonly preload: number;
  /** The workload pads each value that it writes to so many bytes. */
  readonly 'value-size': number;
  /** The share of the workload's requests that are reads, 0…1. */
  readonly reads: number;
  /** How the workload chooses its keys. */
  readonly distribution: (typeof distributions)[number];
  /** Whether the workload's keys are named like an application's (user:1), or as background (bg:647691). */
  readonly 'key-names': (typeof keyNamings)[number];
  /** The servers that clients read from. */
  readonly 'read-from': ReadFrom;
  readonly 'client-timeout': Duration;
  /** Whether the workload sends a request again after an error, until its timeout. */
  readonly 'client-retry': boolean;
  /** With `fixed`, the workload asks no sentinel, and refreshes its slot table only after a MOVED. */
  readonly 'client-discovery': Discovery;
  /** The workload's job: a cache in front of a database, or orders. */
  readonly app: Job;
  /** The time to live that the cache gives its keys, µs. */
  readonly 'cache-ttl': Duration;
  /** How many queries the cache's database answers in a second. */
  readonly 'database-rate': number;
  /** How long the application waits for its database, µs. */
  readonly 'database-timeout': Duration;
  /** Whether orders go to a list on each master, or all to one list. */
  readonly 'order-lists': 'each' | 'one';
  /** The size of the workload's connection pool for each server, or 0 for no pool. */
  readonly connections: number;
  /** N23. The values at time 0 of the fields that actions have changed. */
  readonly atStart?: ChangedConfig;
  /** How long a request of the workload waits for a free connection of the pool, µs. */
  readonly 'pool-timeout': Duration;
  /** What a client knows of the slots when it is created: the whole table, or nothing, so that it asks any node. */
  readonly 'slot-table': 'loaded' | 'empty';
  /** The IP address at which servers and sentinels listen, as they announce it. */
  readonly ip: string;
  /** The client port of the first server. The other servers get the following ports. */
  readonly port: number;
  /** Unix time in seconds at virtual time 0. */
  readonly 'start-time': number;
  /** Further lines of every server's redis.conf, by name, as text. server/config checks them. */
  readonly parameters: Readonly<Record<string, string>>;
  /**
   * An explicit list of the servers, followed by the sentinels. If it is empty, `masters`, `replicas`,
   * `spares`, `sentinels` and `zones` say how many there are. Otherwise those fields are derived from the
   * list, as closely as possible.
   */
  readonly servers: readonly PlacedServer[];
}

export type ChangedConfig = Partial<
  Pick<
    Config,
    | 'connections'
    | 'command-time'
    | 'value-size'
    | 'client-timeout'
    | 'client-retry'
    | 'client-discovery'
    | 'app'
    | 'cache-ttl'
    | 'database-rate'
    | 'database-timeout'
    | 'deployment'
    | 'version'
    | 'masters'
    | 'replicas'
    | 'formed'
    | 'sentinels'
    | 'quorum'
    | 'down-after-milliseconds'
    | 'failover-timeout'
  >
>;
