// Chooses the ports of Flow's lines. Lines run in the lanes left of the nodes, so they cross no text and no tile.
// Boundary: diagram/lines.ts draws the line between two ports.
import { boxAround, clamp, padBox, roundToTenth } from '../diagram/geometry.ts';
import type { Box, Circle } from '../diagram/geometry.ts';
import type { NodePosition } from '../diagram/layout.ts';
import { gateAt, lineBetween, portOf } from '../diagram/lines.ts';
import type { Port } from '../diagram/lines.ts';
import { pointAt, reversedPath } from '../diagram/paths.ts';
import type { Path } from '../diagram/paths.ts';
import { SENTINEL_GROUP_EM } from '../diagram/sentinelGroups.ts';
import type { FlowLayout } from './layoutTypes.ts';
import { CLIENT_GAP_EM, SHARED_GAP_EM } from './plan.ts';

/** The length of the shortest arrow that is still readable, in px. */
const MIN_ARROW_PX = 14;
/** How far a crown reaches above a node's centre, and its ballots below it, in radii. */
const REACH_IN_RADII = { crown: 1.6, ballots: 2.1 };
/** How far above or below a node's centre a line meets it, in radii. The clients' line has the centre. */
const PORT_SHARES = { link: 0.85, outer: 0.55 };
/** The distance between the ribbons of a cluster's masters, where they share the room left of narrow rows. */
export const RIBBON_PITCH_EM = 0.8;
/** The gap between a node and an arrow, px. */
const CLEARANCE_PX = 3;

const groupOf = ({ name }: NodePosition, { groups }: FlowLayout): Box | undefined =>
  groups.find(({ names }) => names.includes(name))?.box;

const leftPort = ({ x, y, r }: Circle, share: number, clearance = CLEARANCE_PX): Port => ({
  x: x - Math.sqrt((r + clearance) ** 2 - (share * r) ** 2),
  y: y + share * r,
  dx: -1,
  dy: 0,
});

interface LaneEnd {
  readonly port: Port;
  /** The point above or below the first node of the row that the line passes, if its port does not face the lane. */
  readonly gate?: Port;
}

/** Returns the end of a line at the top (`side` -1) or bottom (1) of a node that has others on its left. */
function endAcross(node: NodePosition, side: number, layout: FlowLayout): LaneEnd {
  const { sizes, type } = layout;
  const own = { ...padBox(boxAround(node), CLEARANCE_PX), top: node.y - node.r * REACH_IN_RADII.crown };
  const port = portOf(groupOf(node, layout) ?? own, side < 0 ? 'top' : 'bottom', node.x);
  const y = port.y + side * (SHARED_GAP_EM - 0.2) * type.facts;
  return { port, gate: { x: sizes.node - sizes.master, y, dx: -side, dy: 0 } };
}

function endInLane(node: NodePosition, side: number, lane: number, layout: FlowLayout): LaneEnd {
  const group = groupOf(node, layout);
  if (group) return { port: portOf(group, 'left') };
  if (node.x !== layout.sizes.node) return endAcross(node, side, layout);
  return { port: leftPort(node, side * PORT_SHARES[lane === layout.sizes.lanes.link ? 'link' : 'outer']) };
}

function lineInLane(
  from: NodePosition,
  to: NodePosition,
  lane: number,
  layout: FlowLayout,
  endAt = endInLane,
): Path {
  if (from.y > to.y) return reversedPath(lineInLane(to, from, lane, layout, endAt));
  if (from.y === to.y) {
    const group = groupOf(from, layout);
    const portAt = (node: NodePosition): Port => endAcross(node, group ? 1 : -1, layout).port;
    return lineBetween(portAt(from), portAt(to), {
      reach: layout.type.facts * (group ? SENTINEL_GROUP_EM.lane / 2 : SHARED_GAP_EM / 2),
    });
  }
  const [upper, lower] = [endAt(from, 1, lane, layout), endAt(to, -1, lane, layout)];
  const via = [upper.gate ?? [], lower.gate ?? []].flat();
  return lineBetween(upper.port, lower.port, {
    via,
    reach: Math.min((upper.gate ?? upper.port).x, (lower.gate ?? lower.port).x) - lane,
  });
}

/** Returns the direct line between a node and the node or sentinel just below it, if it has room. */
function lineDown(
  upper: NodePosition,
  lower: NodePosition,
  layout: FlowLayout,
  withBallots: readonly string[],
): Path | null {
  const { sizes, positions } = layout;
  const group = groupOf(lower, layout);
  // The line of a closed group is that of all its sentinels.
  const x = group && !layout.labels.has(lower.name) ? upper.x : lower.x;
  const isInColumn =
    upper.x === sizes.node && !groupOf(upper, layout) && x - sizes.node <= (group ? sizes.master : 0);
  const isBlocked =
    sizes.form === 'stacked' || [...positions.values()].some(({ y }) => upper.y < y && y < lower.y);
  const top =
    upper.y + upper.r * (withBallots.includes(upper.name) ? REACH_IN_RADII.ballots : 1) + CLEARANCE_PX;
  const bottom = group?.top ?? lower.y - lower.r * (lower.front ? REACH_IN_RADII.crown : 1) - CLEARANCE_PX;
  if (!isInColumn || isBlocked || bottom - top < MIN_ARROW_PX) return null;
  return lineBetween(gateAt(upper.x, top), { x, y: bottom, dx: 0, dy: -1 });
}

