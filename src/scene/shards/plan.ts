// Plans the Shards view at its natural size: which servers it shows, and how wide and high everything is. What
// does not fit is made plainer, or left out.
// Boundary: all lengths are in em of a label. layout.ts turns the plan into pixels.
import { MAX_NODES_WITH_MESSAGES } from '../../engine/config.ts';
import { isServer } from '../../story/state/servers.ts';
import type { Size } from '../diagram/boxPlacement.ts';
import { richestPlan } from '../diagram/fit.ts';
import { clamp } from '../diagram/geometry.ts';
import type { StageInput } from '../diagram/input.ts';
import type { ViewLayoutRequest } from '../diagram/layout.ts';
import { senderNameOf } from '../diagram/requestRays.ts';
import { hasWorkload } from '../diagram/requests.ts';
import { SENTINEL_GROUP_EM, closedGroupsWidth } from '../diagram/sentinelGroups.ts';
import { appRowSize } from './appRow.ts';
import type { AppRowSize } from './appRow.ts';
import {
  KEY_LINE_EM,
  VESSEL_TITLE_EM,
  cardPadding,
  gaugeHeights,
  headerHeight,
  headersFor,
  keyLinesNeeded,
  leastRadius,
  naturalCardWidth,
  squareRoomsFor,
} from './cardSize.ts';
import type { CardHeader, SquareRoom } from './cardSize.ts';
import { hasGauges, hasSquares, hasVessels, isHeavy } from './contents.ts';
import {
  gridByZone,
  plainGrid,
  sentinelGroupsOf,
  serverColumns,
  serversInRow,
  serversToDetach,
  shardColumns,
  wantedNodes,
} from './grid.ts';
import type { ShardColumn, ShardGrid } from './grid.ts';
import type { GaugeSize } from './shapes.ts';

/** The heights of the picture's parts, from top to bottom. */
export interface Heights {
  readonly client: number;
  /** The distance from the clients to the slot bar, in which keys are pinned. */
  readonly pins: number;
  /** The length of the ribbons that lead down to the first row of cards. */
  readonly ribbon: number;
  /** The height in which they then fall straight, through the queues. */
  readonly queue: number;
  readonly head: CardHeader;
  /** The size of the gauges, and the number of lines for keys: in the first row, and in the others. */
  readonly gauges: readonly [GaugeSize, GaugeSize];
  readonly keyLines: readonly [number, number];
  readonly squares: SquareRoom | null;
  /** The gap between two rows. */
  readonly gap: number;
  /** The room below the last row, for the lines between its cards. */
  readonly lane: number;
  readonly caption: number;
}

/** The widths of the picture's parts, and what stands around its cards. */
interface Frame {
  readonly columns: readonly ShardColumn[];
  readonly card: number;
  /** The width of a narrow column, and the radius of a master in it. */
  readonly narrow: number;
  readonly disc: number;
  /** The gap beside a card. */
  readonly gutter: number;
  /** The width left of the cards, for the names of zones or for ribbons. */
  readonly margin: number;
  /** The width of the sentinels' column, or 0 if they are below the servers. */
  readonly sentinels: number;
  readonly hasSentinelsBelow: boolean;
  readonly hasZones: boolean;
  readonly hasZoneNamesAbove: boolean;
  readonly app: AppRowSize | null;
}

export interface ShardsPlan extends Frame {
  readonly grid: ShardGrid;
  readonly heights: Heights;
  /** The width of the cards with their margin. */
  readonly width: number;
  readonly natural: Size;
}

/** The gap between the servers and the sentinels beside them. */
export const SENTINEL_GAP_EM = 2.4;
export const BAR_EM = 1.8;
const NARROW_GAP_EM = 0.45;
/** The height that a zone's name takes above its first row. */
export const ZONE_NAME_EM = 1.3;
/** The least distance from the clients to the bar that has room for pins. */
export const PIN_LINE_EM = 2.6;
/** In a narrow column: the distance from one disc to the next, and the room for a crown above the first. */
export const NARROW_ROW_EM = { pitch: 2.7, crown: 1 } as const;
const CLIENT_EM = { usual: 2.2, tall: 3.5 } as const;
const CAPTION_EM = 1.7;
const ZONE_NAMES_BESIDE_EM = 6.5;

