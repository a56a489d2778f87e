// Computes the ring's layout: its size, and the positions of nodes and label boxes. It is a pure function of
// the processes and the size of the stage. A promotion, a failure or a selection changes the size of one node
// only, and moves nothing.
import { MAX_NODES_WITH_MESSAGES } from '../../engine/config';
import { isLabName } from '../../engine/names';
import { reservedKeyFieldBoxes, coveredKeyFieldBoxes } from '../diagram/controlCorners';
import { boxAround, padBox, normalizeAngle, polarPoint } from '../diagram/geometry';
import type { Circle, RingGeometry } from '../diagram/geometry';
import { addButtonOn, MIN_NODES_FOR_FEW_LABELS, nodeFootprint, MIN_ROOMY_STAGE_PX } from '../diagram/layout';
import { isLongName } from '../diagram/abbreviations';
import { nonMemberNames, shardOf } from '../../story/state/servers';
import { isBoxFree, reserveLabelBoxes } from './labelReservation';
import type { LabelSpace, RingObstacles } from './labelReservation';
import { routeOnRing, ringTrack } from './routes';
import { ringNodePositions } from './nodePositions';
import type { RingLayout, RingNodePosition } from './shapes';
import { MIN_NODE_REACH, geometryOf, limitRingRadius, trackSize } from './ringGeometry';
import type { RingLayoutRequest } from './ringGeometry';

/** The number of nodes from which the ring paints them on a canvas, as cells of a band. */
const MIN_NODES_FOR_BANDS = 300;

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

/**
 * The padding around the drawing when there are no labels, but a lab server's name (its port) may have to go
 * below its node.
 */
const PORT_PADDING_PX = 21;

/**
 * The width to keep free beside the ring's track on a phone, for a label with a range of slots or a short
 * state.
 */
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
    : {
        ...sized,
        geometry: limitRingRadius(request, geometry, Math.max(radiusWithSideRoom, geometry.ring * 0.9)),
      };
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
  const sized = { ...full, geometry: limitRingRadius(request, full.geometry, maxRadius) };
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
