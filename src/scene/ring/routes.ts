// Chooses the ports and gates of the ring's lines: replication links, the arrows of messages, and the track
// that the bus messages of a large cluster share. Pure.
import { distance, normalizeAngle, polarPoint, turnTo } from '../diagram/geometry.ts';
import type { Circle, Point, RingGeometry } from '../diagram/geometry.ts';
import { nodeFootprint } from '../diagram/layout.ts';
import type { Track } from '../diagram/layout.ts';
import { lineBetween, portOnRim } from '../diagram/lines.ts';
import type { Port } from '../diagram/lines.ts';
import { pathLength } from '../diagram/paths.ts';
import type { Path } from '../diagram/paths.ts';
import { reachTowards } from './crowns.ts';
import type { RingLayout, RingNodePosition } from './shapes.ts';

/** A node's circle, and its angle on the ring. */
type Stop = Circle & Pick<RingNodePosition, 'angle'>;
/** Gives the distance of a node's port from its middle, px. */
type Reach = (node: Stop) => number;

/** The gap between a link and the nodes at its ends, px. */
const LINK_INSET_PX = 6;
/** The least gap between a line and the nodes that it passes, px. */
const CLEARANCE_PX = 3;
/** The length of the shortest link that is still visible, px. */
const MIN_LINK_PX = 8;
/** The largest angle between two gates at which the line between them still looks like a circle. */
const MAX_GATE_ANGLE = 1;

/** Returns the port at `r` from a node's middle that faces a point, turned clockwise by `bend`. */
const portTowards = ({ x, y }: Point, r: number, other: Point, bend = 0): Port =>
  portOnRim({ x, y, r }, Math.atan2(other.x - x, y - other.y) + bend);

/** Returns the shorter turn between two nodes. Between opposite nodes, both directions take the same side. */
function turnBetween(from: Stop, to: Stop): number {
  const turn = turnTo(from.angle, to.angle);
  return Math.abs(turn) < Math.PI - 1e-6 ? turn : from.angle < to.angle ? Math.PI : -Math.PI;
}

/** Returns the gates of a line that follows a circle around the ring's centre, from `ramp` px after one node to as far before the other. */
function gatesAround(from: Stop, to: Stop, circle: Circle, ramp: number): Port[] {
  const turn = turnBetween(from, to);
  const way = Math.sign(turn);
  const span = Math.max(0, Math.abs(turn) - (2 * ramp) / circle.r);
  const steps = Math.ceil(span / MAX_GATE_ANGLE);
  return Array.from({ length: steps + 1 }, (_, step) => {
    const angle = from.angle + turn / 2 + way * span * (steps === 0 ? 0 : step / steps - 0.5);
    return { ...polarPoint(circle, angle, circle.r), dx: way * Math.cos(angle), dy: way * Math.sin(angle) };
  });
}

/** Returns the radius half way between the ring and the nodes. */
const passingRadius = ({ nodes, road, lane, masterRadius }: RingGeometry): number =>
  Math.min((road + lane + nodes - masterRadius) / 2, nodes - masterRadius - CLEARANCE_PX);

/** Returns the line around the ring at the radius `r`. */
function lineAround(from: Stop, to: Stop, geometry: RingGeometry, r: number, reachOf: Reach): Path {
  const via = gatesAround(from, to, { ...geometry, r }, 2 * (geometry.nodes - r));
  return lineBetween(
    portTowards(from, reachOf(from), via[0] ?? to),
    portTowards(to, reachOf(to), via.at(-1) ?? from),
    { via },
  );
}

/** Returns the arc between two nodes. A positive `bend`, in radians, swings out to the right. */
const arcBetween = (from: Stop, to: Stop, bend: number, reachOf: Reach): Path => {
  const [start, end] = [
    portTowards(from, reachOf(from), to, bend),
    portTowards(to, reachOf(to), from, -bend),
  ];
  return lineBetween(start, end, { reach: distance(start, end) / (3 * Math.cos(bend / 2) ** 2) });
};

const linkReach: Reach = ({ r }) => r + LINK_INSET_PX;

/** Returns the path of the link between two nodes, which is the same in both directions. */
export const ringLinkPath = (from: RingNodePosition, to: RingNodePosition, geometry: RingGeometry): Path =>
  from.beside.includes(to.name)
    ? arcAlongNodes(from, to, geometry)
    : lineAround(from, to, geometry, passingRadius(geometry), linkReach);

