// An atomic slot migration as each of its ends keeps it. Source: SPEC A1 to A12; asmTask, slotMigrationJob. Boundary: types only.
import type { ConnectionId, NoteNumber } from '../../kernel/process';
import type { Instant } from '../../kernel/time';
import type { Entry, Range } from '../../server/keyspace/dataset';
import type { Extent, Mark } from '../../server/persistence/shapes';
import type { MigrationFailure } from '../notes';
import type { SlotSet } from '../slots';

/**
 * The phases of a migration that is not over.
 * new: not begun · connecting, opening: the starter waits for the other end · waiting: for a child · snapshot
 * · stream: only the writes since are left · paused: the source takes no writes · handedOver: the target may
 * take the slots · followed: this is the import of our master · stalled: it has failed, and may be tried
 * again.
 */
type LivePhase =
  | 'new'
  | 'connecting'
  | 'opening'
  | 'waiting'
  | 'snapshot'
  | 'stream'
  | 'paused'
  | 'handedOver'
  | 'followed'
  | 'stalled';
export type Phase = LivePhase | 'completed' | 'failed' | 'cancelled';

/** The keys of the slots when the child began, in the order of their slots. */
export interface Snapshot {
  readonly immutable: true;
  readonly entries: readonly Entry[];
  readonly commands: readonly (readonly string[])[];
  /** For each command: the bytes up to its end. For each entry: the same for its last command. */
  readonly ends: readonly number[];
  readonly entryEnds: readonly number[];
  readonly startedAt: Instant;
  readonly endsAt: Instant;
  readonly aside: Extent;
}

/**
 * The ledger's record that from `at` on the target has what `from` had of these keys, or of all keys in the
 * slots.
 */
export interface Arrival {
  readonly immutable: true;
  readonly from: Extent;
  readonly at: Mark;
  readonly keys: ReadonlySet<string> | null;
}

/** The ledger's record that the target has taken these slots, and of how their keys had come. */
export interface Handover {
  readonly immutable: true;
  readonly slots: SlotSet;
  readonly arrivals: readonly Arrival[];
}

/** A10, A11. The writes since the snapshot began, in bytes. At the target they count what has come. */
export interface Flow {
  offset: number;
  /** What has been sent, and the same up to the last whole command. */
  sent: number;
  whole: number;
  /** What the target has said that it has carried out, and what has left its socket. */
  acknowledged: number;
  read: number;
  /** How much the target keeps during the snapshot. */
  readonly room: number;
  /** When the snapshot began, and when the target first said that it has it. */
  begunAt: Instant;
  caughtUpAt: Instant | null;
  /** Since when more waits than the soft limit allows. */
  fullSince: Instant | null;
}

export interface Task {
  /** 40 hex digits, the same at both ends. */
  readonly id: string;
  /** Counts the tasks of this node. */
  readonly number: number;
  readonly end: 'source' | 'target';
  /** As the reports show them. */
  readonly ranges: readonly Range[];
  readonly slots: SlotSet;
  /** The node at the other end. NOBODY if this node knows the task only as a replica. */
  peer: number;
  phase: Phase;
  connection: ConnectionId | null;
  /** The last error in the server's words, and its kind. */
  error: string;
  failure: MigrationFailure | null;
  retries: number;
  readonly createdAt: Instant;
  startedAt: Instant | null;
  changedAt: Instant;
  /** When something last came from the other end. */
  heardAt: Instant;
  /** At the source: since and until when it takes no writes. */
  pause: { readonly from: Instant; until: Instant } | null;
  snapshot: Snapshot | null;
  /** How many commands of the snapshot have been sent. */
  sent: number;
  flow: Flow;
  /** A12. Its connection has become one of the server's clients. */
  isListed: boolean;
  /** At the source: the writes that wait for the end of the snapshot, or for room in the sockets. */
  held: (readonly string[])[];
  arrivals: Arrival[];
  /** The latest note about it. */
  why: NoteNumber;
}

/** What a node knows of atomic slot migrations. Most nodes never have any. */
export interface Migrations {
  count: number;
  /** Those that are not over. */
  current: Task[];
  /** The newest comes first. */
  past: Task[];
  /** The latest import that was completed. */
  handover: Handover | null;
}
