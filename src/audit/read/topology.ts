// A deployment as its own servers report it: what CLUSTER NODES, CLUSTER SHARDS, INFO replication, SENTINEL … say, put together.
// Boundary: data only. Nothing here has been checked against Redis's rules: findings.ts does that.
import type { Migration } from './parsers/migration';

/** The commands and files whose output is understood. */
export const sources = [
  'CLUSTER NODES',
  'nodes.conf',
  'CLUSTER SHARDS',
  'CLUSTER SLOTS',
  'CLUSTER INFO',
  'CLUSTER GETSLOTMIGRATIONS',
  'CLUSTER MIGRATION STATUS',
  'INFO',
  'SENTINEL masters',
  'SENTINEL replicas',
  'SENTINEL sentinels',
  'SENTINEL get-master-addr-by-name',
  'ROLE',
  'DBSIZE',
  'CONFIG GET',
  'cluster check',
  'sentinel.conf',
  'redis.conf',
  'kubectl get pods',
  'kubectl get nodes',
  'redis-cli --cluster info',
] as const;
export type SourceName = (typeof sources)[number];

export interface Topology {
  readonly deployment: 'cluster' | 'sentinel' | 'replication';
  /** In the order in which they were first named. */
  readonly servers: readonly Server[];
  readonly sentinels: readonly Sentinel[];
  /** Of the sentinels: the master's name there, and their settings for it. */
  readonly watched: Watched | null;
  /** The cluster nodes that sentinels watch as their master. The topology has nothing else about such sentinels. */
  readonly watchedNodes?: Names;
  /** Parameters of redis.conf of which no text says whose they are. */
  readonly settings: Settings;
  /** What CLUSTER INFO says; `fail` if any of them does. */
  readonly clusterState: 'ok' | 'fail' | null;
  /** Of a CLUSTER INFO that shows trouble, if no text gives slots to a server. */
  readonly counts?: ClusterCounts;
  /** This list lacks masters, whose slots only seem to have no owner. */
  readonly partial?: 'CLUSTER NODES' | 'CLUSTER SHARDS';
  readonly partition?: Partition;
  readonly migrations?: readonly Migration[];
  /** Each sentinel has answered, or CKQUORUM counts them all as usable. False if the only lists of sentinels are empty. */
  readonly areSentinelsHeard?: boolean;
  readonly earlier?: Earlier;
  /** Speaks for the servers without a `version`. */
  readonly versionSign?: VersionSign;
  /** What the sentinels run: one for each whose INFO is there. */
  readonly sentinelReleases?: readonly string[];
  /** The RDB format that a server could not read, by its log. */
  readonly unreadFormat?: number;
  readonly symptoms: readonly Symptom[];
  /** The provider that runs these servers, if names, ports or fields show one. */
  readonly managed: ManagedService | null;
  /** Facts that were understood and have no place in this type, each once. */
  readonly ignored: readonly IgnoredFact[];
  /** What was understood, each once. */
  readonly read: readonly SourceName[];
  /** The first thousand. */
  readonly unread: readonly UnreadLine[];
}

export interface ClusterCounts {
  /** cluster_state:fail */
  readonly isDown: boolean;
  /** Slots whose master is flagged as failed. */
  readonly failed: number;
  readonly unowned: number;
  readonly nodes: number;
  /** Those with slots. */
  readonly masters: number;
}

export interface VersionSign {
  /** program: the output of `--version`, a log, or the INFO of a sentinel · words: only Valkey and its tools print them · fields: of CLUSTER INFO or NODES. */
  readonly by: 'image' | 'program' | 'words' | 'settings' | 'fields' | 'shardIds';
  /** Such as `Redis 7.4` or `Valkey`. '' is Redis 7.2 or later, or Valkey. */
  readonly release: string;
}

/** The outputs that were pasted before the latest text, and still count. */
export interface Earlier {
  readonly sources: readonly SourceName[];
  /** Those from before a change that tell of roles or health. */
  readonly doubted: readonly SourceName[];
  /** Those of them of which there is a later output too, from another server. */
  readonly renewed: readonly SourceName[];
  /** A later output has another address for a pod than its table. */
  readonly hasMovedPods: boolean;
  /** Some replicas are known only from before a failover. */
  readonly hasRecalledReplicas: boolean;
}

/** Nodes of a cluster run, and do not reach each other. */
export interface Partition {
  /** The servers that reach no majority of the masters, by their own CLUSTER NODES. */
  readonly cutOff: readonly string[];
  /** No view in the text reaches one. */
  readonly isTotal: boolean;
  /** Where nodes run now, if they are listed at other addresses. */
  readonly addresses: readonly NodeAddress[];
}

export type NodeAddress = Pick<Server, 'ip' | 'port' | 'busPort'>;

