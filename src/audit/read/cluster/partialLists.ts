// Detects a list of nodes that lacks running masters: it was cut off, or it is the CLUSTER SHARDS of a Valkey
// node among masters of Redis 7.0.
// Boundary: it only names that output. verdict/model.ts then asks for CLUSTER NODES instead of judging.
import { countSlots } from '../../../runs/slotRanges.ts';
import { toCount } from '../scanItems.ts';
import type { InfoReply } from '../scanItems.ts';
import { SLOT_COUNT } from './slotOwners.ts';
import type { Topology } from '../topology.ts';

type NodeListFacts = Pick<Topology, 'servers' | 'read' | 'clusterState'>;

/**
 * Returns `{ partial }` with the name of the output if it seems to lack masters, and otherwise an empty
 * object.
 */
export function detectPartialList(
  { servers, read, clusterState }: NodeListFacts,
  infos: readonly InfoReply[],
) {
  const partial = (['CLUSTER NODES', 'CLUSTER SHARDS'] as const).find((source) => read.includes(source));
  const listed = countSlots(servers.flatMap(({ slots }) => slots));
  if (!partial || listed >= SLOT_COUNT || clusterState === 'fail') return {};
  const counts = (name: string) => infos.flatMap(({ fields }) => toCount(fields.get(name)) ?? []);
  const exceeds = (name: string, count: number): boolean =>
    counts(name).length > 0 && counts(name).every((one) => one > count);
  const hasMoreSlots = exceeds('cluster_slots_assigned', listed);
  if (partial === 'CLUSTER NODES')
    return hasMoreSlots && exceeds('cluster_known_nodes', servers.length) ? { partial } : {};
  // A shard with only replicas looks the same whether its master is left out or forgotten.
  const isHeadless = servers.some(
    ({ role, master, state }) => role === 'replica' && !master && state === 'ok',
  );
  return hasMoreSlots || (isHeadless && counts('cluster_slots_assigned').length === 0) ? { partial } : {};
}