/** Returns the height of a card with all its rows. */
function cardHeight(
  { head, gauges, keyLines, squares }: Heights,
  row: number,
  width: number,
  input: StageInput,
): number {
  const at = row === 0 ? 0 : 1;
  const rows =
    (hasGauges(input) ? gaugeHeights[gauges[at]] : 0) +
    keyLines[at] * KEY_LINE_EM +
    (squares ? squares.rows * squares.pitch + 0.3 + (hasVessels(input) ? VESSEL_TITLE_EM : 0) : 0);
  return headerHeight(head) + (rows > 0 ? rows + cardPadding(width) / 2 : 0);
}

/** Returns the top and the bottom of each row, from the top of the first. A lost zone has only headers. */
export function rowSpans(
  frame: Frame,
  { rows, zones }: Omit<ShardGrid, 'cells'>,
  heights: Heights,
  input: StageInput,
) {
  let y = 0;
  return Array.from({ length: rows }, (_, row) => {
    const zone = zones.find(({ first, last }) => first <= row && row <= last);
    const isHeaderOnly = zone?.isLost === true;
    const top = y + (frame.hasZoneNamesAbove && row > 0 && zone?.first === row ? ZONE_NAME_EM : 0);
    // With zones, masters are in every row.
    const height = isHeaderOnly
      ? headerHeight(heights.head)
      : cardHeight(heights, frame.hasZones ? 1 : row, frame.card, input);
    y = top + height + heights.gap;
    return { top, bottom: top + height, isHeaderOnly };
  });
}

export const narrowHeight = (discs: number, input: StageInput): number =>
  discs &&
  NARROW_ROW_EM.crown + discs * NARROW_ROW_EM.pitch + (hasGauges(input) ? gaugeHeights.thin : 0) + 0.3;

/** Returns the height of everything but the rows of cards. */
function heightAround(
  { app, hasSentinelsBelow, hasZones, hasZoneNamesAbove }: Frame,
  heights: Heights,
  input: StageInput,
): number {
  const { client, pins, ribbon, queue, gap, lane, caption } = heights;
  return (
    (app ? app.above + app.below : 0) +
    client +
    (input.deployment === 'cluster' ? pins + BAR_EM : 0) +
    ribbon +
    queue +
    (hasZoneNamesAbove ? ZONE_NAME_EM : 0) +
    (hasZones ? 0.7 : 0) +
    (hasSentinelsBelow ? gap + SENTINEL_GROUP_EM.height : 0) +
    lane +
    caption
  );
}

export function gridHeight(frame: Frame, grid: ShardGrid, heights: Heights, input: StageInput): number {
  const discs = grid.cells.flatMap(({ column, row }) =>
    frame.columns[column]?.isNarrow && !frame.hasZones ? row + 1 : [],
  );
  return Math.max(
    rowSpans(frame, grid, heights, input).at(-1)?.bottom ?? 0,
    narrowHeight(Math.max(0, ...discs), input),
  );
}

const plainestHeights = ({ card }: Frame, input: StageInput): Heights => ({
  client: hasWorkload(input) ? CLIENT_EM.usual : 0,
  pins: hasWorkload(input) ? 0.5 : 0,
  ribbon: input.deployment === 'cluster' ? 1 : hasWorkload(input) ? 1.4 : 0,
  queue: 0,
  head: headersFor(card)[0],
  gauges: ['thin', 'thin'],
  keyLines: [0, 0],
  squares: null,
  gap: 1.3,
  lane: 0,
  caption: 0,
});

const mayShowClients = ({ hasField, exchanges, processes }: StageInput): boolean =>
  hasField === true || exchanges.length > 0 || senderNameOf(processes, null) !== null;

