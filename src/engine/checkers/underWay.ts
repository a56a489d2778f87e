// What is under way and will still arrive: parts of a replication stream, the end of a full copy, a key that moves to another
// node.
// Source: SPEC W3, N1 to N4. Boundary: searches everything in the network, so it is called only if a write is nowhere else.
import { hasLetGo, otherEnd, processAt } from '../kernel/connections';
import type { End } from '../kernel/connections';
import { DELIVER } from '../kernel/network';
import type { Input, Message } from '../kernel/process';
import type { ServerMessage } from '../server/messages';
import type { Extent } from '../server/persistence/shapes';
import { extentOf } from '../server/persistence/rdbFile';
import type { ServerState } from '../server/state';
import { serverAt } from './world';
import type { Observed } from './world';
import type { SlotSync } from '../cluster/migration/link';
import { tasksOf } from '../cluster/migration/task';
import { NO_SLOTS, contains, union } from '../cluster/slots';
import { keySlot } from '../server/keyspace/slot';

export interface UnderWay {
  /** By process index: what replicas will have when they have read it. */
  readonly extents: ReadonlyMap<number, Extent>;
  /** Whether the key is on its way to another node: by MIGRATE, or with slots that their target is about to take. */
  readonly brings: (key: string) => boolean;
}

export interface Arrival {
  readonly to: number;
  readonly connection: number;
  readonly message: Message;
}

export function underWay(world: Observed): UnderWay {
  const extents = new Map<number, Extent>();
  const keys = new Set<string>();
  let slots = NO_SLOTS;
  for (const { to, connection, message: sent } of arrivals(world)) {
    const server = serverAt(world, to)?.server;
    const message = sent as ServerMessage;
    if (server === undefined) continue;
    if (sent.kind === 'slotSync') {
      const cluster = (sent as SlotSync).step === 'go' ? serverAt(world, to)?.cluster : null;
      const task = cluster && tasksOf(cluster).find((each) => each.connection === connection);
      if (task) slots = union(slots, task.slots);
    } else if (message.kind === 'request') {
      if (message.argv[0]?.startsWith('RESTORE')) keys.add(message.argv[1] ?? '');
    } else if (server.master?.connection === connection) {
      const extent = readTo(extents.get(to) ?? beginningOf(server), message);
      if (extent !== null) extents.set(to, extent);
    }
  }
  return { extents, brings: (key) => keys.has(key) || (slots.count > 0 && contains(slots, keySlot(key))) };
}

/** The point from which a replica's stream continues. Null if a full copy has not arrived yet. */
function beginningOf(server: ServerState): Extent | null {
  const { master, persistence } = server;
  if (master?.state !== 'transfer') return extentOf(server);
  const { loading } = persistence;
  return loading?.source === 'master' && !loading.socket?.isArriving ? loading.file.aside : null;
}

function readTo(extent: Extent | null, message: ServerMessage): Extent | null {
  if (message.kind === 'snapshot') return message.file?.aside ?? extent;
  if (message.kind !== 'stream' || extent === null || message.offset <= extent.offset) return extent;
  return { ...extent, offset: message.offset };
}

/** Every message that will still be read. In each connection's order: waiting at the receiver, on the way, to be sent again. */
export function* arrivals(world: Observed): Generator<Arrival> {
  const { processes, queue, connections } = world;
  for (const [to, { status, backlog }] of processes.entries()) {
    const loading = serverAt(world, to)?.server.persistence.loading;
    if (status !== 'dead') yield* waiting(to, [...(loading?.held ?? []), ...backlog]);
  }
  for (const slot of inOrder(queue))
    yield* onLine(world, queue.a[slot] as number, queue.b[slot] as End, queue.payload[slot] as Message);
  for (const [key, { messages }] of connections.held)
    for (const message of messages) yield* onLine(world, Math.floor(key / 2), (key % 2) as End, message);
}

function* waiting(to: number, inputs: readonly Input[]): Generator<Arrival> {
  for (const input of inputs)
    if (input.type === 'message') yield { to, connection: input.connection, message: input.message };
}

function* onLine(
  { connections, processes }: Observed,
  connection: number,
  from: End,
  message: Message,
): Generator<Arrival> {
  const to = processAt(connections, connection, otherEnd(from));
  if (processes[to]?.status !== 'dead' && !hasLetGo(connections, connection, otherEnd(from)))
    yield { to, connection, message };
}

/** Positions of messages in the queue, the earliest first. */
function inOrder({ kind, payload, at, order }: Observed['queue']): number[] {
  const slots = payload.flatMap((message, slot) =>
    message !== null && kind[slot] === DELIVER ? [slot] : [],
  );
  return slots.sort(
    (a, b) => (at[a] as number) - (at[b] as number) || (order[a] as number) - (order[b] as number),
  );
}
