// The beginning of an atomic slot migration: what forbids one, and how the end that was told to begin asks the other.
// Source: SPEC A1, A7; validateImportSlotRanges, clusterSyncSlotsCommand, clusterCommandSyncSlotsEstablish.
import type { NoteNumber, Outbox } from '../../kernel/process.ts';
import { randomId } from '../../server/index.ts';
import type { ConnectedClient, ServerState } from '../../server/index.ts';
import { answerPlainly } from '../../server/clients/answer.ts';
import { pausedNow } from '../../server/clients/pause.ts';
import type { Range } from '../../server/keyspace/dataset.ts';
import { note as serverNote } from '../../server/notes.ts';
import { startHistory } from '../../server/replication/history.ts';
import { error } from '../../server/reply.ts';
import { traitsOf } from '../../versions/index.ts';
import type { ClusterState, NodeState } from '../cluster.ts';
import { iAmMaster } from '../cluster.ts';
import { note } from '../notes.ts';
import { NOBODY, eachPiece, intersection, sameSlots, slotRange, slotsIn } from '../slots.ts';
import { isMaster, knows } from '../table.ts';
import { listAccepted } from './clients.ts';
import { about, fail } from './ending.ts';
import { announce, trim } from './imports.ts';
import { createFlow } from './limits.ts';
import { connect, tell } from './link.ts';
import type { OpeningRequest } from './link.ts';
import { enter, ownersOf, tasksOf } from './task.ts';
import { addTask } from './addTask.ts';
import type { Task } from './shapes.ts';
import { filledAmong } from '../verify.ts';

/** A1. The owner of the slots that a target may ask for, or why it may not. The source checks the same. */
export function sourceOf(cluster: ClusterState, ranges: readonly Range[], asking?: Task): number | string {
  if (!iAmMaster(cluster)) return 'slot migration not allowed on replica.';
  if (cluster.importing.size + cluster.migrating.size > 0)
    return 'all slot states must be STABLE to start a slot migration task.';
  let source = NOBODY;
  for (const [first, last] of ranges) {
    const range = slotRange(first, last);
    if (tasksOf(cluster).some((task) => task !== asking && isImporting(task, range)))
      return `overlapping import exists for slot range: ${first}-${last}`;
    const objections: string[] = [];
    eachPiece(cluster.ownership, range, (slot, _, owner) => {
      source ||= owner;
      if (owner === NOBODY) objections.push(`slot has no owner: ${slot}`);
      else if (owner !== source) objections.push('slots belong to different source nodes');
    });
    if (objections[0] !== undefined) return objections[0];
  }
  return source;
}

const isImporting = (task: Task, slots: Task['slots']): boolean =>
  task.end === 'target' && intersection(task.slots, slots).count > 0;

/**
 * A1. Returns the error text if this node cannot be either end of a migration that the source begins: it is a
 * replica, or has open slots. Otherwise null.
 */
export function objectionToExport(cluster: ClusterState): string | null {
  if (!iAmMaster(cluster)) return 'Slot migration can only be used on primary nodes.';
  if (cluster.importing.size > 0) return 'Slots are being manually imported';
  return cluster.migrating.size > 0 ? 'Slots are being manually migrated' : null;
}

/** A1. Creates the task for a migration that a command has begun at this end. A source connects at once. */
export function startTask(
  node: NodeState,
  order: Pick<Task, 'end' | 'ranges' | 'peer'> & { readonly cause: NoteNumber },
  out: Outbox,
): Task {
  const { end, ranges, peer, cause } = order;
  const task = addTask(
    node.cluster,
    { id: randomId(out), end, ranges, peer, phase: 'new', why: cause },
    out.now,
  );
  task.why = note(out, { type: 'slotMigrationStarted', ...about(task, out), causes: [cause] });
  if (end === 'source') connect(node, task, out);
  return task;
}

/**
 * A1, A7. Begins a target's attempt to import, from the node that owns the slots by then. It waits for the
 * end of a pause.
 */
