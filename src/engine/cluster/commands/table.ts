// CLUSTER and its subcommands as the command table has them. Source: clusterCommand; SPEC S12.
// Boundary: the core runs SLOTS and FAILOVER, which clients and servers send by themselves. Optional parts run the rest.
import { optional } from '../../kernel/optional.ts';
import { NO_NOTE } from '../../kernel/process.ts';
import type { NoteNumber } from '../../kernel/process.ts';
import type { Reply } from '../../server/reply.ts';
import type { NodeState } from '../cluster.ts';
import { migrationSubcommands } from '../migration/hooks.ts';
import { slotsReply } from '../slotsReply.ts';
import { failoverCommand } from './failover.ts';
import type { NodeCall, NodeCommand } from './subcommand.ts';
import { clusterCommandOf, runnerIn, subcommand } from './subcommand.ts';

export const optionalAdministration = optional<{
  readonly commands: readonly NodeCommand[];
  /** The answer of CLUSTER INFO. */
  infoText(node: NodeState): string;
}>('commands');

/** The names of the subcommands in administration.ts. */
export const administrationNames: readonly string[] = [
  'addslots',
  'addslotsrange',
  'bumpepoch',
  'count-failure-reports',
  'countkeysinslot',
  'delslots',
  'delslotsrange',
  'flushslot',
  'flushslots',
  'forget',
  'getkeysinslot',
  'help',
  'info',
  'keyslot',
  'links',
  'meet',
  'myid',
  'myshardid',
  'nodes',
  'replicas',
  'replicate',
  'reset',
  'saveconfig',
  'set-config-epoch',
  'setslot',
  'shards',
  'slaves',
  'slot-stats',
];

/** C23. CLUSTER SLOTS. The cause of the answer is the latest change of an owner. */
function slots(call: NodeCall): Reply {
  call.because = Math.max(NO_NOTE, ...call.process.cluster.why.claim.values()) as NoteNumber;
  return slotsReply(call.process, call.out);
}

export const clusterCommand: NodeCommand = clusterCommandOf([
  subcommand('slots', slots),
  failoverCommand,
  ...administrationNames.map((name) => subcommand(name, runnerIn(optionalAdministration, name))),
  ...migrationSubcommands,
]);
