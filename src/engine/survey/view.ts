// What an observer can read off a run: what each node believes, the truth about its process, and what the others hold against it.
// Boundary: types only, for the page; no process ever sees these values.
import type { ClientView, ProgramView } from './views/clientView';
import type { WriteLossReason as LossReason } from '../checkers/row';
import type { Readiness, SentinelOutlook } from '../checkers/sentinelOutlook';
import type { Version } from '../versions';
import type { GrowthView } from './views/growthView';
import type { MigrationView, Range, Relations } from './views/relationsView';
import type { LoadView, Strain } from './views/loadView';
import type { MessagesView } from './views/messageView';
import type { Blocker, ExitActivity, PastCondition, ServerCondition } from './views/serviceView';
import type { Countdown, ElectionView } from './views/timerView';

export type { SentinelObstacle, SentinelOutlook, SentinelStep } from '../checkers/sentinelOutlook';
export type { UnsuitableReplicaReason } from '../checkers/sentinelReach';
export type { LedgerRow, RowsWanted } from '../checkers/row';
export type { ClientTotals, WaitTotals } from './views/clientView';
export type * from './views/dataView';
export type * from './views/growthView';
export type * from './views/storageView';
export type * from './views/loadView';
export type * from './views/messageView';
export type * from './views/placementView';
export type * from './views/serviceView';
export type { Countdown, ElectionView, LossReason, MigrationView, Range, Relations };

/** A server or a sentinel; `role` tells which. */
export type NodeView = ServerView | SentinelView;

/** What the others hold against a process. */
export interface Doubts {
  /** Names of running nodes that hold it PFAIL or FAIL in their own table, or of running sentinels that hold it down. */
  readonly suspectedBy: readonly string[];
  /** How many of them count (masters with slots, or sentinels), and how many are needed. */
  readonly suspicions: number;
  readonly needed: number;
  /** The first that applies: failed, suspected, dead, frozen, up. */
  readonly state: 'failed' | 'suspected' | 'dead' | 'frozen' | 'up';
}

interface ProcessView extends Doubts, MessagesView {
  /** Index in the process table. */
  readonly index: number;
  readonly name: string; // n1, s1
  readonly id: string; // 40 hex digits
  readonly address: string; // 127.0.0.1:7000
  readonly process: 'up' | 'frozen' | 'dead';
  readonly version: Version;
  /** z1 …, or null where the world has no zones. */
  readonly zone: string | null;
  /** The machine on which the world's list has it, by name or IP address. Null if no list has it. */
  readonly host: string | null;
  /** A cut separates it from at least one other process. */
  readonly cutOff: boolean;
  readonly relations: Relations;
}

