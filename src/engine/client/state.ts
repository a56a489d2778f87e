// What a client remembers: the nodes that it knows, its slot table, and the requests that wait for a reply. Plain data.
// Source: the design that ioredis and node-redis share (a pool of nodes, a slot table, commands in flight).
import { createFifo } from '../kernel/fifo.ts';
import type { Fifo } from '../kernel/fifo.ts';
import { addressText } from '../kernel/state.ts';
import type { Distribution, KeyNaming } from './distribution.ts';
import type { ClientGroup } from './groupState.ts';
import type { LatestFailures } from './latestFailures.ts';
import type { ApplicationState, JobSettings } from './applicationState.ts';
import type { ReadFrom } from '../actions/ranges.ts';
import type { Address, ConnectionId, NoteNumber } from '../kernel/process.ts';
import { ZERO } from '../kernel/time.ts';
import type { Duration, Instant } from '../kernel/time.ts';
import type { Request } from '../server/messages.ts';
import type { Reply } from '../server/reply.ts';

/** An address, with the name that people use for the process there. */
export interface KnownNode extends Address {
  readonly name?: string;
}

/** A node as the client knows it, with the client's one connection to it. */
export interface Link extends Address {
  /** The node's name, such as n1, or its address if no name is known. It is used only in notes. */
  name: string;
  connection: ConnectionId | null;
  /**
   * The requests that await a reply, in the order of sending, as RESP has no request ids. Each is the number
   * of an exchange, or a marker such as SLOTS_ANSWER.
   */
  readonly waiting: Fifo<number>;
  /** How many entries of `waiting` are exchanges. They may have timed out. */
  commands: number;
  /** When it last replied, or when a request was sent while none was waiting. */
  heardAt: Instant;
  /** The last CLIENT REPLY on this connection, which decides whether the next command gets a reply. */
  replies: 'on' | 'off' | 'skip';
  /**
   * The last failure noted for this node, as an error's text or a note's type, so that a workload notes it
   * once. A good reply resets it to ''.
   */
  trouble: string;
  /** Whether a stale read has been noted for this connection, which is done only once. */
  stale: boolean;
  /** C74. READONLY was sent on this connection. */
  isReadOnly: boolean;
  /** C98. How many commands of `ClientState.setup` were sent on this connection. Absent if none. */
  setupSent?: number;
  /** C90. The index in `ClientState.nodes` of this connection's node. Only pooled connections have it. */
  readonly node?: number;
  /** V8. How many requests this node has answered without an error. */
  answered: number;
  /** V8. The total time of the `answered` requests from being due to their reply, in µs. */
  responseTime: number;
  /** V8. How many requests that were meant for this node have failed. */
  failed: number;
}

/** One command from its first request until its final reply. */
export interface Exchange {
  readonly number: number;
  /**
   * The message with the command. On a retry, a request without a cause gets the failure's note as its cause.
   */
  request: Request;
  /** Slot of its first key, or -1. */
  readonly slot: number;
  readonly askedAt: Instant;
  /** When it was last sent. */
  sentAt: Instant;
  /**
   * When the command times out. Null without a timeout, while it waits in a pool for its first sending, and
   * while `isExtended`.
   */
  deadline: Instant | null;
  /** C97. It is a blocking command, and the client waits for it beyond its timeout. */
  isExtended: boolean;
  /** The connection that it needs: the pool's, or one that other commands must not share. */
  readonly purpose: 'pool' | 'transaction' | 'listening' | 'shardListening';
  /** Whether the client has sent the command by itself, to subscribe again. Its reply is not noted. */
  readonly quiet: boolean;
  /** Index of the node (or session) that is being asked, or -1 during a pause. */
  node: number;
  /** Index of the node that it was last sent to or queued for, or -1. */
  target: number;
  /**
   * V9. The index of the node that should answer, by the slot table or a redirect, or -1. A retry at just any
   * node does not change it.
   */
  meantFor: number;
  /** How often it was sent. */
  attempts: number;
  /** How often it has had to wait for another attempt. */
  pauses: number;
  /** The numbers of its neighbours among the open exchanges, and when it took that place: see openExchanges.ts. */
  older: number;
  newer: number;
  addedAt: Instant;
  /** Index of the node that last failed it, or -1. */
  lost: number;
  /** Where the next attempt goes: to the node of the table, to any node except `lost`, or to any master. */
  next: 'table' | 'another' | 'master';
  /** The error that made it pause, and the node that sent it. */
  refusal: { readonly reply: Reply; readonly from: string; readonly cause: NoteNumber } | null;
  /** C77. It is a SHUTDOWN, and the server has closed the connection. */
  hasShutDown?: true;
  /** C98. It was sent with `once=no`. */
  readonly isRepeated?: true;
  /** Y2, Y4. The application waits for its end. */
  isForApp?: true;
}

