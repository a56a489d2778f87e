// Computes and caches the pixel layout of the Shards view, from top to bottom: clients, pins, slot bar, and a
// card for each node. Pure.
import { MAX_NODES_WITH_MESSAGES } from '../../engine/config';
import type { Box } from '../diagram/geometry';
import type { LabelPosition } from '../diagram/labels';
import { addButtonOn, hasAddButton, reuseEqualLayout, arrowAndDotSizes } from '../diagram/layout';
import type { NodePosition } from '../diagram/layout';
import { hasWorkload } from '../diagram/requests';
import { isServer, shardOf } from '../../story/state/servers';
import type { NodeView, StageInput } from '../diagram/input';
import type { ViewLayoutRequest } from '../stage/view';
import { enlargedIfSmall } from './enlargement';
import { shardColumns, chooseGrid, isMigrating, nodesToKeepVisible } from './grid';
import type { ShardGrid } from './grid';
import {
  CROWN_TOP_RADII,
  KEY_HEIGHT_EM,
  KEY_LINE_EM,
  LABEL_LINE_EM,
  CARD_PADDING_EM,
  ZONE_NAME_EM,
  gaugeHeights,
  cardHeaderHeight,
  chooseHeights,
  maxCardRows,
} from './heights';
import type { CardHeader, ShardsHeights } from './heights';
import { LANE_EM } from './lanes';
import { routeBetweenCards, routeInLane } from './routes';
import type { NodeCard, GaugeKind, GaugeSize, ShardsLayout } from './shapes';
import { SQUARE_BAND_MARGIN_EM } from './squareRoom';
import { cardCapacity, sufficientCardWidth } from './stillContents';

/**
 * Widths in em. `least` is the narrowest column with its gap, and `heavy` the same under heavy traffic,
 * without keys. `card` is the widest card among several; `single` is the widest
 * card in a single column. `zones` is for zone names at the left, `channel` for requests there if the names
 * are above, and `label` is the narrowest label that has squares beside it.
 */
const widthsInEm = {
  least: 7,
  heavy: 5,
  card: 25,
  single: 34,
  zones: 6.5,
  channel: 0.7,
  label: 7.6,
} as const;

/** The height below the last row for a lane and the caption, in em. A figure without controls has a mere margin. */
const FOOT_EM = { withCaption: 2.9, margin: 1.3 };

/** Returns the part of the stage that is left for the drawing, above the caption and a figure's "+" button. */
function stageBox({ size, input, type: { facts: em } }: ViewLayoutRequest): Box {
  const side = em * (size.width < 45 * em ? 0.9 : 1.6);
  const add = addButtonOn(size);
  const foot = em * (input.hasField ? FOOT_EM.withCaption : FOOT_EM.margin);
  return {
    left: side,
    right: size.width - side,
    top: 3,
    bottom: hasAddButton(input) ? add.y - add.r - 2 : size.height - foot,
  };
}

function horizontalLayout(stage: Box, columns: number, hasZones: boolean, request: ViewLayoutRequest) {
  const em = request.type.facts;
  const stageWidth = stage.right - stage.left;
  const hasNamesBeside = hasZones && stageWidth >= (widthsInEm.zones + 13 * columns) * em;
  const zoneMargin = hasZones ? (hasNamesBeside ? widthsInEm.zones : widthsInEm.channel) * em : 0;
  const columnEm = (stageWidth - zoneMargin) / columns / em;
  const gap = em * (columnEm < widthsInEm.least ? 0.4 : columnEm < 14 ? 0.9 : 1.7);
  const card = Math.min(
    (columns > 1 ? widthsInEm.card : Math.min(widthsInEm.single, sufficientCardWidth(request))) * em,
    (stageWidth - zoneMargin + gap) / columns - gap,
  );
  const width = columns * (card + gap) - gap;
  const left = stage.left + (stageWidth + zoneMargin - width) / 2;
  return { zoneMargin, hasNamesBeside, gap, card, left, right: left + width };
}

/** Returns the distance from a card's left edge to a label beside its node, in em. */
const labelInset = ({ r, inset }: CardHeader): number => inset + r * 1.48;
const nodeMiddleFromTop = (r: number): number => 0.25 + r * CROWN_TOP_RADII;

function nodePositionIn(
  { box }: NodeCard,
  node: NodeView,
  { r, isStacked, inset }: CardHeader,
  em: number,
): NodePosition {
  const front = node.role === 'master';
  return {
    name: node.name,
    shard: shardOf(node),
    front,
    beside: [],
    x: isStacked ? (box.left + box.right) / 2 : box.left + inset * em,
    y: box.top + nodeMiddleFromTop(r) * em,
    r: (front ? r : Math.max(0.92, r * 0.8)) * em,
  };
}

