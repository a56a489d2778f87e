// What a shard's stream says about atomic slot migrations: an import begins, an import ends, the keys of slots are dropped.
// Source: SPEC A4 to A6; asmNotifyReplicasStateChange, propagateSyncSlotsFinish. Boundary: the keys themselves travel as commands.
import type { NoteNumber, Outbox } from '../../kernel/process.ts';
import { deleteKeysInSlots } from '../../server/index.ts';
import type { ServerState } from '../../server/index.ts';
import type { Range } from '../../server/keyspace/dataset.ts';
import { relay } from '../../server/replication/stream.ts';
import { traitsOf } from '../../versions/index.ts';
import type { NodeState } from '../cluster.ts';
import { note } from '../notes.ts';
import { NOBODY, eachRange, slotsOf, slotsText, without } from '../slots.ts';
import type { SlotSet } from '../slots.ts';
import { syncSlots } from './rewrite.ts';
import { enter, rangesText, tasksOf } from './task.ts';
import { addTask } from './addTask.ts';
import type { Task } from './shapes.ts';
import { filledAmong } from '../verify.ts';

const isPulled = (server: ServerState): boolean => traitsOf(server).migrationStarter === 'target';

/** A6. Tells this end's replicas the state of a task, as Redis does when it begins and ends. */
function tellState({ cluster, server }: NodeState, task: Task, state: string, out: Outbox): void {
  const ends = task.end === 'source' ? [cluster.id, task.peer] : [task.peer, cluster.id];
  const names = ends.map((id) => (id === NOBODY ? UNKNOWN_NODE : out.textOf(id)));
  const words = [
    task.id,
    ...names,
    task.end === 'source' ? 'migrate' : 'import',
    state,
    rangesText(task.ranges),
  ];
  relay(server, [syncSlots('CONF', 'ASM-TASK', words.join(':'))]);
}

const UNKNOWN_NODE = '0'.repeat(40);

/**
 * A5, A6. Tells the replicas that a task has begun. From here on the keys of its slots are hidden at the
 * target, and on its replicas.
 */
export function announce(node: NodeState, task: Task, out: Outbox): void {
  const { server } = node;
  if (task.end === 'target') hide(server, task);
  if (isPulled(server))
    return tellState(node, task, task.end === 'source' ? 'wait-rdbchannel' : 'connecting', out);
  const slots = task.ranges.flat().map(String);
  relay(server, [
    syncSlots('ESTABLISH', 'SOURCE', out.textOf(task.peer), 'NAME', task.id, 'SLOTSRANGE', ...slots),
  ]);
}

/**
 * A5 to A7. Tells the replicas that a task has ended, and stops hiding its keys. A failed import leaves no
 * keys in slots that this master does not own.
 */
export function announceEnd(node: NodeState, task: Task, how: 'completed' | 'failed', out: Outbox): void {
  const { cluster, server } = node;
  if (isPulled(server)) tellState(node, task, how, out);
  if (task.end === 'source') return;
  if (how === 'failed')
    trim(node, without(task.slots, slotsOf(cluster.ownership, cluster.id)), task.why, out);
  if (!isHiding(server, task)) return;
  reveal(server, task.id);
  const state = how === 'failed' ? 'FAILED' : 'SUCCESS';
  if (!isPulled(server))
    relay(server, [syncSlots('FINISH', 'STATE', state, 'NAME', task.id, 'MESSAGE', task.error)]);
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

/**
 * A4. Drops the keys of slots that this source has handed over. It sends TRIMSLOTS even if it has no keys to
 * drop.
 */
export function trimExported(node: NodeState, slots: SlotSet, cause: NoteNumber, out: Outbox): void {
  const { server } = node;
  if (filledAmong(server, slots).length > 0) trim(node, slots, cause, out);
  else if (traitsOf(server).trimsByCommand) relay(server, [trimCommand(slots)]);
}

const pairsIn = (words: readonly string[]): Range[] =>
  words.flatMap((word, i): Range[] => (i % 2 === 0 ? [[Number(word), Number(words[i + 1])]] : []));

/** A6. A replica carries out CLUSTER SYNCSLOTS. Most of its forms only pass through. */
export function obey(node: NodeState, argv: readonly string[], out: Outbox): void {
  const [, , what, option, value = '', , id = '', , error = ''] = argv;
  if (what === 'ESTABLISH') hide(node.server, { id, ranges: pairsIn(argv.slice(8)) });
  else if (what === 'FINISH')
    endImport(node, id, { phase: value === 'SUCCESS' ? 'completed' : 'failed', error }, out);
  else if (option === 'ASM-TASK') obeyState(node, value.split(':'), out);
}

function obeyState(
  node: NodeState,
  [id = '', , , operation, state, ranges = '']: string[],
  out: Outbox,
): void {
  if (operation !== 'import') return;
  if (state === 'completed' || state === 'failed') endImport(node, id, { phase: state, error: '' }, out);
  else hide(node.server, { id, ranges: pairsIn(ranges.split(/[ -]/)) });
}

function endImport(node: NodeState, id: string, ending: Pick<Task, 'phase' | 'error'>, out: Outbox): void {
  followImports(node, out);
  reveal(node.server, id);
  const task = tasksOf(node.cluster).find((each) => each.id === id);
  if (task) stopFollowing(node, task, ending, out);
}

/**
 * A6. Adds a task for each import that the data set knows of, whether it came by the stream, in a copy or
 * from the disk.
 */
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

/** A9. Moves a finished task to the list of past ones, which has a limit. */
export function retire(node: NodeState, task: Task, isKept = true): void {
  const { migrations } = node.cluster;
  if (migrations === null) return;
  migrations.current = migrations.current.filter((each) => each !== task);
  if (isKept) migrations.past = [task, ...migrations.past];
  trimPast(node);
}

/**
 * A6. Cuts the list of past tasks to its limit. The cron calls it too, since the limit may have been lowered.
 */
export function trimPast({ cluster: { migrations }, server }: NodeState): void {
  if (migrations === null) return;
  const { parameters } = server;
  const most =
    traitsOf(server).migrationStarter === 'target'
      ? parameters['cluster-slot-migration-max-archived-tasks']
      : parameters['cluster-slot-migration-log-max-len'] - migrations.current.length;
  if (migrations.past.length > most) migrations.past = migrations.past.slice(0, Math.max(0, most));
}