export function attempt(node: NodeState, task: Task, out: Outbox): void {
  const { cluster, server } = node;
  if (pausedNow(server) !== null) return;
  const source = sourceOf(cluster, task.ranges, task);
  if (typeof source === 'string' || source === cluster.id) {
    const detail = typeof source === 'string' ? source : 'slots owned by myself now';
    return fail(node, task, { why: 'ownerChanged', detail }, out);
  }
  task.peer = source;
  trim(node, task.slots, task.why, out);
  announce(node, task, out);
  connect(node, task, out);
}

/** A1. Handles the other end's acceptance. A source that has begun answers with its first sign of life. */
export function onAccepted(task: Task, out: Outbox): void {
  enter(task, 'waiting', out.now);
  if (task.end === 'source') tell(task, 'alive', out);
}

/** A1. Handles the other end's request to take part in a migration: joins it, or answers with an error. */
export function onOpening(
  node: NodeState,
  client: ConnectedClient,
  opening: OpeningRequest,
  out: Outbox,
): void {
  const { opens, aside } = opening;
  const isLoading = node.server.persistence.loading !== null;
  const join = opens.end === 'target' ? joinAsSource : joinAsTarget;
  const task = isLoading ? 'LOADING Redis is loading the dataset in memory' : join(node, opening, out);
  if (typeof task === 'string') return answerPlainly(client, error(task), 0, out);
  if (traitsOf(node.server).crashesOnLeftovers && filledAmong(node.server, task.slots).length > 0)
    return out.exit(serverNote(out, { type: 'exited', how: 'crash', causes: [aside.cause] }));
  listAccepted(node.server, task, client);
  if (task.end === 'source') beginExport(node.server, task, opens.room, out);
  task.connection = client.connection;
  task.why = aside.cause;
  task.heardAt = out.now;
  tell(task, 'accepted', out);
  enter(task, 'waiting', out.now);
  announce(node, task, out);
}

/** A12. Prepares the source to send. A target that counts as a replica makes it keep a backlog. */
function beginExport(server: ServerState, task: Task, room: number, out: Outbox): void {
  task.flow = createFlow(room);
  if (server.backlog !== null) return;
  startHistory(server, out);
  server.noReplicasSince = out.now;
}

function joinAsSource(node: NodeState, { opens, aside }: OpeningRequest, out: Outbox): Task | string {
  const { cluster } = node;
  const { id, ranges, node: peer } = opens;
  const source = sourceOf(cluster, ranges);
  if (typeof source === 'string') return `ERR ${source}`;
  if (source !== cluster.id) return 'ERR This node is not the owner of the slots';
  if (!knows(cluster.table, peer) || !isMaster(cluster.table, peer))
    return `ERR Destination node ${out.textOf(peer)} is not a master`;
  const [current] = tasksOf(cluster);
  if (current !== undefined) {
    if (current.phase !== 'stalled') return 'ERR Another ASM task is already in progress';
    if (current.id === id && current.peer === peer && sameSlots(current.slots, slotsIn(ranges))) {
      current.retries += 1;
      return current;
    }
    fail(node, current, { why: 'cancelled', detail: 'new migration requested' }, out);
  }
  return addTask(cluster, { id, end: 'source', ranges, peer, phase: 'waiting', why: aside.cause }, out.now);
}

function joinAsTarget(
  { cluster, server }: NodeState,
  { opens, aside }: OpeningRequest,
  out: Outbox,
): Task | string {
  const { id, ranges, node: peer, password } = opens;
  const { requirepass } = server.parameters;
  if (requirepass !== '' && password !== requirepass) return 'NOAUTH Authentication required.';
  const objection = objectionToExport(cluster);
  if (objection !== null) return `ERR ${objection}`;
  if (!knows(cluster.table, peer)) return 'ERR Target node does not know the source node';
  const slots = slotsIn(ranges);
  if (tasksOf(cluster).some((task) => isImporting(task, slots)))
    return 'ERR Slot is already being imported on the target by a different migration';
  if (ownersOf(cluster, slots).some((owner) => owner !== peer))
    return 'ERR Target node does not agree about current slot ownership';
  return addTask(cluster, { id, end: 'target', ranges, peer, phase: 'waiting', why: aside.cause }, out.now);
}
