// Computes the ring's layout: its size, and the positions of nodes and label boxes. It is a pure function of
// the processes and the size of the stage. A promotion, a failure or a selection changes the size of one node
// only, and moves nothing.
import { MOST_WITH_MESSAGES } from '../../engine/config';
import { isLabName } from '../../engine/names';
import { reservedCorner, takenCorner } from '../diagram/corner';
import { TURN, boxAround, grown, normal, polar } from '../diagram/geometry';
import type { Circle, Geometry, Point } from '../diagram/geometry';
import { addButtonOn, crowdFrom, dotsFrom, footprint, roomyFrom } from '../diagram/layout';
import { isLong, marksOf, radiusFor } from '../diagram/marks';
import { isServer, outsidersIn, shardOf } from '../../story/state/servers';
import type { Deployment, NodeView } from '../diagram/stage';
import { isFree, placeLabels } from './labels';
import type { Space, Surroundings } from './labels';
import { route, track } from './routes';
import { hasZoneRows, seatsOf, spaceOf } from './seating';
import type { Angles, Sizes } from './seating';
import type { RingLayout, RingSeat } from './shapes';

export interface LayoutRequest {
  readonly deployment: Deployment;
  readonly nodes: readonly NodeView[];
  readonly angles: Angles;
  readonly width: number;
  readonly height: number;
  /** The sizes to reserve for a label of two lines, and for a label of one line. */
  readonly spaces: readonly Space[];
  /** The names of the nodes that get a label when there is no room for all. */
  readonly notable: readonly string[];
  /** The font size in px in presentation mode. Nodes and the client grow to fit it. */
  readonly letters?: number | undefined;
}

/** The number of nodes from which they are painted as cells of a band. */
const bandsFrom = 300;

/** The ring's inner radius, as a share of its outer one. The sizes below are in ring radii too. */
const inner = 0.83;
const bus = { middle: 1.19, half: 0.023 };
const usual: Sizes = { nodes: 1.484, master: 0.148, replica: 0.11 };
const toTrack = usual.nodes - bus.middle - bus.half;
const dots: Sizes = { ...usual, replica: 0.05 };
/** The distance from the middle of a node to the border of its zone, in radii of a master. */
export const ZONE_MARGIN = 1.3;
/**
 * The minimum distance that nodes reach beyond their circle, in ring radii. It is the depth of a band of
 * replicas.
 */
const leastEdge = 0.07;
/** The radius of the smallest master that has room for its name, in px. */
const leastMaster = 12.5;
/** The ring's largest radius as a share of the stage's height, which is what six nodes get. */
const mostOfHeight = 1 / 2.9;
/** The ring's largest radius, in px. */
const largest = 380;

/**
 * The minimum radius of the whole drawing for each deployment, in ring radii: up to the track, or up to the
 * arrows between servers.
 */
const edges: Readonly<Record<Deployment, number>> = {
  standalone: 1.02,
  replication: usual.nodes + 0.03,
  sentinel: bus.middle + 0.04,
  cluster: bus.middle + 0.04,
};

/**
 * Returns those of the directions right, down and left (in radians) that lie between two adjacent servers.
 * Their arrow runs along the circle of the nodes, and needs room there.
 */
function bulgesOf({ nodes, angles }: LayoutRequest): number[] {
  const clockwise = nodes
    .map((node) => ({ node, angle: angles.get(node.name) ?? 0 }))
    .toSorted((a, b) => a.angle - b.angle);
  return [TURN / 4, TURN / 2, (TURN * 3) / 4].filter((direction) =>
    [
      clockwise.findLast(({ angle }) => angle < direction),
      clockwise.find(({ angle }) => angle >= direction) ?? clockwise[0],
    ].every((seat) => seat && isServer(seat.node)),
  );
}

/**
 * Returns the largest ring radius (px) at which all nodes stay on the stage, each counted as a master with
 * its crown, and the middle of the drawing in ring radii.
 */
