// TCP as the processes see it: ordered bytes, loss that only delays, cuts that swallow, closes that travel.
// Rules N1 to N4 of SPEC.md. Boundary: decides when things arrive; the loop hands them over.
import {
  CLIENT,
  CONNECTING,
  NO_PROCESS,
  SERVER,
  addConnection,
  endOf,
  expect,
  hasLetGo,
  lastArrival,
  letGo,
  markAccepted,
  markAstray,
  markOpen,
  otherEnd,
  processAt,
  rowOf,
  setLastArrival,
  setTag,
  statusOf,
} from './connections';
import type { End, HeldSegments } from './connections';
import {
  RETRANSMISSION_US,
  SYN_RETRANSMISSION_US,
  isCut,
  isWhole,
  mayDuplicate,
  nextRetransmission,
  pathBetween,
} from './paths';
import type { Address, Message, Port } from './process';
import { push } from './queue';
import { draw, drawBelow } from './random';
import { listenerAt, processAtIndex } from './state';
import type { RunState } from './state';

/** Kinds of queued events. `a` is a connection and `b` the sending end, or a process and its life. */
export const DELIVER = 1;
export const SYN = 2;
export const SYN_ANSWER = 3; // b: 1 accepted, 0 refused
export const FIN = 4;
export const FLUSH = 5;
export const TIMER = 6;
export const WAKE = 7; // a is a process, b its life
export const LOST = 9; // a DELIVER or FIN that was dropped or moved, see tamper.ts
export const EXIT = 8; // a is a process, b its life

/** Called for every segment that is sent. `arrivesAt` is null if a cut holds it back. */
export type OnSend = (from: number, to: number, message: Message, arrivesAt: number | null) => void;

function queue(
  run: RunState,
  at: number,
  kind: number,
  connection: number,
  b: number,
  payload: Message | null,
): void {
  expect(run.connections, connection);
  push(run.queue, at, kind, connection, b, payload);
}

/**
 * N1, N2. Draws the arrival time of a segment: latency and jitter, then 200 ms, 400 ms … for each time it is
 * lost; never before the segment ahead of it.
 */
function arrival(run: RunState, connection: number, end: End): number {
  const table = run.connections;
  const from = processAt(table, connection, end);
  const path = pathBetween(run.paths, from, processAt(table, connection, otherEnd(end)));
  const stream = processAtIndex(run, from).network;
  let at = run.now + run.lead + path.latency;
  if (path.jitter > 0) at += drawBelow(stream, path.jitter + 1);
  if (path.loss > 0) {
    const lost = Math.floor(path.loss * 0x1_0000_0000);
    for (let wait = RETRANSMISSION_US; draw(stream) < lost && wait < 120_000_000; wait *= 2) at += wait;
  }
  at = Math.max(at, lastArrival(table, connection, end));
  setLastArrival(table, connection, end, at);
  return at;
}

const swallowed = (run: RunState, connection: number, end: End): boolean =>
  isCut(
    run.paths,
    processAt(run.connections, connection, end),
    processAt(run.connections, connection, otherEnd(end)),
  );

function hold(run: RunState, connection: number, end: End): HeldSegments {
  const { held } = run.connections;
  const key = connection * 2 + end;
  let rest = held.get(key);
  if (!rest) held.set(key, (rest = { since: run.now, messages: [], ahead: 0, fin: false }));
  return rest;
}

export function connect(run: RunState, client: number, to: Address, port: Port): number {
  const listener = listenerAt(run, to);
  const isOutside = listener === -1 && port === 'bus' && run.outside !== -1;
  const connection = addConnection(run.connections, client, isOutside ? run.outside : listener, port);
  if (isOutside) run.connections.sought.set(connection, to);
  else if (listener !== -1 && processAtIndex(run, listener).addresses[port].port !== to.port)
    markAstray(run.connections, connection);
  sendSyn(run, connection);
  return connection;
}

/** A connection of a settled world: it has been open for a while, and each end has tagged it. */
export function alreadyOpen(
  { connections }: RunState,
  link: { from: number; to: number; port: Port; fromTag: number; toTag: number },
): number {
  const connection = addConnection(connections, link.from, link.to, link.port);
  markOpen(connections, connection);
  markAccepted(connections, connection);
  setTag(connections, connection, CLIENT, link.fromTag);
  setTag(connections, connection, SERVER, link.toTag);
  return connection;
}

