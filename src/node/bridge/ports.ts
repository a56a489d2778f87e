// Real TCP ports for simulated servers; a dead server does not listen. A client's command becomes a `socket` action, so a
// session is a timeline like any other. Within the run, all real clients are one process, `clients`, which only passes commands
// and replies on.
// Source: networking.c for what ends a connection. Boundary: bytes here, commands there; clock.ts keeps time.
import type { Buffer } from 'node:buffer';
import { createServer } from 'node:net';
import type { Server, Socket } from 'node:net';
import { isStranger, limitsAt } from '../../engine';
import type { Note } from '../../engine/record';
import { actNow, behind, catchUp, follow, rest } from './clock';
import type { WallClock } from './clock';
import { createDecoder, decode } from './decode';
import type { Decoded, Decoder } from './decode';
import { encode } from './encode';
import type { Reply } from './encode';
import { encodeInTurns, isLong } from './encodeLong';
import { carry, isNobodyThere, readOrder } from './migrate';
import type { Order, Restore } from './migrate';
import { clearTimeout, nextTurn, setImmediate, setTimeout, unixMs } from './realTime';
import { createIntake, endSocket, isReset, onArrived } from './unread';
import type { Intake } from './unread';

/**
 * A client that does not read is disconnected when more bytes than this wait for it, whatever client-output-buffer-limit says,
 * since one process serves all. A single reply may be larger, as long as the client has read those before it.
 */
export const OUTPUT_LIMIT = 32 * 1024 * 1024;
/** The server's limit for a program that copies it. */
const COPY_LIMIT = 256 * 1024 * 1024;
const BUFFER = 16 * 1024; // replies up to here are not counted for client-output-buffer-limit: PROTO_REPLY_CHUNK_BYTES
/** When the run is more than so many milliseconds behind real time, clients are not read until it has caught up. */
const TOO_FAR_BEHIND = 50;

/** The connection of a real client. */
interface Line {
  readonly number: number;
  /** The server that it is connected to. */
  readonly to: string;
  readonly socket: Socket;
  readonly decoder: Decoder;
  readonly intake: Intake;
  /** The replies that go out after this turn, as byte strings, and their length. */
  out: string[];
  length: number;
  /** A long reply that goes out in many turns, and what has to wait behind it. */
  readonly later: (Reply | string)[];
  /** How much of that reply has gone out. It counts for the server's limit until all of it has. */
  said: number;
  /** Ends the connection once everything has gone out. Null while the server keeps it open. */
  end: (() => void) | null;
  /** Bytes that may wait for it. */
  limit: number;
  /** C88. Since when more waits than the soft limit allows, in ms of the wall clock. */
  fullSince: number | null;
  /** The commands that arrive while the bridge carries out a MIGRATE for it; null otherwise. */
  kept: Decoded[] | null;
  /** It has hung up during that MIGRATE. */
  hungUp: boolean;
  /** How many commands have no reply yet. */
  owed: number;
  /** The bridge itself waits for a reply, which comes after `left` - 1 others. */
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
});

/** Listens for a process; resolves once it does, rejects when the port is taken. */
export function openPort(ports: Ports, name: string, port: number): Promise<void> {
  return new Promise((done, failed) => {
    const server = createServer((socket) => admit(ports, name, socket));
    ports.servers.set(name, server);
    server.once('error', failed);
    server.listen({ host: ports.host, port, backlog: 511 }, () => {
      server.off('error', failed);
      server.on('error', () => {}); // a connection that could not be accepted: the client sees it
      done();
    });
  });
}

/** Closes the port of a process that does not run. */
export function closePort({ servers }: Ports, name: string): void {
  servers.get(name)?.close();
  servers.delete(name);
}

/** Ends every connection and closes every port. */
export async function closePorts({ servers, lines }: Ports): Promise<void> {
  for (const { socket, asker } of lines.values()) {
    socket.destroy();
    asker?.done(null);
  }
  lines.clear();
  const closed = [...servers.values()].map((server) => new Promise((done) => server.close(done)));
  servers.clear();
  await Promise.all(closed);
}

const clockOf = ({ clock }: Ports): WallClock => {
  if (clock === null) throw new Error('the clock runs before anybody is let in');
  return clock;
};

function admit(ports: Ports, name: string, socket: Socket): void {
  const clock = clockOf(ports);
  ports.admitted += 1;
  const line: Line = {
    number: ports.admitted,
    to: name,
    socket,
    decoder: createDecoder(() => limitsAt(clock.simulation.state, line.number)?.argument ?? Infinity),
    intake: createIntake(),
    out: [],
    length: 0,
    later: [],
    said: 0,
    end: null,
    limit: OUTPUT_LIMIT,
    fullSince: null,
    kept: null,
    hungUp: false,
    owed: 0,
    asker: null,
  };
  ports.lines.set(line.number, line);
  socket.setNoDelay(true);
  socket.on('error', () => {}); // 'close' follows, which is all that matters
  socket.on('close', () => onHungUp(ports, line));
  socket.on('data', (bytes: Buffer) => onBytes(ports, line, bytes));
  catchUp(clock);
  if (actNow(clock, { type: 'socket', socket: line.number, does: 'open', to: name }) !== null) drop(line);
}

