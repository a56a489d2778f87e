// Turns the plan of the Shards view into pixels, scaled up to fill the stage, and caches the result. From top to
// bottom it has the clients, the pins, the slot bar, and a card for each node. Pure.
import { groupBy } from '../../runs/lists.ts';
import { isSentinel, isServer, nonMemberNames } from '../../story/state/servers.ts';
import type { Size } from '../diagram/boxPlacement.ts';
import { scaledUp, stageRoom } from '../diagram/fit.ts';
import { serversToFoldLast } from '../diagram/foldOrder.ts';
import { centreOf } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import type { NodeView, StageInput } from '../diagram/input.ts';
import type { LabelPosition } from '../diagram/labels.ts';
import { arrowAndDotSizes, reuseEqualLayout } from '../diagram/layout.ts';
import type { NodePosition, ViewLayoutRequest } from '../diagram/layout.ts';
import { hasWorkload } from '../diagram/requests.ts';
import { notableSentinels, placeSentinelGroups } from '../diagram/sentinelGroups.ts';
import { placeAppRow } from './appRow.ts';
import { cardInterior, headerIn, nodePositionAt } from './cardInterior.ts';
import { KEY_HEIGHT_EM, KEY_LINE_EM, firstKeyLines, gaugeHeights, headerHeight } from './cardSize.ts';
import {
  appOf,
  hasGauges,
  hasNames,
  hasOutgrownFirstLimit,
  hasSquares,
  hasVessels,
  isHeavy,
} from './contents.ts';
import { nodesToKeepVisible, sentinelGroupsOf, wantedNodes } from './grid.ts';
import {
  BAR_EM,
  NARROW_ROW_EM,
  PIN_LINE_EM,
  SENTINEL_GAP_EM,
  ZONE_NAME_EM,
  columnSpans,
  gridHeight,
  narrowHeight,
  planShards,
  rowSpans,
} from './plan.ts';
import type { Heights, ShardsPlan } from './plan.ts';
import { arrowLinesBetween, linkBetween } from './routes.ts';
import type { NodeCard, ShardsLayout } from './shapes.ts';

/**
 * Lowers the cards by what they need only later, so that their growth moves nothing else. A large gauge gets its
 * arrow once its server is faster. A single row of vessels grows upwards once a server has more memory.
 */
function withRoomToGrow({ heights, grid }: ShardsPlan, input: StageInput): Heights {
  const { squares, ribbon, gauges } = heights;
  const initial = input.data?.initialCommandTime ?? 0;
  if (
    gauges[0] === 'grown' &&
    input.nodes.filter(isServer).every(({ commandTime }) => commandTime >= initial)
  )
    return { ...heights, gauges: ['large', 'large'] };
  if (!squares || grid.rows > 1 || !hasVessels(input) || hasOutgrownFirstLimit(input)) return heights;
  const rows = squares.rows / 2;
  return {
    ...heights,
    squares: { ...squares, rows },
    ribbon: ribbon + (input.isStill ? 0 : rows * squares.pitch),
  };
}

/** Returns the size in em that a picture is scaled and centred for. The playground keeps some room for a first key. */
function sizeToKeep({ natural, card, columns, grid, heights }: ShardsPlan, input: StageInput): Size {
  const isKept = input.isPlayground && columns.every(({ isNarrow }) => !isNarrow);
  const lines = isKept ? Math.max(0, firstKeyLines(card) - heights.keyLines[1]) : 0;
  return { ...natural, height: natural.height + Math.min(2, grid.rows * lines) * KEY_LINE_EM };
}

/** A picture of natural size with less spare height, in em, stands at the top, where a plainer plan does not move it. */
const MIN_SPARE_EM = 2.5;

const noRows = { gauge: null, lines: 0, squares: null, isStacked: false, isApart: false } as const;

interface PlacedNode {
  readonly card: NodeCard;
  readonly position: NodePosition;
  readonly label?: LabelPosition | undefined;
}

