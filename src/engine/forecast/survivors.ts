// Which servers of a world without a cluster have the data that all will have in the end. Source: SPEC W11; Q8, Q10.
// Boundary: a forecast from outside; a healed cut or a person's command can change it.
import { isCut } from '../kernel/paths.ts';
import { listenerAt } from '../kernel/state.ts';
import type { RunState } from '../kernel/state.ts';
import { currentAddress } from '../sentinel/currentMaster.ts';
import { sentinelOutlook } from './optionalOutlook.ts';
import { newestOf, suitableReplicas, watchersIn } from '../checkers/sentinelReach.ts';
import type { Watcher } from '../checkers/sentinelReach.ts';
import { mastersIn, serversOf } from '../checkers/world.ts';
import type { SeenServer } from '../checkers/world.ts';

/**
 * Which servers of a world without a cluster were chosen as master, or added and never used. The servers do
 * not remember that.
 */
export interface Choices {
  /** The names of the servers that were promoted, or that clients were pointed at; the latest last. */
  preferred: readonly string[];
  /** Added servers that have had nothing to do with the others yet. */
  readonly spares: Set<string>;
}

const isRunningMaster = ({ status, server }: SeenServer): boolean =>
  status === 'up' && server.master === null;

/**
 * Returns the servers whose data will last. `acting` is the master that clients use. While no master runs and
 * none is coming, any server may be the one.
 */
export function survivors(
  run: RunState,
  { preferred, spares }: Choices,
  acting: SeenServer | undefined,
): readonly SeenServer[] {
  const servers = serversOf(run);
  const byHand = servers
    .filter((seen) => isRunningMaster(seen) && !spares.has(seen.name))
    .toSorted((a, b) => preferred.indexOf(b.name) - preferred.indexOf(a.name));
  const masters =
    bySentinels(run, servers) ?? (acting && isRunningMaster(acting) ? [acting] : byHand.slice(0, 1));
  if (masters.length === 0) return withoutDemoted(run, servers);
  return [...masters, ...servers.filter(({ name }) => spares.has(name))];
}

/**
 * Leaves out the watched server if it replicates its own replica. Sentinels never promote the server that
 * they watch, so it will copy that one.
 */
function withoutDemoted(run: RunState, servers: readonly SeenServer[]): readonly SeenServer[] {
  const newest = newestOf(watchersIn(run));
  const watched =
    newest && servers.find(({ index }) => index === listenerAt(run, currentAddress(newest.group)));
  const masterOf = mastersIn(servers);
  const source = watched?.status === 'up' ? masterOf(watched) : null;
  const isCycle = source?.status === 'up' && source !== watched && masterOf(source) === watched;
  return isCycle ? servers.filter((seen) => seen !== watched) : servers;
}

/**
 * Returns the servers whose data the sentinels will keep: the replicas that may be promoted, or else the
 * master that stays. Null without sentinels, or if neither exists.
 */
function bySentinels(run: RunState, servers: readonly SeenServer[]): readonly SeenServer[] | null {
  const watchers = watchersIn(run);
  const newest = newestOf(watchers);
  if (!newest) return null;
  const outlook = sentinelOutlook(run);
  if (outlook === null || outlook.obstacle !== null) {
    const master = servers.find(({ index }) => index === listenerAt(run, currentAddress(newest.group)));
    return master && isRunningMaster(master) ? [master] : null;
  }
  const { leader, missedBy, replica } = outlook;
  const choosing = watchers.filter(({ name }) => name === leader || missedBy.includes(name));
  const suitable = choosing.flatMap((watcher) => suitableReplicas(run, watcher));
  const candidates = servers.filter(({ index, name }) =>
    replica ? name === replica : suitable.includes(index),
  );
  const priorityOf = ({ server }: SeenServer): number => server.parameters['replica-priority'];
  const best = Math.min(...candidates.map(priorityOf));
  const masterOf = mastersIn(servers);
  const equals = candidates.filter((seen) => priorityOf(seen) === best);
  const furthest = Math.max(0, ...equals.map(({ server }) => (server.master ? server.offset : 0)));
  return equals
    .filter((seen) => seen.server.master !== null || reportedOffset(run, choosing, seen) >= furthest)
    .map((seen) => {
      // Until its promotion, a replica still gets what its master has. A busy one may read its promotion first.
      const source = masterOf(seen);
      const isLate = seen.name === replica && (run.processes[seen.index]?.busyUntil ?? 0) > run.now;
      const isFed = !isLate && source?.status === 'up' && seen.server.master?.state === 'connected';
      return isFed && !isCut(run.paths, source.index, seen.index) ? source : seen;
    });
}

/**
 * Q8. Returns the offset by which sentinels rank a server. They read none from a master, so it is what it
 * last reported as a replica, if it ever was one.
 */
function reportedOffset(run: RunState, watchers: readonly Watcher[], { index }: SeenServer): number {
  const reports = watchers
    .flatMap(({ group }) => [...group.replicas.values()])
    .filter(({ address }) => listenerAt(run, address) === index);
  return Math.max(0, ...reports.map(({ offset }) => offset));
}
