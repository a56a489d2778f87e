// Carries out actions. An action changes processes (kill, freeze …) or becomes an input of one process (command, workload).
// Its note can be named as the cause of everything that follows. An action that makes no sense is refused and changes nothing.
// Boundary: network, processors and disks are in conditions.ts, random faults in chaos.ts.
import { badLineOf } from '../server/index.ts';
import { receiversOf } from './receivers.ts';
import { isServer } from '../checkers/world.ts';
import { changeChaos } from './chaos.ts';
import type { addSentinels } from './reconfigure.ts';
import { checkAction } from './check.ts';
import { conditions } from './conditions.ts';
import { MAX_NODES } from '../config.ts';
import { tamper } from './tamper.ts';
import { followUnsent } from './unsent.ts';
import { optional } from '../kernel/optional.ts';
import { copyCuts } from '../kernel/paths.ts';
import { NO_NOTE } from '../kernel/process.ts';
import type { NoteNumber } from '../kernel/process.ts';
import { endpointAt, processAtIndex } from '../kernel/state.ts';
import { OPERATOR, interrupt } from './operator.ts';
import { redacted } from '../server/clients/redacted.ts';
import type { ProcessRecord } from '../kernel/state.ts';
import type { KernelNote } from '../kernel/notes.ts';
import type { Action, ProcessVerb } from '../record.ts';
import { machineOf } from '../machine/state.ts';
import { hasServer } from '../world/build.ts';
import type { addInLab, restartInLab } from './lab/byHand.ts';
import { ALL_SERVERS, BESIDE_WORKLOAD, isTerminalName, isZoneName } from '../names.ts';
import { hasAddress, restart, whyNotThere, whyNotVersion } from './restart.ts';
import type { Refusal } from './refusals.ts';
import { erase } from './erase.ts';
import { overLiveConnection } from './connection.ts';
import { changeWorkload } from './workload.ts';
import { indexOf, noteAction, refuse } from './context.ts';
import type { Context } from './context.ts';

type ActionHandler<T extends Action['type']> = (
  context: Context,
  action: Extract<Action, { readonly type: T }>,
) => Refusal;
type TerminalHandler = ActionHandler<'type' | 'save' | 'interrupt' | 'hangup'>;

export const optionalActions = {
  operate: optional<ActionHandler<'operate'>>('operator'),
  addSentinels: optional<typeof addSentinels>('sentinel'),
  terminal: optional<TerminalHandler>('shell'),
  lab: optional<{ readonly addInLab: typeof addInLab; readonly restartInLab: typeof restartInLab }>('shell'),
  socket: optional<ActionHandler<'socket'>>('bridge'),
  bus: optional<ActionHandler<'bus'>>('bridge'),
} as const;

const toTerminal: TerminalHandler = (context, action) => optionalActions.terminal.get()(context, action);

const does: { readonly [T in Action['type']]: ActionHandler<T> } = {
  ...conditions,
  kill: change,
  unplug: change,
  restart: change,
  freeze: change,
  thaw: change,
  erase,
  tamper,
  chaos: changeChaos,
  add: addNode,
  workload: changeWorkload,
  repoint,
  command,
  operate: (context, action) => optionalActions.operate.get()(context, action),
  type: toTerminal,
  save: toTerminal,
  interrupt: (context, action) => (isTerminalName(action.id) ? toTerminal : cancel)(context, action),
  hangup: toTerminal,
  socket: (context, action) => optionalActions.socket.get()(context, action),
  bus: (context, action) => optionalActions.bus.get()(context, action),
};

/**
 * Checks an action and carries it out. Returns why it was refused, or null. The compiler cannot see that each
 * type of action meets its own function, so the type is widened here.
 */
export const act = (context: Context, action: Action): Refusal =>
  checkAction(action) ??
  (does[action.type] as (context: Context, action: Action) => Refusal)(context, action);

type ProcessChange = Extract<Action, { readonly type: ProcessVerb }>;

function change(context: Context, action: ProcessChange): Refusal {
  return isZoneName(action.id) ? changeZone(context, action) : changeProcess(context, action, action.id);
}

/** N11. Changes every process of the zone for which the action makes sense. Refused if there is none. */
function changeZone(context: Context, change: ProcessChange): Refusal {
  const { run } = context;
  const { id: zone } = change;
  if (change.type === 'restart' && hasAddress(change)) return refuse('notNode', zone);
  const members = context.membersOf(zone).map((name) => run.processes[indexOf(run, name)] as ProcessRecord);
  const [first] = members;
  if (!first) return refuse('unknown', zone);
  const sensible = members.filter(({ name }) => whyNot(context, change, indexOf(run, name)) === null);
  for (const { name } of sensible) changeProcess(context, change, name);
  return sensible.length > 0 ? null : whyNot(context, change, indexOf(run, first.name));
}

function changeProcess(context: Context, change: ProcessChange, id: string): Refusal {
  const { run, loop } = context;
  const verb = change.type;
  if (id === OPERATOR && verb === 'kill') return interrupt(run, loop);
  const index = indexOf(run, id);
  const process = run.processes[index];
  if (!process || process.kind === 'removed') return refuse('unknown', id);
  if (!isServer(process.kind) && process.kind !== 'sentinel') return refuse('notNode', id);
  const why = whyNot(context, change, index);
  if (why) return why;
  const machine = machineOf(run);
  if (machine && change.type === 'restart')
    return hasAddress(change)
      ? refuse('keepsPort', id)
      : optionalActions.lab.get().restartInLab(context, machine, index, change);
  carryOut(context, change, index);
  return null;
}

