// What an observer can read off a run: what each node believes, the truth about its process, and what the others hold against it.
// Boundary: types only, for the page; no process ever sees these values.
import type { AppTotals } from './views/applicationView.ts';
import type { ClientView, ProgramView } from './views/clientView.ts';
import type { WriteLossReason as LossReason } from '../checkers/row.ts';
import type { Readiness, SentinelOutlook } from '../forecast/sentinelOutlook.ts';
import type { Forecast } from '../forecast/types.ts';
import type { Version } from '../versions/index.ts';
import type { GrowthView } from './views/growthView.ts';
import type { MigrationView, Range, Relations } from './views/relationsView.ts';
import type { LoadView, Strain } from './views/loadView.ts';
import type { MessagesView } from './views/messageView.ts';
import type { Blocker, ExitActivity, PastCondition, ServerCondition } from './views/serviceView.ts';
import type { Countdown, ElectionView, VoteShortage } from './views/timerView.ts';

export type { SentinelObstacle, SentinelOutlook } from '../forecast/sentinelOutlook.ts';
export type { UnsuitableReplicaReason } from '../checkers/sentinelReach.ts';
export type { LedgerRow, RowsWanted } from '../checkers/row.ts';
export type { ClientTotals, WaitTotals } from './views/clientView.ts';
import type { Cut } from './views/dataView.ts';

export type * from './views/applicationView.ts';
export type * from './views/dataView.ts';
export type * from './views/growthView.ts';
export type * from './views/storageView.ts';
export type * from './views/loadView.ts';
export type * from './views/messageView.ts';
export type * from './views/placementView.ts';
export type * from './views/serviceView.ts';
export type { Countdown, Forecast, ElectionView, LossReason, MigrationView, Range, Relations, VoteShortage };

/** A server or a sentinel; `role` tells which. */
export type NodeView = ServerView | SentinelView;