/** Returns the line of replication, or of sentinels to a server. It keeps clear of the ballots of the nodes `withBallots`. */
export function linkBetween(
  from: NodePosition,
  to: NodePosition,
  layout: FlowLayout,
  withBallots: readonly string[] = [],
): Path {
  if (from.y > to.y) return reversedPath(linkBetween(to, from, layout, withBallots));
  const { link, outer } = layout.sizes.lanes;
  return (
    lineDown(from, to, layout, withBallots) ??
    lineInLane(from, to, from.shard < 0 || to.shard < 0 ? outer : link, layout)
  );
}

export function arrowLinesBetween(from: NodePosition, to: NodePosition, layout: FlowLayout): Path[] {
  const { lanes, isWide } = layout.sizes;
  if (from.shard >= 0 && to.shard >= 0)
    return lanes.messages.map((lane) => lineInLane(from, to, lane, layout));
  const line = linkBetween(from, to, layout);
  // The outer lane of narrow rows has no room for words. The sentinels' own line says as much.
  return isWide || line.points.every(({ x }) => x > lanes.link) ? [line] : [];
}

/** Returns the line of a cut link. It ends at its own sentinel, since the line of the group is not cut. */
export function cutLinkBetween(from: NodePosition, to: NodePosition, layout: FlowLayout): Path {
  if (from.shard >= 0 && to.shard >= 0) return linkBetween(from, to, layout);
  const { link, outer } = layout.sizes.lanes;
  return lineInLane(from, to, (link + outer) / 2, layout, (node, side) =>
    node.shard < 0 ? endAcross(node, side, layout) : endInLane(node, side, link, layout),
  );
}

/** Returns the line from a client's card to a node. It touches the node, so that a ribbon has no gap. */
export function lineFromClient(card: Box, name: string, layout: FlowLayout): Path | undefined {
  const { sizes, positions, type, clients } = layout;
  const node = positions.get(name);
  if (!node) return undefined;
  const em = type.facts;
  // Each shard has its own lane, and the lowest the leftmost, so that none cross.
  const shardsBelow = new Set(
    [...positions.values()].flatMap((other) =>
      other.y > node.y && layout.labels.has(other.name) && other.shard > node.shard ? other.shard : [],
    ),
  );
  const spareLanes = sizes.isWide
    ? 0
    : Math.floor((sizes.lanes.link - sizes.lanes.outer) / (RIBBON_PITCH_EM * em)) - 1;
  const outer = sizes.lanes.outer + clamp(0, shardsBelow.size, spareLanes) * RIBBON_PITCH_EM * em;
  const group = groupOf(node, layout);
  const { port, gate }: LaneEnd = group
    ? { port: portOf(group, 'left', node.y - 0.8 * type.facts) }
    : node.x === sizes.node
      ? { port: leftPort(node, 0, 0) }
      : endAcross(node, -1, layout);
  // The line is level before it reaches the lanes, so that it does not cross those that end at the same node.
  if (sizes.isWide)
    return lineBetween(portOf(card, 'right'), port, { via: [gate ?? { x: outer, y: port.y, dx: 1, dy: 0 }] });
  const line = clients.findLast(({ box }) => box.top <= card.top + 1)?.box ?? card;
  const from = portOf(card, 'bottom', Math.max(outer, card.left + 0.9 * em));
  const rest = gate ? [gate] : [];
  if (from.x < outer + em)
    return lineBetween(from, port, { via: [gateAt(outer, line.bottom + CLIENT_GAP_EM * em), ...rest] });
  // The line of a later card passes well below the others.
  const turn = { x: outer + em, y: line.bottom + 0.7 * CLIENT_GAP_EM * em, dx: -1, dy: 0 };
  return lineBetween(from, port, { via: [turn, ...rest], reach: Math.min(turn.x, (gate ?? port).x) - outer });
}

/** Returns the share of a path at which it first reaches a height, or undefined if it does not. */
function shareAtLevel({ points, lengths }: Path, y: number): number | undefined {
  const at = points.findIndex((point, index) => (point.y - y) * ((points[index + 1]?.y ?? point.y) - y) < 0);
  return at < 0
    ? undefined
    : ((lengths[at] ?? 0) + Math.abs(y - (points[at]?.y ?? y))) / (lengths.at(-1) ?? 1);
}

/** Returns the y of the line between an island and the one above it. */
export const borderLevel = ({ islands }: FlowLayout, at: number): number =>
  roundToTenth(((islands[at - 1]?.box.bottom ?? NaN) + (islands[at]?.box.top ?? NaN)) / 2);

/**
 * Returns the place of the scissors or the clock on a line, as a share of its path. The sign is on a partition
 * that the line crosses, or else between the row at its end and the next.
 */
export function signShareOn(path: Path, layout: FlowLayout): number {
  const [from, to] = [pointAt(path, 0).y, pointAt(path, 1).y];
  const edges = layout.islands
    .flatMap(({ rows }) => rows.map(({ top }) => top))
    .filter((y) => (y - from) * (y - to) < 0);
  const levels = [
    ...layout.islands.map((_, at) => borderLevel(layout, at)),
    ...(from < to ? edges.toReversed() : edges),
  ];
  return path.points.length === 2 && layout.islands.length === 1
    ? 0.5
    : (levels.flatMap((y) => shareAtLevel(path, y) ?? [])[0] ?? 0.5);
}
