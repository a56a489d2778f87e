// Without a cluster: what share of the writes each server gets. Source: SPEC V1, V3. Boundary: reads only.
import { attemptInGroup } from '../../availability/group.ts';
import { callersIn, hasPrograms } from '../../availability/monitor.ts';
import { serversOf } from '../../checkers/world.ts';
import type { ClientState } from '../../client/state.ts';
import type { RunState } from '../../kernel/state.ts';
import { seconds } from '../../kernel/time.ts';
import { monitorOf, pastOf } from '../observers.ts';
import type { NodeView, Relations } from '../view.ts';

/** A person or a program counts as a writer for this long after a write. */
const JUST_NOW = seconds(3);

const writesSteadily = (client: ClientState | null): boolean =>
  !!client?.workload && client.workload.rate > 0 && client.workload.reads < 1;

export function writersIn(run: RunState): (view: NodeView) => Relations['writers'] {
  const monitor = monitorOf(run);
  const attempts = callersIn(monitor, run, true).map((caller) => ({
    ...attemptInGroup(caller, run.endpoint ?? monitor.master),
    isSteady: writesSteadily(caller.client),
  }));
  const steady = attempts.filter(({ isSteady }) => isSteady);
  const written = [...pastOf(run).writtenAt].flatMap(([name, at]) => (run.now - at < JUST_NOW ? name : []));
  const living = serversOf(run).filter(({ status }) => status !== 'dead');
  const masters = living.filter(({ server }) => !server.master);
  const isServed = attempts.every(({ blocker }) => blocker === null);
  return (view) => {
    const { index, name } = view;
    const isAlone = isServed && living.every((each) => each.name === name || !written.includes(each.name));
    // Nobody knows where a person will write next, unless there is only one master, and it is still in use.
    const isInUse =
      !pastOf(run).replaced.has(name) ||
      (view.role === 'master' && view.slots.length > 0) ||
      written.includes(name);
    if (steady.length === 0)
      return isAlone && isInUse && masters.length === 1 && attempts.every(({ at }) => at === index)
        ? 'all'
        : null;
    const { length } = steady.filter(({ at, blocker }) => at === index && blocker === null);
    if (length === 0 && !written.includes(name)) return 'none';
    return isAlone && length === steady.length ? 'all' : 'some';
  };
}

/** Whether this is a person's client with nothing to send, while a workload runs. */
export function isIdleBesideWorkload({ processes }: RunState, client: ClientState): boolean {
  if (client.kind !== 'client' || client.exchanges.size > 0) return false;
  return processes.some(({ kind, state }) => kind === 'workload' && (state as ClientState).workload?.rate);
}

/** Whether this is a person's client beside real programs. What it finds says nothing of them. */
export const isOnlooker = (run: RunState, { kind }: ClientState): boolean =>
  kind === 'client' && hasPrograms(run);
