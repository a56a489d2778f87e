// Positions the nodes of the ring. All are on one circle around the track, and the members of a shard are
// side by side near most of its slots.
// Boundary: angles depend on which nodes exist and on chains of replicas, so a promotion outside a chain
// moves no node.
import { TURN, normalizeAngle, polarPoint, slotAngle, turnTo } from '../diagram/geometry.ts';
import type { RingGeometry } from '../diagram/geometry.ts';
import { MIN_NODES_FOR_FEW_LABELS } from '../diagram/layout.ts';
import { hasSlots, isSentinel, isServer, ownedShards, shardOf } from '../../story/state/servers.ts';
import type { NodeView, Segment, ServerView } from '../diagram/input.ts';
import type { RingNodePosition } from './shapes.ts';
import { sum } from '../../runs/lists.ts';

export type NodeAngles = ReadonlyMap<string, number>;

/**
 * The largest angle of the circle that is allotted to one node, in radians. At this angle, two members of a
 * shard are 34° apart.
 */
const MAX_ANGLE_PER_NODE = 0.742;
/** The share of a node's angle that separates members of one shard. The rest is left between shards. */
const WITHIN_SHARD_SPACING = 0.8;

/** The arc of the ring in which a shard has most of its slots, in radians. */
export interface SlotArc {
  readonly middle: number;
  /** The angle from the middle to each end. */
  readonly half: number;
}

export type SlotArcs = ReadonlyMap<number, SlotArc>;

/** The longest gap, in slots, that does not split a shard's range. So moving a few slots moves no node. */
const MAX_GAP_SLOTS = 16;

/** Returns the arc of each shard's largest range of slots, by shard. */
export function largestSlotArcs(ring: readonly Segment[]): Map<number, SlotArc> {
  const largest = new Map<number, { first: number; length: number }>();
  const latest: typeof largest = new Map();
  for (const { shard, owner, first, last } of ring) {
    if (owner === null) continue;
    const before = latest.get(shard);
    const from = before && first - before.first - before.length <= MAX_GAP_SLOTS ? before.first : first;
    const range = { first: from, length: last + 1 - from };
    latest.set(shard, range);
    if (range.length > (largest.get(shard)?.length ?? 0)) largest.set(shard, range);
  }
  return new Map(
    [...largest].map(([shard, { first, length }]) => [
      shard,
      { middle: slotAngle(first + length / 2), half: slotAngle(length / 2) },
    ]),
  );
}

/** Returns how far an angle lies outside an arc, in radians, or 0 if it is inside. */
export const angleOutsideArc = ({ middle, half }: SlotArc, angle: number): number =>
  Math.max(0, Math.abs(turnTo(middle, angle)) - half);

/** Returns the angle in the middle of the widest gap between the given angles. */
function middleOfWidestGap(angles: readonly number[]): number {
  const sorted = angles.toSorted((a, b) => a - b);
  let best = { middle: 0, width: 0 };
  sorted.forEach((angle, index) => {
    const width = (sorted[index + 1] ?? (sorted[0] ?? 0) + TURN) - angle;
    if (width > best.width + 1e-9) best = { middle: normalizeAngle(angle + width / 2), width };
  });
  return best.middle;
}

/** Moves sorted angles apart, as little as possible, until each is at least `minGaps[i]` from the next. */
function spreadAngles(wanted: readonly number[], minGaps: readonly number[]): number[] {
  const angles = [...wanted];
  const lackAfter = (at: number): number =>
    (minGaps[at] ?? 0) - ((angles[at + 1] ?? (angles[0] ?? 0) + TURN) - (angles[at] ?? 0));
  for (let round = 0; round < 80 && angles.length > 1; round++) {
    let moved = 0;
    minGaps.forEach((_, at) => {
      const lack = lackAfter(at);
      const next = (at + 1) % angles.length;
      if (lack <= 1e-6) return;
      angles[at] = (angles[at] ?? 0) - lack / 2;
      angles[next] = (angles[next] ?? 0) + lack / 2;
      moved += lack;
    });
    if (moved < 1e-4) break;
  }
  return minGaps.some((minGap, at) => lackAfter(at) > minGap / 100) ? packAngles(wanted, minGaps) : angles;
}

