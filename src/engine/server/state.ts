// The state of one redis-server: plain data. Source: struct redisServer and struct client, as far as they are used here.
// Boundary: types only; a deployment keeps its own state beside this one.
import type { Address, ConnectionId, Input, NoteNumber } from '../kernel/process';
import type { Duration, Instant } from '../kernel/time';
import type { Backlog } from './replication/backlog';
import type { Candidate, Eviction } from './keyspace/entry';
import type { Dataset } from './keyspace/dataset';
import type { Request, StreamMessage } from './messages';
import type { ParameterName, Parameters } from './config/parameters';
import type { Migrations } from './migrate/shapes';
import type { OpenSlots, Erasure, Mark, Persistence, RdbFile } from './persistence/shapes';
import type { LatencyEvent, Slowlog, Times, Traffic } from './diagnosis/shapes';
import type { ServiceTime } from './clients/serviceTime';
import type {
  BlockReason,
  BlockingState,
  Caches,
  Pause,
  PausePurpose,
  PubSub,
  Shutdown,
  Statistics,
  Subscriptions,
  TrackingState,
  KeyEvent,
  Transaction,
  WatchedKey,
} from './clients/shapes';
import type { Scripts } from './scripts/shapes';
import type { Version } from '../versions';

/** A connection on the client port, as the server keeps it. Source: struct client. */
export interface ConnectedClient {
  readonly connection: ConnectionId;
  readonly from: Address;
  /** Counts connections, from 1. */
  readonly id: number;
  readonly since: Instant;
  lastInteraction: Instant;
  /** The connection that carries our own master's stream. Its commands are never refused. */
  readonly isMaster: boolean;
  name: string;
  /** The database that it has selected. */
  db: number;
  /** The version of RESP: 3 after HELLO 3. */
  protocol: 2 | 3;
  authenticated: boolean;
  /** The client has sent READONLY: a replica may answer its reads of the master's slots. */
  readonly: boolean;
  /** The client has sent ASKING, which counts for the next command. */
  asking: boolean;
  /** Set by CLIENT REPLY. The next command turns `skipNext` into `skip`. */
  replies: 'on' | 'off' | 'skipNext' | 'skip';
  /** Full name of the latest command, for CLIENT LIST. */
  lastCommand: string;
  /** The longest reply of the last five seconds, and since when that is. Source: buf_peak. */
  peak: number;
  peakSince: Instant;
  /** How long the latest command took, µs: the time before its waiting, if it has to wait. */
  duration: number;
  /** CLIENT NO-EVICT. */
  noEvict: boolean;
  /** CLIENT NO-TOUCH: its commands do not count as an access to their keys. */
  noTouch: boolean;
  /** CLIENT CAPA redirect: outside a cluster it follows REDIRECT. */
  followsRedirects: boolean;
  /** CLIENT SETINFO. */
  libraryName: string;
  libraryVersion: string;
  /** For CLIENT LIST: its requests, their bytes, and those of what it was sent. */
  requests: number;
  bytesIn: number;
  bytesOut: number;
  monitor: boolean;
  /** null when CLIENT TRACKING is off. */
  tracking: TrackingState | null;
  /** The connection ends after the answer. */
  closing: boolean;
  /** The stream's offset after its latest command. WAIT waits for that. */
  writeOffset: number;
  /** null outside MULTI. */
  transaction: Transaction | null;
  /** It has ever sent MULTI or WATCH. */
  hasTransacted: boolean;
  watching: WatchedKey[];
  /** A watched key has changed, so EXEC will answer nil. Source: CLIENT_DIRTY_CAS. */
  overtaken: boolean;
  /** Null if the client waits for nothing. */
  blocked: BlockReason | null;
  /** Requests that it has sent while it was blocked. */
  unread: Request[];
  /** C86. Its SHUTDOWN has waited and was given up: 7.0.15 does not survive what it says next. */
  isFatal: boolean;
  /** Null if there are none. */
  subscriptions: Subscriptions | null;
  /** What we know of it as our replica. Null if it is none. */
  replica: AttachedReplica | null;
  migration?: MigrationClient;
}

/** A12. A connection of an atomic slot migration, as the reports show it. */
export interface MigrationClient {
  readonly type: 'master' | 'replica' | 'migration';
  readonly flags: string;
  readonly isSuperuser: boolean;
  /** This server has opened it. */
  readonly isOwn: boolean;
  /** The client id of the connection for the snapshot, if there is such a second one. */
  secondId: number | null;
  output: { readonly obl: number; readonly oll: number; readonly omem: number };
}