function labelIn(
  { box: card, squares }: NodeCard,
  position: NodePosition,
  head: CardHeader,
  em: number,
): LabelPosition {
  const { r, isStacked, lines } = head;
  const half = (lines * LABEL_LINE_EM * em) / 2;
  const y = position.y + (isStacked ? r * 1.25 * em + half : 0);
  const left = isStacked ? card.left + 1 : card.left + labelInset(head) * em;
  const right = squares && squares.top < y ? squares.left : card.right;
  const box = { left, right: right - 3, top: y - half, bottom: y + half };
  const [anchor, x] = isStacked ? (['middle', position.x] as const) : (['start', left] as const);
  return { anchor, x, y, box, lines, beside: !isStacked, extent: box.right - left };
}

const isHeavy = ({ data, whatIf }: StageInput): boolean => data?.isHeavy === true && !whatIf;

/** Whether squares represent the keys. Until the worker has counted them, a workload is taken to have many. */
const hasSquares = (input: StageInput): boolean => input.data?.placement?.hasManyKeys ?? hasWorkload(input);

/** Whether slots are moving or have moved, or a master has several ranges. */
const hasMovedSlots = ({ ring, nodes, data }: StageInput): boolean =>
  data?.placement?.hasMigrated === true ||
  nodes.some(isMigrating) ||
  new Set(ring.map(({ shard }) => shard)).size < ring.length;

/**
 * Whether the cards need lines for names beside their squares: for a followed key, a slot that a person
 * migrates by hand, or evicted keys. Other typed keys get a line once slots move, in a world about load, where
 * servers are added, or if nobody can type more.
 */
function hasNames(input: StageInput): boolean {
  const { hasTypedKeys = false, open = [], resharded = [] } = input.data?.placement ?? {};
  const isMigratedByHand = open.length > 0 && resharded.length === 0;
  const showsTypedKeys = hasTypedKeys && (!input.hasField || isHeavy(input) || hasMovedSlots(input));
  return showsTypedKeys || Boolean(input.key) || isMigratedByHand || gaugesIn(input).includes('memory');
}

/** Returns the gauges that the cards show. There are none for a student who is to find a fault. */
function gaugesIn(input: StageInput): GaugeKind[] {
  const hasLimit = Boolean(input.data) && input.nodes.some((node) => isServer(node) && node.maxmemory > 0);
  if (input.hidesConditions) return [];
  return [...(isHeavy(input) ? (['load'] as const) : []), ...(hasLimit ? (['memory'] as const) : [])];
}

/** Chooses the grid of cards, and the widths and heights that suit it. */
function planGrid(request: ViewLayoutRequest, stage: Box) {
  const { input, type } = request;
  const em = type.facts;
  const minColumnEm = isHeavy(input) ? widthsInEm.heavy : widthsInEm.least;
  const columns = shardColumns(input, Math.max(2, Math.floor((stage.right - stage.left) / em / minColumnEm)));
  const shown = columns.flatMap(({ members }) => members).length;
  const wanted = input.nodes.filter(({ name }) => input.only?.includes(name) ?? true).length;
  const gauges = gaugesIn(input);
  const isSingleRow = shown === columns.length;
  const hasCaption = !input.hasField && (shown < wanted || hasSquares(input));
  // Without a key field, the stage already ends with a margin of one line.
  const laneBelow = isSingleRow && shown > 1 ? LANE_EM.narrow - (input.hasField ? 0 : LABEL_LINE_EM) : 0;
  const captionHeight = !hasCaption ? 0 : isSingleRow || shown < wanted ? LABEL_LINE_EM : 0.3;
  const roomWith = (hasZones: boolean) => {
    const x = horizontalLayout(stage, Math.max(1, columns.length), hasZones, request);
    const height = (stage.bottom - stage.top) / em - captionHeight - laneBelow;
    const isSlotted = input.deployment === 'cluster';
    const hasArrows = (input.key?.names?.length ?? 0) > 1;
    return {
      x,
      hasZones,
      hasZoneNamesAbove: hasZones && !x.hasNamesBeside,
      hasLanes: columns.length > 1 && input.nodes.length <= MAX_NODES_WITH_MESSAGES,
      height,
      cardWidth: x.card / em,
      isSlotted,
      hasArrows,
      isHeavy: isHeavy(input),
      isSingleServer: shown === 1,
      hasWorkload: hasWorkload(input),
      hasSquares: hasSquares(input),
      hasNames: hasNames(input),
      gauges,
      ...cardCapacity(x.card, request),
    };
  };
  const grid = chooseGrid(columns, input, {
    zoned: maxCardRows(roomWith(true)),
    plain: maxCardRows(roomWith(false)),
  });
  const room = roomWith(grid.zones.length > 0);
  return {
    columns,
    grid,
    x: room.x,
    gauges,
    heights: chooseHeights(room, grid.rows),
    hidden: wanted - grid.cells.length,
  };
}

