// The subcommands of CLUSTER that inspect or rearrange a cluster. They come with the optional part `commands`.
// Source: clusterCommand; SPEC S12. Boundary: table.ts lists their names for the core.
import { keySlot } from '../../server/index.ts';
import { OK, array, bulk, error, integer, verbatim } from '../../server/reply.ts';
import type { Reply } from '../../server/reply.ts';
import { failureReportsOf } from '../failure.ts';
import { infoText, nodesText } from '../reports.ts';
import { linksReply, nodeLines, shardsReply } from '../shards.ts';
import { NOBODY } from '../slots.ts';
import { REPLICA, hasFlag } from '../table.ts';
import { memberCommands } from './members.ts';
import { setSlotCommand } from './setslot.ts';
import { slotCommands } from './slots.ts';
import type { NodeCall, NodeCommand } from './subcommand.ts';
import { nodeNamed, subcommand, unknownNode } from './subcommand.ts';
import { slotStatsCommand } from './slotStats.ts';
import { shardIdOf } from '../shardIds.ts';

function replicas(call: NodeCall): Reply {
  const { argv, process, out } = call;
  const text = argv[2] ?? '';
  const master = nodeNamed(call, text);
  if (master === NOBODY) return unknownNode(text);
  if (hasFlag(process.cluster.table, master, REPLICA)) return error('ERR The specified node is not a master');
  return array(nodeLines(process, master, out).map(bulk));
}

/** S13. CLUSTER SAVECONFIG: has nodes.conf written, even if nothing has changed. */
function saveConfig({ process: { cluster } }: NodeCall): Reply {
  cluster.todo.save = true;
  return OK;
}

function countFailureReports(call: NodeCall): Reply {
  const { argv, process, out } = call;
  const text = argv[2] ?? '';
  const id = nodeNamed(call, text);
  return id === NOBODY ? unknownNode(text) : integer(failureReportsOf(process, id, out));
}

export const administrationCommands: readonly NodeCommand[] = [
  ...memberCommands,
  ...slotCommands,
  setSlotCommand,
  slotStatsCommand,
  subcommand('count-failure-reports', countFailureReports),
  subcommand('help', () => ({ type: 'help', command: 'cluster' })),
  subcommand('info', ({ process }) => verbatim(infoText(process))),
  subcommand('keyslot', ({ argv }) => integer(keySlot(argv[2] ?? ''))),
  subcommand('links', ({ process, out }) => linksReply(process, out)),
  subcommand('myid', ({ process, out }) => bulk(out.textOf(process.cluster.id))),
  subcommand('myshardid', ({ process: { cluster } }) => bulk(shardIdOf(cluster.table, cluster.id))),
  subcommand('nodes', ({ process, out }) => verbatim(nodesText(process, out))),
  subcommand('replicas', replicas),
  subcommand('saveconfig', saveConfig),
  subcommand('shards', ({ process, out }) => shardsReply(process, out)),
  subcommand('slaves', replicas),
];