/**
 * N3. Sends the SYN of a connect. A connect into a cut, in either direction, stays connecting, and is tried
 * again on its own schedule after the cut heals.
 */
function sendSyn(run: RunState, connection: number): void {
  const server = processAt(run.connections, connection, SERVER);
  if (server === NO_PROCESS)
    queue(run, run.now + 2 * run.paths.usual.latency, SYN_ANSWER, connection, 0, null);
  else if (swallowed(run, connection, CLIENT) || swallowed(run, connection, SERVER))
    hold(run, connection, CLIENT);
  else queue(run, arrival(run, connection, CLIENT), SYN, connection, CLIENT, null);
}

/** The server's kernel answers a SYN. It refuses if the process is dead, and accepts even if it is frozen. */
export function answerSyn(run: RunState, connection: number): boolean {
  const index = processAt(run.connections, connection, SERVER);
  if (index === NO_PROCESS) {
    queue(run, run.now + run.paths.usual.latency, SYN_ANSWER, connection, 0, null);
    return false;
  }
  const server = processAtIndex(run, index);
  const accepts = server.status !== 'dead' && !hasLetGo(run.connections, connection, CLIENT);
  if (accepts) markAccepted(run.connections, connection);
  if (!accepts || !run.connections.sought.has(connection)) sendSynAnswer(run, connection, accepts);
  return accepts;
}

const sendSynAnswer = (run: RunState, connection: number, accepts: boolean): void =>
  queue(run, arrival(run, connection, SERVER), SYN_ANSWER, connection, accepts ? 1 : 0, null);

/** N15. Completes a connect that the real server outside has accepted or refused. */
export function answerOutside(run: RunState, connection: number, accepts: boolean): void {
  const table = run.connections;
  if (hasLetGo(table, connection, SERVER)) return;
  if (!hasLetGo(table, connection, CLIENT)) sendSynAnswer(run, connection, accepts);
  if (!accepts) letGo(table, connection, SERVER);
}

/** Opens a connection whose connect has succeeded. The messages that the client sent meanwhile go out. */
export function open(run: RunState, connection: number, onSend: OnSend | null): void {
  markOpen(run.connections, connection);
  const waiting = run.connections.waiting.get(connection);
  run.connections.waiting.delete(connection);
  for (const message of waiting ?? []) transmit(run, connection, CLIENT, message, onSend);
}

export function send(
  run: RunState,
  from: number,
  called: number,
  message: Message,
  onSend: OnSend | null,
): void {
  const table = run.connections;
  const end = endOf(table, called, from);
  const connection = rowOf(called);
  if (processAt(table, connection, end) !== from)
    throw new Error(`process ${from} has no connection ${connection}`);
  if (hasLetGo(table, connection, end)) return;
  if (end === CLIENT && statusOf(table, connection) === CONNECTING) {
    const waiting = table.waiting.get(connection);
    if (waiting) waiting.push(message);
    else table.waiting.set(connection, [message]);
  } else transmit(run, connection, end, message, onSend);
}

function transmit(
  run: RunState,
  connection: number,
  end: End,
  message: Message,
  onSend: OnSend | null,
): void {
  const table = run.connections;
  if (hasLetGo(table, connection, otherEnd(end))) return;
  const isHeld = table.held.size > 0 && table.held.has(connection * 2 + end);
  const arrivesAt =
    isHeld || (!isWhole(run.paths) && swallowed(run, connection, end)) ? null : arrival(run, connection, end);
  if (arrivesAt === null) hold(run, connection, end).messages.push(message);
  else queue(run, arrivesAt, DELIVER, connection, end, message);
  if (onSend === null && !mayDuplicate(run.paths)) return;
  const from = processAt(table, connection, end);
  const to = processAt(table, connection, otherEnd(end));
  onSend?.(from, to, message, arrivesAt);
  if (arrivesAt !== null) duplicate(run, { from, to, message }, onSend);
}

interface Segment {
  readonly from: number;
  readonly to: number;
  readonly message: Message;
}