/** Returns the box of a column between two heights in em. */
function columnBox(
  plan: ShardsPlan,
  { left, top }: Box,
  column: number,
  span: Pick<Box, 'top' | 'bottom'>,
  em: number,
): Box {
  const sides = columnSpans(plan)[column] ?? { left: 0, right: 0 };
  return {
    left: left + sides.left * em,
    right: left + sides.right * em,
    top: top + span.top * em,
    bottom: top + span.bottom * em,
  };
}

function placeServers(plan: ShardsPlan, servers: Box, request: ViewLayoutRequest): PlacedNode[] {
  const { input, type } = request;
  const em = type.facts;
  const { grid, heights, columns, hasZones } = plan;
  const rows = rowSpans(plan, grid, heights, input);
  const outsiders = nonMemberNames(input.nodes, input.deployment);
  const cells = new Map(grid.cells.map((cell) => [cell.name, cell]));
  return input.nodes.filter(isServer).flatMap((node): PlacedNode | [] => {
    const place = cells.get(node.name);
    if (!place) return [];
    const { column, row } = place;
    const span = rows[row] ?? { top: 0, bottom: 0, isHeaderOnly: true };
    if (columns[column]?.isNarrow) {
      const discs = hasZones ? 1 : grid.cells.filter((cell) => cell.column === column).length;
      const top = hasZones ? span.top : 0;
      const bottom = Math.min(hasZones ? span.bottom : Infinity, top + narrowHeight(discs, input));
      const box = columnBox(plan, servers, column, { top, bottom }, em);
      const above =
        hasZones || row === 0 ? 0 : row * NARROW_ROW_EM.pitch + (hasGauges(input) ? gaugeHeights.thin : 0);
      const y = box.top + (NARROW_ROW_EM.crown + NARROW_ROW_EM.pitch / 2 + above - (hasZones ? 0.3 : 0)) * em;
      const cell = { ...box, top: y - 1.3 * em, bottom: y + 1.3 * em };
      const bar = {
        left: box.left + em * 0.4,
        right: box.right - em * 0.4,
        top: cell.bottom + em / 8,
        bottom: cell.bottom + em,
      };
      const gauge = hasGauges(input) && row === 0 && !hasZones ? ({ box: bar, size: 'thin' } as const) : null;
      const card = { ...place, ...noRows, gauge, box, cell, keys: box, isGrouped: true };
      return { card, position: nodePositionAt(centreOf(cell), node, plan.disc * em, em) };
    }
    const cell = columnBox(plan, servers, column, span, em);
    // A dead server has nothing below its header, except the outlines of a cache's keys.
    const isHeaderOnly = span.isHeaderOnly || (node.process === 'dead' && appOf(input)?.job !== 'cache');
    const box = isHeaderOnly ? { ...cell, bottom: cell.top + headerHeight(heights.head) * em } : cell;
    const { middle, label } = headerIn(cell, heights.head, em);
    const interior = isHeaderOnly
      ? { ...noRows, keys: box }
      : cardInterior(cell, heights, row === 0 && !hasZones ? 0 : 1, request);
    const card = {
      ...place,
      ...interior,
      box,
      cell,
      isStacked: heights.head.isStacked,
      isApart: outsiders.has(node.name),
      isGrouped: false,
    };
    return { card, label, position: nodePositionAt(middle, node, heights.head.r * em, em) };
  });
}

