// The answer of CLUSTER SLOTS, which every client asks for.
// Source: SPEC S12; clusterReplyMultiBulkSlots. Boundary: reads only.
import type { Outbox } from '../kernel/process.ts';
import type { Reply } from '../server/reply.ts';
import { array, bulk, integer, map } from '../server/reply.ts';
import { announcedOffset } from '../server/index.ts';
import { clientAddress, endpointOf } from './announce.ts';
import type { NodeState } from './cluster.ts';
import { replicasInOrder } from './roles.ts';
import { NOBODY, eachRun } from './slots.ts';
import { hostnameOf } from './hostnames.ts';
import { FAIL, hasFlag } from './table.ts';
import { traitsOf } from '../versions/index.ts';
import type { PeerTable } from './table.ts';
import { profileOf } from './profiles.ts';

type Texts = Pick<Outbox, 'textOf'>;

/**
 * Returns the reply to CLUSTER SLOTS: for each range its owner, and then those of its replicas that clients
 * can use.
 */
export function slotsReply(node: NodeState, texts: Texts): Reply {
  const { ownership } = node.cluster;
  const items: Reply[] = [];
  const nodes: Reply[][] = [];
  eachRun(ownership, (first, last, owner) => {
    if (owner === NOBODY) return;
    nodes[owner] ??= [owner, ...listedReplicas(node, owner, texts).filter((id) => isOfUse(node, id))].map(
      (id) => nodeReply(node, id, texts),
    );
    items.push(array([integer(first), integer(last), ...nodes[owner]]));
  });
  return array(items);
}

/** S12. Returns a master's replicas in the order in which this version lists them. */
export function listedReplicas({ cluster, server }: NodeState, master: number, texts: Texts): number[] {
  const replicas = replicasInOrder(cluster.table, master);
  if (!traitsOf(server).sortsReplicas) return replicas;
  return replicas.toSorted((a, b) => (texts.textOf(a) < texts.textOf(b) ? -1 : 1));
}

/**
 * S28. Returns a node's entry in CLUSTER SLOTS: endpoint, port and node ID, then a map of its other addresses
 * and its zone.
 */
function nodeReply(node: NodeState, id: number, texts: Texts): Reply {
  const { table } = node.cluster;
  const { ip, port } = clientAddress(table, id, texts);
  const type = node.server.parameters['cluster-preferred-endpoint-type'];
  const hostname = hostnameOf(table, id);
  const others: (readonly [Reply, Reply])[] = [];
  if (type !== 'ip') others.push([bulk('ip'), bulk(ip)]);
  if (type !== 'hostname' && hostname !== '') others.push([bulk('hostname'), bulk(hostname)]);
  return array([
    bulk(endpointOf(node, id, texts)),
    integer(port),
    bulk(texts.textOf(id)),
    map([...others, ...zoneOf(table, id)]),
  ]);
}

export function zoneOf(table: PeerTable, id: number): (readonly [Reply, Reply])[] {
  const { zone } = profileOf(table, id);
  return zone === '' ? [] : [[bulk('availability-zone'), bulk(zone)]];
}

/** Whether a replica is shown to clients. One that is FAIL or has no data yet is not. */
const isOfUse = (node: NodeState, id: number): boolean =>
  !hasFlag(node.cluster.table, id, FAIL) && offsetOf(node, id) !== 0;

export const offsetOf = ({ cluster, server }: NodeState, id: number): number =>
  id === cluster.id ? announcedOffset(server) : (cluster.table.offset[id] as number);
