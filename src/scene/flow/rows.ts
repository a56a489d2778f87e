// Decides which servers get a row in Flow, and groups the rows into bands (zones) and islands (sides of a
// partition). Servers keep their order, so a promotion moves nothing.
// Boundary: no pixels.
import { isClientName, isTrafficName } from '../../engine/names.ts';
import { createCutTest, networkPartitionOf } from '../../story/state/cuts.ts';
import type { PartitionBorder } from '../../story/state/cuts.ts';
import { conditionOf, isSentinel, isServer } from '../../story/state/servers.ts';
import { ALWAYS_LABELLED_COUNT } from '../diagram/bystanders.ts';
import { serversToFoldLast } from '../diagram/foldOrder.ts';
import type { NodeView, ServerView, StageInput } from '../diagram/input.ts';
import { isFailoverCandidate } from '../diagram/status.ts';
import type { NodeGroup } from '../diagram/zones.ts';
import { receivesWrites } from '../signs/traffic.ts';

/**
 * One row of Flow. A `server` row has a strip of tiles, or a single server's keys; that server also gets a
 * `disk` row. Servers without room for a row of their own share an `others` row.
 */
export type FlowRow =
  | { readonly kind: 'server' | 'disk'; readonly nodes: readonly [ServerView] }
  | { readonly kind: 'others'; readonly nodes: readonly NodeView[] };

/** A group of rows, with the sentinels to their right. */
export interface FlowBand {
  /** The zone whose box surrounds the band, or null. */
  readonly zone: NodeGroup | null;
  readonly rows: readonly FlowRow[];
  readonly sentinels: readonly NodeView[];
}

/** One side of a network partition, or the whole world if there is none. */
export interface Island {
  readonly bands: readonly FlowBand[];
  /** The partition between this island and the one above, or null for the first. */
  readonly border: PartitionBorder | null;
}

/** The clients on one island (side of a partition). */
export interface IslandClients {
  readonly names: readonly string[];
  /** The names of the servers that these clients write to. */
  readonly masters: readonly string[];
  /** The names of all nodes on the island. */
  readonly nodes: readonly string[];
}

export const MAX_SERVER_ROWS = 8;

const isSubject = ({ name }: NodeView, { subject }: StageInput): boolean =>
  subject?.nodes.slice(0, ALWAYS_LABELLED_COUNT).includes(name) ?? false;

/** Returns a comparator that puts the selection first, and then the servers that are folded last. */
function byFoldOrder(input: StageInput): (a: NodeView, b: NodeView) => number {
  const kept = [input.selection, ...serversToFoldLast(input)];
  const placeOf = ({ name }: NodeView): number => (kept.includes(name) ? kept.indexOf(name) : kept.length);
  return (a, b) => placeOf(a) - placeOf(b);
}

/** Returns how important it is to show a node. Higher is more important. */
const importanceOf = (node: NodeView, input: StageInput): number =>
  (isSubject(node, input) ? 32 : 0) +
  (input.selection === node.name ? 16 : 0) +
  (isFailoverCandidate(node) ? 8 : 0) +
  (node.process !== 'up' || node.state !== 'up' || conditionOf(node) ? 4 : 0) +
  (input.key?.master === node.name ? 2 : 0);

/** Returns the `maxCount` most important nodes, in their original order. */
export function mostImportantNodes<N extends NodeView>(
  nodes: readonly N[],
  maxCount: number,
  input: StageInput,
): N[] {
  const rank = (node: N): number => importanceOf(node, input) + (node.role === 'master' ? 1 : 0);
  const foldedLast = serversToFoldLast(input);
  const isKept = ({ name }: N): number => Number(foldedLast.includes(name));
  const chosen = new Set(
    nodes.toSorted((a, b) => isKept(b) - isKept(a) || rank(b) - rank(a)).slice(0, maxCount),
  );
  return nodes.filter((node) => chosen.has(node));
}

/** The number of healthy servers from which they share a row while another shard has a fault or the followed key. */
const MIN_BYSTANDERS_TO_FOLD = 3;