/** Places the sentinels: below the servers, beside them, or beside those of their zone. */
function placeSentinels(plan: ShardsPlan, servers: Box, stage: Box, request: ViewLayoutRequest) {
  const { input, type } = request;
  const em = type.facts;
  const { grid, heights, hasZones, hasSentinelsBelow } = plan;
  const rows = rowSpans(plan, grid, heights, input);
  const rowOf = ({ name }: NodeView): number =>
    hasZones ? (grid.cells.find((cell) => cell.name === name)?.row ?? 0) : 0;
  return [...groupBy(wantedNodes(input).filter(isSentinel), rowOf)].flatMap(([row, nodes]) => {
    const left = servers.right + SENTINEL_GAP_EM * em;
    const area = hasSentinelsBelow
      ? { ...stage, top: servers.bottom + heights.gap * em }
      : { left, right: left + plan.sentinels * em, top: servers.top + (rows[row]?.top ?? 0) * em };
    return placeSentinelGroups(
      sentinelGroupsOf(nodes, input),
      area,
      hasSentinelsBelow ? 0.5 : 0,
      request,
    ).map((group, at) => ({
      group,
      row: hasSentinelsBelow ? grid.rows : row,
      column: plan.columns.length + at,
    }));
  });
}

/** Places what is above the cards, from `top` down: the clients with their row, the pins and the slot bar. */
function placeHead(
  { heights, app }: ShardsPlan,
  top: number,
  columns: Pick<Box, 'left' | 'right'>,
  stage: Box,
  request: ViewLayoutRequest,
) {
  const em = request.type.facts;
  const clientTop = top + (app?.above ?? 0) * em;
  const client =
    heights.client > 0 ? { ...stage, top: clientTop, bottom: clientTop + heights.client * em } : null;
  const rowBottom = clientTop + (heights.client + (app?.below ?? 0)) * em;
  const barTop = rowBottom + heights.pins * em;
  const bar =
    request.input.deployment === 'cluster'
      ? { ...columns, top: barTop, bottom: barTop + BAR_EM * em }
      : undefined;
  const pinsBottom = barTop - Math.min(0.8, heights.pins - PIN_LINE_EM + 0.5) * em;
  return {
    client,
    app: client && app && placeAppRow(client, app, request),
    pins:
      bar && heights.pins >= PIN_LINE_EM
        ? { ...stage, top: pinsBottom - KEY_HEIGHT_EM * em, bottom: pinsBottom }
        : null,
    bar,
    taken: bar ? [{ ...bar, top }] : [],
    entry: (bar?.bottom ?? rowBottom) + heights.ribbon * em,
  };
}

function placeZones(
  plan: ShardsPlan,
  { left, top }: Box,
  { input, size, type: { facts: em } }: ViewLayoutRequest,
) {
  const rows = rowSpans(plan, plan.grid, plan.heights, input);
  return plan.grid.zones.map((zone) => ({
    ...zone,
    box: {
      left: Math.max(2, left - (plan.margin + 0.45) * em),
      right: Math.min(size.width - 2, left + (plan.width - plan.margin + 0.7) * em),
      top: top + ((rows[zone.first]?.top ?? 0) - 0.35 - (plan.hasZoneNamesAbove ? ZONE_NAME_EM : 0)) * em,
      bottom: top + ((rows[zone.last]?.bottom ?? 0) + 0.35) * em,
    },
  }));
}

/** Places the servers in their box, and the sentinels. */
function placeNodes(plan: ShardsPlan, servers: Box, stage: Box, request: ViewLayoutRequest) {
  const groups = placeSentinels(plan, servers, stage, request);
  const ofServers = placeServers(plan, servers, request);
  const placed = [
    ...ofServers,
    ...groups.flatMap(({ group: { box, positions, labels }, row, column }) =>
      positions.map((position): PlacedNode => ({
        card: { ...noRows, name: position.name, row, column, box, cell: box, keys: box, isGrouped: true },
        position,
        label: labels.find(([name]) => name === position.name)?.[1],
      })),
    ),
  ];
  const cards = placed.map(({ card }) => card);
  return {
    positions: new Map(placed.map(({ position }) => [position.name, position])),
    labels: new Map(placed.flatMap(({ card, label }) => (label ? [[card.name, label]] : []))),
    cards,
    groups: groups.map(({ group }) => group),
    nodeTargets: cards.flatMap(({ name, box, isGrouped }) => (isGrouped ? [] : { name, box })),
    hidden: wantedNodes(request.input).filter(isServer).length - ofServers.length,
  };
}

