// What a shard's stream says about atomic slot migrations: an import begins, an import ends, the keys of slots are dropped.
// Source: SPEC A4 to A6; propagateSyncSlotsFinish. Boundary: the keys themselves travel as commands.
import type { NoteNumber, Outbox } from '../../kernel/process';
import { countKeysInSlot, deleteKeysInSlots } from '../../server';
import type { ServerState } from '../../server';
import type { Range } from '../../server/keyspace/dataset';
import { commitCall, propagate } from '../../server/replication/stream';
import { traitsOf } from '../../versions';
import type { NodeState } from '../cluster';
import { note } from '../notes';
import { NOBODY, eachRange, slotsOf, slotsText, without } from '../slots';
import type { SlotSet } from '../slots';
import { addTask, enter, tasksOf } from './task';
import type { Task } from './shapes';

function say(server: ServerState, argv: readonly string[]): void {
  propagate(server, argv);
  commitCall(server);
}

/** A5. From here on the keys of these slots are hidden, also on the replicas. */
export function announceImport({ server }: NodeState, task: Task): void {
  hide(server, task);
  const words = ['NAME', task.id, 'SLOTSRANGE', ...task.ranges.flat().map(String)];
  say(server, ['CLUSTER', 'SYNCSLOTS', 'ESTABLISH', ...words]);
}

/** A5, A7. An import that has failed leaves no keys in slots that this master does not own. */
export function closeImport(node: NodeState, task: Task, how: 'success' | 'failed', out: Outbox): void {
  const { cluster, server } = node;
  if (how === 'failed')
    trim(node, without(task.slots, slotsOf(cluster.ownership, cluster.id)), task.why, out);
  if (!isHiding(server, task)) return;
  reveal(server, task.id);
  say(server, ['CLUSTER', 'SYNCSLOTS', 'FINISH', 'STATE', how, 'NAME', task.id, 'MESSAGE', task.error]);
}

export const isHiding = ({ dataset }: ServerState, { id }: Task): boolean =>
  dataset.imports?.some((each) => each.id === id) ?? false;

function hide(server: ServerState, { id, ranges }: Pick<Task, 'id' | 'ranges'>): void {
  reveal(server, id);
  server.dataset.imports = [...(server.dataset.imports ?? []), { immutable: true, id, ranges }];
}

function reveal({ dataset }: ServerState, id: string): void {
  const others = dataset.imports?.filter((each) => each.id !== id) ?? [];
  if (others.length > 0) dataset.imports = others;
  else delete dataset.imports;
}

/** Those of the slots in which the server has keys. */
export function filledAmong(server: ServerState, slots: SlotSet): number[] {
  const filled: number[] = [];
  eachRange(slots, (first, last) => {
    for (let slot = first; slot <= last; slot++) if (countKeysInSlot(server, slot) > 0) filled.push(slot);
  });
  return filled;
}

function trimCommand(slots: SlotSet): string[] {
  const bounds: string[] = [];
  eachRange(slots, (first, last) => void bounds.push(String(first), String(last)));
  return ['TRIMSLOTS', 'RANGES', String(bounds.length / 2), ...bounds];
}

/** A4. Drops the keys of these slots, and tells the replicas to do the same. */
export function trim({ server }: NodeState, slots: SlotSet, cause: NoteNumber, out: Outbox): void {
  const filled = filledAmong(server, slots);
  if (filled.length === 0) return;
  const keys = deleteKeysInSlots(server, filled, traitsOf(server).trimsByCommand ? trimCommand(slots) : null);
  note(out, { type: 'slotsTrimmed', slots: slotsText(slots), keys, causes: [cause] });
}

const pairsIn = (words: readonly string[]): Range[] =>
  words.flatMap((word, i): Range[] => (i % 2 === 0 ? [[Number(word), Number(words[i + 1])]] : []));

/** A6. A replica carries out CLUSTER SYNCSLOTS. */
export function obey(node: NodeState, argv: readonly string[], out: Outbox): void {
  const { server } = node;
  const what = argv[2];
  if (what === 'ESTABLISH') hide(server, { id: argv[4] ?? '', ranges: pairsIn(argv.slice(6)) });
  else if (what === 'FINISH') {
    const [, , , , how, , id = '', , error = ''] = argv;
    followImports(node, out);
    reveal(server, id);
    const task = tasksOf(node.cluster).find((each) => each.id === id);
    if (task) stopFollowing(node, task, { phase: how === 'success' ? 'completed' : 'failed', error }, out);
  }
}

/** A6. Each import that the data set knows of gets a task, whether it came by the stream, in a copy or from the disk. */
export function followImports({ cluster, server }: NodeState, out: Outbox): void {
  for (const { id, ranges } of server.dataset.imports ?? []) {
    if (tasksOf(cluster).some((task) => task.id === id)) continue;
    const why = cluster.why.relief;
    addTask(cluster, { id, ranges, end: 'target', peer: NOBODY, phase: 'followed', why }, out.now);
  }
}

export function stopFollowing(
  node: NodeState,
  task: Task,
  { phase, error }: Pick<Task, 'phase' | 'error'>,
  out: Outbox,
): void {
  task.error = error;
  enter(task, phase, out.now);
  retire(node, task, traitsOf(node.server).listsMastersImports);
}

/** A9. The task is over. The list of past ones has a limit. */
export function retire({ cluster: { migrations }, server }: NodeState, task: Task, isKept = true): void {
  if (migrations === null) return;
  const { parameters } = server;
  migrations.current = migrations.current.filter((each) => each !== task);
  const most =
    traitsOf(server).migrationStarter === 'target'
      ? parameters['cluster-slot-migration-max-archived-tasks']
      : parameters['cluster-slot-migration-log-max-len'] - migrations.current.length;
  if (isKept) migrations.past = [task, ...migrations.past].slice(0, Math.max(0, most));
}
