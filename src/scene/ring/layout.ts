// Computes the ring's layout: its size, and the positions of nodes and label boxes. It is a pure function of
// the processes and the size of the stage. A promotion, a failure or a selection changes the size of one node
// only, and moves nothing.
import { MAX_NODES_WITH_MESSAGES } from '../../engine/config';
import { isLabName } from '../../engine/names';
import { reservedKeyFieldBoxes, coveredKeyFieldBoxes } from '../diagram/controlCorners';
import { TURN, boxAround, padBox, normalizeAngle, polarPoint } from '../diagram/geometry';
import type { Circle, RingGeometry, Point } from '../diagram/geometry';
import {
  addButtonOn,
  MIN_NODES_FOR_FEW_LABELS,
  MIN_NODES_FOR_DOTS,
  nodeFootprint,
  MIN_ROOMY_STAGE_PX,
} from '../diagram/layout';
import { isLongName, abbreviateNames, radiusForMark } from '../diagram/abbreviations';
import { isServer, nonMemberNames, shardOf } from '../../story/state/servers';
import type { Deployment, NodeView } from '../diagram/input';
import { isBoxFree, reserveLabelBoxes } from './labelReservation';
import type { LabelSpace, RingObstacles } from './labelReservation';
import { routeOnRing, ringTrack } from './routes';
import { hasZoneRows, ringNodePositions, maxNodeScale } from './nodePositions';
import type { NodeAngles, RelativeRadii } from './nodePositions';
import type { RingLayout, RingNodePosition } from './shapes';

export interface RingLayoutRequest {
  readonly deployment: Deployment;
  readonly nodes: readonly NodeView[];
  readonly angles: NodeAngles;
  readonly width: number;
  readonly height: number;
  /** The sizes to reserve for a label of two lines, and for a label of one line. */
  readonly spaces: readonly LabelSpace[];
  /** The names of the nodes that get a label when there is no room for all. */
  readonly notable: readonly string[];
  /** The font size in px in presentation mode. Nodes and the client grow to fit it. */
  readonly letters?: number | undefined;
}

/** The number of nodes from which they are painted as cells of a band. */
const MIN_NODES_FOR_BANDS = 300;

/** The ring's inner radius, as a share of its outer one. The sizes below are in ring radii too. */
const INNER_RADIUS = 0.83;
const trackSize = { middle: 1.19, half: 0.023 };
const defaultSizes: RelativeRadii = { nodes: 1.484, master: 0.148, replica: 0.11 };
const NODES_TO_TRACK = defaultSizes.nodes - trackSize.middle - trackSize.half;
const dotSizes: RelativeRadii = { ...defaultSizes, replica: 0.05 };
/** The distance from the middle of a node to the border of its zone, in radii of a master. */
export const ZONE_MARGIN = 1.3;
/**
 * The minimum distance that nodes reach beyond their circle, in ring radii. It is the depth of a band of
 * replicas.
 */
const MIN_NODE_REACH = 0.07;
/** The radius of the smallest master that has room for its name, in px. */
const MIN_MASTER_RADIUS_PX = 12.5;
/** The ring's largest radius as a share of the stage's height, which is what six nodes get. */
const MAX_RADIUS_OF_HEIGHT = 1 / 2.9;
/** The ring's largest radius, in px. */
const MAX_RING_RADIUS_PX = 380;

/**
 * The minimum radius of the whole drawing for each deployment, in ring radii: up to the track, or up to the
 * arrows between servers.
 */
const minDrawingRadius: Readonly<Record<Deployment, number>> = {
  standalone: 1.02,
  replication: defaultSizes.nodes + 0.03,
  sentinel: trackSize.middle + 0.04,
  cluster: trackSize.middle + 0.04,
};

/**
 * Returns those of the directions right, down and left (in radians) that lie between two adjacent servers.
 * Their arrow runs along the circle of the nodes, and needs room there.
 */