/** Which other processes suspect a process of being down, and the resulting state. */
export interface Doubts {
  /** Names of running nodes that hold it PFAIL or FAIL in their own table, or of running sentinels that hold it down. */
  readonly suspectedBy: readonly string[];
  /** How many of `suspectedBy` count towards a failure: masters with slots, or sentinels. */
  readonly suspicions: number;
  /** How many suspicions make a failure: a majority of the masters with slots, or the quorum. */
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
  /** The name of its zone, such as z1, or null if the world has no zones. */
  readonly zone: string | null;
  /** The machine on which the world's list has it, by name or IP address. Null if no list has it. */
  readonly host: string | null;
  /** Whether a cut separates it from at least one other process. */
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
  /** Its row within its shard in the picture, from 0. It keeps the row while it belongs to the shard. */
  readonly row?: number;
  /** The most rows that its shard has had. */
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
  /** W9. Age of the oldest acknowledged write that it lacks, µs; null if `behindOf` cannot measure it. */
  readonly behind: number | null;
  /**
   * W9. Why a replica's `lag` and `behind` are no ordinary lag, or null. `followsOld`: its master was
   * replaced. `lacksWrites`: it lacks its dead master's last write, or writes that its master took as a
   * replica. `ownWrites`: it has taken writes itself. `unled`: it follows no living, acting master.
   */
  readonly unmeasured?: 'followsOld' | 'lacksWrites' | 'ownWrites' | 'unled' | null;
  readonly linkUp: boolean;
  /** Whether it is a running master that refuses writes because of min-replicas-to-write. */
  readonly refusesWrites: boolean;
  /** Its min-replicas-to-write. Absent if that is off. */
  readonly minReplicas?: number;
  /** Set if it has a maxmemory, and a policy that may find no key to evict. */
  readonly refusesWhenFull?: true;
  /** Its repl-backlog-size in bytes, only with `refusesWhenFull`. */
  readonly backlogSize?: number;
  /** Whether it is over maxmemory. Unlike `condition`, this also holds for a node without slots. */
  readonly outOfMemory?: boolean;
  /** Its maxmemory-policy, only while it is out of memory. */
  readonly maxmemoryPolicy?: string;
  /** Whether it would be over maxmemory even without keys. Set only while it is out of memory. */
  readonly isFullWhenEmpty?: boolean;
  /** Why it is slow or refuses requests. Null if it is well, or its process is not up. */
  readonly condition: ServerCondition | null;
  /** With the condition `busy`: the command in capitals, if a client has sent it. */
  readonly busyWith: string | null;
  /** With the condition `overloaded`: a key that a third of its waiting requests ask for, or null. */
  readonly hotKey: string | null;
  /** With the condition `paused`: what has paused it. */
  readonly pausedBy: 'command' | 'failover' | 'shutdown' | 'slotMigration' | null;
  /** What the process does between its `exited` note and its end. Absent at other times. */
  readonly ending?: ExitActivity;
  /** The latest periods in which it was slow or refused requests, the present one included. */
  readonly history?: readonly PastCondition[];
  /** W12. When (µs) it lost the last copy of initial keys, and of how many. */
  readonly keyLosses?: readonly { readonly at: number; readonly keys: number }[];
  /** W18. How many of the writes that it lost are back, for each event. An event is known by the number of losses before it. */
  readonly recoveries?: readonly { readonly lossesBefore: number; readonly writes: number }[];
  /** Whether its disk syncs nothing at present. It may go on serving meanwhile. */
  readonly diskStalled: boolean;
  /** Whether this replica's link is new and healthy, and its first full copy has yet to begin. */
  readonly awaitsCopy?: boolean;
  /** Whether this replica is in the handshake of a new, healthy link, and may not need a full copy. */
  readonly connects?: boolean;
  /** Progress of a full copy, 0…1, or null. */
  readonly copying: number | null;
  /** This replica's loop of failing full copies, or null. It stays set between the attempts. */
  readonly copyLoop: CopyLoop | null;
  readonly clusterState: 'ok' | 'fail';
  /** S7 to S10. Why a running master that claims slots has the state `fail`. M3: a slot that it imports misses a failover. */
  readonly downBecause: 'minority' | 'uncovered' | 'openImport' | 'waiting' | null;
  /** Its cluster-require-full-coverage. */
  readonly needsCoverage?: boolean;
  /** The name of the node to which one of its slots is being moved, or null. */
  readonly movesSlotsTo: string | null;
  /** Whether redis-cli is moving a slot to `movesSlotsTo`. False if it is only open; absent without one. */
  readonly isResharded?: boolean;
  readonly migrations?: readonly MigrationView[];
  /** Its present cluster-node-timeout, µs; 0 without a cluster. */
  readonly nodeTimeout: number;
  /** How many nodes it knows, itself included; 0 without a cluster. */
  readonly knows: number;
  /** Whether some running node has flagged it FAIL, or some running sentinel ODOWN. */
  readonly failed: boolean;
  readonly keys: number;
  /** Bytes in use, as INFO estimates them. */
  readonly memory: number;
  /** Its maxmemory in bytes, or 0 for no limit. */
  readonly maxmemory: number;
  /** The time that every command takes on this server, µs. */
  readonly commandTime: number;
  readonly load: LoadView;
  /** Whether it has evicted keys in the last two seconds, and is still full. */
  readonly isEvicting: boolean;
  readonly strains?: readonly Strain[];
  readonly election: ElectionView | null;
  readonly countdown?: Countdown;
  /** Set on a master that has an `Outlook` or a `sentinelOutlook`. */
  readonly forecast?: Forecast;
  /** Set if this replica cannot take over, or this master refuses requests, for lack of a majority. */
  readonly voteShortage?: VoteShortage;
  /** Whether a sentinel has chosen it as the next master. */
  readonly chosen: boolean;
  /**
   * Whether the sentinels will replace it. Set only on the acting master, and null while they have nothing to
   * do.
   */
  readonly sentinelOutlook: SentinelOutlook | null;
  /** Whether it was added to a world without a cluster, and no server or client has used it yet. */
  readonly spare: boolean;
  readonly scaling?: ScalingProgress | null;
  /** Whether the world can get sentinels or become a cluster. Set on one server: see survey/growth.ts. */
  readonly growth?: GrowthView;
  /** What a crash or a failover would mean for it. Absent in a cluster. */
  readonly prospects?: Prospects;
  /** C78. Whether clients are configured with its present address. Absent with a cluster or sentinels. */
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
  /** How many full copies have begun in a row. */
  readonly attempts: number;
  /** What ended the last that failed: client-output-buffer-limit, a format that the replica cannot read, or a closed link. */
  readonly cause: 'outputLimit' | 'format' | 'linkLost';
}

/** A range of slots on the ring. */
export interface Segment {
  readonly first: number;
  readonly last: number;
  /** The name of the node whose claim has the highest config epoch, or null if none claims the range. */
  readonly owner: string | null;
  readonly shard: number;
  /** V1. Whether every client's write would be acknowledged, if only by a master that is being replaced. */
  readonly served: boolean;
  /** Why writes to these slots fail. Absent while they succeed. */
  readonly blocker?: Blocker;
  /** Why reads of these slots fail. Absent while they succeed. */
  readonly readBlocker?: Blocker;
}