function fit(request: LayoutRequest, master: number, pad: number) {
  const { angles, width, height, deployment } = request;
  const isFramed = hasZoneRows(request.nodes, (name) => angles.get(name));
  const edge = isFramed ? usual.nodes + master * ZONE_MARGIN : edges[deployment];
  const box = { left: -edge, top: -edge, right: edge, bottom: edge };
  for (const angle of angles.values()) {
    const { x, y } = polar({ x: 0, y: 0 }, angle, usual.nodes);
    box.left = Math.min(box.left, x - master);
    box.right = Math.max(box.right, x + master);
    box.top = Math.min(box.top, y - master * 1.6);
    box.bottom = Math.max(box.bottom, y + master);
  }
  for (const angle of deployment === 'sentinel' ? bulgesOf(request) : []) {
    const { x, y } = polar({ x: 0, y: 0 }, angle, edges.replication);
    [box.left, box.right] = [Math.min(box.left, x), Math.max(box.right, x)];
    [box.top, box.bottom] = [Math.min(box.top, y), Math.max(box.bottom, y)];
  }
  const usableWidth = width - 2 * pad;
  const usableHeight = height - 2 * pad;
  const ring = Math.min(
    usableWidth / (box.right - box.left),
    usableHeight / (box.bottom - box.top),
    usableHeight * mostOfHeight,
    largest,
  );
  return { ring, shift: { x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2 } };
}

const sizesOf = (nodes: readonly NodeView[]): Sizes => (nodes.length >= dotsFrom ? dots : usual);

/**
 * Returns the node radius (px) that fits the longest name with some padding, or 0 if a ring of radius `ring`
 * has no room for such nodes.
 */
function namedRadius({ nodes, angles, letters }: LayoutRequest, ring: number): number {
  if (nodes.length >= dotsFrom) return 0;
  const marks = [...marksOf(nodes.map(({ name }) => name)).values()];
  const needed = Math.max(0, ...marks.map((mark) => radiusFor(mark, letters)));
  const room = Math.min(spaceOf(nodes, angles, { ...usual, master: 1, replica: 1 }), toTrack - 2 / ring);
  return needed <= room * ring ? Math.min(needed * 1.2, room * ring) : 0;
}

/**
 * Returns the factor by which nodes are scaled, at most `maxScale`. On a small stage it keeps them large
 * enough for their names.
 */
function shareOf(maxScale: number, master: number, request: LayoutRequest): number {
  const named = namedRadius(request, master / usual.master);
  return Math.min(maxScale, Math.max(1, Math.max(leastMaster, named, (request.letters ?? 0) * 1.4) / master));
}

function geometryOf(request: LayoutRequest, pad: number, shrunk = 1): Geometry {
  const { nodes, angles } = request;
  const sizes = sizesOf(nodes);
  const maxScale = spaceOf(nodes, angles, sizes);
  const unscaledRadius = fit(request, sizes.master * Math.min(1, maxScale), pad).ring;
  const nodeScale = shareOf(maxScale, unscaledRadius * shrunk * sizes.master, request);
  const { ring: maxRadius, shift } = fit(request, Math.max(leastEdge, sizes.master * nodeScale), pad);
  return geometryAt(request, maxRadius * shrunk, nodeScale, shift);
}

/**
 * Returns the geometry for a ring of radius `ring` (px). `nodeScale` scales the nodes, and `shift` is the
 * middle of the drawing in ring radii.
 */
function geometryAt(request: LayoutRequest, ring: number, nodeScale: number, shift: Point): Geometry {
  const { nodes, width, height } = request;
  const sizes = sizesOf(nodes);
  return {
    x: width / 2 - shift.x * ring,
    y: height / 2 - shift.y * ring,
    ring,
    ringInner: ring * inner,
    road: ring * bus.middle,
    lane: Math.max(2, ring * bus.half),
    nodes: ring * usual.nodes,
    masterRadius: ring * sizes.master * nodeScale,
    replicaRadius: Math.max(ring * sizes.replica * nodeScale, namedRadius(request, ring)),
    client: Math.max(
      ring * 0.273,
      Math.min(46, ring * 0.405),
      Math.min((request.letters ?? 0) * 4.2, ring * 0.52),
    ),
  };
}

/**
 * Shrinks a sizing so that the ring's radius is at most `ring` px. Nodes keep the size that their names need.
 */
function limited(request: LayoutRequest, sized: Sized, ring: number): Sized {
  const { nodes, angles, width, height } = request;
  const { x, y, ring: radius } = sized.geometry;
  if (radius <= ring) return sized;
  const nodeScale = shareOf(spaceOf(nodes, angles, sizesOf(nodes)), ring * sizesOf(nodes).master, request);
  const shift = { x: (width / 2 - x) / radius, y: (height / 2 - y) / radius };
  return { ...sized, geometry: geometryAt(request, ring, nodeScale, shift) };
}

