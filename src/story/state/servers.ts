// Questions about servers and sentinels. Only servers have slots and a shard. Pure.
import type { Deployment } from '../../i18n';
import { isUp } from './run';
import type { NodeView, SentinelView, ServerView } from './run';

export const isServer = (node: NodeView): node is ServerView => node.role !== 'sentinel';
export const isSentinel = (node: NodeView): node is SentinelView => node.role === 'sentinel';

export const hasSlots = (node: NodeView): boolean => isServer(node) && node.slots.length > 0;

/** A sentinel belongs to no shard: it gets a negative number of its own. */
export const shardOf = (node: NodeView): number => (isServer(node) ? node.shard : -1 - node.index);

/** Shards that have slots. */
export const ownedShards = (nodes: readonly NodeView[]): ReadonlySet<number> =>
  new Set(nodes.filter(hasSlots).map(shardOf));

/** What hinders a running server. A stalled disk counts before it blocks a write. */
export const conditionOf = (node: NodeView): ServerView['condition'] =>
  isServer(node) && node.process === 'up'
    ? (node.condition ?? (node.diskStalled ? 'diskStalled' : null))
    : null;

const stallingConditions: ReadonlySet<ServerView['condition']> = new Set([
  'loading',
  'busy',
  'overloaded',
  'diskStalled',
] as const);

/** Whether the node is a server whose condition makes commands wait. */
export const isStalled = (node: NodeView): boolean =>
  isServer(node) && stallingConditions.has(node.condition);

/** The longest time for each command, in µs, at which a server still answers its peers in time. */
export const slowestPrompt = 10_000;

/** Whether the node answers its peers in time. */
export const isPrompt = (node: NodeView): boolean =>
  isUp(node) && !isStalled(node) && (isSentinel(node) || node.commandTime <= slowestPrompt);

/** The running servers that copy one of its replicas. */
export function chainedTo({ name }: ServerView, servers: readonly ServerView[]): readonly ServerView[] {
  const direct = new Set(servers.flatMap((node) => (node.master === name ? node.name : [])));
  return servers.filter(({ master, process }) => process === 'up' && master !== null && direct.has(master));
}

interface Servers {
  readonly deployment: Deployment;
  readonly servers: readonly ServerView[];
}

/** A person has added or removed it, and no other server or client needs it. */
export function isDispensable(node: ServerView, { deployment, servers }: Servers): boolean {
  const { scaling, relations } = node;
  if (deployment === 'cluster')
    return scaling?.hasLeft === true && node.knows <= 1 && !hasSlots(node) && !relations.stillListed;
  return (
    scaling?.isAdded === true &&
    node.role === 'replica' &&
    !(hasSlots(node) || node.chosen || node.isEndpoint || relations.hasLastCopy) &&
    servers.every(({ master, process }) => master !== node.name || process === 'dead')
  );
}

/** The server was shut down on purpose, so it has not failed, and its return is no repair. */
export const isRetired = (node: ServerView, all: Servers): boolean =>
  node.process === 'dead' && node.scaling?.isShutDown === true && isDispensable(node, all);

/** It has taken the place of a master that has no new role yet. */
export const isPromoted = (node: NodeView | undefined, nodes: readonly NodeView[]): boolean =>
  node?.role === 'master' &&
  node.state === 'up' &&
  node.slots.length > 0 &&
  nodes.some(
    (old) => old.role === 'master' && old.shard === node.shard && old !== node && old.relations.replaced,
  );

/** The servers that have been removed, or have yet to join. Before a cluster is formed, there is nothing to be outside of. */
export function outsidersIn(nodes: readonly NodeView[], deployment: Deployment): ReadonlySet<string> {
  const servers = nodes.filter(isServer);
  const isOutside = (node: ServerView): boolean =>
    deployment === 'cluster' ? node.knows === 1 && !node.relations.stillListed : node.spare;
  const outside = servers.filter((node) => node.role === 'master' && !hasSlots(node) && isOutside(node));
  return new Set(outside.length < servers.length ? outside.map(({ name }) => name) : []);
}