/** Returns the servers that have stopped, are cut off, or have a slow link to another server. */
function faultyServers(servers: readonly ServerView[], { cuts, nodes, hidesConditions }: StageInput) {
  const { walled, links, borders } = networkPartitionOf(cuts, nodes);
  const cutOff = new Set([...walled, ...links.flat(), ...borders.flatMap(({ inside }) => inside)]);
  const isSlowed = ({ relations }: ServerView): boolean =>
    !hidesConditions && servers.some(({ name }) => relations.slowTo.includes(name));
  return servers.filter((node) => node.process !== 'up' || cutOff.has(node.name) || isSlowed(node));
}

/** Whether a server gets a row for the headline's sake. Only a still can follow it without refolding. */
const isSubjectOfStill = (node: NodeView, input: StageInput): boolean =>
  Boolean(input.isStill) && isSubject(node, input);

/** Returns how much a server needs a row of its own. Higher is more, and each reason has its own bit. */
const rowPriorityOf = (node: ServerView, faulty: readonly ServerView[], input: StageInput): number =>
  (input.selection === node.name ? 64 : 0) +
  (isSubjectOfStill(node, input) ? 32 : 0) +
  (input.data?.lostSinceFault?.includes(node.name) ? 16 : 0) +
  (node.role === 'master' ? 8 : 0) +
  (input.data?.actionTargets?.includes(node.name) ? 4 : 0) +
  (faulty.includes(node) ? 2 : 0);

/**
 * Returns the servers that get a row: those that an author names, or all if they fit in `maxRows`. Otherwise a
 * cluster shows the shards of the faults, their losses, the latest action, the selection and the followed key, or else its
 * first shard.
 */
export function shownServers(input: StageInput, maxRows: number): ServerView[] {
  const { deployment, only, selection, key, data } = input;
  const isCluster = deployment === 'cluster';
  const servers = input.nodes.filter(isServer).toSorted((a, b) => (isCluster ? a.shard - b.shard : 0));
  if (only) return only.flatMap((name) => servers.find((node) => node.name === name) ?? []);
  const faulty = faultyServers(servers, input);
  const pickedNames = [selection, key?.master, ...(data?.actionTargets ?? []), ...serversToFoldLast(input)];
  const picked = servers.filter(
    (node) => pickedNames.includes(node.name) || (faulty.length === 0 && isSubjectOfStill(node, input)),
  );
  const shards = [...faulty, ...picked].map(({ shard }) => shard);
  const candidates = servers.filter(
    ({ shard }) => !isCluster || (shards.length > 0 ? shards.includes(shard) : shard === servers[0]?.shard),
  );
  // In the playground, the followed key changes with each command, and the rows would too.
  const hasFocus = faulty.length > 0 || (Boolean(key?.master) && !input.isPlayground);
  const hasBystanders =
    hasFocus && !input.isBare && servers.length - candidates.length >= MIN_BYSTANDERS_TO_FOLD;
  if (servers.length <= maxRows && !hasBystanders) return servers;
  const shardPriorities = new Map<number, number>();
  for (const node of candidates)
    shardPriorities.set(
      node.shard,
      rowPriorityOf(node, faulty, input) | (shardPriorities.get(node.shard) ?? 0),
    );
  // The servers of a shard stay together, so that a promotion changes no other shard's rows.
  const byShard = (a: ServerView, b: ServerView): number =>
    isCluster
      ? (shardPriorities.get(b.shard) ?? 0) - (shardPriorities.get(a.shard) ?? 0) || a.shard - b.shard
      : 0;
  const chosen = candidates
    .toSorted((a, b) => byShard(a, b) || rowPriorityOf(b, faulty, input) - rowPriorityOf(a, faulty, input))
    .toSorted(byFoldOrder(input))
    .slice(0, Math.max(1, maxRows - 1));
  return candidates.filter((node) => chosen.includes(node));
}

/** Whether a border cuts its nodes off from all others, with no link left open. */
export const isPartition = ({ against, open }: PartitionBorder): boolean =>
  against === null && open.length === 0;