/** The radius in px of the dots that approximate an arrow in collision tests. */
export const ARROW_DOT = 4;

/** Returns rows of dots along the replication arrows between neighbouring nodes, for collision tests. */
function arrowsIn(seats: readonly RingSeat[], { x, y, nodes }: Geometry): Circle[] {
  const clockwise = seats.toSorted((a, b) => a.angle - b.angle);
  return clockwise.flatMap((seat, place) => {
    const next = clockwise[(place + 1) % clockwise.length] ?? seat;
    if (next === seat || next.shard !== seat.shard || seats.length >= crowdFrom) return [];
    const turn = normal(next.angle - seat.angle);
    const count = Math.floor((turn * nodes) / 16);
    return Array.from({ length: count }, (_, dot) => ({
      ...polar({ x, y }, seat.angle + (turn * (dot + 0.5)) / count, nodes),
      r: ARROW_DOT,
    }));
  });
}

/** Returns what a label must avoid: nodes, arrows, the ring with its track, and the page's controls. */
export function surroundingsOf(
  seats: readonly RingSeat[],
  geometry: Geometry,
  { width, height }: Pick<RingLayout, 'width' | 'height'>,
): Surroundings {
  const { x, y, road, lane } = geometry;
  const isCrowned = seats.length < crowdFrom;
  return {
    width,
    height,
    circles: [
      ...seats.flatMap((seat) => footprint(seat, isCrowned)),
      ...arrowsIn(seats, geometry),
      addButtonOn({ width, height }),
    ],
    reserved: reservedCorner({ width, height }),
    disc: { x, y, r: road + lane + 2 },
    top: isCrowned ? 1.75 : 1.2,
  };
}

/**
 * Returns the obstacles for shapes that are placed after the labels. By then, the key field in the corner has
 * taken all the room that they left.
 */
export const surroundingsOn = (layout: RingLayout): Surroundings => ({
  ...surroundingsOf([...layout.seats.values()], layout.geometry, layout),
  reserved: takenCorner(layout),
});

/**
 * Reserves label boxes for the nodes in `names`, in that order. Every node counts as large as a master, or as
 * deep as a band, so that no label moves at a promotion.
 */
function labelsOf(
  request: LayoutRequest,
  { geometry, space }: Sized,
  names: readonly string[],
): RingLayout['labels'] {
  const { nodes, angles } = request;
  const r = Math.max(geometry.masterRadius, nodes.length < bandsFrom ? 0 : geometry.ring * leastEdge);
  const seats = seatsOf(nodes, angles, { ...geometry, masterRadius: r, replicaRadius: r });
  const positions = names.flatMap((name) => seats.find((seat) => seat.name === name) ?? []);
  return space ? placeLabels(positions, space, surroundingsOf(seats, geometry, request)) : new Map();
}

interface Sized {
  readonly geometry: Geometry;
  readonly space: Space | null;
  /** Whether all nodes have labels, and not only the important ones. */
  readonly labelsAll: boolean;
}

/** The largest number of nodes that all get a label. With more, labels would repeat themselves. */
const mostLabels = 12;
/**
 * The label options to try, best first. `maxShrinkSteps` is how far the ring may shrink to make room for
 * them, in steps of 2 %.
 */
const bargains = [
  { labelsAll: true, lines: 2, maxShrinkSteps: 5 },
  { labelsAll: true, lines: 1, maxShrinkSteps: 8 },
  { labelsAll: false, lines: 2, maxShrinkSteps: 8 },
] as const;
const lastBargain = { labelsAll: true, lines: 1, maxShrinkSteps: 15 } as const;

/**
 * The options to try first if names do not fit inside their nodes. Names are worth a smaller ring, even with
 * many nodes.
 */
const forNames = [
  { labelsAll: true, lines: 2, maxShrinkSteps: 8 },
  { labelsAll: true, lines: 1, maxShrinkSteps: 12 },
] as const;

type Bargain = { readonly labelsAll: boolean; readonly lines: number; readonly maxShrinkSteps: number };

function bargainsFor({ nodes, width, height }: LayoutRequest): readonly Bargain[] {
  if (nodes.length >= crowdFrom) return [];
  const hasNames = nodes.some(({ name }) => isLong(name));
  const others = Math.min(width, height) >= roomyFrom ? [...bargains, lastBargain] : bargains;
  return [
    ...(hasNames ? forNames : []),
    ...others.filter(({ labelsAll }) => !labelsAll || nodes.length <= mostLabels),
  ];
}