function verticalLayout(stage: Box, heights: ShardsHeights, gauges: number, em: number) {
  const { unused, pins, bar, funnel, head, gap, keyLines, squares } = heights;
  const fixedHeight = cardHeaderHeight(head) + squares.height + gap;
  const top = stage.top + unused * em * 0.45;
  const barBottom = top + (pins + bar) * em;
  const gaugeIn = (row: number): number => gaugeHeights[heights.gauges[row === 0 ? 0 : 1]];
  const rowTop = (row: number): number =>
    barBottom +
    em *
      keyLines
        .slice(0, row)
        .reduce((y, lines, at) => y + fixedHeight + gauges * gaugeIn(at) + lines * KEY_LINE_EM, funnel);
  const heightForPins = pins - KEY_HEIGHT_EM - heights.arrows;
  const stem = heights.client > 0 ? Math.min(0.8, (heightForPins - heights.client) * 0.55) : 0.8;
  const pinsTop = top + (heightForPins - stem) * em;
  return {
    top,
    pins: { top: pinsTop, bottom: pinsTop + KEY_HEIGHT_EM * em },
    bar: { top: top + pins * em, bottom: barBottom },
    client: { top, bottom: top + heights.client * em },
    rows: (first: number, last: number) => ({
      top: rowTop(first),
      bottom: rowTop(last + 1) - gap * em,
    }),
  };
}

/** Returns the area for squares at the right of a card's label, which keeps the larger part of the width. */
function areaBesideLabel(card: Box, head: CardHeader, em: number): Box {
  const { r, lines } = head;
  const labelLeft = card.left + labelInset(head) * em;
  const right = card.right - CARD_PADDING_EM * em;
  const top = card.top + (nodeMiddleFromTop(r) - (lines * LABEL_LINE_EM) / 2) * em;
  const left = labelLeft + Math.max(widthsInEm.label * em, 0.6 * (right - labelLeft));
  return { left, right, top, bottom: top + lines * LABEL_LINE_EM * em };
}

/** Returns the boxes in a card: the gauges, then the squares, and then the keys' names. */
function cardInterior(
  box: Box,
  { head, squares }: ShardsHeights,
  kinds: readonly GaugeKind[],
  size: GaugeSize,
  em: number,
) {
  const height = gaugeHeights[size];
  const pad = (box.right - box.left < 14 * em ? CARD_PADDING_EM / 2 : CARD_PADDING_EM * 1.5) * em;
  const top = box.top + (cardHeaderHeight(head) - 0.1) * em;
  const span = {
    left: box.left + Math.max(pad, CARD_PADDING_EM * em),
    right: box.right - Math.max(pad, CARD_PADDING_EM * em),
  };
  const bandTop = top + kinds.length * height * em;
  const keysTop = bandTop + squares.height * em;
  const band = { ...span, top: bandTop, bottom: keysTop - SQUARE_BAND_MARGIN_EM * em };
  return {
    squares: { band, beside: areaBesideLabel(box, head, em), none: null }[squares.place],
    gauges: kinds.map((kind, at) => ({
      kind,
      box: { ...span, top: top + at * height * em, bottom: top + (at + 1) * height * em },
      size,
    })),
    keys: { ...box, left: box.left + pad, right: box.right - pad, top: keysTop },
  };
}

/** Returns the lanes for arrows. A lane is the gap below a row, less the line for the next zone's name. */
function lanesOf(
  { rows }: ReturnType<typeof verticalLayout>,
  { gap, keyLines }: ShardsHeights,
  hasZoneNamesAbove: boolean,
  em: number,
) {
  const laneHeight =
    (keyLines.length === 1 ? LANE_EM.narrow : gap - (hasZoneNamesAbove ? ZONE_NAME_EM : 0)) * em;
  const laneMiddles = keyLines.map((_, row) => rows(row, row).bottom + laneHeight / 2);
  return { em, laneHeight, laneMiddles, hasZoneNamesAbove };
}

