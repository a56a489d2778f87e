// What an observer remembers because the processes do not: which masters were replaced, where a process was at first,
// and where a person has written.
import { isProcessEnd } from '../actions/notes.ts';
import type { ClientNote } from '../client/notes.ts';
import { headOf } from '../checkers/staleness.ts';
import { mastersIn, serversOf } from '../checkers/world.ts';
import type { NodeState } from '../cluster/cluster.ts';
import type { Address, NoteBody } from '../kernel/process.ts';
import { listenerAt } from '../kernel/state.ts';
import type { RunState } from '../kernel/state.ts';
import { isWorkloadName } from '../names.ts';
import type { SentinelNote } from '../sentinel/notes.ts';

export interface PastEvents {
  /** The names of the masters in whose place another was promoted or chosen, until they take another role. */
  readonly replaced: Set<string>;
  /** The replaced masters that have taken another role since. */
  readonly demoted: Set<string>;
  /** Servers that were promoted and have not ended since. */
  readonly promoted: Set<string>;
  /**
   * The names of the cluster replicas that have caught up with their paused master in a manual failover. A
   * new manual failover or an ordinary election removes the name.
   */
  readonly caughtUp: Set<string>;
  /** Processes whose last exit was a crash. */
  readonly crashed: Set<string>;
  /** The names of the processes that have ended since the last note `added`. */
  readonly ended: Set<string>;
  /** Processes whose last end was a SHUTDOWN. */
  readonly shutDown: Set<string>;
  /** Replicas whose master has ended since they were told to copy it. */
  readonly outlived: Set<string>;
  /**
   * The first client address of each process that has ever ended, by name. No other process can have moved.
   */
  readonly firstAddresses: Map<string, Address>;
  /** When each server last acknowledged a write that came from no workload, µs. */
  readonly writtenAt: Map<string, number>;
  /** Whether a person has ever dropped, delayed or duplicated a message. */
  isTampered: boolean;
}

export const createPast = (): PastEvents => ({
  replaced: new Set(),
  demoted: new Set(),
  promoted: new Set(),
  caughtUp: new Set(),
  crashed: new Set(),
  ended: new Set(),
  shutDown: new Set(),
  outlived: new Set(),
  firstAddresses: new Map(),
  writtenAt: new Map(),
  isTampered: false,
});

const newRoles: ReadonlySet<string> = new Set([
  'promoted',
  'becameMaster',
  'becameReplica',
  'demoted',
  'nodeReset',
  'leftShard',
]);

export function followPast(past: PastEvents, run: RunState, name: string, note: NoteBody): void {
  const { replaced, promoted, caughtUp, crashed, ended, shutDown, outlived, firstAddresses, writtenAt } =
    past;
  const { type } = note;
  if (isWrite(note) && !isWorkloadName(name)) writtenAt.set(note.by, run.now);
  // Sentinels may choose a server that is a master already, and then there is no promotion.
  if (isSwitch(note) && isDeadMaster(run, note.from)) replaced.add(note.from);
  if (isProcessEnd(note) && !firstAddresses.has(name)) {
    const process = run.processes.find((each) => each.name === name);
    if (process) firstAddresses.set(name, { ...process.addresses.client });
  }
  if (type === 'manualFailoverReady') caughtUp.add(name);
  if (type === 'manualFailoverStarted' || (type === 'electionStarted' && !hasAttempt(run, name)))
    caughtUp.delete(name);
  if (type === 'exited') crashed['how' in note && note.how === 'crash' ? 'add' : 'delete'](name);
  if (type === 'tampered') past.isTampered = true;
  if (type === 'added') ended.clear();
  if (isProcessEnd(note)) {
    ended.add(name);
    shutDown['how' in note && note.how === 'shutdown' ? 'add' : 'delete'](name);
    promoted.delete(name);
    for (const replica of replicasOf(run, name)) outlived.add(replica);
  }
  if (newRoles.has(type) || type === 'replicates') outlived.delete(name);
  if (!newRoles.has(type)) return;
  const isPromotion = type === 'promoted' || type === 'becameMaster';
  if (isPromotion) promoted.add(name);
  const old = isPromotion ? masterBefore(run, name) : undefined;
  if (old !== undefined) replaced.add(old);
  if (replaced.delete(name)) past.demoted.add(name);
}

export const isWrite = (
  note: NoteBody,
): note is Extract<ClientNote, { readonly type: 'writeAcknowledged' }> => note.type === 'writeAcknowledged';

const isSwitch = (note: NoteBody): note is Extract<SentinelNote, { readonly type: '+switch-master' }> =>
  note.type === '+switch-master';

const hasAttempt = (run: RunState, name: string): boolean =>
  run.processes.some((each) => each.name === name && (each.state as NodeState).cluster.attempt !== null);

const isDeadMaster = (run: RunState, name: string): boolean =>
  run.processes.some((each) => each.name === name && each.status === 'dead') &&
  serversOf(run).some((each) => each.name === name && !each.server.master);

function replicasOf(run: RunState, name: string): readonly string[] {
  const at = run.processes.find((each) => each.name === name)?.addresses.client;
  return serversOf(run).flatMap(({ name: replica, server: { master } }) =>
    master && master.at.ip === at?.ip && master.at.port === at.port ? replica : [],
  );
}

/**
 * Returns the name of the master that a server copied before its promotion. The promotion is noted before the
 * server drops its master.
 */
function masterBefore(run: RunState, name: string): string | undefined {
  const servers = serversOf(run);
  const seen = servers.find((each) => each.name === name);
  if (!seen?.server.master) return undefined;
  return (
    seen.cluster ? run.processes[listenerAt(run, seen.server.master.at)] : headOf(seen, mastersIn(servers))
  )?.name;
}