/**
 * N12. Sends a copy of a segment, with a delay of its own. The receiver's TCP discards it: an observer sees
 * it, no process does.
 */
function duplicate(run: RunState, { from, to, message }: Segment, onSend: OnSend | null): void {
  const path = pathBetween(run.paths, from, to);
  if (path.duplicate === 0) return;
  const stream = processAtIndex(run, from).network;
  if (draw(stream) >= Math.floor(path.duplicate * 0x1_0000_0000)) return;
  const at = run.now + run.lead + path.latency + drawBelow(stream, path.jitter + 1);
  run.paths.twins += 1;
  onSend?.(from, to, message, at);
}

/**
 * N3. Holds back a segment that would arrive while the path is cut, to be sent again. N1: if other segments
 * of its direction already wait, it was sent after some of them and before the rest, and takes its place
 * among them.
 */
export function swallowOnArrival(
  run: RunState,
  connection: number,
  end: End,
  message: Message | null,
): boolean {
  const { held } = run.connections;
  const others = held.size > 0 && held.has(connection * 2 + end);
  if (!others && (isWhole(run.paths) || !swallowed(run, connection, end))) return false;
  const rest = hold(run, connection, end);
  if (!message) rest.fin = true;
  else if (!rest.hasGap) rest.messages.splice(rest.ahead++, 0, message);
  return true;
}

/** N4: frees one end. Its messages that are held back are lost. The close itself travels, or waits behind the cut. */
export function close(run: RunState, process: number, called: number): void {
  const table = run.connections;
  const end = endOf(table, called, process);
  const connection = rowOf(called);
  if (hasLetGo(table, connection, end)) return;
  const rest = table.held.get(connection * 2 + end);
  if (rest) {
    if (rest.ahead > 0) rest.hasGap = true;
    rest.messages.length = 0;
    rest.ahead = 0;
  }
  if (!hasLetGo(table, connection, otherEnd(end))) {
    if (rest || swallowed(run, connection, end)) hold(run, connection, end).fin = true;
    else queue(run, arrival(run, connection, end), FIN, connection, end, null);
  }
  letGo(table, connection, end);
}

/** Schedules the next retransmission of everything that is held on a path which is open again. */
export function resumeHeld(run: RunState): void {
  const table = run.connections;
  for (const [key, rest] of table.held) {
    const connection = Math.floor(key / 2);
    const end = (key % 2) as End;
    const connecting = end === CLIENT && statusOf(table, connection) === CONNECTING;
    if (swallowed(run, connection, end) || (connecting && swallowed(run, connection, otherEnd(end))))
      continue;
    const wait = connecting ? SYN_RETRANSMISSION_US : RETRANSMISSION_US;
    queue(run, nextRetransmission(rest.since, run.now, wait), FLUSH, connection, end, null);
  }
}

/** Sends again what a direction has held back. */
export function flushHeld(run: RunState, connection: number, end: End, onSend: OnSend | null): void {
  const table = run.connections;
  const key = connection * 2 + end;
  const rest = table.held.get(key);
  if (!rest || swallowed(run, connection, end)) return;
  const last = lastArrival(table, connection, end);
  if (last > run.now) {
    // Some segments are still under way. They arrive first, so that they take their place among those that wait.
    queue(run, last, FLUSH, connection, end, null);
    return;
  }
  table.held.delete(key);
  if (end === CLIENT && statusOf(table, connection) === CONNECTING) {
    if (!hasLetGo(table, connection, CLIENT)) sendSyn(run, connection);
    return;
  }
  const peerGone = hasLetGo(table, connection, otherEnd(end));
  for (const message of rest.messages) transmit(run, connection, end, message, onSend);
  if (rest.fin && !peerGone) queue(run, arrival(run, connection, end), FIN, connection, end, null);
  // The peer freed the connection meanwhile: its kernel answers our bytes with a reset.
  if (peerGone && !hasLetGo(table, connection, end) && !swallowed(run, connection, otherEnd(end))) {
    table.held.delete(connection * 2 + otherEnd(end));
    queue(run, arrival(run, connection, otherEnd(end)), FIN, connection, otherEnd(end), null);
  }
}
