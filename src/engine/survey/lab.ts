// Which server a client of the lab would be given, and which stand apart. Source: SPEC L4 (ours).
// Boundary: an observer's memory. In other worlds the configuration says both from the start.
import { attemptInGroup } from '../availability/group.ts';
import { callersIn, markChange } from '../availability/monitor.ts';
import type { Monitor } from '../availability/monitor.ts';
import { newestOf, watchersIn } from '../checkers/sentinelReach.ts';
import { mastersIn, serversOf } from '../checkers/world.ts';
import type { SeenServer } from '../checkers/world.ts';
import { endpoint } from '../kernel/hosts.ts';
import { endpointAt, listenerAt } from '../kernel/state.ts';
import type { RunState } from '../kernel/state.ts';
import { currentAddress } from '../sentinel/currentMaster.ts';
import { placesInLab } from '../world/clientKnowledge.ts';
import type { Roles } from './slotless/roles.ts';

const hasClientsIn = ({ processes }: RunState): boolean =>
  processes.some(({ kind }) => ['client', 'workload', 'sockets'].includes(kind));

/**
 * Moves the assumed client to the master that has acknowledged a person's write, if its own master does not
 * serve.
 */
export function followWrite(run: RunState, monitor: Monitor, { spares }: Roles, by: string): void {
  if (monitor.isCluster || monitor.blocker === null || run.endpoint !== null || spares.has(by)) return;
  if (hasClientsIn(run) || run.processes.some(({ kind }) => kind === 'sentinel')) return;
  const master = serversOf(run).find(({ name, server }) => name === by && server.master === null);
  const address = master && endpointAt(run, master.index);
  if (!address || callersIn(monitor, run, true).some((caller) => attemptInGroup(caller, address).blocker))
    return;
  monitor.master = address;
  monitor.mayDiffer = true;
  markChange(monitor, run.now);
}

/**
 * Resets the assumed client's address once a client process exists. That process knows nothing of the assumed
 * one, so its own first address counts from its start.
 */
function yieldToClients(run: RunState, monitor: Monitor): void {
  if (!monitor.mayDiffer || !run.processes.some(({ kind }) => kind === 'client' || kind === 'workload'))
    return;
  monitor.master = placesInLab(run)[0] ?? monitor.master;
  monitor.mayDiffer = false;
}

/**
 * Updates which server the lab's clients use, and which servers are spare. The first master gets the clients.
 * While the lab is set up, the assumed client goes with it when it begins to copy another. Once it has had a
 * replica, that is a failover, of which only sentinels tell a client.
 */
export function followLab(run: RunState, monitor: Monitor, { spares, copied }: Roles): void {
  yieldToClients(run, monitor);
  const servers = serversOf(run);
  const masterOf = mastersIn(servers);
  const sources = servers.flatMap((seen) => masterOf(seen) ?? []);
  for (const { name } of sources) copied.add(name);
  const newest = newestOf(watchersIn(run));
  const watched =
    newest && servers.find(({ index }) => index === listenerAt(run, currentAddress(newest.group)));
  const given = servers.find(({ name }) => name === monitor.master.name);
  let chosen = given ?? watched ?? servers.find(({ server }) => server.master === null);
  if (given && !hasClientsIn(run) && run.endpoint === null) {
    const isApart = given.server.master === null && !sources.includes(given);
    if (isApart) chosen = [watched, sources[0]].find((seen) => seen && spares.has(seen.name)) ?? given;
    if (chosen !== given) spares.add(given.name);
    const stays = !newest && chosen === given && given.server.master !== null && copied.has(given.name);
    monitor.mayDiffer ||= stays;
    if (!stays)
      for (let hops = 0; hops < servers.length && chosen?.status === 'up'; hops++)
        chosen = masterOf(chosen) ?? chosen;
  }
  if (chosen) monitor.master = endpointAt(run, chosen.index);
  for (const seen of [chosen, watched, ...sources, ...servers.filter(({ server }) => server.master)])
    if (seen) spares.delete(seen.name);
}

/**
 * Returns the address of a replica's master as `awaits`, if no server has been started there. Otherwise null.
 */
export function awaitedBy(
  run: RunState,
  { server: { master } }: SeenServer,
): { readonly awaits: string } | null {
  return master && listenerAt(run, master.address) === -1 ? { awaits: endpoint(master.address) } : null;
}
