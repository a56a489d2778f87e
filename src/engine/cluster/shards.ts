// The answers of CLUSTER SHARDS, LINKS and REPLICAS: the nodes that serve the slots, and this node's connections.
// Source: SPEC S12; clusterReplyShards, addReplyClusterLinksDescription. Boundary: reads only.
import type { Outbox } from '../kernel/process.ts';
import type { Reply } from '../server/reply.ts';
import { array, bulk, integer, map } from '../server/reply.ts';
import { clientAddress, endpointOf } from './announce.ts';
import type { NodeState } from './cluster.ts';
import { CLOCK_BASE_MS } from './cluster.ts';
import { nodeLine } from './reports.ts';
import { replicasInOrder } from './roles.ts';
import { slotsOf } from './slots.ts';
import { hostnameOf } from './hostnames.ts';
import { FAIL, LINKED, NO_CONNECTION, REPLICA, HANDSHAKE, eachNode, hasFlag, isMaster } from './table.ts';
import { traitsOf } from '../versions/index.ts';
import type { PeerTable } from './table.ts';
import { shardIdOf } from './shardIds.ts';
import { listedReplicas, offsetOf, zoneOf } from './slotsReply.ts';

type Texts = Pick<Outbox, 'textOf'>;

// ── CLUSTER SHARDS ─────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Returns the reply to CLUSTER SHARDS: every shard with its slots, even if it has none, and its nodes, even
 * if they are down.
 */
export function shardsReply(node: NodeState, texts: Texts): Reply {
  const { ownership, table } = node.cluster;
  const { shardIds, printsShardIds } = traitsOf(node.server);
  const shards = (shardIds ? byShardId(node) : byMaster(table)).map((members) => {
    const owner = members.find((id) => table.slots[id] !== 0 && (printsShardIds || isMaster(table, id)));
    const bounds = owner === undefined ? [] : slotsOf(ownership, owner).bounds;
    return map([
      [bulk('slots'), array(bounds.map((slot) => integer(slot)))],
      [bulk('nodes'), array(members.map((id) => memberReply(node, id, texts)))],
      ...(printsShardIds ? [[bulk('id'), bulk(shardIdOf(table, members[0] as number))] as const] : []),
    ]);
  });
  return array(shards);
}

const byMaster = (table: PeerTable): number[][] =>
  [...table.members.ids].filter((id) => isMaster(table, id)).map((id) => [id, ...replicasInOrder(table, id)]);

function byShardId({ cluster: { table, unlisted }, server }: NodeState): number[][] {
  const shards = new Map<string, number[]>();
  eachNode(table, (id) => {
    const shardId = shardIdOf(table, id);
    if (hasFlag(table, id, HANDSHAKE)) return;
    if (traitsOf(server).printsShardIds && unlisted.get(id) === shardId) return;
    shards.set(shardId, [...(shards.get(shardId) ?? []), id]);
  });
  return [...shards.values()];
}

function memberReply(node: NodeState, id: number, texts: Texts): Reply {
  const { table } = node.cluster;
  const { ip, port } = clientAddress(table, id, texts);
  const hostname = hostnameOf(table, id);
  const isReplica = hasFlag(table, id, REPLICA);
  const offset = offsetOf(node, id);
  const health = hasFlag(table, id, FAIL) ? 'fail' : isReplica && offset === 0 ? 'loading' : 'online';
  return map([
    [bulk('id'), bulk(texts.textOf(id))],
    ...(port === 0 ? [] : [[bulk('port'), integer(port)] as const]),
    [bulk('ip'), bulk(ip)],
    [bulk('endpoint'), bulk(endpointOf(node, id, texts) ?? '')],
    ...(hostname === '' ? [] : [[bulk('hostname'), bulk(hostname)] as const]),
    [bulk('role'), bulk(isReplica ? 'replica' : 'master')],
    [bulk('replication-offset'), integer(offset)],
    [bulk('health'), bulk(health)],
    ...zoneOf(table, id),
  ]);
}

// ── CLUSTER LINKS and REPLICAS ─────────────────────────────────────────────────────────────────────────────────

/**
 * Returns the reply to CLUSTER LINKS: both connections to every peer. Buffers are not simulated, and are
 * shown as empty.
 */
export function linksReply({ cluster: { table }, server }: NodeState, texts: Texts): Reply {
  const links: Reply[] = [];
  const add = (direction: 'to' | 'from', id: number, at: number): void =>
    void links.push(
      map([
        [bulk('direction'), bulk(direction)],
        [bulk('node'), bulk(texts.textOf(id))],
        [bulk('create-time'), integer(at - CLOCK_BASE_MS + server.startTimeMs)],
        [bulk('events'), bulk('r')],
        [bulk('send-buffer-allocated'), integer(0)],
        [bulk('send-buffer-used'), integer(0)],
      ]),
    );
  eachNode(table, (id) => {
    if (hasFlag(table, id, LINKED)) add('to', id, table.linkedAt[id] as number);
    if (table.inbound[id] !== NO_CONNECTION) add('from', id, table.inboundAt[id] as number);
  });
  return array(links);
}

/** The replicas of a master as CLUSTER NODES describes them. */
export const nodeLines = (node: NodeState, master: number, texts: Texts): string[] =>
  listedReplicas(node, master, texts).map((id) => nodeLine(node, id, texts));