/** By name, as text. Names say `replica`, not `slave`. Passwords are `***`. */
export type Settings = Readonly<Record<string, string>>;

export type ManagedService = 'ElastiCache' | 'MemoryDB' | 'Azure' | 'Memorystore' | 'Redis Enterprise';

/**
 * field: of INFO or a reply · setting: of redis.conf or sentinel.conf · master: a further one that the sentinels watch ·
 * pod: none of the servers · server: it has no part in any verdict, such as a handshake · claim: a second owner's slots ·
 * view: the lines of a CLUSTER NODES that a later one replaces.
 */
export interface IgnoredFact {
  readonly what: 'field' | 'setting' | 'master' | 'pod' | 'server' | 'claim' | 'view';
  readonly name: string;
}

/** Where a process runs, as far as a text says it. A shared IP address is not written here. */
export interface Placement {
  /** The NODE of its pod. */
  readonly host: string | null;
  /** Valkey's availability-zone, or the zone of that node. */
  readonly zone: string | null;
}

export interface Server extends Placement {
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
  /** Null if no text has it. */
  readonly epoch: number | null;
  /** `fail?` = suspected by the server that was asked. `noaddr`, `handshake` as in CLUSTER NODES. `unreachable` = no more is known. */
  readonly state: 'ok' | 'fail?' | 'fail' | 'noaddr' | 'handshake' | 'unreachable';
  /** The server has the state `fail` and is flagged `noaddr`, too: no process has its id any more. */
  readonly hasNoAddress?: true;
  /** One node names its master, and another does not know that master. */
  readonly isMasterForgotten?: true;
  /** Only a refused connection names it. It is taken for a replica that the sentinels count. */
  readonly isOnlyRefused?: true;
  /** Open slots: the server gives them to another one, or gets them. `other` is a name, an id that no server has, or `?`. */
  readonly migrating: readonly OpenSlot[];
  readonly importing: readonly OpenSlot[];
  /** The replication offset, if a text has it. */
  readonly offset: number | null;
  /** Of a replica to its master. `down` also while it copies, loads or does not acknowledge. Null if no text says it. */
  readonly link: 'up' | 'down' | null;
  /** By its own INFO or by the sentinels, while that link is down; -1 if it has never been up. */
  readonly linkDownSeconds: number | null;
  /** kubectl shows that its pod does not run, or that the pod's node is not ready. */
  readonly isPodDown: boolean;
  /** The server's own: from CONFIG GET below its prompt, from the flag `nofailover`, from `slave_priority` and the like. */
  readonly settings: Settings;
  /** Such as `Redis 7.2.4` or `Valkey 9.1.0`, by its INFO or its image. If no text tells whose INFO it is, all servers have its version. */
  readonly version: string | null;
  /** Why it refuses writes now, by its INFO. A replica would once it is promoted. */
  readonly refusal: Refusal | null;
  /** From its own INFO. */
  readonly usage?: Usage;
}

export interface Usage {
  /** Bytes that count towards maxmemory. */
  readonly memory?: number;
  readonly clients?: number;
  /** By INFO keyspace or DBSIZE. */
  readonly keys?: number;
  /** connected_slaves */
  readonly replicas?: number;
  /** min_slaves_good_slaves, which is printed only while min-replicas-to-write is above 0. */
  readonly goodReplicas?: number;
}

/** A server of which no text says anything. */
export const emptyServer: Omit<Server, 'name' | 'role' | 'master'> = {
  id: null,
  ip: '',
  port: 0,
  busPort: null,
  hostname: null,
  slots: [],
  epoch: null,
  state: 'ok',
  migrating: [],
  importing: [],
  offset: null,
  link: null,
  settings: {},
  version: null,
  refusal: null,
  linkDownSeconds: null,
  isPodDown: false,
  host: null,
  zone: null,
};

/**
 * outOfMemory: over `maxmemory` with a policy that evicts nothing · saveFailed, aofFailed: MISCONF · loading: it reads its data ·
 * noReplicas: fewer good replicas than min-replicas-to-write · loop: it copies its own replica ·
 * watchedReplica: the sentinels give it to clients as the master, and it is a replica · paused: as by CLIENT PAUSE ·
 * handover: a FAILOVER command waits for a replica · maxClients: no room for more connections ·
 * login: a replica that would not let in the clients of its master ·
 * noPromotion: a replica that refuses the commands with which sentinels promote it.
 */
export type Refusal =
  | 'outOfMemory'
  | 'saveFailed'
  | 'aofFailed'
  | 'loading'
  | 'noReplicas'
  | 'loop'
  | 'watchedReplica'
  | 'paused'
  | 'handover'
  | 'maxClients'
  | 'noPromotion'
  | 'login';

