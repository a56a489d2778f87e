// What a server keeps for MIGRATE: connections to targets, and the transfer that is under way, if any. Plain data.
// Source: migrateCachedSocket, the locals of migrateCommand.
import type { Address, ConnectionId, NoteNumber } from '../../kernel/process';
import type { Instant } from '../../kernel/time';

export interface Migrations {
  /** Kept for the next MIGRATE to the same `host:port`. */
  readonly sockets: Map<string, Socket>;
  /** While there is a transfer, all other input waits. */
  transfer: Transfer | null;
}

export interface Socket {
  readonly connection: ConnectionId;
  usedAt: Instant;
  /** The database that the target has selected on this connection. Null means that SELECT must be sent. */
  db: string | null;
  /** The target has closed the connection. The server finds out when it uses it again. */
  dead: boolean;
}

/** The options of a MIGRATE. */
export interface Order {
  readonly host: string;
  readonly port: string;
  readonly db: string;
  readonly timeoutMs: number;
  readonly copy: boolean;
  readonly replace: boolean;
  /** The arguments of AUTH. Empty: AUTH is not sent. */
  readonly auth: readonly string[];
}

export interface Transfer {
  readonly order: Order;
  readonly target: Address;
  /** The client: its connection, the exchange, the note that led to the request, and its database. */
  readonly client: ConnectionId;
  readonly exchange: number;
  readonly cause: NoteNumber;
  readonly clientDb: number;
  /** The command, and when it began: for the slow log. */
  readonly argv: readonly string[];
  readonly startedAt: Instant;
  /** C60. The work of serializing the keys, and of freeing those that have moved. */
  copied: number;
  freed: number;
  /** In the order of sending. */
  readonly keys: readonly string[];
  connection: ConnectionId;
  /** The connection is open, and all commands have been sent. */
  asked: boolean;
  /** Answers that come before those about the keys. */
  preface: ('auth' | 'select')[];
  /** The error that answered AUTH or SELECT. */
  refused: string | null;
  /** How many keys have been answered, and which of them have moved. */
  answered: number;
  readonly moved: string[];
  /** The first error of the target. */
  objection: string | null;
  /** A kept connection may have been closed long ago, so one more attempt is allowed. */
  mayRetry: boolean;
}

export const createMigrations = (): Migrations => ({ sockets: new Map(), transfer: null });
