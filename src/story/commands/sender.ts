// Chooses the process that sends what is typed into the stage's command field, and the server that gets it. Pure.
import { BESIDE_WORKLOAD, isWorkloadName } from '../../engine/names';
import type { ClientView } from '../../engine/survey/view';
import { createCutTest } from '../state/cuts';
import { isUp } from '../state/run';
import type { Note, RunView } from '../state/run';
import { hasSlots } from '../state/servers';

/** The default client of the command field. It follows redirects, and asks the sentinels for the master. */
const FIELD_CLIENT = 'c1';

const currentFieldClient = (notes: readonly Note[]): string =>
  notes.findLast(
    ({ type, process }) => type === 'command' && (process === FIELD_CLIENT || process === BESIDE_WORKLOAD),
  )?.process ?? FIELD_CLIENT;

/**
 * Returns the name of the process that sends the command field's next command. All clients are drawn in one
 * place, so the sender must reach the same servers as the workload. As long as the user's current client
 * does, it is kept, with its routing table. Otherwise the command goes straight to the master to which the
 * workload still writes, or through a client that has the workload's cuts.
 */
export function chooseFieldSender(
  { nodes, cuts, notes }: Pick<RunView, 'nodes' | 'cuts'> & { readonly notes: readonly Note[] },
  clients: readonly Pick<ClientView, 'name' | 'master'>[],
): string {
  const current = currentFieldClient(notes);
  const workload = clients.find(({ name }) => isWorkloadName(name));
  if (!workload) return current;
  const isCut = createCutTest(cuts);
  const unreachable = nodes.filter(({ name }) => isCut(workload.name, name) || isCut(name, workload.name));
  if (unreachable.length === 0) return current;
  const hasSameCuts = nodes.every(
    ({ name }) =>
      isCut(current, name) === isCut(workload.name, name) &&
      isCut(name, current) === isCut(name, workload.name),
  );
  if (hasSameCuts && clients.some(({ name, master }) => name === current && master === workload.master))
    return current;
  const master = nodes.find(({ name }) => name === workload.master);
  return master && !unreachable.includes(master) ? master.name : BESIDE_WORKLOAD;
}

/**
 * Returns the sentinel that gets a SENTINEL command: the selected one if it runs, or else the first that does.
 * Null for any other command, and in a world without sentinels.
 */
export function chooseSentinelFor(
  [command = '']: readonly string[],
  { nodes, selection }: Pick<RunView, 'nodes'> & { readonly selection: string | null },
): string | null {
  if (!/^sentinel$/i.test(command)) return null;
  const sentinels = nodes.filter(({ role }) => role === 'sentinel');
  const running = sentinels.filter(isUp);
  return (running.find(({ name }) => name === selection) ?? running[0] ?? sentinels[0])?.name ?? null;
}

/** Matches commands that concern one server. A cluster client would send each to a node of its own choice. */
const SERVER_COMMANDS =
  /^(?:config|cluster|info|role|dbsize|keys|scan|flush(?:all|db)|(?:bg)?save|bgrewriteaof|lastsave|shutdown|debug)$/i;

/**
 * Returns the cluster node that gets a command such as CONFIG or INFO: the selected one, or else the first
 * master that runs. Null for any other command, and outside a cluster.
 */
export function chooseServerFor(
  [command = '']: readonly string[],
  { nodes, selection }: Pick<RunView, 'nodes'> & { readonly selection: string | null },
  isCluster: boolean,
): string | null {
  if (!isCluster || !SERVER_COMMANDS.test(command)) return null;
  const running = nodes.filter(isUp);
  const selected = running.find(({ name }) => name === selection);
  return (selected ?? running.find(hasSlots))?.name ?? null;
}

/**
 * Returns the process to which a terminal connects by default: the selected one if it is running, else a running master,
 * else any running process.
 */
export function defaultTerminalTarget(nodes: RunView['nodes'], selected: string | null): string {
  const running = nodes.filter(({ process }) => process === 'up');
  const found =
    running.find(({ name }) => name === selected) ??
    running.find(({ role }) => role === 'master') ??
    running[0];
  return (found ?? nodes[0])?.name ?? FIELD_CLIENT;
}