/** Groups the rows and sentinels by side of a partition, and within each side by zone. */
export function groupIntoIslands(
  input: StageInput,
  shown: readonly ServerView[],
  zones: readonly NodeGroup[],
): Island[] {
  const { nodes, cuts, deployment, data } = input;
  const borders = networkPartitionOf(cuts, nodes).borders.filter(isPartition);
  const borderOf = new Map(borders.flatMap((border) => border.inside.map((name) => [name, border] as const)));
  const wanted = nodes.filter(({ name }) => input.only?.includes(name) ?? true);
  const others = wanted
    .filter(isServer)
    .filter((node) => !shown.includes(node))
    .filter(
      (node) =>
        deployment !== 'cluster' ||
        node.role === 'master' ||
        isSubjectOfStill(node, input) ||
        serversToFoldLast(input).includes(node.name) ||
        shown.some(({ shard }) => shard === node.shard),
    );
  const sentinels = wanted.filter(isSentinel);
  const sides = [...new Set([...shown, ...others, ...sentinels].map(({ name }) => borderOf.get(name)))];
  const zoneOf = new Map(zones.flatMap((zone) => zone.members.map((name) => [name, zone] as const)));
  const rowsOf = (node: ServerView): FlowRow[] => {
    const kinds = data?.disk?.name === node.name ? (['server', 'disk'] as const) : (['server'] as const);
    return kinds.map((kind) => ({ kind, nodes: [node] }));
  };
  const order = [
    ...zones.filter(({ kind }) => kind !== 'outside'),
    null,
    ...zones.filter(({ kind }) => kind === 'outside'),
  ];
  return sides.map((side, at) => {
    const rest = others.filter(({ name }) => borderOf.get(name) === side);
    const bands = order.map((zone): FlowBand => {
      const isHere = ({ name }: NodeView): boolean =>
        borderOf.get(name) === side && (zoneOf.get(name) ?? null) === zone;
      const shared: FlowRow[] = zone === null && rest.length > 0 ? [{ kind: 'others', nodes: rest }] : [];
      const servers = shown.filter(isHere).toSorted((a, b) => (zone ? a.index - b.index : 0));
      return { zone, rows: [...servers.flatMap(rowsOf), ...shared], sentinels: sentinels.filter(isHere) };
    });
    return {
      bands: bands.filter((band) => band.rows.length + band.sentinels.length > 0),
      border: at === 0 ? null : (side ?? sides[at - 1] ?? null),
    };
  });
}

/**
 * Returns the servers at which the clients' arrows point: those that get writes. If none does, it returns the
 * replica that refuses the clients, or the servers that should get writes.
 */
function writeTargets(servers: readonly ServerView[], { deployment, ring }: StageInput): ServerView[] {
  if (deployment === 'cluster')
    return servers.filter(
      ({ slots, claims, process }) => slots.length > 0 || (claims?.length && process === 'up'),
    );
  const choices = [
    servers.filter(receivesWrites),
    servers.filter(({ name }) => ring.some(({ blocker }) => blocker?.node === name)),
    servers.filter(({ slots }) => slots.length > 0),
    servers.filter(({ role, process }) => role === 'master' && process === 'up'),
  ];
  return choices.find(({ length }) => length > 0) ?? [];
}

/** Returns the clients that reach an island, or null if none does. A world without any is drawn with some. */
export function clientsOn({ bands }: Island, islandCount: number, input: StageInput): IslandClients | null {
  const isCut = createCutTest(input.cuts);
  const all = input.processes.filter((name) => isTrafficName(name) || isClientName(name));
  const rows = bands.flatMap((band) => band.rows);
  const members = [
    ...rows.flatMap((row): readonly NodeView[] => row.nodes),
    ...bands.flatMap((band) => band.sentinels),
  ];
  const nodes = members.map(({ name }) => name);
  const names = all.filter(
    (name) => islandCount === 1 || nodes.some((node) => !isCut(name, node) && !isCut(node, name)),
  );
  const servers = rows.flatMap((row) => (row.kind === 'server' ? row.nodes : []));
  const hasServers = input.deployment === 'cluster' || islandCount === 1 || servers.length > 0;
  if (!hasServers || (names.length === 0 && all.length > 0)) return null;
  return { names, nodes, masters: writeTargets(servers, input).map(({ name }) => name) };
}