export interface ServerView extends ProcessView {
  /** Its role by its own belief, as last known. */
  readonly role: 'master' | 'replica';
  /** Name of the master it follows by its own belief, or null. */
  readonly master: string | null;
  /** Number of its shard, from 0, which decides its colour. */
  readonly shard: number;
  /** Its row in the shard, from 0, which it keeps while it belongs to it; and the most rows that the shard has had. */
  readonly row?: number;
  readonly rows?: number;
  readonly configEpoch: number;
  readonly currentEpoch: number;
  /** The slots for which running nodes' tables show it with the highest config epoch. Without a cluster, the master has all. */
  readonly slots: readonly Range[];
  /** The slots that it claims itself, if they differ from `slots`, else null. */
  readonly claims: readonly Range[] | null;
  readonly offset: number;
  /** Bytes behind the master that it follows, by their true offsets; null for masters, and unless both run and share a stream. */
  readonly lag: number | null;
  /** W9. Age of the oldest acknowledged write that it lacks, µs; null for masters, dead servers, and during a full copy. */
  readonly behind: number | null;
  /**
   * W9. Why a replica's `lag` and `behind` are no ordinary lag. Either it does not follow a living master
   * that acts for its group: it follows a replaced master, or lacks the last write that its dead master
   * acknowledged, or neither. Or it has taken writes of its own, or lacks those that its master took as a
   * replica.
   */
  readonly unmeasured?: 'followsOld' | 'lacksWrites' | 'ownWrites' | 'unled' | null;
  readonly linkUp: boolean;
  /** A running master that refuses writes because too few replicas keep up (min-replicas-to-write). */
  readonly refusesWrites: boolean;
  /** Whether it is over maxmemory. Unlike `condition`, this also holds for a node without slots. */
  readonly outOfMemory?: boolean;
  /** Its maxmemory-policy, only while it is out of memory. */
  readonly maxmemoryPolicy?: string;
  /**
   * Why it is slow or refuses; null unless its process is up. With `busy`, `busyWith` is the command in
   * capitals, if a client has sent it.
   */
  readonly condition: ServerCondition | null;
  readonly busyWith: string | null;
  /** With `overloaded`, a key that a third of its waiting requests ask for. With `paused`, the reason. */
  readonly hotKey: string | null;
  readonly pausedBy: 'command' | 'failover' | 'shutdown' | 'slotMigration' | null;
  /** Its last work, from its `exited` note until the process is gone. */
  readonly ending?: ExitActivity;
  /** Its latest conditions, the present one included. */
  readonly history?: readonly PastCondition[];
  /** W12. When (µs) it lost the last copy of initial keys, and of how many. */
  readonly keyLosses?: readonly { readonly at: number; readonly keys: number }[];
  /** W18. How many of the writes that it lost are back, for each event. An event is known by the number of losses before it. */
  readonly recoveries?: readonly { readonly lossesBefore: number; readonly writes: number }[];
  /** Its disk syncs nothing. It may go on serving meanwhile. */
  readonly diskStalled: boolean;
  /** Its link has never been up, and nothing is wrong: it shakes hands, or its master has yet to begin the copy. */
  readonly awaitsCopy?: boolean;
  /** Like `awaitsCopy`, for a replica with a history of its own, while it shakes hands. */
  readonly connects?: boolean;
  /** Progress of a full copy, 0…1, or null. */
  readonly copying: number | null;
  /** Its repeated full copies. Set from the second in a row on, also between the attempts. */
  readonly copyLoop: CopyLoop | null;
  readonly clusterState: 'ok' | 'fail';
  /** S7 to S10. Why a running master that claims slots has the state `fail`. M3: a slot that it imports misses a failover. */
  readonly downBecause: 'minority' | 'uncovered' | 'openImport' | 'waiting' | null;
  /** Its cluster-require-full-coverage. */
  readonly needsCoverage?: boolean;
  /** The node to which one of its slots is being moved. */
  readonly movesSlotsTo: string | null;
  /** redis-cli is carrying out that move. Otherwise the slot is only open. Absent without a move. */
  readonly isResharded?: boolean;
  readonly migrations?: readonly MigrationView[];
  /** Its present cluster-node-timeout, µs; 0 without a cluster. */
  readonly nodeTimeout: number;
  /** How many nodes it knows, itself included; 0 without a cluster. */
  readonly knows: number;
  /** Some running node holds it FAIL, or some running sentinel holds it odown. */
  readonly failed: boolean;
  readonly keys: number;
  /** Bytes in use, as INFO estimates them. */
  readonly memory: number;
  /** The limit of its memory, 0 for none; and the time that every command takes there, µs. */
  readonly maxmemory: number;
  readonly commandTime: number;
  readonly load: LoadView;
  /** Whether it has evicted keys in the last two seconds, and is still full. */
  readonly isEvicting: boolean;
  readonly strains?: readonly Strain[];
  readonly election: ElectionView | null;
  readonly countdown?: Countdown;
  /** A sentinel has chosen it as the next master. */
  readonly chosen: boolean;
  /**
   * Whether the sentinels will replace it. Set only on the acting master, and null while they have nothing to
   * do.
   */
  readonly sentinelOutlook: SentinelOutlook | null;
  /** Without a cluster: it was added, and has had nothing to do with the other servers or the clients. */
  readonly spare: boolean;
  readonly scaling?: ScalingProgress | null;
  /** Whether the world can grow. Only one server has it: see growth.ts. */
  readonly growth?: GrowthView;
  /** What a crash or a failover would mean for it. Absent in a cluster. */
  readonly prospects?: Prospects;
  /** C78. Clients are configured with its present address. Absent where a cluster or sentinels tell them the master. */
  readonly isEndpoint?: boolean;
  /** In the lab: the address of its master, if no server is there. */
  readonly awaits?: string;
}

