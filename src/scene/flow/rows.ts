// Decides which servers get a row in Flow, and groups the rows into bands (zones) and islands (sides of a
// partition). Servers keep their order, so a promotion moves nothing.
// Boundary: no pixels.
import { networkPartitionOf } from '../../story/state/cuts';
import type { PartitionBorder } from '../../story/state/cuts';
import { conditionOf, isSentinel, isServer } from '../../story/state/servers';
import { ALWAYS_LABELLED_COUNT } from '../diagram/bystanders';
import type { NodeView, ServerView, StageInput } from '../diagram/input';
import { isFailoverCandidate } from '../diagram/status';
import type { NodeGroup } from '../diagram/zones';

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

export const MAX_SERVER_ROWS = 8;

const isSubject = ({ name }: NodeView, { subject }: StageInput): boolean =>
  subject?.nodes.slice(0, ALWAYS_LABELLED_COUNT).includes(name) ?? false;

const hasLoss = ({ name }: NodeView, { data }: StageInput): boolean =>
  data?.lost.some((loss) => loss.name === name) ?? false;

/** Returns how important it is to show a node. Higher is more important. */
const importanceOf = (node: NodeView, input: StageInput): number =>
  (isSubject(node, input) ? 32 : 0) +
  (input.selection === node.name ? 16 : 0) +
  (isFailoverCandidate(node) ? 8 : 0) +
  (hasLoss(node, input) ? 8 : 0) +
  (node.process !== 'up' || node.state !== 'up' || conditionOf(node) ? 4 : 0) +
  (input.key?.master === node.name ? 2 : 0);

/** Returns the `maxCount` most important nodes, in their original order. */
export function mostImportantNodes<N extends NodeView>(
  nodes: readonly N[],
  maxCount: number,
  input: StageInput,
): N[] {
  const rank = (node: N): number => importanceOf(node, input) + (node.role === 'master' ? 1 : 0);
  const chosen = new Set(nodes.toSorted((a, b) => rank(b) - rank(a)).slice(0, maxCount));
  return nodes.filter((node) => chosen.has(node));
}

/** The number of healthy servers from which they share a row while other shards have a fault. */
const MIN_BYSTANDERS_TO_FOLD = 3;

/** Returns the servers that have stopped, are cut off, or have a slow link to another server. */
function faultyServers(servers: readonly ServerView[], { cuts, nodes, hidesConditions }: StageInput) {
  const { walled, links, borders } = networkPartitionOf(cuts, nodes);
  const cutOff = new Set([...walled, ...links.flat(), ...borders.flatMap(({ inside }) => inside)]);
  const isSlowed = ({ relations }: ServerView): boolean =>
    !hidesConditions && servers.some(({ name }) => relations.slowTo.includes(name));
  return servers.filter((node) => node.process !== 'up' || cutOff.has(node.name) || isSlowed(node));
}

/**
 * Returns the servers that get a row: those that an author names, or all if they fit in `maxRows`. A cluster
 * with a fault shows the shards that have one or a loss, and those of the selection and the followed key,
 * whatever the headline says. Without a fault, it shows the headline's servers and one shard. In a tie, a
 * server in `previouslyShown` keeps its row.
 */
export function shownServers(
  input: StageInput,
  maxRows: number,
  previouslyShown: readonly string[],
): ServerView[] {
  const isCluster = input.deployment === 'cluster';
  const servers = input.nodes.filter(isServer).toSorted((a, b) => (isCluster ? a.shard - b.shard : 0));
  if (input.only) return input.only.flatMap((name) => servers.find((node) => node.name === name) ?? []);
  const faulty = isCluster ? faultyServers(servers, input) : [];
  const picked = servers.filter(
    (node) => node.name === input.selection || node.name === input.key?.master || hasLoss(node, input),
  );
  const affected = servers.filter((node) => [...faulty, ...picked].some(({ shard }) => shard === node.shard));
  const hasBystanders =
    faulty.length > 0 && !input.isBare && servers.length - affected.length >= MIN_BYSTANDERS_TO_FOLD;
  if (servers.length <= maxRows && !hasBystanders) return servers;
  const wasShown = ({ name }: ServerView): number => (previouslyShown.includes(name) ? 1 : 0);
  const rank = (node: ServerView): number => importanceOf(node, input) + wasShown(node);
  const { shard } =
    servers.find(({ name }) => name === input.selection) ??
    servers.reduce((best, node) => (rank(node) > rank(best) ? node : best));
  const subjects = faulty.length > 0 ? [] : servers.filter((node) => isSubject(node, input));
  const candidates =
    faulty.length > 0
      ? affected
      : servers.filter((node) => !isCluster || node.shard === shard || subjects.includes(node));
  const chosen = mostImportantNodes(
    candidates.toSorted((a, b) => wasShown(b) - wasShown(a)),
    Math.max(1, maxRows - 1, subjects.length),
    input,
  );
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
        isSubject(node, input) ||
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