function carryOut(context: Context, change: ProcessChange, index: number): void {
  const { run, loop } = context;
  const process = processAtIndex(run, index);
  const note = (body: KernelNote): NoteNumber => noteAction(context, process.name, body);
  followUnsent(run, index, change.type);
  switch (change.type) {
    case 'kill':
      process.fault = note({ type: 'killed' });
      return loop.crash(index, 'process');
    case 'unplug':
      process.fault = note({ type: 'unplugged' });
      return loop.crash(index, 'machine');
    case 'freeze':
      process.fault = note({ type: 'frozen' });
      process.status = 'frozen';
      return;
    case 'restart':
      return restart(context, index, change);
    case 'thaw':
      note({ type: 'thawed' });
      loop.thaw(index);
  }
}

const whyNot = ({ run }: Context, change: ProcessChange, index: number): Refusal =>
  nonsense(processAtIndex(run, index), change.type) ??
  (change.type === 'restart' ? whyNotThere(run, index, change) : null);

function nonsense(process: ProcessRecord, verb: ProcessVerb): Refusal {
  const { name, status } = process;
  if (verb === 'restart') return status === 'dead' ? null : refuse('running', name);
  if (status === 'dead') return refuse('dead', name);
  if (verb === 'freeze') return status === 'up' ? null : refuse('frozen', name);
  if (verb === 'thaw') return status === 'frozen' ? null : refuse('notFrozen', name);
  return null;
}

/** Starts an empty node that has met no other node. Commands make it join a cluster and give it a role. */
function addNode(context: Context, action: Extract<Action, { type: 'add' }>): Refusal {
  const { run, loop, addNode: make } = context;
  if (action.sentinels) return optionalActions.addSentinels.get()(context, action.sentinels, action.version);
  const machine = machineOf(run);
  if (machine) return optionalActions.lab.get().addInLab(context, machine, action.version);
  if (run.processes.filter(({ kind }) => isServer(kind)).length >= MAX_NODES)
    return refuse('tooManyNodes', String(MAX_NODES));
  const { version = context.config.version } = action;
  const refusal = whyNotVersion(run, version);
  if (refusal) return refusal;
  const badLine = badLineOf(context.config.parameters, version);
  if (badLine) return refuse('cannotStart', badLine);
  const index = make(version);
  const cause = noteAction(context, processAtIndex(run, index).name, {
    type: 'added',
    ...(action.version && { version }),
  });
  loop.give(index, { type: 'boot', cause });
  return null;
}

/** C78. Points all clients at another server as their master. Refused with a cluster or sentinels. */
function repoint(context: Context, action: Extract<Action, { type: 'repoint' }>): Refusal {
  const { run, loop, config } = context;
  const { id } = action;
  const index = indexOf(run, id);
  if (index === -1) return refuse('unknown', id);
  if (!isServer(processAtIndex(run, index).kind)) return refuse('notNode', id);
  if (config.deployment === 'cluster' || config.deployment === 'sentinel') return refuse('findsMaster', '');
  run.endpoint = endpointAt(run, index);
  const order = { type: 'repoint', to: run.endpoint };
  const cause = noteAction(context, id, { type: 'repointed' });
  run.processes.forEach(({ kind }, client) => {
    if (kind === 'client' || kind === 'workload') loop.give(client, { type: 'action', action: order, cause });
  });
  return null;
}

function command(context: Context, action: Extract<Action, { type: 'command' }>): Refusal {
  const { id, argv } = action;
  if (argv.length === 0) return refuse('emptyCommand', id);
  if (id === ALL_SERVERS) return commandToAll(context, action);
  const index = context.clientFor(id);
  if (index === null) return hasServer(context.run) ? refuse('unknown', id) : refuse('noServer', '');
  const { paths, processes } = context.run;
  const workload = id === BESIDE_WORKLOAD ? processes.findIndex(({ kind }) => kind === 'workload') : -1;
  if (workload !== -1) copyCuts(paths, workload, index, processes.length);
  const { alias, name } = processAtIndex(context.run, index);
  const cause = noteAction(context, alias ?? name, { type: 'command', argv: redacted(argv) });
  context.loop.give(index, { type: 'action', action, cause });
  return null;
}

/** C99. Cancels the unanswered commands of a client, or of the connection to a server. */
function cancel({ run, loop }: Context, action: Extract<Action, { type: 'interrupt' }>): Refusal {
  const index = run.processes.findIndex(
    ({ kind, name, alias }) => (kind === 'client' || kind === 'plain') && (alias ?? name) === action.id,
  );
  if (index === -1) return refuse('unknown', action.id);
  loop.give(index, { type: 'action', action, cause: NO_NOTE });
  return null;
}

/**
 * N22. Sends a command to all running servers or sentinels. It is noted once, and each reply names that note
 * as its cause.
 */
function commandToAll(context: Context, action: Extract<Action, { type: 'command' }>): Refusal {
  const receivers = receiversOf(context.run, action.argv);
  if (receivers.length === 0) return refuse('noServer', '');
  const cause = noteAction(context, ALL_SERVERS, { type: 'command', argv: redacted(action.argv) });
  for (const id of receivers) {
    const index = context.clientFor(id);
    const own = overLiveConnection(context.run, { ...action, id });
    if (index !== null) context.loop.give(index, { type: 'action', action: own, cause });
  }
  return null;
}
