// Computes the ring's layout: its size, the positions of its nodes, and the room for each node's label. It
// depends on the size of the stage and on which processes exist, and never on wording or on messages. A
// promotion, a failure or a selection changes the size of one node only, and moves nothing.
import { MAX_NODES_WITH_MESSAGES } from '../../engine/config.ts';
import { isLabName } from '../../engine/names.ts';
import { boxAround, overlaps, padBox, polarPoint, touchesCircle } from '../diagram/geometry.ts';
import type { RingGeometry } from '../diagram/geometry.ts';
import { addButtonOn, MIN_NODES_FOR_FEW_LABELS, MIN_ROOMY_STAGE_PX } from '../diagram/layout.ts';
import { nonMemberNames } from '../../story/state/servers.ts';
import { growRooms, roomBeside } from './labelRooms.ts';
import type { RoomSize, RoomSurroundings } from './labelRooms.ts';
import { arrowDots, hasTrack, labelSurroundingsOf, withoutArrows } from './labelSurroundings.ts';
import { arrowLinesBetween, routeOnRing, ringTrack } from './routes.ts';
import { ringNodePositions } from './nodePositions.ts';
import type { LabelRoom, LabelRooms, RingLayout, RingNodePosition } from './shapes.ts';
import { geometryOf, limitRingRadius, uprightGeometryOf } from './ringGeometry.ts';
import type { RingLayoutRequest } from './ringGeometry.ts';
import { uprightAngles } from './uprightAngles.ts';
import { zoneTitleBoxes } from './zones.ts';

/** The number of nodes from which the ring paints them on a canvas, as cells of a band. */
const MIN_NODES_FOR_BANDS = 300;

/** The ring at its full size, with the angles of its nodes. */
export interface RingArrangement extends Pick<RingLayoutRequest, 'angles' | 'isUpright'> {
  readonly geometry: RingGeometry;
}

interface RoomOption {
  /** The minimum width of a room, em. */
  readonly width: number;
  readonly lines: number;
  /** How far the ring may shrink to give every node such a room, in steps of 2 %. */
  readonly maxShrinkSteps: number;
}

/** The smallest room, which holds a short role such as "replica". */
const smallestRoom: RoomOption = { width: 4.9, lines: 1, maxShrinkSteps: 10 };
/** The room for the longest texts. A phone does without it, since such rooms would not be centred on their nodes. */
const wideRoom: RoomOption = { width: 11, lines: 3, maxShrinkSteps: 4 };
const MIN_STAGE_FOR_WIDE_ROOMS_PX = 560;
/** The rooms for a role and a range of slots, with and without a line of data, and for shorter texts. */
const usualRooms: readonly RoomOption[] = [
  { width: 7.2, lines: 3, maxShrinkSteps: 12 },
  { width: 7.2, lines: 2, maxShrinkSteps: 10 },
  { width: 5.6, lines: 2, maxShrinkSteps: 8 },
];
/** The rooms that may still fit between a ring full of nodes and the edge of a phone. */
const narrowRooms: readonly RoomOption[] = [
  { ...smallestRoom, lines: 2 },
  { ...smallestRoom, width: 3.9, lines: 2 },
  smallestRoom,
];
/** The room of two short lines for a few servers without slots, whose ring says less than their labels. */
const roomBesideSmallRing: RoomOption = { width: 4.9, lines: 2, maxShrinkSteps: 20 };
const MAX_NODES_BESIDE_SMALL_RING = 10;

/** Returns the minimum sizes of rooms, the best first. */
const roomOptionsFor = ({ width, deployment, nodes }: RingLayoutRequest): RoomOption[] => [
  ...(width >= MIN_STAGE_FOR_WIDE_ROOMS_PX ? [wideRoom] : []),
  ...usualRooms,
  ...(deployment !== 'cluster' && nodes.length <= MAX_NODES_BESIDE_SMALL_RING ? [roomBesideSmallRing] : []),
  smallestRoom,
];

/** The height of the chip with a followed key's value, in lines. */
const CHIP_LINES = 1.5;
const MIN_CHIP_WIDTH_EM = 6;
/** The radius below which the ring does not shrink for a second line of its labels, px. */
const MIN_SHRUNK_RADIUS_PX = 54;

function roomSizeOf(position: RingNodePosition, option: RoomOption, request: RingLayoutRequest): RoomSize {
  const { type, nameWidths, hasData, chipShards } = request;
  const hasChip = chipShards.includes(position.shard);
  const lines = (hasData ? option.lines : Math.min(2, option.lines)) + (hasChip ? CHIP_LINES : 0);
  const width = Math.max(option.width, hasChip ? MIN_CHIP_WIDTH_EM : 0) * type.facts;
  return { width: Math.max(width, nameWidths.get(position.name) ?? 0), height: lines * type.line };
}

/** Reserves a room of one size for every node, or returns null if any node has no space for it. */
function roomsForAll(option: RoomOption, request: RingLayoutRequest, around: RoomSurroundings) {
  const rooms = new Map<string, LabelRoom>();
  for (const position of around.positions) {
    const room = roomBeside(position, roomSizeOf(position, option, request), rooms, around);
    if (!room) return null;
    rooms.set(position.name, room);
  }
  return rooms;
}