function onBytes(ports: Ports, line: Line, bytes: Buffer): void {
  const clock = clockOf(ports);
  line.intake.isArriving = true;
  catchUp(clock);
  const all = decode(line.decoder, bytes);
  onArrived(clock.simulation, line, all.length);
  for (const found of all) take(ports, line, found);
  follow(clock);
  if (behind(clock) < TOO_FAR_BEHIND) {
    if (line.decoder.left > 0 && line.kept === null) pauseForTurn(line);
    return;
  }
  line.socket.pause();
  ports.paused.add(line);
}

/** In the middle of a long command, the other clients get a turn. Otherwise Node would read all that has arrived of it. */
function pauseForTurn({ socket, decoder }: Line): void {
  socket.pause();
  setImmediate(() => {
    if (decoder.left > 0 && !socket.destroyed) socket.resume();
  });
}

function take(ports: Ports, line: Line, found: Decoded): void {
  const { number, socket, kept } = line;
  if (!ports.lines.has(number)) return;
  if (kept !== null) return void kept.push(found);
  if (found === 'too much') return drop(line);
  const clock = clockOf(ports);
  if ('stranger' in found) {
    // C85. The server has the last word, since an AUTH or a RESET may still be on its way.
    if (line.owed === 0 && !isStranger(clock.simulation.state, number)) return;
    actNow(clock, { type: 'socket', socket: number, does: 'garble', error: found.stranger });
    return;
  }
  if ('error' in found) {
    actNow(clock, { type: 'socket', socket: number, does: 'garble', error: found.error });
    socket.removeAllListeners('data');
    socket.resume(); // the rest is thrown away
    return;
  }
  const { argv } = found;
  if (isFromAnotherProtocol(argv)) return drop(line);
  const order = readOrder(argv);
  if (order !== null && !ports.isInside(order.host, order.port))
    return void carryOver(ports, line, order, argv);
  say(ports, line, argv);
}

/** Passes a command to the run. Returns why it was refused, or null. */
function say(ports: Ports, line: Line, argv: readonly string[]): string | null {
  line.owed += 1;
  ports.asking.add(line);
  return actNow(clockOf(ports), { type: 'socket', socket: line.number, does: 'say', argv });
}

/**
 * Sends a command on a client's connection, in its turn, and keeps the reply from the client. Null when the connection has ended.
 */
const ask = (ports: Ports, line: Line, argv: readonly string[]): Promise<Reply | null> =>
  new Promise((done) => {
    catchUp(clockOf(ports));
    line.asker = { left: line.owed + 1, done };
    if (say(ports, line, argv) !== null) done(null);
  });

/** Milliseconds that MIGRATE's own answer may take beyond its timeout; CLIENT REPLY OFF has none. */
const PATIENCE = 1000;

/**
 * The server itself finds out that its target is not in the run, once it is MIGRATE's turn. Then the bridge takes over;
 * later commands wait.
 */
async function carryOver(ports: Ports, line: Line, order: Order, argv: readonly string[]): Promise<void> {
  line.kept = [];
  line.socket.pause();
  const timer = setTimeout(() => {
    const { asker } = line;
    line.asker = null;
    asker?.done(null);
  }, order.timeoutMs + PATIENCE);
  const found = await ask(ports, line, argv);
  clearTimeout(timer);
  const reply =
    found && isNobodyThere(found)
      ? await carry(order, ports.restore, (words) => ask(ports, line, words))
      : found;
  catchUp(clockOf(ports));
  const { kept } = line;
  line.kept = null;
  if (line.hungUp) return onHungUp(ports, line);
  if (!ports.lines.has(line.number)) return;
  line.socket.resume();
  if (reply) put(ports, line, reply);
  for (const each of kept) take(ports, line, each);
  flush(ports);
}

/** An HTTP request to Redis is cut off without an answer, because a browser may have been tricked into sending it. */
const isFromAnotherProtocol = ([name = '']: readonly string[]): boolean => /^(?:post|host:)$/i.test(name);

function onHungUp(ports: Ports, line: Line): void {
  ports.asking.delete(line);
  ports.written.delete(line);
  ports.paused.delete(line);
  ports.full.delete(line);
  if (line.kept !== null) {
    line.hungUp = true; // a real server would notice it only after the MIGRATE
    return;
  }
  if (!ports.lines.delete(line.number)) return;
  const clock = clockOf(ports);
  catchUp(clock);
  actNow(clock, { type: 'socket', socket: line.number, does: 'close' }); // refused when its node has ended it already
}