/** Lists what a picture gains if it has the height, the most important first. */
function improvementsOf(
  frame: Frame,
  grid: ShardGrid,
  request: ViewLayoutRequest,
): (Partial<Heights> | false)[] {
  const { input } = request;
  const { card, columns, hasSentinelsBelow, sentinels } = frame;
  const hasCards = columns.some(({ isNarrow }) => !isNarrow);
  // Beside narrow columns, squares would have nothing to be compared with.
  const hasSquareRows = columns.every(({ isNarrow }) => !isNarrow) || (hasCards && hasVessels(input));
  const [, middling, large] = headersFor(card);
  const lines = hasCards ? keyLinesNeeded(card, request) : 0;
  const keyLines = (most: number): Partial<Heights> => ({
    keyLines: [Math.min(lines, most), Math.min(lines, most)],
  });
  const [tiny, ...rooms] = (hasSquareRows ? squareRoomsFor(card, request) : []).map((squares) => ({
    squares,
    caption: CAPTION_EM,
  }));
  const isSlotted = input.deployment === 'cluster';
  const isSingleRow = grid.rows === 1 && columns.length > (isSlotted ? 1 : 2);
  const hasLane = hasSentinelsBelow || sentinels > 0 || isSingleRow;
  const hasMessages =
    (columns.length > 1 || hasSentinelsBelow) && input.nodes.length <= MAX_NODES_WITH_MESSAGES;
  const hasQueues = hasGauges(input);
  const hasHotKey = hasQueues && isSlotted && Boolean(input.data?.hot);
  const hasClient = mayShowClients(input);
  return [
    grid.cells.length < wantedNodes(input).filter(isServer).length && { caption: CAPTION_EM },
    isSingleRow && !hasSentinelsBelow && { lane: 1 },
    !frame.hasZones && { keyLines: [Math.min(lines, 1), 0] },
    // The name of a hot key matters more than the squares.
    hasHotKey && { pins: PIN_LINE_EM },
    tiny ?? false,
    hasClient && !hasHotKey && { client: CLIENT_EM.usual, pins: 0.5, ribbon: 1.4 },
    isSlotted && { pins: PIN_LINE_EM },
    hasQueues && { queue: 1.4, ribbon: isSlotted ? 1 : 1.4 },
    grid.rows > 1 && { gap: 1.6 },
    keyLines(1),
    hasQueues && { queue: 2.7 },
    { ribbon: 2.2 },
    hasMessages && { gap: 2 },
    hasLane && { lane: SENTINEL_GROUP_EM.lane },
    { gauges: ['full', 'thin'] },
    rooms[0] ?? false,
    keyLines(2),
    { head: middling },
    { ribbon: isSlotted ? 2.8 : 3.6 },
    { gauges: ['full', 'full'] },
    hasClient && { pins: 3.8 },
    rooms[1] ?? false,
    keyLines(Infinity),
    hasClient && !hasWorkload(input) && isSlotted && { client: CLIENT_EM.tall },
    { gap: hasMessages ? 3 : 2 },
    ...rooms.slice(2),
    { head: large },
    hasQueues && { queue: 3.6 },
    hasClient && { ribbon: isSlotted || hasQueues ? 3.6 : 5.4 },
    grid.cells.length === 1 && !hasVessels(input) && { gauges: ['grown', 'grown'] },
  ];
}

type Arrangement = 'zones' | 'sentinelsBelow' | 'sentinelsBeside';

/** Returns the gap beside a card that has `share` for itself and that gap. Without slots, replication runs there. */
function gutterFor(share: number, isSlotted: boolean, hasRibbonsBeside: boolean): number {
  const roomy = isSlotted ? 1.9 : 3.6;
  if (share >= 14 + roomy) return roomy;
  if (!isSlotted) return 2;
  if (share < 7) return 0.5;
  return hasRibbonsBeside ? 1.4 : share < 10 ? 0.6 : 1;
}

function frameOf(
  arrangement: Arrangement,
  room: Size,
  detached: readonly string[],
  request: ViewLayoutRequest,
): Frame {
  const { input, type } = request;
  const nodes = wantedNodes(input);
  const isSlotted = input.deployment === 'cluster';
  const hasZones = arrangement === 'zones';
  const groups = sentinelGroupsOf(nodes, input);
  const hasSentinelsBelow = groups.length > 0 && arrangement === 'sentinelsBelow';
  const sentinels =
    groups.length === 0 || hasSentinelsBelow
      ? 0
      : Math.min(
          room.width * 0.45,
          hasZones ? 14 : closedGroupsWidth(groups, type) + (room.width > 45 ? 7 : 0),
        );
  const shards = new Set(nodes.filter(isServer).map(({ shard }) => shard)).size;
  const hasNamesBeside =
    hasZones && room.width >= ZONE_NAMES_BESIDE_EM + sentinels + 13 * (isSlotted ? shards : 1);
  // Ribbons reach the lower rows left of a column, and replication passes a card on its right.
  const hasRibbonsBeside =
    hasZones || (isHeavy(input) && nodes.filter(isServer).length > (isSlotted ? shards : 1));
  const margin = hasNamesBeside ? ZONE_NAMES_BESIDE_EM : hasRibbonsBeside ? 1 : 0;
  const width = room.width - margin - (sentinels && sentinels + SENTINEL_GAP_EM);
  const disc = Math.max(1.1, ...nodes.map(({ name }) => leastRadius(name)));
  const least = 2 * disc + 0.8;
  const columns = isSlotted
    ? shardColumns(input, width, least + NARROW_GAP_EM, detached)
    : serverColumns(input, hasZones ? 1 : serversInRow(input, width), Infinity);
  const wide = columns.filter(({ isNarrow }) => !isNarrow).length;
  // Narrow columns take some of the spare width, so that they stay near their slots.
  const narrow = clamp(
    least,
    (width - wide * 17) / Math.max(1, columns.length - wide) - NARROW_GAP_EM,
    least + 1,
  );
  const share = (width - (columns.length - wide) * (narrow + NARROW_GAP_EM)) / Math.max(1, wide);
  const gutter = gutterFor(share, isSlotted, hasRibbonsBeside);
  const gutters = columns.slice(1).filter((column, at) => !column.isNarrow || !columns[at]?.isNarrow).length;
  const card = Math.min(
    wide < columns.length ? 13.5 : naturalCardWidth(columns.length, request),
    share - (gutters * gutter) / Math.max(1, wide),
  );
  const app = appRowSize(room, input);
  return {
    columns,
    card,
    narrow,
    disc,
    gutter,
    margin,
    sentinels,
    hasSentinelsBelow,
    hasZones,
    hasZoneNamesAbove: hasZones && !hasNamesBeside,
    app,
  };
}