/** Returns the line between two neighbours, on the circle of the nodes. */
function arcAlongNodes(from: Stop, to: Stop, geometry: RingGeometry): Path {
  const way = Math.sign(turnBetween(from, to));
  const portOf = (node: Stop, side: number): Port =>
    portOnRim(
      { ...node, r: linkReach(node) },
      node.angle + side * Math.acos(-linkReach(node) / geometry.nodes / 2),
    );
  const [start, end] = [portOf(from, way), portOf(to, -way)];
  const isShort = distance(start, end) < geometry.nodes * MAX_GATE_ANGLE;
  return lineBetween(start, end, {
    via: isShort ? [] : gatesAround(from, to, { ...geometry, r: geometry.nodes }, geometry.nodes * 0.7),
  });
}

/**
 * Returns the path of a replication link. Between large neighbours that nearly touch, or have a crown between
 * them, it bows towards the ring, where there is no label.
 */
export function routeOnRing(from: RingNodePosition, to: RingNodePosition, layout: RingLayout): Path {
  const gap = distance(from, to) - reachTowards(from, to) - reachTowards(to, from);
  return layout.detail === 'labels' && gap < 2 * LINK_INSET_PX + MIN_LINK_PX
    ? arcBetween(from, to, Math.sign(turnBetween(from, to)), ({ r }) => r + 2)
    : ringLinkPath(from, to, layout.geometry);
}

/** How far the ports of a message's arc are turned from the straight way, in radians. */
const BENDS = [0.1, 0.45, 0.8, 1.15].flatMap((bend) => [bend, -bend]);

/** A message's port lies outside the arcs of suspicion around its node. */
const messageReach: Reach = ({ r }) => r * 1.25 + 2;

/**
 * Returns the lines that a message may take, the straightest first: arcs beside the ring, two ways around it,
 * and then the other arcs. No arc passes another node or the client.
 */
export function arrowLinesBetween(from: RingNodePosition, to: RingNodePosition, layout: RingLayout): Path[] {
  const { geometry, positions } = layout;
  const meets = ({ points }: Path, circle: Circle): boolean =>
    points.some((point) => distance(point, circle) < circle.r + CLEARANCE_PX);
  const others = [...positions.values()].flatMap((node) =>
    node === from || node === to ? [] : nodeFootprint(node, node.front),
  );
  const arcs = BENDS.map((bend) => arcBetween(from, to, bend, messageReach)).filter(
    (arc) => ![{ ...geometry, r: geometry.client }, ...others].some((circle) => meets(arc, circle)),
  );
  const [inner, outer] = [geometry.ring * 1.03 + CLEARANCE_PX, geometry.nodes + geometry.masterRadius];
  const isBeside = ({ points }: Path): boolean =>
    points.map((point) => distance(point, geometry)).every((r) => r > inner && r < outer);
  const middle = passingRadius(geometry);
  return [
    ...arcs.filter(isBeside),
    ...[middle, (middle + geometry.ring) / 2].map((r) => lineAround(from, to, geometry, r, messageReach)),
    ...arcs.filter((arc) => !isBeside(arc)),
  ];
}

/** Returns the path from a node to the track, along it in the shorter direction, and out to the other node. */
export const trackPath = (from: Stop, to: Stop, geometry: RingGeometry): Path =>
  lineBetween(portTowards(from, from.r, geometry), portTowards(to, to.r, geometry), {
    via: gatesAround(from, to, { ...geometry, r: geometry.road }, geometry.lane),
  });

const stubLength = (position: RingNodePosition, geometry: RingGeometry): number =>
  Math.abs(distance(position, geometry) - geometry.road) - position.r;

export const ringTrack: Track = {
  path: (from: RingNodePosition, to: RingNodePosition, { geometry }: RingLayout) =>
    trackPath(from, to, geometry),
  isForward: (from: RingNodePosition, to: RingNodePosition) => turnBetween(from, to) >= 0,
  exit: (to: RingNodePosition, path, { geometry }: RingLayout) =>
    Math.min(1, Math.max(0, 1 - (stubLength(to, geometry) + geometry.lane) / Math.max(1, pathLength(path)))),
  cut([a, b]: readonly [RingNodePosition, RingNodePosition], path, { geometry }: RingLayout, walls) {
    const turn = turnBetween(a, b);
    const anglesToWalls = walls
      .flatMap(({ names, crossings }) => (names.includes(a.name) === names.includes(b.name) ? [] : crossings))
      .map((angle) => normalizeAngle((angle - a.angle) * Math.sign(turn)))
      .filter((away) => away < Math.abs(turn));
    if (anglesToWalls.length === 0) return null;
    return Math.min(
      0.95,
      (stubLength(a, geometry) + Math.min(...anglesToWalls) * geometry.road) / Math.max(1, pathLength(path)),
    );
  },
};