/** A sign of trouble, or of missing text, that the servers and sentinels of a topology do not show. */
export interface Symptom {
  readonly kind:
    | 'clusterDown'
    | 'slotsFailing'
    | 'writeRefused'
    | 'error'
    | 'noQuorum'
    | 'noGoodReplica'
    | 'loopback'
    | 'log'
    | 'unplacedInfo'
    | 'untitledInfo'
    | 'noConnection'
    | 'clientCutOff'
    | 'suspicion'
    | 'pod'
    | 'container'
    | 'fullMemory'
    | 'otherMaster'
    | 'sameMaster'
    | 'sameReplica'
    | 'promoted'
    | 'lastCopy'
    | 'failoverInProgress'
    | 'loneSentinels'
    | 'sharedId'
    | 'noStart'
    | 'loneNode'
    | Disagreement
    | Hazard
    | 'count'
    | 'missingMaster'
    | 'missingSelf';
  /** From 1. Of an INFO or a list of pods, its first line. */
  readonly line: number;
  /** An error code, an event of a log or a field with its value, in the words of Redis alone; or ''. */
  readonly sign: string;
  /** The address, pod, watched master or replica that it is about; or ''. */
  readonly name: string;
}

/**
 * noEndpoint: clients are sent to `?` · blockedCommand, blockedFix: rename-command or an ACL takes a command that other processes
 * need, or that the fix does · badSetting: it contradicts the other texts · riskySetting: it may do harm · loadingReplica: at offset 0.
 */
type Hazard =
  | 'noEndpoint'
  | 'blockedCommand'
  | 'blockedFix'
  | 'badSetting'
  | 'riskySetting'
  | 'loadingReplica';

type Disagreement =
  | 'strandedKeys'
  | 'unheardSource'
  | 'staleImport'
  | 'likelyStaleImport'
  | 'staleView'
  | 'forgottenMaster'
  | 'unlistedMaster'
  | 'disagreement';

/** By its own CLUSTER NODES, a master has no running owner for a slot that has one. */
export const isStaleView = (kind: Symptom['kind']): boolean =>
  kind === 'staleImport' ||
  kind === 'likelyStaleImport' ||
  kind === 'staleView' ||
  kind === 'forgottenMaster';

export type Names = readonly string[];

export type Range = readonly [first: number, last: number];

export interface OpenSlot {
  readonly slot: number;
  readonly other: string;
  /** Only a replica shows the mark. A SETSLOT that failed with NOREPLICAS leaves none at the master. */
  readonly isAtReplica?: true;
}

export interface Sentinel extends Placement {
  /** '' if no text has it: a sentinel does not list itself. */
  readonly ip: string;
  readonly port: number;
  readonly isDown: boolean;
  /** The sentinel's own, if the sentinels differ in it and a text says whose it is. */
  readonly quorum?: number;
  readonly downAfterMs?: number;
  /** How many sentinels it knows, itself included. Only if one is down, and a text says whose count it is. */
  readonly known?: number;
  readonly abstains?: Abstention;
  /** By its own reply, it flags the running master as down. Only if the texts tell whose each such reply is. */
  readonly missesMaster?: true;
}

/**
 * Why a running sentinel does not report this master as down. unaware: it does not watch it · tilt: it is in TILT mode ·
 * otherMaster: it names another server · silent: it answers pings, but has stopped its hello messages about this master ·
 * alone: it knows no other sentinel · sharedId: all have the same myid · unreached: its hello messages arrive, but pings get no answer.
 */
export type Abstention = 'unaware' | 'tilt' | 'otherMaster' | 'silent' | 'alone' | 'sharedId' | 'unreached';

export interface Watched {
  readonly name: string;
  /** The name of the server that they take for the master. */
  readonly master: string | null;
  /** How many replicas they know (`num-slaves`). */
  readonly replicas: number | null;
  readonly quorum: number | null;
  readonly downAfterMs: number | null;
  readonly failoverTimeoutMs: number | null;
  readonly parallelSyncs: number | null;
  /** A failover has promoted this master, and still points the replicas at it. */
  readonly isReconfiguring?: boolean;
  /** The longest `s-down-time` of the master. */
  readonly downForMs?: number;
  /** The sentinels flag the master as down, although its own INFO is among the texts. */
  readonly isUnreached?: boolean;
  /** Only if they differ in one of these. Each value once, numbers in rising order. */
  readonly differing?: {
    readonly quorums: readonly number[];
    readonly downAfterMs: readonly number[];
    readonly masters: readonly string[];
  };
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
 * id: no node id · twice: the line says something else than an earlier one about the same server · log: a line of a log ·
 * error: an error reply.
 */
export type UnreadReason = 'log' | 'error' | 'unknown' | 'cut' | 'slots' | 'address' | 'id' | 'twice';