/** The padding around the drawing (px) when there are no labels, but a port may have to go below its node. */
const portPad = 21;

/** The width (px) to keep beside the track on a phone, for a range of slots or a short state. */
const sideRoom = 76;

/**
 * Chooses the largest ring that leaves room for labels: on all nodes, on one node of each shard, or on none.
 */
export function sizing(request: LayoutRequest): Sized {
  const { nodes, spaces, width, height } = request;
  const pad = Math.min(18, Math.max(5, Math.min(width, height) / 45));
  const firstOfShard = new Map(nodes.toReversed().map((node) => [shardOf(node), node]));
  for (const { labelsAll, lines, maxShrinkSteps } of bargainsFor(request)) {
    const space = spaces.find((some) => some.lines === lines) ?? null;
    const labelled = nodes
      .filter((node) => labelsAll || firstOfShard.get(shardOf(node)) === node)
      .map(({ name }) => name);
    for (let step = 0; step <= maxShrinkSteps; step++) {
      const sized = { geometry: geometryOf(request, pad, 1 - step / 50), space, labelsAll };
      if (labelsOf(request, sized, labelled).size === labelled.length) return sized;
    }
  }
  const [fullLabel] = spaces;
  const isWide = fullLabel && nodes.length >= crowdFrom && Math.min(width, height) > 12 * fullLabel.height;
  const hasPorts = nodes.length < crowdFrom && nodes.some(({ name }) => isLabName(name));
  const geometry = geometryOf(request, isWide ? fullLabel.height + 14 : hasPorts ? portPad : pad);
  const sized = { geometry, space: isWide ? fullLabel : null, labelsAll: false };
  const radiusWithSideRoom = (width / 2 - sideRoom) / (bus.middle + bus.half);
  return nodes.length > mostLabels || width < 4 * sideRoom
    ? sized
    : limited(request, sized, Math.max(radiusWithSideRoom, geometry.ring * 0.9));
}

/**
 * Moves a server that is not a member outwards from the circle, as far as the stage and the other nodes'
 * labels allow.
 */
function apart(
  seat: RingSeat,
  labels: RingLayout['labels'],
  geometry: Geometry,
  request: LayoutRequest,
): RingSeat {
  const taken = [...labels.values()].map(({ box }) => box);
  const around = surroundingsOf([], geometry, request);
  const places = [0.3, 0.2, 0.1].map((step) => ({
    ...seat,
    ...polar(seat, seat.angle, step * geometry.ring),
  }));
  return places.find((place) => isFree(grown(boxAround(place), 4), taken, around)) ?? seat;
}

/** Whether the ring has a track for bus messages. In a smaller world, messages are arrows instead. */
const hasTrack = ({ nodes, deployment }: LayoutRequest): boolean =>
  nodes.length > MOST_WITH_MESSAGES && (deployment === 'cluster' || deployment === 'sentinel');

/** Computes the positions of nodes and label boxes, for a ring with a radius of at most `maxRadius` px. */
export function layout(
  request: LayoutRequest,
  full: Sized = sizing(request),
  maxRadius = Infinity,
): RingLayout {
  const sized = limited(request, full, maxRadius);
  const { nodes, angles, width, height, notable } = request;
  const { geometry } = sized;
  const outsiders = outsidersIn(nodes, request.deployment);
  const labelled = sized.labelsAll ? nodes.map(({ name }) => name) : notable;
  const labels = labelsOf(
    request,
    sized,
    labelled.filter((name) => !outsiders.has(name)),
  );
  const seats = seatsOf(nodes, angles, geometry).map((seat) =>
    outsiders.has(seat.name)
      ? apart({ ...seat, front: false, r: geometry.replicaRadius }, labels, geometry, request)
      : seat,
  );
  return {
    width,
    height,
    geometry,
    fullRadius: full.geometry.ring,
    head: Math.min(13, Math.max(6.5, geometry.ring * 0.13)),
    dotScale: geometry.ring / 220,
    route,
    ...(hasTrack(request) && { track }),
    arrows: arrowsIn(seats, geometry),
    seats: new Map(seats.map((seat) => [seat.name, seat])),
    labels,
    detail: nodes.length >= bandsFrom ? 'bands' : nodes.length >= crowdFrom ? 'nodes' : 'labels',
  };
}