export interface Workload extends JobSettings {
  rate: number;
  keys: number;
  /** The share of the requests that are reads, 0…1. */
  reads: number;
  distribution: Distribution;
  readonly naming: KeyNaming;
  /** Whether all orders go to one list, whatever the number of masters. */
  readonly hasOneList?: true;
  /** The size in bytes to which shorter values are padded. */
  valueSize: number;
  /** The cached result of `zipfOctaves(keys)` for a Zipf distribution, and else empty. */
  octaves: readonly number[];
  /** When the workload began with its present settings. The k-th request is due k/rate seconds later. */
  since: Instant;
  /** How many requests have been scheduled since `since`. */
  due: number;
  writes: number;
}

/** A request that waits for a free connection. `asking`: an ASK has redirected it. */
export interface QueuedRequest {
  readonly exchange: Exchange['number'];
  readonly until: Instant;
  readonly asking: boolean;
}

/**
 * C90. The workload's connection pool: its size for each node, and the requests that wait for a connection.
 */
export interface Pool {
  readonly size: number;
  readonly timeout: Duration;
  /** The requests that wait for a connection, by the index of their node, the oldest first. */
  readonly queues: Map<number, Fifo<QueuedRequest>>;
}

/** A transaction that has begun, as the client sees it. */
interface ClientTransaction {
  /** The transaction's node, or -1 while none has been chosen. */
  node: number;
  /** Whether the person has sent MULTI. */
  multi: boolean;
  /** Whether the client holds that MULTI back, and has not sent it to a node yet. */
  held: boolean;
  /** How many commands have been sent to the node. */
  commands: number;
}

/** The client's subscriptions. */
export interface ClientSubscriptions {
  channels: readonly string[];
  patterns: readonly string[];
  shardChannels: readonly string[];
}

/** Consecutive slots that the table gives to one node. */
export type TableRange = readonly [first: number, last: number, node: number];

interface OldTable {
  readonly immutable: true;
  readonly until: Instant;
  readonly ranges: readonly TableRange[];
}

/** The first connection index that is a key of `ClientState.sessions`. Lower ones are indexes in `nodes`. */
export const SESSIONS = 1 << 20;

/** The first index of a connection to a sentinel, and the first of the pool, which follows them. */
export const SENTINEL_CONNECTIONS = SESSIONS + (1 << 18);
export const POOLED_CONNECTIONS = SESSIONS + (1 << 20);

export const isSentinelConnection = (index: number): boolean =>
  index >= SENTINEL_CONNECTIONS && index < POOLED_CONNECTIONS;