/** What has happened to a server on its way into the deployment, or out of it. */
export interface ScalingProgress {
  readonly isAdded: boolean;
  /** Whether it has migrated slots since the last failover. */
  readonly gaveSlots: boolean;
  /** Whether it was reset, as del-node does it, and has met no node since. */
  readonly hasLeft: boolean;
  readonly isShutDown: boolean;
}

export interface Prospects {
  /** What a crash leaves: nothing, a snapshot, or an append-only file synced each second or at each write. Null if none fits. */
  readonly keeps: 'nothing' | 'rdb' | 'aof' | 'aofAlways' | null;
  /** The state of the path from a replica's master to it. `blocked` also if that master does not run. */
  readonly feed: 'open' | 'slow' | 'blocked' | null;
  /** Whether the sentinels could replace it. Set only for the acting master, if sentinels watch. */
  readonly readiness: Readiness | null;
  /** Whether a sentinel will make this second master a replica. */
  readonly willFollow: boolean;
}

/** A full copy that starts again and again. */
export interface CopyLoop {
  /** How many have begun. */
  readonly attempts: number;
  /** What ended the last that failed: client-output-buffer-limit, a format that the replica cannot read, or a closed link. */
  readonly cause: 'outputLimit' | 'format' | 'linkLost';
}

/** A range of slots on the ring. */
export interface Segment {
  readonly first: number;
  readonly last: number;
  /** The node with the highest claim, or null if no node claims it. */
  readonly owner: string | null;
  readonly shard: number;
  /** V1. Every client would get its write acknowledged, though perhaps by a master that is being replaced. */
  readonly served: boolean;
  /** Why writes fail, and why reads do. Each is absent while they succeed. */
  readonly blocker?: Blocker;
  readonly readBlocker?: Blocker;
}

/** No process in `from` can send to one in `to`. Unless it is one way, `from` is the smaller side. Cuts do not overlap. */
export interface Cut {
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly oneWay: boolean;
}

/**
 * Whether the slots of a master will be taken over if nothing changes, or why not. There is one for each master that does not run,
 * that a majority misses, or that a cut or new addresses keep from a majority. One cut link or a short command makes none.
 */
export interface Outlook {
  readonly master: string;
  readonly state:
    // A replica will ask for votes, or does.
    | 'unnoticed' // no node suspects the master yet
    | 'suspected' // some node holds it PFAIL
    | 'waitingElection' // FAIL; a replica waits for its delay
    | 'waitingVotes'
    | 'retry' // the last election is over; the next one may begin when it is due
    // No replica will take over.
    | 'nobodyLeft' // no node runs
    | 'noQuorum' // too few of the other masters run
    | 'minority' // it runs and reaches too few masters, itself included; but no majority can agree that it has failed
    | 'newAddresses' // nodes have restarted under new addresses and cannot find each other
    | 'noReplica' // no replica of it runs
    | 'replicaCutOff' // enough masters run, but the replica reaches too few of them
    | 'dataTooOld' // its replicas were disconnected for too long; this may end when `due`
    | 'forbidden' // cluster-replica-no-failover keeps its replicas from standing
    // It depends on timing: a slow link, a manual failover, a FAIL that is about to end, tables that differ.
    | 'uncertain';
  /** Why other masters get no answer from it. Null if they do. */
  readonly silence: 'dead' | 'frozen' | 'busy' | 'cut' | 'slowLink' | 'newAddress' | null;
  /** Some node misses it; enough masters miss it, and can tell one node, for a FAIL. Either may have happened already. */
  readonly willSuspect: boolean;
  readonly willFail: boolean;
  /** The failover depends on a node that is busy or slow, so an answer or a vote may come too late. */
  readonly mayStall: boolean;
  /** The election may be lost, and the replica's data will be too old for another. */
  readonly mayRunOut: boolean;
  readonly replica: string | null;
  /** That replica has missed the FAIL message, or gets it late. */
  readonly isUnaware?: true;
  /** The earliest time (µs) of the next step, if the rules fix one. */
  readonly due: number | null;
  /** The numbers of the missing condition: `have` of `need` (reachable masters, votes …). */
  readonly have: number;
  readonly need: number;
}

export type { ClientView, ProgramView };

