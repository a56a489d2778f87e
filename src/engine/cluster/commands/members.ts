// The subcommands that change members and roles (MEET, FORGET, REPLICATE, RESET) or the config epoch.
// Source: SPEC S15, S19 to S23; clusterCommand, clusterReset.
import { traitsOf } from '../../versions/index.ts';
import { keyCount } from '../../server/index.ts';
import { NOT_AN_INTEGER, parseLong } from '../../server/commands/integers.ts';
import { refusal } from '../../server/render.ts';
import type { Reply } from '../../server/reply.ts';
import { OK, error, simple } from '../../server/reply.ts';
import { iAmMaster, myMaster } from '../cluster.ts';
import { bumpEpoch } from '../epochs.ts';
import { startHandshake } from '../meet.ts';
import { LONGEST_BAN_S, forgetNode, isForgotten } from '../bans.ts';
import { note } from '../notes.ts';
import { becomeEmptyMaster, resetNode } from '../reset.ts';
import { NOBODY } from '../slots.ts';
import { becomeReplicaOf, closeAllSlots } from '../takeover.ts';
import { REPLICA, hasFlag } from '../table.ts';
import { parseIp } from './ip.ts';
import type { NodeCall, NodeCommand } from './subcommand.ts';
import { SYNTAX_ERROR, nodeNamed, subcommand, unknownNode, wrongArguments } from './subcommand.ts';
import { resetManualFailover } from '../attempt.ts';

const BUS_OFFSET = 10_000n;

/**
 * S15. CLUSTER MEET: begins a handshake. The address is an ip and two ports, the second of them the bus port.
 */
function meet({ argv, process, out, cause }: NodeCall): Reply {
  if (argv.length > 5) return wrongArguments(argv);
  const [, , host = '', portText = '', busText] = argv;
  const port = parseLong(portText);
  const { portWord, checksMeetPorts } = traitsOf(process.server);
  if (port === null) return refusal`ERR Invalid ${portWord}base port specified: ${portText}`;
  if (checksMeetPorts && !isPort(port)) return error('ERR Port number is out of range');
  const cport = busText === undefined ? port + BUS_OFFSET : parseLong(busText);
  if (cport === null) return refusal`ERR Invalid ${portWord}bus port specified: ${busText}`;
  if (checksMeetPorts && !isPort(cport)) return error('ERR Cluster bus port number is out of range');
  const ip = parseIp(host);
  const ports = [port, cport].map(asInt);
  if (ip === null || ports.some((number) => number <= 0 || number > 65_535))
    return refusal`ERR Invalid node address specified: ${host}:${portText}`;
  startHandshake(process, { ip, port: asInt(port), cport: asInt(cport) }, cause, out);
  return OK;
}

const isPort = (given: bigint): boolean => given > 0n && given <= 65_535n;

/** A long long as C passes it to an int: the low 32 bits. */
const asInt = (given: bigint): number => Number(BigInt.asIntN(32, given));

/**
 * S19. CLUSTER FORGET: removes and bans a node. A node cannot forget itself, and a replica cannot forget its
 * master.
 */
function forget(call: NodeCall): Reply {
  const { argv, process, out, cause } = call;
  const { cluster, server } = process;
  const text = argv[2] ?? '';
  const id = nodeNamed(call, text);
  const isBanned = (other: number): boolean => out.textOf(other) === text && isForgotten(cluster, other, out);
  if (id === NOBODY)
    return traitsOf(server).spreadsForget && [...cluster.forgotten.keys()].some(isBanned)
      ? OK
      : unknownNode(text);
  if (id === cluster.id) return error("ERR I tried hard but I can't forget myself...");
  if (!iAmMaster(cluster) && myMaster(cluster) === id) return error("ERR Can't forget my master!");
  const forgotten = note(out, { type: 'forgotten', about: out.ownerName(id), causes: [cause] });
  const ttl = server.parameters['cluster-blacklist-ttl'];
  forgetNode(cluster, { id, seconds: ttl < 0 ? -1 : Math.min(ttl, LONGEST_BAN_S), why: forgotten }, out);
  return OK;
}

/**
 * S23. CLUSTER REPLICATE: makes this node a replica. Only a master can be copied, and only by a replica or by
 * a master without slots and keys.
 */