export interface ClientState {
  /** client: cluster-aware · plain: one node, follows no redirects · workload: cluster-aware, sends requests by itself. */
  readonly kind: 'client' | 'plain' | 'workload';
  timeout: Duration;
  /** C100. Whether it sends a command again after an error. */
  retries: boolean;
  /** C101. Whether it looks for a new master only when a MOVED names one. */
  isFixed: boolean;
  readonly nodes: Link[];
  /**
   * The further connections, for transactions, subscriptions, sentinels and the pool, by an index from
   * SESSIONS on.
   */
  readonly sessions: Map<number, Link>;
  transaction: ClientTransaction | null;
  /** C98. The commands that set up each connection to a server, such as AUTH and SELECT. Absent if none. */
  setup?: readonly (readonly string[])[];
  readonly listening: ClientSubscriptions;
  /** Slot -> index in `nodes`, or -1. Empty in a plain client and without a cluster. */
  table: Int16Array;
  /** V12. The table before its last correction. Only for a picture. */
  oldTable: OldTable | null;
  /** The commands in flight by number, in the order of their deadlines, because all have the same timeout. */
  readonly exchanges: Map<number, Exchange>;
  /** The numbers of the last exchange, and of the first that may have a deadline. 0 if there is none. */
  newest: number;
  expiring: number;
  /** C103. The numbers of the exchanges in the offline queue: those for the master, and reads for any server. */
  readonly offline: [number[], number[]];
  /** C30. When a request was last dropped because too many were unanswered, or null. */
  droppedAt: Instant | null;
  readonly latestFailures: LatestFailures;
  /** C27. When a command last used up its attempts with a second or more of its timeout left, or null. */
  spentAt: Instant | null;
  /** The deadline timer is armed. */
  watching: boolean;
  /** Index of the node that was asked for CLUSTER SLOTS, or -1. */
  refreshing: number;
  refreshedAt: Instant | null;
  /** What the client knows of the master and its replicas. Null in a cluster, and in a plain client. */
  group: ClientGroup | null;
  readFrom: ReadFrom;
  /** In a cluster: the replicas of each master, as indexes in `nodes`. */
  replicas: Map<number, readonly number[]>;
  readonly workload: Workload | null;
  pool: Pool | null;
  /** Y1. Null until the workload has had a job. */
  application: ApplicationState | null;
  /**
   * V9. The workload's recently ended requests, as a flat list of ENTRY numbers each: see client/trace.ts.
   */
  readonly trace: number[];
  /** V9. The index in `nodes` of the last master that the sentinels have named, or -1. */
  lastMaster: number;
  /**
   * The number of the latest note about a failure, a redirect or a new master. It is the cause of what the
   * client then does by itself.
   */
  why: NoteNumber;
  requests: number;
  redirects: number;
  errors: number;
  /**
   * The number of failed commands, by the first word of the error, or by the reason why there was no reply.
   */
  readonly errorsBy: Map<string, number>;
  /** How many write commands the client has sent. The ledger records what became of them. */
  writesSent: number;
  writesAcknowledged: number;
  /** C65. Its last write was made in a transaction. */
  wroteInTransaction: boolean;
  /** C22. The index of the node that has acknowledged the client's last write, or -1. */
  wroteAt: number;
  /** When the most recently answered command was begun. The ledger reads it. */
  answeredFrom: Instant;
  /** The writes that have failed during the current input. The ledger reads them. */
  readonly failed: FailedWrite[];
}

/** A write that was never acknowledged, and why: the first word of an error, or timeout, unreachable, hops. */
export interface FailedWrite {
  readonly immutable: true;
  readonly key: string;
  readonly sentAt: Instant;
  readonly why: string;
}

/** C95. The action that switches a client to these sentinels, or to a cluster if there are none. */
export interface Reconfiguration {
  readonly type: 'reconfigure';
  readonly master: KnownNode;
  readonly servers: readonly KnownNode[];
  readonly sentinels: readonly KnownNode[];
}

export const createLink = ({ ip, port, name }: KnownNode): Link => ({
  ip,
  port,
  name: name ?? addressText({ ip, port }),
  connection: null,
  waiting: createFifo(),
  commands: 0,
  heardAt: ZERO,
  replies: 'on',
  trouble: '',
  stale: false,
  isReadOnly: false,
  answered: 0,
  responseTime: 0,
  failed: 0,
});

/**
 * Returns the node's entry in `nodes` for a pooled connection, since that keeps what is known of the node.
 * Any other link is returned as it is.
 */
export const ownLink = (client: ClientState, link: Link): Link =>
  link.node === undefined ? link : (client.nodes[link.node] as Link);

/**
 * N19. Updates the address of the named server in a client's links, so that a person's connection finds it
 * wherever it is.
 */
export function follow(client: ClientState, name: string, { ip, port }: Address): void {
  client.nodes.forEach((link, index) => {
    if (link.name === name) client.nodes[index] = { ...link, ip, port };
  });
  for (const [index, link] of client.sessions)
    if (link.name === name) client.sessions.set(index, { ...link, ip, port });
}
