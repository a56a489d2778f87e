// The place of everything: a pure function of the processes and the size of the stage. A promotion, a failure or a selection
// changes the size of one node only and moves nothing.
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
  /** The room that a label of two lines needs, and one of one line. */
  readonly spaces: readonly Space[];
  /** The nodes that have a label when not all can have one. */
  readonly notable: readonly string[];
  /** On a slide, nodes and the client grow for letters of this size, px. */
  readonly letters?: number | undefined;
}

/** From so many nodes on, they are cells of a band. */
const bandsFrom = 300;

/** In radii of the ring, as the first design of the page has them. */
const inner = 0.83;
const bus = { middle: 1.19, half: 0.023 };
const usual: Sizes = { nodes: 1.484, master: 0.148, replica: 0.11 };
const toTrack = usual.nodes - bus.middle - bus.half;
const dots: Sizes = { ...usual, replica: 0.05 };
/** From the middle of a node to the frame of its zone, in radii of a master. */
export const ZONE_MARGIN = 1.3;
/** The depth of a band of replicas, in radii of the ring. */
const leastEdge = 0.07;
/** The smallest master that has room for its name, px. */
const leastMaster = 12.5;
/** The largest ring, on any stage: that of six nodes, and at most so many px. */
const mostOfHeight = 1 / 2.9;
const largest = 380;

/** How far the drawing reaches at least, in radii of the ring: up to the track, or up to the arrows between servers. */
const edges: Readonly<Record<Deployment, number>> = {
  standalone: 1.02,
  replication: usual.nodes + 0.03,
  sentinel: bus.middle + 0.04,
  cluster: bus.middle + 0.04,
};

/** Of right, down and left, the directions that lie between two servers side by side. Their arrow runs on the circle of the nodes. */
function bulgesOf({ nodes, angles }: LayoutRequest): number[] {
  const round = nodes
    .map((node) => ({ node, angle: angles.get(node.name) ?? 0 }))
    .toSorted((a, b) => a.angle - b.angle);
  return [TURN / 4, TURN / 2, (TURN * 3) / 4].filter((direction) =>
    [
      round.findLast(({ angle }) => angle < direction),
      round.find(({ angle }) => angle >= direction) ?? round[0],
    ].every((seat) => seat && isServer(seat.node)),
  );
}

/** The largest ring that leaves all nodes on the stage, each as large as a master with its crown. */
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
  const across = width - 2 * pad;
  const down = height - 2 * pad;
  const ring = Math.min(
    across / (box.right - box.left),
    down / (box.bottom - box.top),
    down * mostOfHeight,
    largest,
  );
  return { ring, shift: { x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2 } };
}

const sizesOf = (nodes: readonly NodeView[]): Sizes => (nodes.length >= dotsFrom ? dots : usual);

/** The radius of a node that holds the longest name with some air, px; 0 if a ring of this radius has no room for such nodes. */
function namedRadius({ nodes, angles, letters }: LayoutRequest, ring: number): number {
  if (nodes.length >= dotsFrom) return 0;
  const marks = [...marksOf(nodes.map(({ name }) => name)).values()];
  const needed = Math.max(0, ...marks.map((mark) => radiusFor(mark, letters)));
  const room = Math.min(spaceOf(nodes, angles, { ...usual, master: 1, replica: 1 }), toTrack - 2 / ring);
  return needed <= room * ring ? Math.min(needed * 1.2, room * ring) : 0;
}

/** On a small stage, nodes keep the size that their names need, if their neighbours leave room. */
function shareOf(extent: number, master: number, request: LayoutRequest): number {
  const named = namedRadius(request, master / usual.master);
  return Math.min(extent, Math.max(1, Math.max(leastMaster, named, (request.letters ?? 0) * 1.4) / master));
}

function geometryOf(request: LayoutRequest, pad: number, shrunk = 1): Geometry {
  const { nodes, angles } = request;
  const sizes = sizesOf(nodes);
  const extent = spaceOf(nodes, angles, sizes);
  const wanted = fit(request, sizes.master * Math.min(1, extent), pad).ring;
  const share = shareOf(extent, wanted * shrunk * sizes.master, request);
  const { ring: most, shift } = fit(request, Math.max(leastEdge, sizes.master * share), pad);
  return geometryAt(request, most * shrunk, share, shift);
}

/** `share` scales the nodes, and `shift` is the middle of the drawing, in radii of the ring. */
function geometryAt(request: LayoutRequest, ring: number, share: number, shift: Point): Geometry {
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
    masterRadius: ring * sizes.master * share,
    replicaRadius: Math.max(ring * sizes.replica * share, namedRadius(request, ring)),
    client: Math.max(
      ring * 0.273,
      Math.min(46, ring * 0.405),
      Math.min((request.letters ?? 0) * 4.2, ring * 0.52),
    ),
  };
}

/** The same picture with a ring of at most this radius. Nodes keep the size that their names need. */
function limited(request: LayoutRequest, sized: Sized, ring: number): Sized {
  const { nodes, angles, width, height } = request;
  const { x, y, ring: own } = sized.geometry;
  if (own <= ring) return sized;
  const share = shareOf(spaceOf(nodes, angles, sizesOf(nodes)), ring * sizesOf(nodes).master, request);
  const shift = { x: (width / 2 - x) / own, y: (height / 2 - y) / own };
  return { ...sized, geometry: geometryAt(request, ring, share, shift) };
}

/** The radius of the dots that stand for an arrow, px. */
export const ARROW_DOT = 4;

