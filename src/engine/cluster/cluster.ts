// The state of one cluster node besides its server: identity, table of peers, slots, epochs, election. Plain data.
// Source: struct clusterState. Boundary: shapes, creation and the node's own clock; rules live in the files named after them.
import type { NoteNumber } from '../kernel/process';
import { NO_NOTE } from '../kernel/process';
import type { Instant } from '../kernel/time';
import { toMs } from '../kernel/time';
import type { ServerState } from '../server/state';
import type { BusMessage, Header } from './messages';
import { messageTypes } from './messages';
import type { ElectionRefusal } from './notes';
import type { Ownership, SlotSet, Transfer } from './slots';
import { noEntries } from '../kernel/rare';
import { NO_SLOTS } from './slots';
import type { PeerTable, Rows } from './table';
import { isMaster, masterOf } from './table';
import type { Migrations } from './migration/shapes';

export interface NodeState {
  readonly kind: 'node';
  readonly server: ServerState;
  readonly cluster: ClusterState;
}

export interface ClusterState {
  /** This node's interned id; its row in the table is like any other. Only RESET HARD changes it. */
  id: number;
  /** The address that its packets show, interned like those of the table: see announce.ts. */
  address: number;
  /** cluster-announce-ip as it was last obeyed, or empty. */
  announcedIp: string;
  readonly table: PeerTable;
  ownership: Ownership;
  /** The latest change of `ownership`, simulation only: see ownership.ts. */
  transfer: Transfer | null;
  /** Slots whose owner has stopped claiming them. They still belong to it here, but any master that claims them gets them. */
  unclaimed: SlotSet;
  /** Open slots: the node that takes over a slot's keys, and the node that gives them away. */
  readonly migrating: Map<number, OpenSlot>;
  readonly importing: Map<number, OpenSlot>;
  /** Atomic slot migrations. Null if this node has known none. */
  migrations: Migrations | null;
  /** Forgotten ids, and the second of the node's clock until which gossip cannot bring them back. */
  readonly forgotten: Map<number, { readonly until: number; readonly why: NoteNumber }>;
  /** S31. Peers that answer but have no link of their own, and since when or their last MEET. */
  oneSided: Map<number, number>;
  /** S12. Masters whose line in nodes.conf had no shard id, and the one that was made up for them. */
  unlisted: Map<number, string>;
  currentEpoch: number;
  lastVoteEpoch: number;
  /** Masters with slots, as last counted when the state was updated. */
  size: number;
  state: 'ok' | 'fail';
  /** On the node's clock, 0 = never: when the state was first updated, and when this node was last in a minority. */
  firstUpdateAt: number;
  amongMinorityAt: number;
  election: Election;
  /** A manual failover under way, or null. */
  attempt: Attempt | null;
  /** By master: when this node last voted for one of its replicas. */
  votedAt: Map<number, number>;
  /** E3. The nodes whose packets say that they have seen their master FAIL. This node says so from then on, until it ends. */
  sawMasterFail: Map<number, true>;
  /** G12. Its own connections have TCP_NODELAY. */
  noDelay: boolean;
  cronTicks: number;
  /** How many nodes were suspected when the last cron began. A heartbeat names at most that many of them. */
  suspectsAtCron: number;
  todo: Todo;
  /** What a restart will read. */
  conf: NodesConf | null;
  /** By peer: what it has not acknowledged on our own connection; G12. */
  unacknowledged: Map<number, PendingAck>;
  /** Packets by type number. */
  readonly sent: Float64Array;
  readonly received: Float64Array;
  readonly bytesSent: ByteCounts;
  readonly bytesReceived: ByteCounts;
  /** The node has restarted from its disk. The times of its peers are set at boot, when the clock is known. */
  loading: boolean;
  readonly why: Whys;
  /** The header as last sent; made anew when something in it has changed. */
  header: Header | null;
}

/** nodes.conf, as it was written last: see conf.ts. */
export interface NodesConf {
  readonly immutable: true;
  readonly id: number;
  /** Nodes in handshake are left out of the file. */
  readonly table: Rows;
  readonly ownership: Ownership;
  readonly migrating: ReadonlyMap<number, OpenSlot>;
  readonly importing: ReadonlyMap<number, OpenSlot>;
  readonly currentEpoch: number;
  readonly lastVoteEpoch: number;
}

interface ByteCounts {
  all: number;
  published: number;
}

export interface OpenSlot {
  readonly peer: number;
  /** The note that explains it. */
  readonly why: NoteNumber;
}

/** G12. A packet without an answer is acknowledged late. The next packets wait until then. */
interface PendingAck {
  readonly until: Instant;
  readonly waiting: BusMessage[];
}

/** Work left for the end of the turn. Source: todo_before_sleep. */
interface Todo {
  /** Check whether this replica has everything that its paused master had written. */
  manual: boolean;
  failover: boolean;
  state: boolean;
  /** S13. nodes.conf is to be written. */
  save: boolean;
  /** S32. All nodes are to get a PONG. */
  broadcast: boolean;
  /** C46. Slots that have changed their owner, those of them that this node's shard has lost, and why. */
  left: { readonly moved: SlotSet; readonly slots: SlotSet; readonly why: NoteNumber } | null;
}

