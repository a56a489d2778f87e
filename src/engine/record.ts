// The types that code outside the engine shares with it: actions go in, notes and flights come out. Every union here is closed.
// Boundary: types only.
import type { ActionOf, PlainNote, chaosActions } from './actions/fields';
import type { CheckerNote } from './checkers/notes';
import type { ClientNote } from './client/notes';
import type { ClusterNote } from './cluster/notes';
import type { Done, KernelNote } from './kernel/notes';
import type { Input, Message, NoteNumber, ProcessIndex } from './kernel/process';
import type { Duration, Instant } from './kernel/time';
import type { OperatorNote } from './operator/notes';
import type { SentinelNote } from './sentinel/notes';
import type { ServerNote } from './server/notes';
import type { TerminalNote } from './terminal/notes';

/** What a person can do: see actions/fields.ts. Names are those of a transcript's JSON. */
export type Action = ActionOf<Duration>;
export type ProcessVerb = 'kill' | 'unplug' | 'restart' | 'freeze' | 'thaw';
export type ChaosAction = (typeof chaosActions)[number];

export interface TimedAction {
  readonly at: Instant;
  readonly action: Action;
}

type DeclaredNote =
  | KernelNote
  | ServerNote
  | ClusterNote
  | SentinelNote
  | ClientNote
  | OperatorNote
  | TerminalNote
  | CheckerNote;
/** The note of an action that has the action's values and nothing else. */
export type ActionNote = Done & PlainNote<DeclaredNote['type'], Duration>;
export type NoteContent = DeclaredNote | ActionNote;
export type NoteType = NoteContent['type'];

/** A recorded note: its number (from 1), its time, and the numbers of the earlier notes that caused it. */
export type Note = NoteContent & {
  readonly n: NoteNumber;
  readonly at: Instant;
  /** The process in which it happened, or '-' for the network and the run itself. */
  readonly process: string;
  readonly causes: readonly NoteNumber[];
  readonly context?: NoteContext;
};

export interface SlotShare {
  readonly node: string;
  readonly slots: number;
}

export interface Inheritance {
  /** The open slots of a replica that is promoted: how many, and the first with the other end of its move. */
  readonly inherited?: {
    readonly count: number;
    readonly slot: number;
    readonly how: 'migrating' | 'importing';
    readonly other: string;
  };
  /** It has no open slot, but another node is moving one to or from its old master. */
  readonly missesOpenSlot?: true;
}