/**
 * Places angles one after the other round the circle, rotated to match the wanted angles on average. It is
 * the fallback for many shards with very uneven slots.
 */
function packAngles(wanted: readonly number[], minGaps: readonly number[]): number[] {
  const scale = TURN / sum(minGaps);
  let next = 0;
  const angles = minGaps.map((minGap) => (next += minGap * scale) - minGap * scale);
  const turn = (sum(wanted) - sum(angles)) / angles.length;
  return angles.map((angle) => angle + turn);
}

/**
 * Returns the distance between the middles of two neighbouring shards with `members` and `next` nodes. The
 * unit is the angle allotted to one node. A small shard stays far enough from a large one that each replica
 * is nearest to its own master.
 */
function shardDistance(members: number, next: number): number {
  const offCentre = (count: number): number => (count % 2 === 0 ? WITHIN_SHARD_SPACING / 2 : 0);
  const reach = WITHIN_SHARD_SPACING * Math.max(Math.ceil((members - 1) / 2), Math.floor((next - 1) / 2));
  return Math.max(
    (members + next) / 2,
    2 * reach + (1 - WITHIN_SHARD_SPACING) - offCentre(members) + offCentre(next),
  );
}

/**
 * Orders a shard's members for placement. With three or more, the first master goes in the middle, so that
 * its arrows are short.
 */
function withMasterInMiddle(members: readonly string[]): string[] {
  const [first, ...others] = members;
  const before = Math.floor((members.length - 1) / 2);
  return first === undefined ? [] : [...others.slice(0, before), first, ...others.slice(before)];
}

/**
 * Returns the angle of each node of a cluster, by name. Each shard goes as near as possible to its arc in
 * `slotArcs`.
 */
export function clusterAngles(nodes: readonly NodeView[], slotArcs: SlotArcs): NodeAngles {
  const byShard = new Map<number, NodeView[]>();
  for (const node of nodes.toSorted((a, b) => a.index - b.index))
    byShard.set(shardOf(node), [...(byShard.get(shardOf(node)) ?? []), node]);
  const wantedAngles = new Map([...slotArcs].map(([shard, { middle }]) => [shard, middle]));
  for (const shard of byShard.keys())
    if (!wantedAngles.has(shard)) wantedAngles.set(shard, middleOfWidestGap([...wantedAngles.values()]));
  const shards = [...byShard].toSorted(([a], [b]) => (wantedAngles.get(a) ?? 0) - (wantedAngles.get(b) ?? 0));
  const sizes = shards.map(([, members]) => members.length);
  const distances = sizes.map((size, at) => shardDistance(size, sizes[(at + 1) % sizes.length] ?? size));
  const anglePerNode = Math.min(MAX_ANGLE_PER_NODE, TURN / sum(distances));
  const middles = spreadAngles(
    shards.map(([shard]) => wantedAngles.get(shard) ?? 0),
    distances.map((distance) => distance * anglePerNode),
  );
  return new Map(
    shards.flatMap(([, members], index) =>
      withMasterInMiddle(members.map(({ name }) => name)).map((name, place) => {
        const offset = (place - (members.length - 1) / 2) * anglePerNode * WITHIN_SHARD_SPACING;
        return [name, normalizeAngle((middles[index] ?? 0) + offset)] as const;
      }),
    ),
  );
}

/**
 * Returns the replicas whose master is itself a replica. The server with the lowest index is ignored, since
 * it is always drawn at the top.
 */
export function chainedReplicas(nodes: readonly NodeView[]): ServerView[] {
  const others = nodes
    .filter(isServer)
    .toSorted((a, b) => a.index - b.index)
    .slice(1);
  const replicas = new Set(others.flatMap(({ name, role }) => (role === 'replica' ? name : [])));
  return others.filter(({ master }) => master !== null && replicas.has(master));
}

/**
 * Orders servers around the circle so that a replica of a replica follows its own master, on the side away
 * from the first server. Anywhere else, its replication arrow would overlap another in the opposite
 * direction.
 */
