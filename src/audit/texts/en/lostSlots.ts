// English: how slots without a reachable owner get one again, without a loss of the keys that are left.
import { names, rejoin } from './fix';

type Names = readonly string[];

/** Goes with every advice to give slots away with redis-cli --cluster fix. */
export const beforeFix =
  'redis-cli --cluster fix can wipe the keys of these slots, also on nodes of the cluster. First run DBSIZE on every server that may hold them, replicas too, and on each that has keys, run SAVE and copy the file.';

export const saveFirst = (servers: Names): string =>
  `Nodes have forgotten the master of ${names(servers)}. This state is beyond the rules of this audit, so it gives no command. The only copy of the keys may be there: first run DBSIZE on each, then run SAVE there and copy the file. Until then, restart nothing and send no CLUSTER REPLICATE. CLUSTER FAILOVER FORCE gets no vote from those nodes, and redis-cli --cluster fix can wipe the keys.`;

/** How a server with a new id becomes a replica. With keys, it would claim their slots and refuse CLUSTER REPLICATE. */
export const joinAnew = (oldIds: Names): string =>
  `The server that had the id ${oldIds.length === 1 ? oldIds[0] : `${oldIds[0]} (or another old id)`} has lost its nodes.conf or was reset, so it does not come back by itself. If CLUSTER NODES on it lists only itself, it can be the new replica: stop it, move the files in its data directory to a safe place, and start it empty, with the version of its future master. Then send it CLUSTER MEET with the address of that master and, a few seconds later, CLUSTER REPLICATE with that master’s id.`;

function findKeys(down: Names): string {
  const start =
    down.length > 0
      ? `${names(down)} may have it on disk. Copy the data files, and stop any server at the old master’s address: a replica would copy it, even if it is empty. Then start ${names(down)}, check with DBSIZE that the keys are there, and send CLUSTER FAILOVER FORCE to the replica that has them. Otherwise`
      : 'First';
  return `No running replica has the data. ${start} look for a server that runs alone with these keys, or has them on its disk, and add its CLUSTER NODES. ${beforeFix} Only if no server has them, remove the old id with CLUSTER FORGET on every node: then that command gives the slots to other masters, and their keys are given up.`;
}

/** For a master that has lost its address and has no running replica. `holders` run alone with keys of its slots. */
export function withoutHeir(
  { holders = [], down = [] }: { holders?: Names; down?: Names },
  hasSteps = false,
): string {
  if (holders.length === 0) return findKeys(down);
  const [verb, it] = holders.length === 1 ? ['runs', 'it'] : ['run', 'the one with the newest data'];
  const how = hasSteps
    ? 'with these commands, in this order. Before Redis 7.0, use CLUSTER ADDSLOTS with each slot.'
    : 'in this order: CLUSTER FORGET with the old id on every node, then there CLUSTER DELSLOTS for any slot of another master, CLUSTER ADDSLOTS for the slots that it lacks, CLUSTER SET-CONFIG-EPOCH with a number above all epochs, and CLUSTER MEET.';
  return `${names(holders)} ${verb} alone and ${holders.length === 1 ? 'has' : 'have'} keys of these slots. Copy the data files, then give the slots back to ${it} ${how} An earlier CLUSTER MEET can delete the keys. Do not use redis-cli --cluster fix: it gives the slots to other masters, and their keys are given up.${down.length > 0 ? ` ${rejoin(down)}` : ''}`;
}