/**
 * Reserves rooms in the order of importance, on a stage that has no space for all. A room may then lie on the
 * track or an arrow, and those of the first nodes even on the ring. In a crowd, only notable nodes get one.
 */
function roomsForNotable(request: RingLayoutRequest, geometry: RingGeometry, around: RoomSurroundings) {
  const { notable, alwaysLabelled, nodes } = request;
  const others = around.hasCrowns ? nodes.filter(({ name }) => !notable.includes(name)) : [];
  const overArrows = withoutArrows(around, geometry.ring + 3);
  const overRing = withoutArrows(around, geometry.client + 3);
  const triesIn = (options: readonly RoomOption[], ...areas: RoomSurroundings[]) =>
    options.flatMap((option) => areas.map((area) => ({ option, area })));
  // In a crowd, the name shares the first line with the role, which then needs a wide room.
  const wideRooms = !around.hasCrowns && request.width >= MIN_STAGE_FOR_WIDE_ROOMS_PX ? [wideRoom] : [];
  const triesForFirst = [
    ...triesIn(wideRooms, around),
    ...triesIn(usualRooms, around, overArrows),
    ...triesIn(around.hasCrowns ? narrowRooms : [], around, overArrows),
    ...triesIn([...usualRooms, smallestRoom], overRing),
    ...triesIn([smallestRoom], { ...overRing, hasCrowns: false }),
  ];
  const triesForOthers = around.hasCrowns
    ? triesIn([smallestRoom], around, overArrows)
    : triesIn([...usualRooms, smallestRoom], around);
  const rooms = new Map<string, LabelRoom>();
  [...notable, ...others.map(({ name }) => name)].forEach((name) => {
    const position = around.positions.find((each) => each.name === name);
    for (const { area, option } of alwaysLabelled.includes(name) ? triesForFirst : triesForOthers) {
      const room = position && roomBeside(position, roomSizeOf(position, option, request), rooms, area);
      if (!room) continue;
      rooms.set(name, room);
      break;
    }
  });
  return rooms;
}

/** The padding around a drawing without labels, in which a lab server's name (its port) may have to go, px. */
const PORT_PADDING_PX = 21;

/** Returns the ring shrunk by so many steps of 2 %: centred, and moved down and up by the height that it saves. */
function shrunkRings(request: RingLayoutRequest, pad: number, step: number) {
  const centred = geometryOf(request, pad, 1 - step / 50);
  // Nodes keep the size that their names need, so in too small a ring they would stand on the track.
  if (step > 0 && centred.nodes - centred.masterRadius < centred.road + centred.lane) return [];
  const slack = step * 0.024 * centred.ring;
  return (step === 0 ? [0] : [0, slack, -slack]).flatMap((shift) => {
    const geometry = { ...centred, y: centred.y + shift };
    const around = labelSurroundingsOf(request, geometry);
    const corners = [...around.boxes, boxAround(addButtonOn(request))];
    const isUnderControl = around.positions.some((position) =>
      corners.some((box) => touchesCircle(box, position)),
    );
    return shift !== 0 && isUnderControl ? [] : { geometry, around };
  });
}

/** Chooses the largest ring that leaves every node a room. */
export function chooseRingGeometry(request: RingLayoutRequest): RingGeometry {
  const { nodes, width, height, type, nameWidths } = request;
  const shorterSide = Math.min(width, height);
  const pad = Math.min(18, Math.max(5, shorterSide / 45));
  if (nodes.length >= MIN_NODES_FOR_FEW_LABELS)
    return geometryOf(request, shorterSide > 24 * type.line ? 2 * type.line + 14 : pad);
  const extraSteps = nameWidths.size > 0 || shorterSide >= MIN_ROOMY_STAGE_PX ? 4 : 0;
  const ringsByStep: ReturnType<typeof shrunkRings>[] = [];
  for (const option of roomOptionsFor(request))
    for (let step = 0; step <= option.maxShrinkSteps + (option === smallestRoom ? extraSteps : 0); step++) {
      const rings = (ringsByStep[step] ??= shrunkRings(request, pad, step));
      if (step > 0 && option.lines > 1 && (rings[0]?.geometry.ring ?? 0) < MIN_SHRUNK_RADIUS_PX) break;
      const fitting = rings.find(({ around }) => roomsForAll(option, request, around));
      if (fitting) return fitting.geometry;
    }
  if (nodes.some(({ name }) => isLabName(name))) return geometryOf(request, PORT_PADDING_PX);
  if (nodes.length <= MAX_NODES_WITH_MESSAGES || height <= 18 * type.line) return geometryOf(request, pad);
  // Many nodes stand too close for labels beside them, so the stage leaves a line above and below them.
  const margin = Math.max(0, type.line * 1.5 - pad);
  const geometry = geometryOf({ ...request, height: height - 2 * margin }, pad);
  return { ...geometry, y: geometry.y + margin };
}

/** How far from the top and the bottom the nodes of an upright ring may stand, in radians, the best first. */
const uprightReaches = [0.84, 0.95, 1.06, 1.17];

