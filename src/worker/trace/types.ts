// What the page asks of the tracer and what it gets, as plain data; and a recorded message. Boundary: types only.
import type { BusMessage, Note, ProcessState, ServerMessage } from '../../engine';
import type { Triple } from '../../runs/transcript';

/** Sends, arrivals and notes are numbered in one series, since many share an instant. */
export interface Stamp {
  readonly at: number;
  readonly order: number;
}

export interface Arrival extends Stamp {
  /** So many messages arrived before it on the same way, in the same instant. */
  readonly rank: number;
}

export interface Sent extends Stamp {
  readonly from: number;
  readonly to: number;
  readonly message: BusMessage | ServerMessage;
  /** When it should arrive. Null while a cut holds it back. */
  dueAt: number | null;
  arrived: Arrival | null;
  /** What the receiver sent back, and noted, when it read this one. */
  answer?: Sent;
  notes?: Note[];
  /** The messages that the sender made in the same turn, this one among them. */
  readonly batch: readonly Sent[];
  /** Of a published message: where the receiver has passed it on. */
  relayed?: Sent[];
  /** Of a command: the question by which its client has found the master. */
  lookup?: Sent | undefined;
  /** Of a reply: what it answers. */
  request?: Sent;
  /** Each time that this very message was sent: a broadcast, or the tries of one request. */
  readonly sendings: readonly Sent[];
  /** Of a write's request: the parts of the replication stream that carry it. */
  copies?: Sent[];
}

export interface Change extends Stamp {
  readonly state: ProcessState;
}

type Plain =
  | 'copy'
  | 'snapshot'
  | 'slotRequest'
  | 'slotSnapshot'
  | 'slotWrites'
  | 'slotCaughtUp'
  | 'slotPause'
  | 'slotHandover'
  | 'voteRequest'
  | 'vote'
  | 'isDownYes'
  | 'whereIsMaster'
  | 'isMaster'
  | 'ownSlots'
  | 'mfstart'
  | 'paused';
type AboutNode = 'suspects' | 'failed' | 'isDown' | 'votesFor' | 'newMaster' | 'update' | 'gossip';

export type Says =
  | { readonly type: Plain }
  | { readonly type: AboutNode; readonly node: string }
  | { readonly type: 'command' | 'reply' | 'error' | 'packet'; readonly text: string }
  | { readonly type: 'redirect'; readonly how: 'MOVED' | 'ASK'; readonly node: string };

export interface TraceWanted {
  /** Its end is the instant that is asked about. */
  readonly triple: Triple;
  /** The triple has only the actions that follow those of the question before. A served run has too many to send each time. */
  readonly goesOn?: true;
  /** The followed key, as bytes. */
  readonly key: string | null;
  /** Numbers of notes that the page shows. */
  readonly notes: readonly number[];
  /** Commands that were typed in a terminal before this instant are left out, µs. */
  readonly since: number;
}

export interface TracedMessage extends Stamp {
  readonly from: string;
  readonly to: string;
  readonly says: Says;
  /** Null unless it has arrived. */
  readonly arrived: Arrival | null;
  /** When it should arrive, or should have. Null if a cut held it back. */
  readonly dueAt: number | null;
}

export interface TracedNote extends Stamp {
  readonly note: Note;
  /** Differs from the note's process for the client that speaks to one server. */
  readonly process: string;
}

export interface TracedProcess {
  readonly name: string;
  readonly kind: string;
  /** From CLIENT SETNAME. */
  readonly label?: string | undefined;
  readonly changes: readonly Change[];
}

export interface Trace {
  readonly until: number;
  readonly notes: readonly TracedNote[];
  readonly messages: readonly TracedMessage[];
  readonly processes: readonly TracedProcess[];
}
