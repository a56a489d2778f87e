// Which nodes of a cluster will lose their data, as things look now: those that will copy a server without these data.
// Source: SPEC W11; E1, F3, S6. Boundary: a forecast from outside; a healed cut or a person's command can change it.
import type { ClusterState } from '../cluster/cluster.ts';
import { iAmMaster, myMaster, quorum } from '../cluster/cluster.ts';
import { NOBODY, eachRun } from '../cluster/slots.ts';
import { FAIL, eachNode, hasFlag, isVoter } from '../cluster/table.ts';
import { isCut } from '../kernel/paths.ts';
import { extentsOf } from '../checkers/copies.ts';
import { reaches } from '../checkers/histories.ts';
import type { Histories } from '../checkers/histories.ts';
import { mastersIn, nodesOf, ownersIn, serversOf } from '../checkers/world.ts';
import type { SeenServer, ObservedWorld } from '../checkers/world.ts';

/** The tests that predict whether a cluster's master will be replaced, and by which replica. */
interface Succession {
  /** Whether the others will replace this master if some replica can take over. */
  isInTrouble(master: SeenServer): boolean;
  couldReplace(replica: SeenServer, master: SeenServer): boolean;
  isReplaced(master: SeenServer): boolean;
}

/** W11. The servers that will keep their data. */
export function lasting(world: ObservedWorld, histories: Histories): readonly SeenServer[] {
  const servers = serversOf(world);
  const masterOf = mastersIn(servers);
  const sourceOf = ({ server, ...seen }: SeenServer): SeenServer | null => {
    const at = server.master?.at;
    if (at === undefined) return masterOf({ server, ...seen });
    return (
      servers.find(({ server: { address } }) => address.ip === at.ip && address.port === at.port) ?? null
    );
  };
  const { isInTrouble, couldReplace, isReplaced } = amongNodes(world);
  const stays = (seen: SeenServer, steps: number): boolean => {
    const source = steps === 0 || isMaster(seen) ? null : sourceOf(seen);
    if (source === null) {
      if (!isMaster(seen)) return true;
      const heirs = isInTrouble(seen) ? servers.filter((other) => couldReplace(other, seen)) : [];
      return !isReplaced(seen) && heirs.length === 0;
    }
    if (isInTrouble(source) && couldReplace(seen, source)) return true;
    // A cut only postpones the copy. A source that does not run may still be replaced by one that has the data.
    return (source.status !== 'up' || goesOn(histories, seen, source)) && stays(source, steps - 1);
  };
  return servers.filter((seen) => stays(seen, MAX_CHAIN_LENGTH));
}

const MAX_CHAIN_LENGTH = 10;

const isMaster = ({ cluster, server }: SeenServer): boolean =>
  cluster === null ? server.master === null : iAmMaster(cluster);

/**
 * Whether a replica will keep its data. It will if the source has all of them or already sends it the rest,
 * since no full copy then replaces them.
 */
function goesOn(histories: Histories, { server }: SeenServer, source: SeenServer): boolean {
  if (server.master?.state === 'connected') return true;
  const [has] = extentsOf(source.server);
  const [had] = extentsOf(server);
  return had === undefined || (has !== undefined && reaches(histories, has, had));
}

const canTalk = (
  { paths }: ObservedWorld,
  { index }: { readonly index: number },
  other: SeenServer,
): boolean =>
  index === other.index ||
  (other.status === 'up' && !isCut(paths, index, other.index) && !isCut(paths, other.index, index));

/**
 * F3, E1. Returns a cluster's rules of succession: a majority of masters replaces a master that it cannot
 * reach.
 */
function amongNodes(world: ObservedWorld): Succession {
  const nodes = nodesOf(world);
  const voters = nodes.filter(({ cluster: { table, id } }) => isVoter(table, id));
  // Once the whole cluster has stopped, what its nodes knew decides, since they start with that again.
  const isRunning = nodes.some(({ status, cluster }) => status === 'up' && knowsOwners(cluster));
  const owners = ownersIn(world, isRunning ? 'running' : 'all');
  const failed = failedIn(nodes.filter(({ status }) => status === 'up').map(({ cluster }) => cluster));
  const hasMajority = (seen: SeenServer, cluster: ClusterState): boolean =>
    voters.filter((voter) => canTalk(world, seen, voter)).length >= quorum(cluster);
  const follows = ({ status, cluster }: SeenServer, master: SeenServer): boolean =>
    status === 'up' && cluster !== null && myMaster(cluster) === master.cluster?.id;
  const runningVoters = voters.filter(({ status }) => status === 'up').length;
  /** Whether the master is dead, and only cuts keep all its replicas from being elected. They just postpone that. */
  const isPostponed = (master: SeenServer, cluster: ClusterState): boolean =>
    master.status === 'dead' &&
    runningVoters >= quorum(cluster) &&
    !nodes.some((node) => follows(node, master) && hasMajority(node, node.cluster));
  return {
    isInTrouble: (master) =>
      master.status !== 'up' ||
      master.cluster === null ||
      failed.has(master.cluster.id) ||
      !hasMajority(master, master.cluster),
    couldReplace: (replica, master) =>
      replica.cluster !== null &&
      follows(replica, master) &&
      (hasMajority(replica, replica.cluster) || isPostponed(master, replica.cluster)),
    isReplaced: ({ index, cluster }) =>
      cluster !== null && hasLostAll(cluster, (slot) => owners.of(slot)?.index === index),
  };
}

/**
 * Returns the ids of the nodes that are marked FAIL. FAIL needs a quorum, so the first table that shows it is
 * enough.
 */
function failedIn(clusters: readonly ClusterState[]): ReadonlySet<number> {
  const failed = new Set<number>();
  const table = clusters.find((cluster) => cluster.table.failed > 0)?.table;
  if (table)
    eachNode(table, (id) => {
      if (hasFlag(table, id, FAIL)) failed.add(id);
    });
  return failed;
}

function knowsOwners({ ownership }: ClusterState): boolean {
  let knows = false;
  eachRun(ownership, (_first, _last, owner) => {
    knows ||= owner !== NOBODY;
  });
  return knows;
}

/**
 * Whether the node claims slots, and owns none of them. In a reshard, the target owns a slot before the
 * source hears of that.
 */
function hasLostAll({ ownership, id }: ClusterState, owns: (slot: number) => boolean): boolean {
  let claims = false;
  let keeps = false;
  eachRun(ownership, (first, last, owner) => {
    if (owner !== id) return;
    claims = true;
    for (let slot = last; slot >= first && !keeps; slot--) keeps = owns(slot);
  });
  return claims && !keeps;
}