/** What was true when a note was made, beyond its own values. Each type of note has only the fields that its chapter needs. */
export interface NoteContext extends Inheritance {
  /** The numbers of processes in the world. `nodes` counts servers and sentinels. */
  readonly nodes?: number;
  readonly sentinels?: number;
  readonly clients?: number;
  readonly shortage?: Shortage;
  /** Keys have been evicted, so a missing value need not be a sign of lag. */
  readonly hasEvicted?: true;
  /** Real programs have connected. */
  readonly hasPrograms?: true;
  /** The node deletes the keys at its start, right after it has loaded this many. */
  readonly keysLoaded?: number;
  /** No cut is left. */
  readonly isWhole?: boolean;
  /** Of the note's process. */
  readonly isMaster?: boolean;
  readonly master?: string;
  readonly allowsReads?: boolean;
  /** G2. How long it waits between attempts to connect to the peer that it suspects, µs. */
  readonly retryPause?: number;
  /** Why it holds another process down. */
  readonly symptom?: 'silence' | 'oldAddress' | 'error' | 'isReplica' | 'pausedAll' | 'pausedWrites';
  /** A cut is between a sentinel and the process that it holds down, or between a client and the node that is given a command. */
  readonly isCutOff?: boolean;
  /** A sentinel has the server that it holds down among its replicas. */
  readonly isListedAsReplica?: boolean;
  /** A command names no key. */
  readonly isKeyless?: boolean;
  /** The server that has answered a terminal's command on a key. */
  readonly answeredBy?: string;
  /** The server that has answered a terminal although it is cut off. */
  readonly cutOffServer?: string;
  /** A terminal got CLUSTERDOWN from a node that only waits before it serves. */
  readonly isTooEarly?: boolean;
  /** The slots that a failover leaves with the failed `master`, and whether they keep the note's process down. */
  readonly stranded?: number;
  readonly staysDown?: boolean;
  /** Until then the note's process keeps this FAIL on a master with slots, even if that answers. µs. */
  readonly keptUntil?: number;
  /** The node that is no longer FAIL is a master with slots, in the table of the note's process. */
  readonly hasSlots?: boolean;
  /** The masters that it counts, and how many of them report a failure. */
  readonly masters?: number;
  readonly reports?: number;
  /** The quorum of a sentinel, if the note is about its master. */
  readonly quorum?: number;
  /** Another sentinel has another quorum. */
  readonly quorumsDiffer?: boolean;
  /** Another running sentinel already counts this master as down. */
  readonly othersAgree?: boolean;
  /** Of the running masters that a candidate asks, those that do not have it in their tables. */
  readonly strangers?: readonly string[];
  /** The masters with slots in the table of a candidate or a client. */
  readonly owners?: readonly string[];
  /** The failover was asked for by a command. */
  readonly isManual?: boolean;
  /** The replica holds its master FAIL, so it needs no order to stand for election. */
  readonly isMasterFailed?: boolean;
  /** A node without slots has met its first peer. */
  readonly isNewcomer?: boolean;
  /** A master has given its last slot away. */
  readonly isDrained?: boolean;
  /** redis-cli has ended because a replica refused SETSLOT, and no slot is left open. */
  readonly isRefusedByReplica?: boolean;
  /** The masters with the most and the fewest slots then, if a rebalance would move some. */
  readonly uneven?: readonly [most: SlotShare, fewest: SlotShare];
  /** A key that the old master has deleted with a long command, and that the new one still has. */
  readonly undeleted?: string;
  /** The number of a full copy among those that have begun in a row. */
  readonly attempt?: number;
  /** A full copy is needed because what the replica lacks has left the master's backlog. */
  readonly isPastBacklog?: true;
  /** A partial resync goes on under another replication id, as after a failover. */
  readonly isRenamed?: true;
  /** The number of acknowledged writes that were lost before this one. */
  readonly lostBefore?: number;
  /** The owner of a slot until now. Empty if only an outdated table names one. */
  readonly previousOwner?: string;
  /** Another master that still has the slot in its own table. */
  readonly rival?: string;
  /** The node loses slots of its own to a higher config epoch. */
  readonly isOutranked?: boolean;
  /** The totals of the run at a step of `make-cluster`: µs without service, and lost writes and initial keys. */
  readonly cost?: { readonly unserved: number; readonly lost: number };
  /** redis-cli --cluster is at work. */
  readonly isOperating?: boolean;
  /** The slot of a command's first key. */
  readonly slot?: number;
  /** Its distinct keys, in a cluster. Of an ASK: the key that a person reads, if the target has it. */
  readonly keys?: readonly string[];
  /** The target of a redirect has the highest claim to the slot, is not handing it over, and is at that address. */
  readonly isOwner?: boolean;
  /** A workload knew the target of a MOVED, and tried another node only because a request had failed. */
  readonly isRetry?: boolean;
  /** Real programs are connected, and a note has caused the request: unless a person did, one of them sent it. */
  readonly isProgram?: boolean;
  /** The redirect goes to a redis-cli that was started with -c. */
  readonly isFollowed?: boolean;
  /** redis-cli --cluster create is at work. */
  readonly isCreating?: boolean;
  /** A workload still waits for a silent server, or has one in its slot table. */
  readonly isWaiting?: boolean;
  /** A person's client has found the master with nothing to send, while a workload runs. */
  readonly isIdle?: boolean;
  /** A person's client has made the note while real programs are connected. */
  readonly isOnlooker?: boolean;
  /** Of the nodes that a client is sent to, those whose cluster state is `fail`. */
  readonly refusing?: readonly string[];
  /** What became of the connection at the only try of a command. */
  readonly connection?: 'closed' | 'refused';
  /** A replica has taken over from the node that is suspected or declared failed. */
  readonly isReplaced?: boolean;
  /** Of the masters that the note names to a workload, those from which a workload is cut off. */
  readonly barred?: readonly string[];
  /** The replicas that a sentinel knows, and why it may not promote them. */
  readonly unfit?: readonly UnfitReplica[];
}

export interface UnfitReplica {
  readonly node: string;
  readonly why: 'silent' | 'priority' | 'linkDown';
}

/** One message on the wire. `arrivesAt` is null while a cut or a dead receiver keeps it from arriving. */
export interface Flight {
  readonly from: ProcessIndex;
  readonly to: ProcessIndex;
  readonly message: Message;
  readonly sentAt: Instant;
  readonly arrivesAt: Instant | null;
}

/** Receives notes and flights. They are built only if there is a callback for them. */
export interface Listener {
  note?(note: Note): void;
  flight?(flight: Flight): void;
  /** A message has reached its process. A frozen or busy one reads it later. */
  readonly delivered?: (to: ProcessIndex, message: Message) => void;
  /** Called before a process handles an input, and with null afterwards. Notes and flights in between come of that input. */
  readonly handling?: (process: ProcessIndex, input: Input | null) => void;
  /** Notes come with their `context`. This changes nothing in the run. */
  readonly withContext?: boolean;
}

export type ProcessStatus = 'up' | 'frozen' | 'dead';
export type { Duration, Instant, Message, NoteNumber, ProcessIndex };
export type { MigrationFailure } from './cluster/notes';

/** What the servers lacked when a person acted. */
export interface Shortage {
  readonly isOverloaded: boolean;
  /** A master evicts keys or refuses writes. */
  readonly isFull: boolean;
  readonly hotKey: string | null;
  /** The workload's writes alone are more than all masters together can answer. */
  readonly isWriteBound: boolean;
  /** Of the server that the action is about, before it. */
  readonly maxmemory: number;
}