/** Returns the left and right edge of each column, from the left edge of the first. */
export function columnSpans({ columns, card, narrow, gutter }: Frame) {
  let right = 0;
  return columns.map(({ isNarrow }, at) => {
    const before = columns[at - 1];
    const left = right + (!before ? 0 : isNarrow && before.isNarrow ? NARROW_GAP_EM : gutter);
    right = left + (isNarrow ? narrow : card);
    return { left, right };
  });
}

function planFor(
  arrangement: Arrangement,
  room: Size,
  detached: readonly string[],
  request: ViewLayoutRequest,
): ShardsPlan {
  const { input } = request;
  const full = frameOf(arrangement, room, detached, request);
  const plainest = plainestHeights(full, input);
  const free = room.height - heightAround(full, plainest, input);
  const forRows = free - (hasSquares(input) ? CAPTION_EM : 0);
  const cardsIn = (height: number): number =>
    Math.floor((height + plainest.gap) / (cardHeight(plainest, 0, full.card, input) + plainest.gap));
  // The last row of servers matters more than a caption, which would only count them.
  const deepest = Math.max(...full.columns.map(({ members }) => members.length));
  const maxRows = {
    cards: Math.max(1, cardsIn(cardsIn(free) === deepest ? free : forRows)),
    narrow: Math.max(1, Math.floor((forRows - narrowHeight(1, input)) / NARROW_ROW_EM.pitch) + 1),
  };
  const isDealt = input.deployment !== 'cluster' && !full.hasZones;
  const frame = isDealt
    ? { ...full, columns: serverColumns(input, full.columns.length, maxRows.cards) }
    : full;
  const grid = frame.hasZones ? gridByZone(frame.columns, input) : plainGrid(frame.columns, input, maxRows);
  const heightOf = (heights: Heights): number =>
    heightAround(frame, heights, input) + gridHeight(frame, grid, heights, input);
  // A cluster's ribbons begin at the bar, so a very low stage can do without its clients.
  const isTooLow = input.deployment === 'cluster' && heightOf(plainest) > room.height;
  const heights = richestPlan(
    isTooLow ? { ...plainest, client: 0, pins: 0 } : plainest,
    improvementsOf(frame, grid, request),
    (each) => heightOf(each) <= room.height,
  );
  const width =
    frame.margin +
    (columnSpans(frame).at(-1)?.right ?? 0) +
    (frame.sentinels && frame.sentinels + SENTINEL_GAP_EM);
  const groups = frame.hasSentinelsBelow ? OPEN_GROUP_EM : 0;
  const natural = { width: Math.max(width, groups, frame.app?.width ?? 0), height: heightOf(heights) };
  return { ...frame, grid, heights, width, natural };
}

/** The width that three sentinels need for their labels. */
const OPEN_GROUP_EM = 30;

export function planShards(room: Size, request: ViewLayoutRequest): ShardsPlan {
  const planWith = (detached: readonly string[]): ShardsPlan => {
    for (const arrangement of ['zones', 'sentinelsBelow'] as const) {
      const plan = planFor(arrangement, room, detached, request);
      const isWanted = arrangement !== 'zones' || plan.grid.zones.length > 0;
      if (isWanted && plan.natural.height <= room.height) return plan;
    }
    return planFor('sentinelsBeside', room, detached, request);
  };
  const usual = planWith([]);
  const detached =
    request.input.deployment === 'cluster' ? serversToDetach(usual.columns, usual.grid, request.input) : [];
  return detached.length > 0 ? planWith(detached) : usual;
}