function drop(line: Line): void {
  line.out = [];
  line.socket.destroy();
}

/** Hears every note of the run. */
export function onNote(ports: Ports, note: Note): void {
  if (note.type !== 'socketReply' && note.type !== 'socketCopied' && note.type !== 'socketClosed') return;
  const line = ports.lines.get(note.socket);
  if (!line) return;
  if (note.type === 'socketReply') return onReply(ports, line, note.reply);
  if (note.type === 'socketCopied') {
    line.limit = COPY_LIMIT;
    if (line.later.length > 0) line.later.push(note.text);
    else putBytes(ports, line, [note.text]);
    return;
  }
  ports.lines.delete(note.socket);
  ports.asking.delete(line);
  line.asker?.done(null);
  flush(ports);
  if (note.how === 'refused' || isReset(line.intake)) return void line.socket.resetAndDestroy();
  const end = (): void => endSocket(line.socket, line.intake);
  if (line.later.length > 0) line.end = end;
  else end();
}

function onReply(ports: Ports, line: Line, reply: Reply): void {
  const { asker } = line;
  if (reply.type === 'push') return put(ports, line, reply);
  line.owed = Math.max(0, line.owed - 1); // a published message answers no command
  if (line.owed === 0 && ports.asking.delete(line) && ports.asking.size === 0) rest(clockOf(ports));
  if (asker === null || (--asker.left > 0 && !isNobodyThere(reply))) return put(ports, line, reply);
  line.owed = 0; // CLIENT REPLY SKIP: the commands before have no reply
  line.asker = null;
  asker.done(reply);
}

function put(ports: Ports, line: Line, reply: Reply): void {
  const { later } = line;
  if (later.length === 0 && !isLong(reply)) {
    const pieces: string[] = [];
    encode(reply, pieces);
    return putBytes(ports, line, pieces);
  }
  later.push(reply);
  if (later.length === 1) void sayLater(ports, line);
}

/** Sends a long reply and what waits behind it, a part in each turn. */
async function sayLater(ports: Ports, line: Line): Promise<void> {
  const { later, socket } = line;
  for (let next = later[0]; next !== undefined && !socket.destroyed; next = later[0]) {
    for (const pieces of typeof next === 'string' ? [[next]] : encodeInTurns(next)) {
      putBytes(ports, line, pieces);
      flush(ports);
      await nextTurn();
      if (socket.destroyed) break;
    }
    line.said = 0;
    later.shift();
  }
  later.length = 0;
  line.end?.();
}

function putBytes(ports: Ports, line: Line, pieces: readonly string[]): void {
  const { socket, out } = line;
  if (socket.destroyed) return;
  const waiting = line.said > 0 ? 0 : line.length + socket.writableLength; // the rest of a reply may always follow
  for (const piece of pieces) {
    out.push(piece);
    line.length += piece.length;
  }
  ports.written.add(line);
  if (line.later.length > 0) line.said += line.length;
  const held = Math.max(line.said, line.length + socket.writableLength);
  if ((waiting > 0 && held > line.limit) || (held > BUFFER && isOverLimit(ports, line))) drop(line);
}

/** C88. Whether a client is to be disconnected by client-output-buffer-limit. Source: checkClientOutputBufferLimits. */
function isOverLimit(ports: Ports, line: Line): boolean {
  const limits = limitsAt(clockOf(ports).simulation.state, line.number);
  const held = Math.max(line.said, line.length + line.socket.writableLength);
  if (limits === null) return false;
  if (limits.hard > 0 && held >= limits.hard) return true;
  const isFull = limits.soft > 0 && held >= limits.soft;
  line.fullSince = isFull ? (line.fullSince ?? unixMs()) : null;
  if (isFull) ports.full.add(line);
  else ports.full.delete(line);
  return line.fullSince !== null && unixMs() - line.fullSince > limits.seconds * 1000;
}

/** Writes all pieces as one, unless a string could not hold them. */
function write({ socket, out, length }: Line): void {
  if (out.length === 0) return;
  if (length <= OUTPUT_LIMIT) return void socket.write(out.join(''), 'latin1');
  for (const piece of out) socket.write(piece, 'latin1');
}

/** Sends the replies of this turn. Once the run is in time again, clients that were not read are read again. */
export function flush(ports: Ports): void {
  const { written, paused } = ports;
  for (const line of written) {
    write(line);
    line.out = [];
    line.length = 0;
  }
  written.clear();
  for (const line of ports.full) if (isOverLimit(ports, line)) drop(line);
  if (paused.size === 0 || behind(clockOf(ports)) > TOO_FAR_BEHIND / 5) return;
  for (const { socket } of paused) socket.resume();
  paused.clear();
}