/**
 * A forecast of whether a master's slots will be taken over if nothing changes, or why not. There is one for
 * each master that does not run, that a majority cannot reach, or that a cut or new addresses keep from a
 * majority. One cut link or a short command makes none.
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
  /** Whether some node will suspect the master, or already does. */
  readonly willSuspect: boolean;
  /** Whether enough masters will suspect it, and can tell one node, for a FAIL. That may have happened. */
  readonly willFail: boolean;
  /** Whether the failover depends on a busy or slow node, so an answer or a vote may come too late. */
  readonly mayStall: boolean;
  /** Whether the replica may lose the election, and then have data too old for another. */
  readonly mayRunOut: boolean;
  readonly replica: string | null;
  /** Set if `replica` has missed the FAIL message, or gets it late. */
  readonly isUnaware?: true;
  /** The earliest time (µs) of the next step, if the rules fix one. */
  readonly due: number | null;
  /** The present value of what `state` depends on, such as reachable masters, votes or the data's age. */
  readonly have: number;
  /** The threshold that `have` is compared with. */
  readonly need: number;
}

export type { ClientView, ProgramView };

/** What has become of all writes so far. `lost` and the five places from `everywhere` to `superseded` add up to `acknowledged`. */
export interface LedgerTotals {
  readonly sent: number;
  readonly acknowledged: number;
  /** The number of writes that were sent and never acknowledged: answered with an error, or given up. */
  readonly failed: number;
  readonly lost: number;
  readonly lostBy: Readonly<Record<LossReason, number>>;
  /** How many writes are on the key's owner and on all its running replicas, at least one. */
  readonly everywhere: number;
  /** How many writes are on the key's owner and on some other servers, but not `everywhere`. */
  readonly someReplicas: number;
  /** How many writes are on the key's owner alone. */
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
  /** The number of writes that have ever been lost, including those that are back. */
  readonly writesLost: number;
  /** W18. How many of the lost writes are back. */
  readonly writesRecovered: number;
  /** W12. Initial keys that were lost before any client wrote them, and are not back. */
  readonly keysLost: number;
  /** The sum of `evicted_keys` in INFO. */
  readonly keysEvicted: number;
  /** V10. The share of the latest reads that have found no key, 0…1. */
  readonly missRatio: number;
  /** W11. Acknowledged writes that will be lost if things go on as they are. */
  readonly writesAtRisk: number;
  /** V4. The total virtual time during which some client could not write to some slot, µs. */
  readonly unserved: number;
  /** V4. The total virtual time during which some client could not read from some slot, µs. */
  readonly unreadable: number;
  /** The part of `unserved` in the last incident: since the last fault, outage or change of master began. */
  readonly unservedInIncident: number;
  /** How many of the writes that were lost in the last incident (survey/incident.ts) are still lost. */
  readonly lostInIncident: number;
  /** How many ended outages `unservedInIncident` adds up. */
  readonly outagesInIncident: number;
  /** The part of `unservedInIncident` that the promotions in it do not explain, µs. */
  readonly unexplained?: number | undefined;
  /** When the first of the outages in `unservedInIncident` began, once it is over, µs. */
  readonly outageFrom?: number | undefined;
  /** When the last outage that is over began, µs. */
  readonly lastOutageFrom?: number | undefined;
  /** Y7. Absent until the workload has had a job. */
  readonly app?: AppTotals;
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
  /** Whether its ping to the master in `follows` is overdue. */
  readonly isUnanswered?: boolean;
  /** Its verdicts on the servers and sentinels that it holds down. */
  readonly verdicts: readonly SentinelVerdict[];
  readonly quorum: number;
  readonly knownReplicas: number;
  /** How many other sentinels it knows. */
  readonly knownSentinels: number;
  /** Its last vote for a failover leader: that sentinel's name, and the epoch. Null if it has none. */
  readonly vote: { readonly for: string; readonly epoch: number } | null;
  /** The failover that this sentinel leads, or seeks votes to lead. Null without one. */
  readonly failover: SentinelFailoverView | null;
}

interface SentinelVerdict {
  readonly about: string;
  readonly sdown: boolean;
  readonly odown: boolean;
}

interface SentinelFailoverView {
  /**
   * The step, by Redis's name: wait_start, select_slave, send_slaveof_noone, wait_promotion, reconf_slaves or
   * update_config.
   */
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
  /** Whether a person's `redis-cli --cluster` is running, as the operator or in a terminal. */
  readonly operating: boolean;
  /** V10. Whether a change of the workload, or a remedy for overload, has yet to show its effect. */
  readonly isSettling?: boolean;
}
