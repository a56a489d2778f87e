// The target of an atomic slot migration: it carries out what the source sends, and then takes the slots.
// Source: SPEC A2 to A5. Boundary: how it begins is opening.ts, and what ends it early is watch.ts.
import type { Outbox } from '../../kernel/process';
import { everyCommand } from '../../server/commands/every';
import { markOf } from '../../server/persistence/rdbFile';
import { applyStream } from '../../server/replication/apply';
import { isOutOfMemory } from '../../server/reports/memory';
import { traitsOf } from '../../versions';
import type { NodeState } from '../cluster';
import { bumpEpoch } from '../epochs';
import { broadcastPong } from '../gossip';
import { note } from '../notes';
import { setOwner } from '../ownership';
import { updateState } from '../state';
import { about, complete, fail } from './ending';
import { closeImport } from './imports';
import { tell } from './link';
import type { SlotSync } from './link';
import { enter } from './task';
import type { Task } from './shapes';
import type { Commands } from '../../server/commands/lookup';

const known: Readonly<Commands<NodeState>> = { library: everyCommand, commands: {} };

export function onSourcesWord(node: NodeState, task: Task, message: SlotSync, out: Outbox): void {
  const { server } = node;
  const { step, commands, aside } = message;
  if (commands.length > 0 && !traitsOf(server).retriesMigration && isOutOfMemory(server))
    return fail(node, task, { why: 'outOfMemory' }, out);
  if (step !== 'alive') task.why = aside.cause;
  carryOut(node, task, message, out);
  if (step === 'begin') enter(task, 'snapshot', out.now);
  else if (step === 'lastKeys') {
    enter(task, 'stream', out.now);
    tell(task, 'caughtUp', out);
  } else if (step === 'paused') {
    enter(task, 'paused', out.now);
    tell(task, 'ready', out);
  } else if (step === 'go') takeSlots(node, task, out);
}

/** A2. The commands are obeyed like those of a master, and go to our own replicas. */
function carryOut(node: NodeState, task: Task, { step, commands, aside }: SlotSync, out: Outbox): void {
  const { server } = node;
  if (aside.from === null) return;
  applyStream(node, commands, known, out);
  const keys = step === 'keys' ? new Set(commands.map(([, key = '']) => key)) : null;
  task.arrivals.push({ immutable: true, from: aside.from, at: markOf(server), keys });
}

/** A4. The target 1) takes a config epoch that all believe, 2) gives itself the slots, and 3) tells all nodes at once. */
function takeSlots(node: NodeState, task: Task, out: Outbox): void {
  const { cluster } = node;
  bumpEpoch(cluster, 'MIGRATION', task.why, out);
  const epoch = cluster.table.configEpoch[cluster.id] as number;
  task.why = note(out, { type: 'slotsTakenOver', ...about(task, out), epoch, causes: [task.why] });
  setOwner(cluster, task.slots, cluster.id, task.why);
  cluster.why.relief = task.why;
  cluster.todo.save = true;
  if (cluster.migrations)
    cluster.migrations.handover = { immutable: true, slots: task.slots, arrivals: task.arrivals };
  task.arrivals = [];
  updateState(node, out);
  broadcastPong(node, out, () => true);
  complete(node, task, out);
  closeImport(node, task, 'success', out);
}
