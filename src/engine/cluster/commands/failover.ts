// CLUSTER FAILOVER. Source: SPEC E9; clusterCommand. Boundary: the failover itself is cluster/manual.ts.
import { traitsOf } from '../../versions/index.ts';
import type { Reply } from '../../server/reply.ts';
import { OK, error } from '../../server/reply.ts';
import { iAmMaster, myMaster } from '../cluster.ts';
import { onOrderOfMaster } from '../handover.ts';
import { startManualFailover } from '../manual.ts';
import { NOBODY } from '../slots.ts';
import { FAIL, LINKED, hasFlag } from '../table.ts';
import type { NodeCall, NodeCommand } from './subcommand.ts';
import { SYNTAX_ERROR, subcommand, wrongArguments } from './subcommand.ts';

/**
 * E9. CLUSTER FAILOVER: begins a manual failover on a replica. Without FORCE or TAKEOVER, it needs a link to
 * its master, which must not be FAIL.
 */
function failover({ argv, process, out, cause, client }: NodeCall): Reply {
  const { cluster, server } = process;
  if (argv.length > 3 && !traitsOf(server).failoverTakesOptions) return wrongArguments(argv);
  const options = argv.slice(2).map((word) => word.toUpperCase());
  if (client.isMaster && options[1] === 'REPLICAID') {
    onOrderOfMaster(process, argv[4] ?? '', out);
    return OK;
  }
  if (options.some((word) => word !== 'FORCE' && word !== 'TAKEOVER')) return SYNTAX_ERROR;
  const how = options.includes('TAKEOVER') ? 'TAKEOVER' : options.length > 0 ? 'FORCE' : 'FAILOVER';
  if (iAmMaster(cluster)) return error('ERR You should send CLUSTER FAILOVER to a replica');
  const master = myMaster(cluster);
  if (master === NOBODY) return error("ERR I'm a replica but my master is unknown to me");
  const isHeard = hasFlag(cluster.table, master, LINKED) && !hasFlag(cluster.table, master, FAIL);
  if (how === 'FAILOVER' && !isHeard)
    return error('ERR Master is down or failed, please use CLUSTER FAILOVER FORCE');
  startManualFailover(process, { how }, cause, out);
  return OK;
}

export const failoverCommand: NodeCommand = subcommand('failover', failover);