/** One of our replicas, as its master keeps it. Source: the slave fields of struct client. */
export interface AttachedReplica {
  /**
   * handshake: before PSYNC · waitStart, waitEnd: for a copy to be begun, to be made · sendBulk: it is sent from the disk ·
   * waitChannel, beside: its copy has another connection, and this one waits for the stream, or gets it.
   */
  state: 'handshake' | 'waitStart' | 'waitEnd' | 'sendBulk' | 'waitChannel' | 'beside' | 'online';
  /** R33, R34. It can take a copy on a second connection, and keep so many bytes of the stream meanwhile. */
  room?: number;
  /** This is such a second connection. */
  isRdbChannel?: boolean;
  /** The client id of the other connection. */
  partner?: number;
  /** R36. The offset up to which it has synced its append-only file. */
  syncedOffset?: number;
  /** What it has announced with REPLCONF; 0 and empty before. */
  listeningPort: number;
  announcedIp: string;
  /** R28. The release that it has named in REPLCONF version. */
  release?: string;
  /** It understands a copy whose size is not known beforehand, and the name of the history in the answer to PSYNC. */
  eof: boolean;
  psync2: boolean;
  /** It has said SYNC: it is not told of histories and acknowledges nothing. */
  isOld: boolean;
  /** REPLCONF rdb-only and rdb-filter-only: it wants no stream, or no keys. */
  rdbOnly: boolean;
  withoutKeys: boolean;
  ackOffset: number;
  ackAt: Instant;
  /** The copy that it gets, and how many bytes have been sent. */
  file: RdbFile | null;
  sent: number;
  /** It is online, and gets the stream after its first acknowledgement. */
  startsOnAck: boolean;
  /** The stream since its copy was taken. Null if nothing is held back. */
  held: StreamMessage[] | null;
  /** It has got a part of the stream since its copy, and has not read all of that. */
  isBehind: boolean;
  /** Where the stream stood when it began to be kept for it or sent to it. */
  from: number;
  /** Since when more waits for it than the soft limit of its output buffer allows; null = it does not. */
  fullSince: Instant | null;
}

/** Our link to the master that we copy. Source: the repl_* fields of struct redisServer. */
export interface MasterLink {
  /** The address as it was given, perhaps with a host name, and the one that the name resolved to. */
  readonly address: Address;
  at: Address;
  state: 'connect' | 'connecting' | 'handshake' | 'transfer' | 'connected';
  connection: ConnectionId | null;
  /** The answer that the handshake waits for. */
  awaiting:
    | 'pong'
    | 'auth'
    | 'listening-port'
    | 'ip-address'
    | 'capa'
    | 'version'
    | 'psync'
    | 'sync'
    | 'partner'
    | 'resume'
    | null;
  /** When something last came from the master, or when the attempt began. */
  lastInteraction: Instant;
  /** Since when the link has been down. Null if it is up, or has never been up. */
  downSince: Instant | null;
  /** The full copy that is arriving. */
  transfer: {
    readonly replid: string;
    readonly offset: number;
    /**
     * `bytes` is the real size, for people. `size` is what the master has
     * announced: -1 = nothing yet, 0 = an end mark will follow.
     */
    readonly bytes: number;
    size: number;
    read: number;
    /** R31. It has arrived, and waits for the cron. */
    file?: RdbFile;
  } | null;
  /** R33, R34. The second connection, until the copy is read. `connection` is null once the copy has arrived. */
  channel: {
    connection: ConnectionId | null;
    readonly request: readonly string[];
    answersDue: number;
  } | null;
  /** The stream that has come before the copy is read, and its bytes. */
  early: Input[];
  earlyBytes: number;
  /** R35. For INFO: attempts to connect since the link was lost, and in all; since when it is up; earlier seconds without it. */
  attempts: number;
  allAttempts: number;
  upSince: Instant;
  secondsDown: number;
  /** C39. For CLIENT LIST, once the link is up: its number, since when, and the latest command. */
  clientId: number;
  connectedAt: Instant;
  lastCommand: string;
  /** The data can be continued: our own history, or the master's up to our offset. Source: cached_master. */
  continues: boolean;
  /** R29. It has given up its place in the stream for a copy that it could not read. */
  hasLostOffset?: boolean;
  /** What has come of the stream and waits for the end of a pause. */
  unread: StreamMessage[];
  /** The note that made us connect: the command to copy this master, or the loss of the link before. */
  cause: NoteNumber;
}

/** A coordinated failover. Source: the failover_* fields of struct redisServer. */
export interface Failover {
  /** In the words of INFO. */
  readonly state: 'waiting-for-sync' | 'in-progress';
  /** Null = the first replica that has everything. */
  readonly target: Address | null;
  readonly force: boolean;
  readonly until: Instant | null;
  readonly cause: NoteNumber;
}

/** R3. A change on its way to the replicas and the append-only file, or only to one of them. */
export interface PropagatedChange {
  readonly db: number;
  readonly argv: readonly string[];
  readonly only?: 'file' | 'replicas';
}

/** A process that holds a server; deployments extend it. */
export interface ServerProcess {
  readonly server: ServerState;
}

/** L2. What a server of the lab knows of its start. */
interface LaunchInfo {
  readonly pid: number;
  readonly program: string;
  readonly confPath: string | null;
}