function arrowBulgeAngles({ nodes, angles }: RingLayoutRequest): number[] {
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
function fitRingToStage(request: RingLayoutRequest, master: number, pad: number) {
  const { angles, width, height, deployment } = request;
  const isFramed = hasZoneRows(request.nodes, (name) => angles.get(name));
  const edge = isFramed ? defaultSizes.nodes + master * ZONE_MARGIN : minDrawingRadius[deployment];
  const box = { left: -edge, top: -edge, right: edge, bottom: edge };
  for (const angle of angles.values()) {
    const { x, y } = polarPoint({ x: 0, y: 0 }, angle, defaultSizes.nodes);
    box.left = Math.min(box.left, x - master);
    box.right = Math.max(box.right, x + master);
    box.top = Math.min(box.top, y - master * 1.6);
    box.bottom = Math.max(box.bottom, y + master);
  }
  for (const angle of deployment === 'sentinel' ? arrowBulgeAngles(request) : []) {
    const { x, y } = polarPoint({ x: 0, y: 0 }, angle, minDrawingRadius.replication);
    [box.left, box.right] = [Math.min(box.left, x), Math.max(box.right, x)];
    [box.top, box.bottom] = [Math.min(box.top, y), Math.max(box.bottom, y)];
  }
  const usableWidth = width - 2 * pad;
  const usableHeight = height - 2 * pad;
  const ring = Math.min(
    usableWidth / (box.right - box.left),
    usableHeight / (box.bottom - box.top),
    usableHeight * MAX_RADIUS_OF_HEIGHT,
    MAX_RING_RADIUS_PX,
  );
  return { ring, shift: { x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2 } };
}

const sizesOf = (nodes: readonly NodeView[]): RelativeRadii =>
  nodes.length >= MIN_NODES_FOR_DOTS ? dotSizes : defaultSizes;

/**
 * Returns the node radius (px) that fits the longest name with some padding, or 0 if a ring of radius `ring`
 * has no room for such nodes.
 */
function radiusForNames({ nodes, angles, letters }: RingLayoutRequest, ring: number): number {
  if (nodes.length >= MIN_NODES_FOR_DOTS) return 0;
  const marks = [...abbreviateNames(nodes.map(({ name }) => name)).values()];
  const needed = Math.max(0, ...marks.map((mark) => radiusForMark(mark, letters)));
  const room = Math.min(
    maxNodeScale(nodes, angles, { ...defaultSizes, master: 1, replica: 1 }),
    NODES_TO_TRACK - 2 / ring,
  );
  return needed <= room * ring ? Math.min(needed * 1.2, room * ring) : 0;
}

/**
 * Returns the factor by which nodes are scaled, at most `maxScale`. On a small stage it keeps them large
 * enough for their names.
 */
function nodeScaleFor(maxScale: number, master: number, request: RingLayoutRequest): number {
  const named = radiusForNames(request, master / defaultSizes.master);
  return Math.min(
    maxScale,
    Math.max(1, Math.max(MIN_MASTER_RADIUS_PX, named, (request.letters ?? 0) * 1.4) / master),
  );
}

function geometryOf(request: RingLayoutRequest, pad: number, shrunk = 1): RingGeometry {
  const { nodes, angles } = request;
  const sizes = sizesOf(nodes);
  const maxScale = maxNodeScale(nodes, angles, sizes);
  const unscaledRadius = fitRingToStage(request, sizes.master * Math.min(1, maxScale), pad).ring;
  const nodeScale = nodeScaleFor(maxScale, unscaledRadius * shrunk * sizes.master, request);
  const { ring: maxRadius, shift } = fitRingToStage(
    request,
    Math.max(MIN_NODE_REACH, sizes.master * nodeScale),
    pad,
  );
  return geometryAt(request, maxRadius * shrunk, nodeScale, shift);
}

/**
 * Returns the geometry for a ring of radius `ring` (px). `nodeScale` scales the nodes, and `shift` is the
 * middle of the drawing in ring radii.
 */
function geometryAt(request: RingLayoutRequest, ring: number, nodeScale: number, shift: Point): RingGeometry {
  const { nodes, width, height } = request;
  const sizes = sizesOf(nodes);
  return {
    x: width / 2 - shift.x * ring,
    y: height / 2 - shift.y * ring,
    ring,
    ringInner: ring * INNER_RADIUS,
    road: ring * trackSize.middle,
    lane: Math.max(2, ring * trackSize.half),
    nodes: ring * defaultSizes.nodes,
    masterRadius: ring * sizes.master * nodeScale,
    replicaRadius: Math.max(ring * sizes.replica * nodeScale, radiusForNames(request, ring)),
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
function limitRingRadius(request: RingLayoutRequest, sized: RingSizing, ring: number): RingSizing {
  const { nodes, angles, width, height } = request;
  const { x, y, ring: radius } = sized.geometry;
  if (radius <= ring) return sized;
  const nodeScale = nodeScaleFor(
    maxNodeScale(nodes, angles, sizesOf(nodes)),
    ring * sizesOf(nodes).master,
    request,
  );
  const shift = { x: (width / 2 - x) / radius, y: (height / 2 - y) / radius };
  return { ...sized, geometry: geometryAt(request, ring, nodeScale, shift) };
}

/** The radius in px of the dots that approximate an arrow in collision tests. */
export const ARROW_DOT_RADIUS_PX = 4;

/** Returns rows of dots along the replication arrows between neighbouring nodes, for collision tests. */
function arrowDots(seats: readonly RingNodePosition[], { x, y, nodes }: RingGeometry): Circle[] {
  const clockwise = seats.toSorted((a, b) => a.angle - b.angle);
  return clockwise.flatMap((seat, place) => {
    const next = clockwise[(place + 1) % clockwise.length] ?? seat;
    if (next === seat || next.shard !== seat.shard || seats.length >= MIN_NODES_FOR_FEW_LABELS) return [];
    const turn = normalizeAngle(next.angle - seat.angle);
    const count = Math.floor((turn * nodes) / 16);
    return Array.from({ length: count }, (_, dot) => ({
      ...polarPoint({ x, y }, seat.angle + (turn * (dot + 0.5)) / count, nodes),
      r: ARROW_DOT_RADIUS_PX,
    }));
  });
}

/** Returns what a label must avoid: nodes, arrows, the ring with its track, and the page's controls. */
export function obstaclesAround(
  seats: readonly RingNodePosition[],
  geometry: RingGeometry,
  { width, height }: Pick<RingLayout, 'width' | 'height'>,
): RingObstacles {
  const { x, y, road, lane } = geometry;
  const isCrowned = seats.length < MIN_NODES_FOR_FEW_LABELS;
  return {
    width,
    height,
    circles: [
      ...seats.flatMap((seat) => nodeFootprint(seat, isCrowned)),
      ...arrowDots(seats, geometry),
      addButtonOn({ width, height }),
    ],
    reserved: reservedKeyFieldBoxes({ width, height }),
    disc: { x, y, r: road + lane + 2 },
    top: isCrowned ? 1.75 : 1.2,
  };
}

/**
 * Returns the obstacles for shapes that are placed after the labels. By then, the key field in the corner has
 * taken all the room that they left.
 */
export const obstaclesAfterLabels = (layout: RingLayout): RingObstacles => ({
  ...obstaclesAround([...layout.seats.values()], layout.geometry, layout),
  reserved: coveredKeyFieldBoxes(layout),
});

/**
 * Reserves label boxes for the nodes in `names`, in that order. Every node counts as large as a master, or as
 * deep as a band, so that no label moves at a promotion.
 */
function reservedLabels(
  request: RingLayoutRequest,
  { geometry, space }: RingSizing,
  names: readonly string[],
): RingLayout['labels'] {
  const { nodes, angles } = request;
  const r = Math.max(
    geometry.masterRadius,
    nodes.length < MIN_NODES_FOR_BANDS ? 0 : geometry.ring * MIN_NODE_REACH,
  );
  const seats = ringNodePositions(nodes, angles, { ...geometry, masterRadius: r, replicaRadius: r });
  const positions = names.flatMap((name) => seats.find((seat) => seat.name === name) ?? []);
  return space ? reserveLabelBoxes(positions, space, obstaclesAround(seats, geometry, request)) : new Map();
}

interface RingSizing {
  readonly geometry: RingGeometry;
  readonly space: LabelSpace | null;
  /** Whether all nodes have labels, and not only the important ones. */
  readonly labelsAll: boolean;
}

/** The largest number of nodes that all get a label. With more, labels would repeat themselves. */
const MAX_LABELLED_NODES = 12;
/**
 * The label options to try, best first. `maxShrinkSteps` is how far the ring may shrink to make room for
 * them, in steps of 2 %.
 */
const labelOptions = [
  { labelsAll: true, lines: 2, maxShrinkSteps: 5 },
  { labelsAll: true, lines: 1, maxShrinkSteps: 8 },
  { labelsAll: false, lines: 2, maxShrinkSteps: 8 },
] as const;
const lastLabelOption = { labelsAll: true, lines: 1, maxShrinkSteps: 15 } as const;

/**
 * The options to try first if names do not fit inside their nodes. Names are worth a smaller ring, even with
 * many nodes.
 */
const labelOptionsForNames = [
  { labelsAll: true, lines: 2, maxShrinkSteps: 8 },
  { labelsAll: true, lines: 1, maxShrinkSteps: 12 },
] as const;

type LabelOption = { readonly labelsAll: boolean; readonly lines: number; readonly maxShrinkSteps: number };

function labelOptionsFor({ nodes, width, height }: RingLayoutRequest): readonly LabelOption[] {
  if (nodes.length >= MIN_NODES_FOR_FEW_LABELS) return [];
  const hasNames = nodes.some(({ name }) => isLongName(name));
  const others =
    Math.min(width, height) >= MIN_ROOMY_STAGE_PX ? [...labelOptions, lastLabelOption] : labelOptions;
  return [
    ...(hasNames ? labelOptionsForNames : []),
    ...others.filter(({ labelsAll }) => !labelsAll || nodes.length <= MAX_LABELLED_NODES),
  ];
}

/** The padding around the drawing (px) when there are no labels, but a port may have to go below its node. */
const PORT_PADDING_PX = 21;

/** The width (px) to keep beside the track on a phone, for a range of slots or a short state. */
const SIDE_ROOM_PX = 76;

/**
 * Chooses the largest ring that leaves room for labels: on all nodes, on one node of each shard, or on none.
 */
export function chooseRingSizing(request: RingLayoutRequest): RingSizing {
  const { nodes, spaces, width, height } = request;
  const pad = Math.min(18, Math.max(5, Math.min(width, height) / 45));
  const firstOfShard = new Map(nodes.toReversed().map((node) => [shardOf(node), node]));
  for (const { labelsAll, lines, maxShrinkSteps } of labelOptionsFor(request)) {
    const space = spaces.find((some) => some.lines === lines) ?? null;
    const labelled = nodes
      .filter((node) => labelsAll || firstOfShard.get(shardOf(node)) === node)
      .map(({ name }) => name);
    for (let step = 0; step <= maxShrinkSteps; step++) {
      const sized = { geometry: geometryOf(request, pad, 1 - step / 50), space, labelsAll };
      if (reservedLabels(request, sized, labelled).size === labelled.length) return sized;
    }
  }
  const [fullLabel] = spaces;
  const isWide =
    fullLabel && nodes.length >= MIN_NODES_FOR_FEW_LABELS && Math.min(width, height) > 12 * fullLabel.height;
  const hasPorts = nodes.length < MIN_NODES_FOR_FEW_LABELS && nodes.some(({ name }) => isLabName(name));
  const geometry = geometryOf(request, isWide ? fullLabel.height + 14 : hasPorts ? PORT_PADDING_PX : pad);
  const sized = { geometry, space: isWide ? fullLabel : null, labelsAll: false };
  const radiusWithSideRoom = (width / 2 - SIDE_ROOM_PX) / (trackSize.middle + trackSize.half);
  return nodes.length > MAX_LABELLED_NODES || width < 4 * SIDE_ROOM_PX
    ? sized
    : limitRingRadius(request, sized, Math.max(radiusWithSideRoom, geometry.ring * 0.9));
}

/**
 * Moves a server that is not a member outwards from the circle, as far as the stage and the other nodes'
 * labels allow.
 */
function moveOutsiderOut(
  seat: RingNodePosition,
  labels: RingLayout['labels'],
  geometry: RingGeometry,
  request: RingLayoutRequest,
): RingNodePosition {
  const taken = [...labels.values()].map(({ box }) => box);
  const around = obstaclesAround([], geometry, request);
  const places = [0.3, 0.2, 0.1].map((step) => ({
    ...seat,
    ...polarPoint(seat, seat.angle, step * geometry.ring),
  }));
  return places.find((place) => isBoxFree(padBox(boxAround(place), 4), taken, around)) ?? seat;
}

/** Whether the ring has a track for bus messages. In a smaller world, messages are arrows instead. */
const hasTrack = ({ nodes, deployment }: RingLayoutRequest): boolean =>
  nodes.length > MAX_NODES_WITH_MESSAGES && (deployment === 'cluster' || deployment === 'sentinel');

/** Computes the positions of nodes and label boxes, for a ring with a radius of at most `maxRadius` px. */
export function computeRingLayout(
  request: RingLayoutRequest,
  full: RingSizing = chooseRingSizing(request),
  maxRadius = Infinity,
): RingLayout {
  const sized = limitRingRadius(request, full, maxRadius);
  const { nodes, angles, width, height, notable } = request;
  const { geometry } = sized;
  const outsiders = nonMemberNames(nodes, request.deployment);
  const labelled = sized.labelsAll ? nodes.map(({ name }) => name) : notable;
  const labels = reservedLabels(
    request,
    sized,
    labelled.filter((name) => !outsiders.has(name)),
  );
  const seats = ringNodePositions(nodes, angles, geometry).map((seat) =>
    outsiders.has(seat.name)
      ? moveOutsiderOut({ ...seat, front: false, r: geometry.replicaRadius }, labels, geometry, request)
      : seat,
  );
  return {
    width,
    height,
    geometry,
    fullRadius: full.geometry.ring,
    head: Math.min(13, Math.max(6.5, geometry.ring * 0.13)),
    dotScale: geometry.ring / 220,
    route: routeOnRing,
    ...(hasTrack(request) && { track: ringTrack }),
    arrows: arrowDots(seats, geometry),
    seats: new Map(seats.map((seat) => [seat.name, seat])),
    labels,
    detail:
      nodes.length >= MIN_NODES_FOR_BANDS
        ? 'bands'
        : nodes.length >= MIN_NODES_FOR_FEW_LABELS
          ? 'nodes'
          : 'labels',
  };
}