/** E9. A manual failover under way, as each end keeps it. Source: the mf_* fields of clusterState. */
export interface Attempt {
  /** When the attempt is given up, on the node's clock. */
  readonly endsAt: number;
  /** On the master: the replica that takes over. On the replica: NOBODY. */
  readonly replica: number;
  /** On the replica: the master's offset when it paused, or null until the master has told it. */
  masterOffset: number | null;
  /** On the replica: the election may begin. */
  canStart: boolean;
  /** The latest note about the attempt. */
  why: NoteNumber;
}

/** A replica's attempt to replace its master. Times are the node's clock. Source: the failover_auth_* fields. */
export interface Election {
  /** When votes are asked for; 0 = never tried, or E14. the election is over. */
  startsAt: number;
  asked: boolean;
  expired: boolean;
  rank: number;
  /** E13. 0 on Redis. */
  shardRank: number;
  epoch: number;
  /** The votes for this node. `note` is its own voteCounted. */
  votes: { readonly from: number; readonly note: NoteNumber }[];
  /** Why this replica does not stand. `age` is the age of its data, `limit` what is allowed. */
  refusal: { readonly why: ElectionRefusal; readonly age: number; readonly limit: number } | null;
  scheduled: NoteNumber;
  started: NoteNumber;
}

/** For `causes` only: the notes that explain what this node believes. By peer id, or by owner. */
interface Whys {
  readonly pfail: Map<number, NoteNumber>;
  readonly fail: Map<number, NoteNumber>;
  /** Why an owner has its slots. */
  readonly claim: Map<number, NoteNumber>;
  /** Why the state is `fail`. */
  down: NoteNumber;
  /** The latest good news: a slot taken over, a suspicion cleared, a restart. */
  relief: NoteNumber;
}

export const noElection = (): Election => ({
  startsAt: 0,
  asked: false,
  expired: false,
  rank: 0,
  shardRank: 0,
  epoch: 0,
  votes: [],
  refusal: null,
  scheduled: NO_NOTE,
  started: NO_NOTE,
});

interface ClusterOptions {
  readonly id: number;
  readonly address: number;
  readonly table: PeerTable;
  readonly ownership: Ownership;
  readonly currentEpoch: number;
  readonly lastVoteEpoch: number;
  readonly state: 'ok' | 'fail';
  readonly size: number;
}

/**
 * Creates a node's cluster state. It is written field by field: an object that is spread and then grows gets
 * a hidden class of its own, and every access is slow.
 */
export const createCluster = (options: ClusterOptions): ClusterState => ({
  id: options.id,
  address: options.address,
  announcedIp: '',
  table: options.table,
  ownership: options.ownership,
  currentEpoch: options.currentEpoch,
  lastVoteEpoch: options.lastVoteEpoch,
  size: options.size,
  state: options.state,
  transfer: null,
  unclaimed: NO_SLOTS,
  migrating: new Map(),
  importing: new Map(),
  migrations: null,
  forgotten: new Map(),
  oneSided: noEntries(),
  unlisted: noEntries(),
  firstUpdateAt: 0,
  amongMinorityAt: 0,
  election: noElection(),
  attempt: null,
  votedAt: new Map(),
  sawMasterFail: noEntries(),
  noDelay: false,
  cronTicks: 0,
  suspectsAtCron: 0,
  todo: {
    manual: false,
    failover: false,
    state: false,
    save: false,
    broadcast: false,
    left: null,
  },
  conf: null,
  unacknowledged: noEntries(),
  sent: new Float64Array(messageTypes.length),
  received: new Float64Array(messageTypes.length),
  bytesSent: { all: 0, published: 0 },
  bytesReceived: { all: 0, published: 0 },
  loading: false,
  why: { pfail: new Map(), fail: new Map(), claim: new Map(), down: NO_NOTE, relief: NO_NOTE },
  header: null,
});

// ── The node's clock ───────────────────────────────────────────────────────────────────────────────────────────

/** The node's clock at virtual 0. It is not 0, so that 0 can mean never and a pong can be older than the run. Whole seconds. */
export const CLOCK_BASE_MS = 10_000_000;

/** What mstime() shows, from a base of our own. */
export const clock = (now: Instant): number => CLOCK_BASE_MS + toMs(now);

// ── Who am I ───────────────────────────────────────────────────────────────────────────────────────────────────

export const iAmMaster = (cluster: ClusterState): boolean => isMaster(cluster.table, cluster.id);

/** The master I copy, or 0. */
export const myMaster = (cluster: ClusterState): number => masterOf(cluster.table, cluster.id);

/** The node whose slots and config epoch my packets show: my master if I have one, else myself. */
export const myShard = (cluster: ClusterState): number => myMaster(cluster) || cluster.id;

const NONE_OPEN: Pick<NodesConf, 'migrating' | 'importing'> = { migrating: new Map(), importing: new Map() };

/** The slots that this node has open. M8. The marks of a replica only repeat its master's, for the time after a promotion. */
export const openAt = (cluster: ClusterState): typeof NONE_OPEN => (iAmMaster(cluster) ? cluster : NONE_OPEN);

export const hasOpenSlots = (cluster: ClusterState): boolean =>
  cluster.migrating.size + cluster.importing.size > 0 && iAmMaster(cluster);

export const quorum = (cluster: ClusterState): number => Math.floor(cluster.size / 2) + 1;