/** What has become of all writes so far. `lost` and the five places from `everywhere` to `superseded` add up to `acknowledged`. */
export interface LedgerTotals {
  readonly sent: number;
  readonly acknowledged: number;
  /** The writes that were sent and never acknowledged: answered with an error, or given up. */
  readonly failed: number;
  readonly lost: number;
  readonly lostBy: Readonly<Record<LossReason, number>>;
  /**
   * The writes applied by the key's owner and all its running replicas, at least one; by the owner and some
   * other servers; by the owner alone.
   */
  readonly everywhere: number;
  readonly someReplicas: number;
  readonly masterOnly: number;
  /** The writes that are not on a running owner, but on another server, on a disk or in flight. */
  readonly elsewhere: number;
  /** The part of `elsewhere` that another running master has. */
  readonly otherMaster: number;
  /** The writes that are not on a running owner, and were overwritten or deleted since. */
  readonly superseded: number;
  /** The writes that are on some disk, so a power cut everywhere would not lose them. */
  readonly durable: number;
  /** Number of the first remembered row; the last one is `acknowledged`. */
  readonly firstRow: number;
}

export interface Totals {
  readonly requests: number;
  readonly redirects: number;
  readonly errors: number;
  readonly writesAcknowledged: number;
  /** The writes that have ever been lost, and how many of them are back (W18). */
  readonly writesLost: number;
  readonly writesRecovered: number;
  /** W12. Initial keys that were lost before any client wrote them, and are not back. */
  readonly keysLost: number;
  /** The sum of `evicted_keys` in INFO. */
  readonly keysEvicted: number;
  /** V10. The share of the latest reads that have found no key, 0…1. */
  readonly missRatio: number;
  /** W11. Acknowledged writes that will be lost if things go on as they are. */
  readonly writesAtRisk: number;
  /** V4. Virtual time during which some client could not write to some slot, and could not read from one, µs. */
  readonly unserved: number;
  readonly unreadable: number;
  /** The parts of `unserved` and of the writes that are still lost since the last fault, outage or change of master began (`incident.ts`). */
  readonly unservedInIncident: number;
  readonly lostInIncident: number;
  /** How many ended outages `unservedInIncident` adds up. */
  readonly outagesInIncident: number;
  /** The part of `unservedInIncident` that the promotions in it do not explain, µs. */
  readonly unexplained?: number | undefined;
  /** When the first of the outages in `unservedInIncident` began, once it is over, µs. */
  readonly outageFrom?: number | undefined;
  /** When the last outage that is over began, µs. */
  readonly lastOutageFrom?: number | undefined;
}

/** What a sentinel believes, and the truth about its process. */
export interface SentinelView extends ProcessView {
  readonly role: 'sentinel';
  readonly currentEpoch: number;
  /** Config epoch of the newest configuration of the group that it knows. */
  readonly configEpoch: number;
  readonly tilt: boolean;
  /** Name of the process that it considers the master, or null if it watches none. */
  readonly follows: string | null;
  /** Its ping to that process is overdue. */
  readonly isUnanswered?: boolean;
  /** Its verdicts on the servers and sentinels that it holds down. */
  readonly verdicts: readonly SentinelVerdict[];
  readonly quorum: number;
  readonly knownReplicas: number;
  /** How many other sentinels it knows. */
  readonly knownSentinels: number;
  /** Its last vote, with the sentinel's name. */
  readonly vote: { readonly for: string; readonly epoch: number } | null;
  /** The failover that it leads, or stands for. */
  readonly failover: SentinelFailoverView | null;
}

interface SentinelVerdict {
  readonly about: string;
  readonly sdown: boolean;
  readonly odown: boolean;
}

interface SentinelFailoverView {
  /** Redis's name: wait_start, select_slave, send_slaveof_noone, wait_promotion, reconf_slaves, update_config. */
  readonly state: string;
  readonly epoch: number;
  readonly votes: number;
  readonly needed: number;
  /** Name of the replica that will be the master, once it is chosen. */
  readonly promoted: string | null;
}

export interface Survey {
  readonly nodes: readonly ServerView[];
  readonly sentinels: readonly SentinelView[];
  readonly ring: readonly Segment[];
  readonly outlook: readonly Outlook[];
  readonly cuts: readonly Cut[];
  readonly clients: readonly ClientView[];
  readonly totals: Totals;
  /** A person's redis-cli --cluster is at work, as the operator or in a terminal. */
  readonly operating: boolean;
  /** V10. The effect of a change of the workload, or of a remedy, has yet to show. */
  readonly isSettling?: boolean;
}