function replicate(call: NodeCall): Reply | null {
  const { argv, process, out, cause } = call;
  const { cluster, server } = process;
  if (argv.length > 3) return replicateNoOne(call);
  const text = argv[2] ?? '';
  const master = nodeNamed(call, text);
  if (master === NOBODY) return unknownNode(text);
  if (master === cluster.id) return error("ERR Can't replicate myself");
  if (hasFlag(cluster.table, master, REPLICA))
    return error('ERR I can only replicate a master, not a replica.');
  if (iAmMaster(cluster) && (cluster.table.slots[cluster.id] !== 0 || keyCount(server) > 0))
    return error('ERR To set a master the node must be empty and without assigned slots.');
  if (myMaster(cluster) === master && traitsOf(server).keepsSameMaster) return OK;
  const order = note(out, {
    type: 'replicates',
    master: out.ownerName(master),
    why: 'told',
    causes: [cause],
  });
  cluster.todo.save = true;
  closeAllSlots(cluster);
  return becomeReplicaOf(process, master, order, out) ? OK : null;
}

/** S23. CLUSTER REPLICATE NO ONE, on Valkey: a replica becomes an empty master, and stays in the cluster. */
function replicateNoOne({ argv, process, out, cause }: NodeCall): Reply {
  const { cluster } = process;
  if (argv.length > 4 || argv[2]?.toLowerCase() !== 'no' || argv[3]?.toLowerCase() !== 'one')
    return wrongArguments(argv);
  if (iAmMaster(cluster)) return OK;
  const master = out.ownerName(myMaster(cluster));
  note(out, { type: 'leftShard', master, causes: [cause] });
  becomeEmptyMaster(process, out);
  closeAllSlots(cluster);
  resetManualFailover(process, out);
  cluster.todo.broadcast = true;
  return OK;
}

/** S21. CLUSTER RESET: a master must be empty; a replica becomes a master and drops what it has. */
function reset({ argv, process, out, cause }: NodeCall): Reply {
  if (argv.length > 3) return wrongArguments(argv);
  const how = argv[2]?.toLowerCase() ?? 'soft';
  if (how !== 'soft' && how !== 'hard') return SYNTAX_ERROR;
  if (iAmMaster(process.cluster) && keyCount(process.server) > 0)
    return error("ERR CLUSTER RESET can't be called with master nodes containing keys");
  resetNode(process, how, cause, out);
  return OK;
}

// ── Epochs ─────────────────────────────────────────────────────────────────────────────────────────────────────

function bump({ process: { cluster, server }, out, cause }: NodeCall): Reply {
  const bumped = bumpEpoch(cluster, 'BUMPEPOCH', cause, out);
  if (bumped && traitsOf(server).announcesBump) cluster.todo.broadcast = true;
  return simple(`${bumped ? 'BUMPED' : 'STILL'} ${cluster.table.configEpoch[cluster.id]}`);
}

/** S20. CLUSTER SET-CONFIG-EPOCH: sets the first config epoch, as long as the node knows no other node. */
function setConfigEpoch({ argv, process: { cluster }, out, cause }: NodeCall): Reply {
  const { table, id } = cluster;
  const given = parseLong(argv[2] ?? '');
  if (given === null) return NOT_AN_INTEGER;
  if (given < 0n) return error(`ERR Invalid config epoch specified: ${given}`);
  if (table.members.ids.length > 1)
    return error('ERR The user can assign a config epoch only when the node does not know any other node.');
  if (table.configEpoch[id] !== 0) return error('ERR Node config epoch is already non-zero');
  const epoch = Number(given);
  table.configEpoch[id] = epoch;
  cluster.currentEpoch = Math.max(cluster.currentEpoch, epoch);
  cluster.todo.state = cluster.todo.save = true;
  note(out, { type: 'configEpochSet', epoch, causes: [cause] });
  return OK;
}

export const memberCommands: readonly NodeCommand[] = [
  subcommand('meet', meet),
  subcommand('forget', forget),
  subcommand('replicate', replicate),
  subcommand('reset', reset),
  subcommand('bumpepoch', bump),
  subcommand('set-config-epoch', setConfigEpoch),
];
