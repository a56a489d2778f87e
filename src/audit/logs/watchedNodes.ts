// Detects sentinels that watch a cluster node, from logs alone or from logs together with command output.
// Boundary: the story gets an outcome, and the model a finding. No verdict changes.
import type { LogEvent } from '../../engine/log/table';
import { listensAt } from '../read';
import type { Server, Topology } from '../read';
import type { Model } from '../verdict';
import { isOpen } from './kinds';
import type { Someone } from './processes';
import { hasEnded, hostOf, isAddress, placeOf, portOf } from './run';
import type { Ref, Run } from './run';
import type { Outcome, Story } from './types';

/** Records under which address a sentinel watches each master. */
export function noteWatch(run: Run, event: LogEvent): void {
  if (event.type === '+switch-master') return watch(run, event.group, placeOf(event));
  if (!('instance' in event) || !event.instance) return;
  const master = event.instance.master ?? event.instance;
  watch(run, master.name, event.type === '-monitor' ? null : placeOf(master));
}

function watch({ watched, formerlyWatched, last }: Run, group: string, address: Ref | null): void {
  const before = watched.get(group);
  if (before && before !== address) formerlyWatched.set(before, last);
  if (address) watched.set(group, address);
  else watched.delete(group);
}

/** Returns the addresses of the masters that running sentinels watch when their logs end. */
export const watchedAddressesOf = (all: readonly Someone[]): Ref[] =>
  all.flatMap(({ runs }) => {
    const run = runs.at(-1);
    return run && !hasEnded(run) ? [...run.watched.values()] : [];
  });

/** Returns each address that a log shows to be a cluster node, with the time from which it may have been one. */
export function clusterAddressesOf(all: readonly Someone[]): Map<Ref, number> {
  const since = new Map<Ref, number>();
  for (const { runs, refs } of all)
    for (const run of runs.filter(({ isCluster }) => isCluster)) {
      // A cluster node replicates only other nodes of its cluster.
      const masters = [...run.mentions].flatMap(([ref, role]) => (role === 'master' ? ref : []));
      const start = run.hasStart ? run.first : -Infinity;
      for (const address of [...refs.filter(isAddress), ...masters, ...run.pairs.values()])
        since.set(address, Math.min(start, since.get(address) ?? Infinity));
    }
  return since;
}

/**
 * Returns the addresses that were cluster nodes while a sentinel watched them. A server that joined a cluster
 * only after the sentinel's last line about it does not count.
 */
export function watchedNodesInLogs(all: readonly Someone[]): Ref[] {
  const since = clusterAddressesOf(all);
  return all
    .flatMap(({ runs }) => runs)
    .flatMap(({ watched, formerlyWatched, last }) => [
      ...[...watched.values()].map((address) => [address, last] as const),
      ...formerlyWatched,
    ])
    .flatMap(([address, until]) => ((since.get(address) ?? Infinity) <= until ? address : []));
}

/**
 * Adds the outcome that sentinels watch the cluster nodes at these addresses. It becomes the headline, or
 * comes second after lasting trouble, deleted keys or a failover.
 */
export function withWatchedNodes(story: Story, addresses: readonly Ref[]): Story {
  const names = story.processes.flatMap(({ name, refs }) =>
    refs.some((ref) => addresses.includes(ref)) ? name : [],
  );
  if (names.length === 0 || story.outcomes.some(({ kind }) => kind === 'sentinelsOnCluster')) return story;
  const added: Outcome = {
    kind: 'sentinelsOnCluster',
    names,
    other: null,
    evidence: [],
    findings: [{ kind: 'clusterPromotesItself' }],
    warnings: [],
  };
  const [first, ...others] = story.outcomes;
  if (first.kind === 'calm') return { ...story, outcomes: [added, ...others] };
  const staysFirst = isOpen(first) || ['keysDeleted', 'failovers', 'tookOver'].includes(first.kind);
  return { ...story, outcomes: staysFirst ? [first, added, ...others] : [added, first, ...others] };
}

const isAt = (server: Server, address: Ref): boolean =>
  listensAt(server, { host: hostOf(address), port: portOf(address) });

/**
 * Adds an outcome to the story if the pasted output of a cluster shows that masters in the sentinels' logs
 * are its nodes.
 */
export function storyBesideOutput(story: Story, { deployment, servers }: Topology): Story {
  const nodes = deployment === 'cluster' ? servers : [];
  return withWatchedNodes(
    story,
    story.watchedAddresses.filter((address) => nodes.some((node) => isAt(node, address))),
  );
}

/** Adds to the model the watched cluster nodes that only the logs reveal, so that they get a finding. */
export function modelBesideLogs(model: Model, story: Story): Model {
  const { topology } = model;
  const { deployment, servers, watched, watchedNodes = [] } = topology;
  const isWatchedNode = (server: Server): boolean =>
    deployment === 'cluster'
      ? story.watchedAddresses.some((address) => isAt(server, address))
      : server.name === watched?.master && story.clusterAddresses.some((address) => isAt(server, address));
  const names = new Set([...watchedNodes, ...servers.filter(isWatchedNode).map(({ name }) => name)]);
  return names.size === 0 ? model : { ...model, topology: { ...topology, watchedNodes: [...names] } };
}
