// Which servers will lose their data, as things look now: those that will copy a server without these data.
// Source: SPEC W11; E1, F3, Q6, S6. Boundary: a forecast from outside; a healed cut or a person's command can change it.
import type { ClusterState } from '../cluster/cluster';
import { iAmMaster, myMaster, quorum } from '../cluster/cluster';
import { eachRun } from '../cluster/slots';
import { FAIL, eachNode, hasFlag, isVoter } from '../cluster/table';
import { isCut } from '../kernel/paths';
import { extentsOf } from './copies';
import { reaches } from './histories';
import type { Histories } from './histories';
import { sentinelsOf } from './watchers';
import { mastersIn, nodesOf, ownersIn, serversOf } from './world';
import type { SeenServer, Observed } from './world';

/** What decides whether a master keeps its place. */
interface Succession {
  /** The others will replace it if some replica can take over. */
  isInTrouble(master: SeenServer): boolean;
  couldReplace(replica: SeenServer, master: SeenServer): boolean;
  isReplaced(master: SeenServer): boolean;
}

/** W11. The servers that will keep their data. */
export function lasting(world: Observed, histories: Histories): readonly SeenServer[] {
  const servers = serversOf(world);
  const masterOf = mastersIn(servers);
  const sourceOf = ({ server, ...seen }: SeenServer): SeenServer | null => {
    const at = server.master?.at;
    if (at === undefined) return masterOf({ server, ...seen });
    return (
      servers.find(({ server: { address } }) => address.ip === at.ip && address.port === at.port) ?? null
    );
  };
  const succession = servers[0]?.cluster ? amongNodes(world) : amongServers(world, histories);
  const { isInTrouble, couldReplace, isReplaced } = succession;
  const stays = (seen: SeenServer, steps: number): boolean => {
    const source = steps === 0 || isMaster(seen) ? null : sourceOf(seen);
    if (source === null) {
      if (!isMaster(seen)) return true;
      const heirs = isInTrouble(seen) ? servers.filter((other) => couldReplace(other, seen)) : [];
      return !isReplaced(seen) && heirs.length === 0;
    }
    if (!canTalk(world, seen, source) || (isInTrouble(source) && couldReplace(seen, source))) return true;
    return goesOn(histories, seen, source) && stays(source, steps - 1);
  };
  return servers.filter((seen) => stays(seen, LONGEST_CHAIN));
}

const LONGEST_CHAIN = 10;

const isMaster = ({ cluster, server }: SeenServer): boolean =>
  cluster === null ? server.master === null : iAmMaster(cluster);

/** The source has all of its data, or already sends it the rest, so no full copy will replace them. */
function goesOn(histories: Histories, { server }: SeenServer, source: SeenServer): boolean {
  if (server.master?.state === 'connected') return true;
  const [has] = extentsOf(source.server);
  const [had] = extentsOf(server);
  return had === undefined || (has !== undefined && reaches(histories, has, had));
}

const canTalk = ({ paths }: Observed, { index }: { readonly index: number }, other: SeenServer): boolean =>
  index === other.index ||
  (other.status === 'up' && !isCut(paths, index, other.index) && !isCut(paths, other.index, index));

/** F3, E1. A majority of masters replaces a master that it cannot reach. */
function amongNodes(world: Observed): Succession {
  const nodes = nodesOf(world);
  const voters = nodes.filter(({ cluster: { table, id } }) => isVoter(table, id));
  const owners = ownersIn(world);
  const failed = failedIn(nodes.filter(({ status }) => status === 'up').map(({ cluster }) => cluster));
  const hasMajority = (seen: SeenServer, cluster: ClusterState): boolean =>
    voters.filter((voter) => canTalk(world, seen, voter)).length >= quorum(cluster);
  return {
    isInTrouble: (master) =>
      master.status !== 'up' ||
      master.cluster === null ||
      failed.has(master.cluster.id) ||
      !hasMajority(master, master.cluster),
    couldReplace: (replica, master) =>
      replica.status === 'up' &&
      replica.cluster !== null &&
      myMaster(replica.cluster) === master.cluster?.id &&
      hasMajority(replica, replica.cluster),
    isReplaced({ index, cluster }) {
      const slot = cluster === null ? -1 : firstSlot(cluster);
      return slot !== -1 && owners.of(slot)?.index !== index;
    },
  };
}

/** FAIL needs a quorum, so the first table that shows it is enough. */
function failedIn(clusters: readonly ClusterState[]): ReadonlySet<number> {
  const failed = new Set<number>();
  const table = clusters.find((cluster) => cluster.table.failed > 0)?.table;
  if (table) eachNode(table, (id) => void (hasFlag(table, id, FAIL) && failed.add(id)));
  return failed;
}

function firstSlot({ ownership, id }: ClusterState): number {
  let slot = -1;
  eachRun(ownership, (first, _last, owner) => {
    if (owner === id && slot === -1) slot = first;
  });
  return slot;
}

/** Q6, Q8. Sentinels replace a master that most of them cannot reach. Without them, a promoted server has replaced it. */
function amongServers(world: Observed, histories: Histories): Succession {
  const sentinels = sentinelsOf(world);
  const hasMajority = (seen: SeenServer): boolean =>
    sentinels.filter((sentinel) => sentinel.status === 'up' && canTalk(world, sentinel, seen)).length * 2 >
    sentinels.length;
  const followed = followedBy(sentinels);
  const masters = serversOf(world).filter(({ status, server }) => status === 'up' && server.master === null);
  const isAt = ({ server: { address } }: SeenServer, at: Place | undefined): boolean =>
    address.ip === at?.ip && address.port === at.port;
  return {
    isInTrouble: (master) => sentinels.length > 0 && !hasMajority(master),
    couldReplace: (replica, master) =>
      sentinels.length > 0 &&
      replica.status === 'up' &&
      isAt(master, replica.server.master?.at) &&
      hasMajority(replica),
    isReplaced: (master) =>
      masters.some((other) => {
        if (other.index === master.index) return false;
        if (followed) return isAt(other, followed);
        return extentsOf(master.server).some(({ replid }) =>
          descends(histories, other.server.replid, replid),
        );
      }),
  };
}

interface Place {
  readonly ip: string;
  readonly port: number;
}

/** The master's address in the newest configuration. */
function followedBy(sentinels: ReturnType<typeof sentinelsOf>): Place | undefined {
  const groups = sentinels.flatMap(({ sentinel }) => [...sentinel.masters.values()]);
  return groups.toSorted((a, b) => Number(b.configEpoch) - Number(a.configEpoch))[0]?.address;
}

/** Whether a history continues another one, directly or through others. */
function descends(histories: Histories, replid: string, from: string): boolean {
  for (let at = histories.get(replid); at !== undefined; at = histories.get(at.replid))
    if (at.replid === from) return true;
  return false;
}
