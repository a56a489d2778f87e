// The source of an atomic slot migration: snapshot, the writes since, a pause, and the word that the target may take over.
// Source: SPEC A2 to A4. Boundary: how it begins is opening.ts, and what ends it early is watch.ts.
import type { Outbox } from '../../kernel/process';
import { after, milliseconds } from '../../kernel/time';
import type { Instant } from '../../kernel/time';
import { keySlot, keysOf, pauseClients } from '../../server';
import { everyCommand } from '../../server/commands/every';
import { hasChild } from '../../server/persistence/child';
import { extentOf } from '../../server/persistence/rdbFile';
import { traitsOf } from '../../versions';
import type { NodeState } from '../cluster';
import { note } from '../notes';
import { contains } from '../slots';
import { about } from './ending';
import { tell } from './link';
import type { SlotSync } from './link';
import { beginSnapshot, sendKeys } from './snapshot';
import { enter, tasksOf } from './task';
import type { Task } from './shapes';

const LEAST_GRANTED = milliseconds(2000); // the target gets this long to announce the slots: CLUSTER_OPERATION_TIMEOUT

/** A2. The snapshot waits until there is no other child. */
export function snapshotIfPossible(node: NodeState, task: Task, out: Outbox): void {
  const { cluster, server } = node;
  if (hasChild(server) || tasksOf(cluster).some(({ snapshot }) => snapshot !== null)) return;
  forwardWrites(node, out);
  server.exported ??= [];
  const keys = beginSnapshot(server, task, out);
  task.why = note(out, { type: 'slotSnapshotBegun', ...about(task, out), keys, causes: [task.why] });
  enter(task, 'snapshot', out.now);
  tell(task, 'begin', out);
}

export function onSnapshotTimer(node: NodeState, out: Outbox): void {
  const task = tasksOf(node.cluster).find(({ snapshot }) => snapshot !== null);
  if (!task?.snapshot || !sendKeys(node.server, task, task.snapshot, out)) return;
  enter(task, 'stream', out.now);
  forwardWrites(node, out);
}

/** A2. Every write to one of the slots since the snapshot began follows the snapshot. */
export function forwardWrites({ cluster, server }: NodeState, out: Outbox): void {
  const { exported } = server;
  if (exported === null) return;
  if (exported.length > 0) server.exported = [];
  for (const task of tasksOf(cluster)) {
    if (task.end !== 'source' || (task.phase !== 'snapshot' && task.phase !== 'stream')) continue;
    for (const argv of exported) if (contains(task.slots, slotOf(argv))) task.held.push(argv);
    if (task.phase === 'snapshot' || task.held.length === 0) continue;
    tell(task, 'writes', out, { commands: task.held, from: extentOf(server) });
    task.held = [];
  }
}

/** Beyond the last slot if the command has no key. So FLUSHSLOT does not reach the target. */
function slotOf(argv: readonly string[]): number {
  const command = everyCommand.get(argv[0]?.toLowerCase() ?? '');
  const key = command && keysOf(command, argv)[0];
  return key === undefined ? Infinity : keySlot(key);
}

export function onTargetsWord(node: NodeState, task: Task, { step }: SlotSync, out: Outbox): void {
  if (step === 'caughtUp' && task.phase === 'stream') pause(node, task, out);
  else if (step === 'ready' && task.phase === 'paused' && task.pause !== null) {
    task.pause.until = Math.max(task.pause.until, after(out.now, LEAST_GRANTED)) as Instant;
    pauseClients(node.server, 'slotMigration', { until: task.pause.until, what: 'write' });
    handOver(node, task, out);
  }
}

/** A3. All writes wait, also those to other slots. */
function pause(node: NodeState, task: Task, out: Outbox): void {
  const { server } = node;
  const { parameters } = server;
  const { grantsTakeover } = traitsOf(server);
  const limitMs = grantsTakeover
    ? 2 * parameters['cluster-manual-failover-timeout']
    : parameters['cluster-slot-migration-write-pause-timeout'];
  forwardWrites(node, out);
  task.pause = { from: out.now, until: after(out.now, milliseconds(limitMs)) };
  pauseClients(server, 'slotMigration', { until: task.pause.until, what: 'write' });
  task.why = note(out, { type: 'slotMigrationPaused', ...about(task, out), causes: [task.why] });
  if (!grantsTakeover) return handOver(node, task, out);
  enter(task, 'paused', out.now);
  tell(task, 'paused', out);
}

function handOver({ server }: NodeState, task: Task, out: Outbox): void {
  enter(task, 'handedOver', out.now);
  tell(task, 'go', out, { commands: [], from: extentOf(server) });
}