/**
 * Chooses the largest upright ring that leaves every node a room. Returns null if none has a radius of
 * `minRadius` px, as for a cluster with many nodes.
 */
export function chooseUprightRing(round: RingLayoutRequest, minRadius: number): RingArrangement | null {
  const requests = uprightReaches.flatMap((reach): RingLayoutRequest[] => {
    const angles = uprightAngles(round.nodes, round.angles, reach);
    return angles ? [{ ...round, angles, isUpright: true }] : [];
  });
  for (const option of usualRooms) {
    const lines =
      Math.min(option.lines, round.hasData ? 3 : 2) + (round.chipShards.length > 0 ? CHIP_LINES : 0);
    for (let step = 0; step <= option.maxShrinkSteps; step++)
      for (const request of requests) {
        const geometry = uprightGeometryOf(request, lines * round.type.line, 1 - step / 50);
        if (geometry.ring < minRadius) continue;
        if (roomsForAll(option, request, labelSurroundingsOf(request, geometry)))
          return { geometry, angles: request.angles, isUpright: true };
      }
  }
  return null;
}

/** Moves a server that is not a member outwards from the circle with its room, if the stage has the space. */
function moveOutsiderOut(
  position: RingNodePosition,
  distance: number,
  rooms: Map<string, LabelRoom>,
  around: RoomSurroundings,
): RingNodePosition {
  const { room } = rooms.get(position.name) ?? {};
  const size = room && { width: room.right - room.left, height: room.bottom - room.top };
  const others = [...rooms].flatMap(([name, other]) => (name === position.name ? [] : other.room));
  for (const share of [1, 0.66, 0.33]) {
    const moved = { ...position, ...polarPoint(position, position.angle, share * distance) };
    const box = padBox(boxAround(moved), 4);
    const isOnStage = Math.min(box.left, box.top, around.width - box.right, around.height - box.bottom) >= 0;
    if (!isOnStage || [...others, ...around.boxes].some((other) => overlaps(box, other))) continue;
    const movedRoom = size && roomBeside(moved, size, rooms, withPosition(around, moved));
    if (movedRoom) rooms.set(position.name, movedRoom);
    if (movedRoom || !size) return moved;
  }
  return position;
}

const withPosition = (around: RoomSurroundings, position: RingNodePosition): RoomSurroundings => ({
  ...around,
  positions: around.positions.map((other) => (other.name === position.name ? position : other)),
});

/** The distance by which a server that is not a member stands apart, in ring radii. */
const OUTSIDER_DISTANCE = 0.3;

/** Returns the positions of all nodes and the rooms of their labels, for a ring of a given size. */
function placeNodes(request: RingLayoutRequest, geometry: RingGeometry) {
  const { nodes, angles, deployment } = request;
  let around = labelSurroundingsOf(request, geometry);
  let forAll: Map<string, LabelRoom> | null = null;
  // During a cut, a room without a line for data is too small. The bystanders give way instead.
  const options = roomOptionsFor(request).filter(({ lines }) => lines > 2 || !request.needsDataLine);
  for (const option of around.hasCrowns ? options : []) forAll ??= roomsForAll(option, request, around);
  const rooms = forAll ?? roomsForNotable(request, geometry, around);
  const outsiders = nonMemberNames(nodes, deployment);
  const positions = ringNodePositions(nodes, angles, geometry).map((position) => {
    if (!outsiders.has(position.name)) return position;
    const small = { ...position, front: false, r: geometry.replicaRadius };
    const moved = moveOutsiderOut(small, OUTSIDER_DISTANCE * geometry.ring, rooms, around);
    around = withPosition(around, moved);
    return moved;
  });
  const positionsByName = new Map(positions.map((position) => [position.name, position]));
  const labels: LabelRooms = growRooms(rooms, around);
  const zoneTitles = zoneTitleBoxes(request, around.positions, geometry);
  return { positions: positionsByName, labels, labelsAll: forAll !== null, zoneTitles };
}

/** Computes the positions of nodes and labels, for a ring with a radius of at most `maxRadius` px. */
export function computeRingLayout(
  request: RingLayoutRequest,
  fullGeometry: RingGeometry,
  maxRadius: number,
): RingLayout {
  const geometry = limitRingRadius(request, fullGeometry, maxRadius);
  const { nodes, width, height } = request;
  const places = placeNodes(request, geometry);
  return {
    width,
    height,
    geometry,
    isUpright: request.isUpright === true,
    fullRadius: fullGeometry.ring,
    head: Math.min(13, Math.max(6.5, geometry.ring * (nodes.length > MAX_NODES_WITH_MESSAGES ? 0.06 : 0.11))),
    dotScale: geometry.ring / 220,
    route: routeOnRing,
    arrowLines: arrowLinesBetween,
    ...(hasTrack(request) && { track: ringTrack }),
    arrows: arrowDots([...places.positions.values()], geometry),
    ...places,
    detail:
      nodes.length >= MIN_NODES_FOR_BANDS
        ? 'bands'
        : nodes.length >= MIN_NODES_FOR_FEW_LABELS
          ? 'nodes'
          : 'labels',
  };
}
