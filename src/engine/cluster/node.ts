// A cluster node as a process: a server with a bus. Source: SPEC G1; the cluster's call sites in server.c, clusterBeforeSleep.
// Boundary: hands inputs to the right file; no rule is stated here.
import type { Behaviour, Input, Outbox } from '../kernel/process.ts';
import { handleServer, readSize } from '../server/index.ts';
import { everyCommand } from '../server/commands/every.ts';
import type { Deployment } from '../server/deployment.ts';
import { traitsOf } from '../versions/index.ts';
import { adoptLocalIp, announce } from './announce.ts';
import { iAmMaster } from './cluster.ts';
import type { NodeState } from './cluster.ts';
import { askingCommand } from './commands/asking.ts';
import { clusterCommand, optionalAdministration } from './commands/table.ts';
import { saveConf } from './conf.ts';
import { clusterCron } from './cron.ts';
import { crashNode, loadNode, wipeNode } from './disk.ts';
import { stepElection } from './election.ts';
import { broadcastPong, sendMeet, sendPing } from './gossip.ts';
import { handOver } from './handover.ts';
import { inboundLost, linkLost } from './links.ts';
import { stepManualFailover } from './manual.ts';
import type { BusMessage } from './messages.ts';
import { onSlotsMoved } from './movedSlots.ts';
import { onPacket } from './packet.ts';
import { sendPublish } from './publish.ts';
import { route, routeWaiting } from './route.ts';
import { onAcknowledged } from './send.ts';
import { updateState } from './state.ts';
import { verifyData } from './verify.ts';
import {
  MEET,
  NOFAILOVER,
  busConnections,
  clearFlag,
  hasFlag,
  isVoter,
  restorePing,
  setFlag,
} from './table.ts';
import { completeShardIds } from './shardIds.ts';
import { copyOpenSlots, offerOpenSlots } from './openSlots.ts';
import { strayKeyCommands } from './commands/strayKeys.ts';
import { SNAPSHOT_TIMER, migrationHooksOf, takeMigrationInput, trimSlotsCommand } from './migration/hooks.ts';

export const clusterNode: Behaviour<NodeState> = {
  handle: (node, input, out) => handleServer(node, input, out, deployment),
  crash: crashNode,
  wipe: wipeNode,
  readSize,
};

const deployment: Deployment<NodeState> = {
  library: everyCommand,
  commands: {
    ...strayKeyCommands,
    asking: askingCommand,
    cluster: clusterCommand,
    trimslots: trimSlotsCommand,
  },
  infoCluster: () => ['cluster_enabled:1'],
  clusterInfo: (process) => optionalAdministration.get().infoText(process).trimEnd().split('\r\n'),
  busConnections: ({ cluster }) => busConnections(cluster.table),
  publish: sendPublish,
  parametersSet(node, _, out) {
    showNoFailover(node);
    announce(node, out);
  },
  route,
  routeWaiting,
  verifyData,
  copyOpenSlots,
  hasVote: ({ cluster }) => isVoter(cluster.table, cluster.id),
  handOver,
  startsAsReplica: ({ cluster }) => !iAmMaster(cluster),
  cron: clusterCron,
  beforeSleep,
  handleBus,
  takeInput: takeMigrationInput,
  flushed: (node, command, cause, out) => migrationHooksOf(node)?.onFlushed(node, command, cause, out),
  copied: (node) => migrationHooksOf(node)?.onCopied(node),
};

function handleBus(node: NodeState, input: Input, out: Outbox): void {
  const { cluster } = node;
  switch (input.type) {
    case 'boot':
      out.claim(cluster.id);
      cluster.noDelay = traitsOf(node.server).busNoDelay;
      cluster.why.relief = input.cause;
      completeShardIds(node, out);
      if (cluster.firstUpdateAt === 0) cluster.size = traitsOf(node.server).firstClusterSize;
      if (cluster.loading) loadNode(cluster, out);
      announce(node, out);
      showNoFailover(node);
      offerOpenSlots(node);
      break;
    case 'connected':
      adoptLocalIp(cluster, input.localIp, out);
      onConnected(node, input.tag, out);
      break;
    case 'refused':
      linkLost(cluster.table, input.tag, input.connection);
      break;
    case 'closed':
      if (input.tag > 0) linkLost(cluster.table, input.tag, input.connection);
      else inboundLost(cluster.table, -input.tag, input.connection);
      break;
    case 'message':
      onPacket(node, input.connection, input.tag, input.message as BusMessage, out);
      break;
    case 'timer':
      if (input.timer === 'acknowledged') onAcknowledged(cluster, input.key, out);
      else if (input.timer === SNAPSHOT_TIMER) migrationHooksOf(node)?.onSnapshotTimer(node, out);
      break;
    case 'accepted': // the first packet shows whose connection it is
      adoptLocalIp(cluster, input.to?.ip, out);
      break;
    case 'action':
  }
}

/**
 * E12. Copies cluster-replica-no-failover into this node's flags. Every packet shows it, so that the other
 * replicas do not wait for this one.
 */
function showNoFailover({ cluster, server }: NodeState): void {
  const { table, id, todo } = cluster;
  const forbidden = server.parameters['cluster-replica-no-failover'];
  if (forbidden === hasFlag(table, id, NOFAILOVER)) return;
  (forbidden ? setFlag : clearFlag)(table, id, NOFAILOVER);
  todo.state = todo.save = true;
}

/**
 * G2. Sends the first packet on a new link: a PING, or S15. a MEET. A wait for a PONG that has begun already
 * goes on.
 */
function onConnected(node: NodeState, id: number, out: Outbox): void {
  const { table } = node.cluster;
  if (hasFlag(table, id, MEET)) return sendMeet(node, id, out);
  const before = table.pingSent[id] as number;
  sendPing(node, id, out);
  if (before !== 0) restorePing(table, id, before);
}

/** Does the work that packets have left for the end of the turn, each thing once. */
function beforeSleep(node: NodeState, out: Outbox): void {
  const { todo } = node.cluster;
  const { manual, state } = todo;
  todo.manual = false;
  todo.state = false;
  onSlotsMoved(node, out);
  if (state && todo.failover && traitsOf(node.server).electsInSameTurn) updateState(node, out); // it counts the voters
  if (manual) stepManualFailover(node, out);
  for (let again = manual || todo.failover; again; again = todo.failover) {
    todo.failover = false; // E11. a manual attempt begins in the same turn
    stepElection(node, out);
  }
  migrationHooksOf(node)?.stepMigrations(node, out);
  if (state || todo.state) updateState(node, out);
  if (todo.save) {
    saveConf(node.cluster);
    offerOpenSlots(node);
  }
  if (todo.broadcast) broadcastPong(node, out, () => true);
  todo.broadcast = false;
}