export interface ServerState {
  launched?: LaunchInfo;
  /** M8. What the cluster wants in each RDB file. */
  openSlots?: OpenSlots;
  /** It changes only between two lives. */
  version: Version;
  /** The parameters at the moment, and those of the configuration file, which the next start reads. */
  parameters: Parameters;
  configFile: {
    readonly immutable: true;
    readonly parameters: Readonly<Parameters>;
    readonly digits: ReadonlyMap<ParameterName, string>;
    /** U5. CONFIG REWRITE has written a user with `alldbs`. */
    readonly hasDatabaseRule?: true;
  };
  /**
   * X1. The exact digits of parameters that a double cannot hold. CONFIG GET
   * shows them as long as the parameter has that value.
   */
  digits: Map<ParameterName, string>;
  /** The address at which others reach our client port. A server that starts may find itself at another one. */
  address: Address;
  /** Milliseconds since 1970 at virtual 0. */
  readonly startTimeMs: number;
  /** 40 hex digits, new at every start; empty from a crash to the next boot. */
  runId: string;
  replid: string;
  replid2: string;
  /** First offset that cannot be continued with replid2; -1 if there is no replid2. */
  secondOffset: number;
  /** Bytes of the replication stream produced or, on a replica, carried out. */
  offset: number;
  /** For the ledger: changes that were made without a backlog, which the offset does not count. */
  unheard: number;
  /** For the ledger: what the data set lacks of its history. */
  erased: readonly Erasure[];
  /** For the ledger: what the data set has beside its history. */
  local: readonly Mark[];
  backlog: Backlog | null;
  /** R23. The replication buffer has got another block since the output buffers were looked at. */
  hasNewBlock: boolean;
  /** The database that the stream has selected. Null after a point at which a new reader may have joined. */
  selected: number | null;
  /** The database that our master's stream has selected. */
  selectedByMaster: number;
  /** Commands that are not sent yet: first those of the current call, then those of the current turn. */
  propagating: PropagatedChange[];
  unsent: (readonly string[])[];
  /** A2. The changes since the source of an atomic slot migration last looked. Null if this server is no source. */
  exported: (readonly string[])[] | null;
  /** A2. The target of such a migration carries out commands that its replicas get as they came. */
  isRelaying?: boolean;
  /** Changes made to the data set, as in `server.dirty`. */
  dirty: number;
  dataset: Dataset;
  /** K22. Events of keys that subscribers have not been told yet. */
  keyEvents: KeyEvent[];
  readonly persistence: Persistence;
  clients: Map<ConnectionId, ConnectedClient>;
  nextClientId: number;
  /** The clients that watch a key, by key. */
  watched: Map<string, ConnectionId[]>;
  readonly blocking: BlockingState;
  readonly pubsub: PubSub;
  readonly migrations: Migrations;
  /** The connections that have sent MONITOR. */
  monitors: ConnectionId[];
  pauses: Map<PausePurpose, Pause>;
  readonly caches: Caches;
  readonly statistics: Statistics;
  traffic: Traffic;
  readonly times: Times;
  readonly slowlog: Slowlog;
  /** Slow events by their names, see latency-monitor-threshold. */
  readonly latency: Map<string, LatencyEvent>;
  /** A shutdown that waits for the replicas. */
  shutdown: Shutdown | null;
  /** Set by DEBUG SET-ACTIVE-EXPIRE. */
  activeExpire: boolean;
  serviceTime: ServiceTime;
  /** N18. Memory that data from before time 0 takes. */
  earlierBytes?: number;
  /** J1. Missing until the first script is loaded. */
  scripts?: Scripts;
  /** K26. The best keys to evict that samples have shown. */
  evictionPool?: readonly Candidate[];
  /** W15. For the ledger: those of the last instant that had any. */
  evictions?: readonly Eviction[];
  /** How many clients are replicas of ours, and how many of those have little lag. */
  replicas: number;
  goodReplicas: number;
  /** The FAILOVER that is under way. */
  failover: Failover | null;
  /** R34. The client ids of second connections whose first one has not asked for the stream yet. */
  unpaired?: readonly number[];
  /** R35. The most bytes of the stream that it has kept during a copy. */
  earlyPeak?: number;
  /** How often replicationCron has run. */
  replicationLoops: number;
  /** How many replicas asked for a full copy, could continue where they had stopped, and could not. */
  syncFull: number;
  syncPartialOk: number;
  syncPartialErr: number;
  noReplicasSince: Instant;
  /** null on a master. */
  master: MasterLink | null;
  readonly cronPhase: Duration;
  cronLoops: number;
  bootedAt: Instant;
  commandsProcessed: number;
  connectionsReceived: number;
  /** The second since 1970 that the last cron saw. It is the time of every access to a key. */
  lruClock: number;
  keyspaceHits: number;
  keyspaceMisses: number;
  expiredKeys: number;
  /** The greatest use of memory that the cron has seen. */
  peakMemory: number;
}