/** The ways of replication arrows between neighbours, as rows of dots. */
function arrowsIn(seats: readonly RingSeat[], { x, y, nodes }: Geometry): Circle[] {
  const round = seats.toSorted((a, b) => a.angle - b.angle);
  return round.flatMap((seat, place) => {
    const next = round[(place + 1) % round.length] ?? seat;
    if (next === seat || next.shard !== seat.shard || seats.length >= crowdFrom) return [];
    const turn = normal(next.angle - seat.angle);
    const count = Math.floor((turn * nodes) / 16);
    return Array.from({ length: count }, (_, dot) => ({
      ...polar({ x, y }, seat.angle + (turn * (dot + 0.5)) / count, nodes),
      r: ARROW_DOT,
    }));
  });
}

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

/** For what is placed after the labels. The field in the corner has taken all that they have left free. */
export const surroundingsOn = (layout: RingLayout): Surroundings => ({
  ...surroundingsOf([...layout.seats.values()], layout.geometry, layout),
  reserved: takenCorner(layout),
});

/**
 * Places labels as if all nodes were masters, or as deep as a band, so that no label moves at a promotion. `names`
 * choose in order.
 */
function labelsOf(
  request: LayoutRequest,
  { geometry, space }: Sized,
  names: readonly string[],
): RingLayout['labels'] {
  const { nodes, angles } = request;
  const r = Math.max(geometry.masterRadius, nodes.length < bandsFrom ? 0 : geometry.ring * leastEdge);
  const seats = seatsOf(nodes, angles, { ...geometry, masterRadius: r, replicaRadius: r });
  const some = names.flatMap((name) => seats.find((seat) => seat.name === name) ?? []);
  return space ? placeLabels(some, space, surroundingsOf(seats, geometry, request)) : new Map();
}

interface Sized {
  readonly geometry: Geometry;
  readonly space: Space | null;
  /** All nodes have labels, or only the important ones. */
  readonly everybody: boolean;
}

/** With more nodes than this, labels would repeat themselves. */
const mostLabels = 12;
/** How much smaller the ring may get, in steps of a fiftieth, so that these labels have room. */
const bargains = [
  { everybody: true, lines: 2, loss: 5 },
  { everybody: true, lines: 1, loss: 8 },
  { everybody: false, lines: 2, loss: 8 },
] as const;
const lastBargain = { everybody: true, lines: 1, loss: 15 } as const;

/** Names that do not fit into their nodes are worth a smaller ring, also beyond `mostLabels`. */
const forNames = [
  { everybody: true, lines: 2, loss: 8 },
  { everybody: true, lines: 1, loss: 12 },
] as const;

type Bargain = { readonly everybody: boolean; readonly lines: number; readonly loss: number };

function bargainsFor({ nodes, width, height }: LayoutRequest): readonly Bargain[] {
  if (nodes.length >= crowdFrom) return [];
  const hasNames = nodes.some(({ name }) => isLong(name));
  const others = Math.min(width, height) >= roomyFrom ? [...bargains, lastBargain] : bargains;
  return [
    ...(hasNames ? forNames : []),
    ...others.filter(({ everybody }) => !everybody || nodes.length <= mostLabels),
  ];
}

/** Without labels, a port may have to stand below its node, px. */
const portPad = 21;

/** Beside the track on a phone: room for a range of slots or a short state, px. */
const sideRoom = 76;

/** The largest ring that leaves room for labels: at all nodes, at one of each shard, or at none. */
export function sizing(request: LayoutRequest): Sized {
  const { nodes, spaces, width, height } = request;
  const pad = Math.min(18, Math.max(5, Math.min(width, height) / 45));
  const heads = new Map(nodes.toReversed().map((node) => [shardOf(node), node]));
  for (const { everybody, lines, loss } of bargainsFor(request)) {
    const space = spaces.find((some) => some.lines === lines) ?? null;
    const named = nodes
      .filter((node) => everybody || heads.get(shardOf(node)) === node)
      .map(({ name }) => name);
    for (let step = 0; step <= loss; step++) {
      const sized = { geometry: geometryOf(request, pad, 1 - step / 50), space, everybody };
      if (labelsOf(request, sized, named).size === named.length) return sized;
    }
  }
  const [words] = spaces;
  const isWide = words && nodes.length >= crowdFrom && Math.min(width, height) > 12 * words.height;
  const hasPorts = nodes.length < crowdFrom && nodes.some(({ name }) => isLabName(name));
  const geometry = geometryOf(request, isWide ? words.height + 14 : hasPorts ? portPad : pad);
  const sized = { geometry, space: isWide ? words : null, everybody: false };
  const roomy = (width / 2 - sideRoom) / (bus.middle + bus.half);
  return nodes.length > mostLabels || width < 4 * sideRoom
    ? sized
    : limited(request, sized, Math.max(roomy, geometry.ring * 0.9));
}

/** A server that is no member steps back from the circle, as far as the stage and the others' labels allow. */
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

/** In a smaller world, messages are arrows. */
const hasTrack = ({ nodes, deployment }: LayoutRequest): boolean =>
  nodes.length > MOST_WITH_MESSAGES && (deployment === 'cluster' || deployment === 'sentinel');

export function layout(request: LayoutRequest, full: Sized = sizing(request), most = Infinity): RingLayout {
  const sized = limited(request, full, most);
  const { nodes, angles, width, height, notable } = request;
  const { geometry } = sized;
  const outsiders = outsidersIn(nodes, request.deployment);
  const named = sized.everybody ? nodes.map(({ name }) => name) : notable;
  const labels = labelsOf(
    request,
    sized,
    named.filter((name) => !outsiders.has(name)),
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
