// The commands that a kind of process knows: a server has all of Redis, a sentinel has a few. Boundary: shapes only.
import type { ConnectionId, Input, Outbox } from '../../kernel/process';
import type { Receiver } from '../replication/replica';
import type { ServerProcess, ServerState } from '../state';
import type { Command } from './table';

export interface Library {
  /** By lower-case name. Subcommands that are not simulated are listed under their full names (`client|trackinginfo`). */
  readonly commands: ReadonlyMap<string, Command<ServerProcess>>;
  /** Null for a sentinel. */
  readonly later: Later | null;
}

/** What a server does in later turns because of a command: MIGRATE, FAILOVER, SHUTDOWN. */
export interface Later {
  isMigrationSocket(server: ServerState, connection: ConnectionId): boolean;
  onMigrationSocket(process: ServerProcess, input: Input, out: Outbox): void;
  onMigrationTimeout(process: ServerProcess, out: Outbox): void;
  closeIdleSockets(server: ServerState, out: Outbox): void;
  cronForShutdown(server: ServerState, out: Outbox): void;
  closeOverfull(server: ServerState, out: Outbox): void;
  stepFailover(server: ServerState, out: Outbox): void;
  onFailoverAnswer: Receiver['onFailoverAnswer'];
  untilPause: Receiver['untilPause'];
  /** D16. After a data set has been read. */
  reread(server: ServerState): void;
  resumeStream(server: ServerState, out: Outbox, receiver: Receiver): void;
}

export const byName = (
  commands: readonly Command<ServerProcess>[],
): ReadonlyMap<string, Command<ServerProcess>> => new Map(commands.map((command) => [command.name, command]));