/** Returns the zones with their boxes, which enclose their rows and names, and leave the lanes to labels. */
function zoneBoxes(
  zones: ShardGrid['zones'],
  { left, right, zoneMargin, hasNamesBeside }: ReturnType<typeof horizontalLayout>,
  { rows }: ReturnType<typeof verticalLayout>,
  em: number,
): ShardsLayout['zones'] {
  const margin = CARD_PADDING_EM * em;
  return zones.map(({ first, last, ...zone }) => ({
    ...zone,
    box: {
      left: left - zoneMargin - margin,
      right: right + margin,
      top: rows(first, last).top - (hasNamesBeside ? margin / 2 : 1.45 * em),
      bottom: rows(first, last).bottom + margin / 2,
    },
  }));
}

function computeShardsLayout(request: ViewLayoutRequest): ShardsLayout {
  const { input, size, type } = request;
  const em = type.facts;
  const stage = stageBox(request);
  const { columns, grid, x, gauges, heights, hidden } = planGrid(request, stage);
  const { head, keyLines } = heights;
  const y = verticalLayout(stage, heights, gauges.length, em);
  const cards = grid.cells.map((cell): NodeCard => {
    const left = x.left + cell.column * (x.card + x.gap);
    const box = { left, right: left + x.card, ...y.rows(cell.row, cell.row) };
    return {
      ...cell,
      ...cardInterior(box, heights, gauges, heights.gauges[cell.row === 0 ? 0 : 1], em),
      box,
      lines: keyLines[cell.row] ?? 0,
      isStacked: head.isStacked,
      isApart: columns[cell.column]?.isApart ?? false,
    };
  });
  const positioned = input.nodes.flatMap((node) =>
    cards.flatMap((card) =>
      card.name === node.name ? { card, position: nodePositionIn(card, node, head, em) } : [],
    ),
  );
  const span = { left: x.left, right: x.right };
  const hasZoneNamesAbove = grid.zones.length > 0 && !x.hasNamesBeside;
  const bar = heights.bar > 0 ? { ...span, ...y.bar } : undefined;
  return {
    ...size,
    ...arrowAndDotSizes(Math.max(22, head.r * em * 1.2)),
    detail: 'labels',
    route: routeBetweenCards,
    lane: routeInLane,
    ...lanesOf(y, heights, hasZoneNamesAbove, em),
    positions: new Map(positioned.map(({ position }) => [position.name, position])),
    labels: new Map(
      positioned.map(({ card, position }) => [position.name, labelIn(card, position, head, em)]),
    ),
    cards,
    nodeTargets: cards.map(({ name, box }) => ({ name, box })),
    hidesHeartbeats: true,
    hidden,
    modulo: input.showsModulo ? input.nodes.filter(({ role }) => role === 'master').length : 0,
    bar,
    taken: bar ? [{ ...bar, top: y.top }] : [],
    isHeavy: isHeavy(input),
    grid: { ...span, ...y.rows(0, grid.rows - 1) },
    gap: { x: x.gap, y: heights.gap * em },
    pins: bar && heights.pins - heights.client > KEY_HEIGHT_EM ? { ...stage, ...y.pins } : null,
    client: heights.client > 0 ? { ...stage, ...y.client } : null,
    zones: zoneBoxes(grid.zones, x, y, em),
  };
}

/** Returns every value that the layout depends on, as the key of its cache. */
function layoutDependencies({ input, size, type }: ViewLayoutRequest): readonly unknown[] {
  const { nodes, key, only, hasField } = input;
  return [
    size.width,
    size.height,
    type.facts,
    nodes,
    nodesToKeepVisible(input).join(),
    key?.names?.length,
    only,
    hasField,
    input.isPlayground,
    input.showsModulo,
    input.isStill && input.data?.placement,
    hasSquares(input),
    hasNames(input),
    isHeavy(input),
    hasWorkload(input),
    gaugesIn(input).length,
  ];
}

export function createShardsLayout(): (request: ViewLayoutRequest) => ShardsLayout {
  let last: { inputs: readonly unknown[]; layout: ShardsLayout } | null = null;
  return (request) => {
    const inputs = layoutDependencies(request);
    if (!last?.inputs.every((before, at) => before === inputs[at]))
      last = {
        inputs,
        layout: reuseEqualLayout(last?.layout ?? null, enlargedIfSmall(request, computeShardsLayout)),
      };
    return last.layout;
  };
}