function computeShardsLayout(natural: ViewLayoutRequest): ShardsLayout {
  const { input, size } = natural;
  const { stage, room } = stageRoom(natural);
  const planned = planShards(room, natural);
  const kept = sizeToKeep(planned, input);
  const type = scaledUp(kept, natural);
  const request = { ...natural, type };
  const em = type.facts;
  const plan = { ...planned, heights: withRoomToGrow(planned, input) };
  const { grid, heights, hasZoneNamesAbove } = plan;

  const height = (kept.height + (em === natural.type.facts ? MIN_SPARE_EM : 0)) * em;
  const top = stage.top + Math.max(0, stage.bottom - stage.top - height) / 2;
  const left = (stage.left + stage.right - plan.width * em) / 2 + plan.margin * em;
  const columns = { left, right: left + (columnSpans(plan).at(-1)?.right ?? 0) * em };
  const head = placeHead(plan, top, columns, stage, request);
  const zoneEdge = plan.hasZones ? 0.35 : 0;
  const gridTop = head.entry + (heights.queue + (hasZoneNamesAbove ? ZONE_NAME_EM : 0) + zoneEdge) * em;
  const servers = { ...columns, top: gridTop, bottom: gridTop + gridHeight(plan, grid, heights, input) * em };
  const nodes = placeNodes(plan, servers, stage, request);
  const bottom = Math.max(servers.bottom, ...nodes.groups.map(({ box }) => box.bottom));
  return {
    ...size,
    ...arrowAndDotSizes(Math.max(22, heights.head.r * em * 1.2)),
    ...head,
    ...nodes,
    type,
    em,
    detail: 'labels',
    route: linkBetween,
    arrowLines: arrowLinesBetween,
    hidesHeartbeats: true,
    modulo: input.showsModulo ? input.nodes.filter(({ role }) => role === 'master').length : 0,
    squarePitch: heights.squares?.pitch ?? 0,
    hasVessels: hasVessels(input),
    isHeavy: isHeavy(input),
    hasZoneNamesAbove,
    hasSentinelsBelow: plan.hasSentinelsBelow,
    grid: servers,
    gap: { x: plan.gutter * em, y: heights.gap * em },
    lane: heights.lane * em,
    captionY: heights.caption > 0 ? bottom + (heights.lane + heights.caption - 0.55 + zoneEdge) * em : null,
    zones: placeZones(plan, servers, request),
  };
}

/** Returns every value that the layout depends on, as the key of its cache. */
function layoutDependencies(request: ViewLayoutRequest): readonly unknown[] {
  const { input, size, type } = request;
  const { nodes, cuts, only, hasField, data } = input;
  return [
    size.width,
    size.height,
    type.facts,
    nodes,
    cuts,
    only,
    hasField,
    input.processes.join(),
    nodesToKeepVisible(input).join(),
    serversToFoldLast(input).join(),
    notableSentinels(input).join(),
    input.isPlayground,
    input.showsModulo,
    data?.placement?.hasManyKeys && !hasNames(input) && !input.isStill
      ? data.placement.plannedKeys
      : data?.placement,
    input.key && JSON.stringify(input.key),
    input.exchanges.length > 0 && !hasWorkload(input),
    hasSquares(input),
    isHeavy(input),
    Boolean(data?.hot),
    hasWorkload(input),
    appOf(input)?.job,
    input.texts.clients.app,
    hasGauges(input),
    hasVessels(input),
    hasOutgrownFirstLimit(input),
  ];
}

export function createShardsLayout(): (request: ViewLayoutRequest) => ShardsLayout {
  let last: { inputs: readonly unknown[]; layout: ShardsLayout } | null = null;
  return (request) => {
    const inputs = layoutDependencies(request);
    if (!last?.inputs.every((before, at) => before === inputs[at]))
      last = { inputs, layout: reuseEqualLayout(last?.layout ?? null, computeShardsLayout(request)) };
    return last.layout;
  };
}
