// The ports of a bridge and the connections of real clients, as data. Boundary: ports.ts reads from them, and output.ts writes.
import type { Server, Socket } from 'node:net';
import { isSlipping } from './clock';
import type { WallClock } from './clock';
import type { DecodedCommand, Decoder } from './decode';
import type { Reply } from './encode';
import type { Restore } from './migrate';
import type { Intake } from './unread';

/** The connection of a real client. */
export interface Line {
  readonly number: number;
  /** The server that it is connected to. */
  readonly to: string;
  readonly socket: Socket;
  readonly decoder: Decoder;
  readonly intake: Intake;
  /** Whether so many bytes arrived at once that more are likely to follow. */
  isInBurst: boolean;
  /** The replies that go out after this turn, or when the socket has room, as byte strings, and their length. */
  out: string[];
  length: number;
  /** When the latest reply came, in µs of the run. */
  repliedAt: number;
  /** A long reply that goes out in many turns, and what has to wait behind it. */
  readonly later: (Reply | string)[];
  /** How much of that reply has gone out. It counts for the server's limit until all of it has. */
  said: number;
  /** Ends the connection once everything has gone out. Null while the server keeps it open. */
  end: (() => void) | null;
  /** How many bytes may wait for the client to read them. */
  limit: number;
  /** Whether more than `limit` waited when the latest reply came, and that reply was not the only one. */
  isCrowded: boolean;
  /** When its socket last became full, in ms of the steady clock. */
  blockedAt: number;
  /** C88. Since when more waits than the soft limit allows, in ms of the wall clock. */
  fullSince: number | null;
  /** The commands that arrive while the bridge carries out a MIGRATE for it; null otherwise. */
  kept: DecodedCommand[] | null;
  /** Whether the client has hung up during that MIGRATE. */
  hungUp: boolean;
  /** How many commands have no reply yet. */
  owed: number;
  /** The bridge's own wait for a reply, which comes after `left` - 1 others. */
  asker: { left: number; readonly done: (reply: Reply | null) => void } | null;
}

export interface Ports {
  readonly host: string;
  /** Whether an address belongs to the run: MIGRATE may name one of its servers. */
  isInside: (host: string, port: number) => boolean;
  /** The command that gives keys to a server outside. */
  readonly restore: Restore;
  /** Set before the first connection is accepted. */
  clock: WallClock | null;
  readonly servers: Map<string, Server>;
  readonly lines: Map<number, Line>;
  /** Connections with replies to send after this turn, and those that are not read at present. */
  readonly written: Set<Line>;
  readonly paused: Set<Line>;
  /** Connections with commands that have no reply yet. */
  readonly asking: Set<Line>;
  /** Connections over their soft limit. */
  readonly full: Set<Line>;
  /** How many connections have been accepted. */
  admitted: number;
  /** Grows with every connection, every arrival of bytes and every reply. */
  traffic: number;
  /** Grows with every arrival that is a burst. */
  bursts: number;
}

export const createPorts = (host: string, restore: Restore): Ports => ({
  host,
  restore,
  isInside: () => true,
  clock: null,
  servers: new Map(),
  lines: new Map(),
  written: new Set(),
  paused: new Set(),
  asking: new Set(),
  full: new Set(),
  admitted: 0,
  traffic: 0,
  bursts: 0,
});

export const clockOf = ({ clock }: Ports): WallClock => {
  if (clock === null) throw new Error('the clock runs before anybody is let in');
  return clock;
};

/**
 * Whether a connection must not be read until its replies have come. A slipping clock is never far behind, so
 * a long pipeline would otherwise pile up commands.
 */
export const isAhead = ({ isInBurst, owed }: Line, clock: WallClock): boolean =>
  isInBurst && owed > 0 && isSlipping(clock);

export function drop(line: Line): void {
  line.out = [];
  line.socket.destroy();
}