function withChains(servers: readonly ServerView[]): readonly ServerView[] {
  const chained = chainedReplicas(servers);
  const chainOf = (node: ServerView): ServerView[] => [
    node,
    ...chained.filter(({ master }) => master === node.name).flatMap(chainOf),
  ];
  const ordered = servers.flatMap((node, at) => {
    if (chained.includes(node)) return [];
    return 2 * at < servers.length ? chainOf(node) : chainOf(node).toReversed();
  });
  return ordered.length === servers.length ? ordered : servers; // a cycle of replicas
}

/**
 * Returns the angle of each node in a world without slots, by name. The first server is on top, all are
 * evenly spaced, and sentinels go between the servers.
 */
export function slotlessAngles(nodes: readonly NodeView[]): NodeAngles {
  const ordered = nodes.toSorted((a, b) => a.index - b.index);
  const servers = withChains(ordered.filter(isServer));
  const places = new Map(
    servers.map(({ name }, index) => [Math.round((index * nodes.length) / servers.length), name]),
  );
  const sentinels = ordered.filter(isSentinel).values();
  return new Map(
    ordered.map((_, place) => {
      const name = places.get(place) ?? sentinels.next().value?.name ?? '';
      return [name, (place * TURN) / nodes.length];
    }),
  );
}

/**
 * Whether the world has zones, and the nodes of each zone are adjacent on the ring. Always false for a
 * crowded ring.
 */
export function hasZoneRows(
  nodes: readonly NodeView[],
  angleOf: (name: string) => number | undefined,
): boolean {
  if (nodes.length >= MIN_NODES_FOR_FEW_LABELS) return false;
  const clockwise = nodes
    .toSorted((a, b) => (angleOf(a.name) ?? 0) - (angleOf(b.name) ?? 0))
    .map(({ zone }) => zone);
  const firsts = clockwise.filter((zone, at) => zone !== null && zone !== clockwise.at(at - 1));
  return firsts.length > 0 && new Set(firsts).size === firsts.length;
}

/** Whether a node is drawn large: it has slots, or is the master of a shard without any. */
function isDrawnLarge(node: NodeView, owned: ReadonlySet<number>): boolean {
  return hasSlots(node) || (node.role === 'master' && (node.process !== 'dead' || !owned.has(node.shard)));
}

export function ringNodePositions(
  nodes: readonly NodeView[],
  angles: NodeAngles,
  geometry: RingGeometry,
): RingNodePosition[] {
  const owned = ownedShards(nodes);
  const clockwise = [...angles].toSorted(([, a], [, b]) => a - b).map(([name]) => name);
  const placeOf = new Map(clockwise.map((name, place) => [name, place]));
  return nodes.map((node) => {
    const { name } = node;
    const angle = angles.get(name) ?? 0;
    const place = placeOf.get(name) ?? 0;
    const front = isDrawnLarge(node, owned);
    return {
      name,
      shard: shardOf(node),
      angle,
      front,
      beside: [clockwise.at(place - 1) ?? '', clockwise[(place + 1) % clockwise.length] ?? ''],
      ...polarPoint(geometry, angle, geometry.nodes),
      r: front ? geometry.masterRadius : geometry.replicaRadius,
    };
  });
}

/** Returns the factor by which nodes may grow before two could touch, whichever of them are masters. */
export function maxNodeScale(nodes: readonly NodeView[], angles: NodeAngles, sizes: RelativeRadii): number {
  const shards = new Map(nodes.map((node) => [node.name, shardOf(node)]));
  const clockwise = [...angles].toSorted(([, a], [, b]) => a - b);
  return Math.min(
    ...clockwise.map(([name, angle], index) => {
      const [next = name, after = 0] = clockwise[(index + 1) % clockwise.length] ?? [];
      if (next === name) return Infinity;
      const gap = 2 * sizes.nodes * Math.sin(Math.abs(turnTo(angle, after)) / 2);
      const both = sizes.master + (shards.get(name) === shards.get(next) ? sizes.replica : sizes.master);
      return gap / (both * 1.1);
    }),
  );
}

/** The radii of the circle of the nodes, of a master and of a replica, in ring radii. */
export interface RelativeRadii {
  readonly nodes: number;
  readonly master: number;
  readonly replica: number;
}
