// Turns Flow's plan into pixels, scaled up to fill the stage, and caches the result. Pure.
import { isTrafficName } from '../../engine/names.ts';
import { hasSlots, shardOf } from '../../story/state/servers.ts';
import { scaledUp, stageRoom } from '../diagram/fit.ts';
import { serversToFoldLast } from '../diagram/foldOrder.ts';
import { centreOf } from '../diagram/geometry.ts';
import type { Box, Circle } from '../diagram/geometry.ts';
import type { NodeView, StageInput } from '../diagram/input.ts';
import type { LabelPosition } from '../diagram/labels.ts';
import { arrowAndDotSizes, reuseEqualLayout } from '../diagram/layout.ts';
import type { NodePosition, ViewLayoutRequest } from '../diagram/layout.ts';
import { placeSentinelGroups } from '../diagram/sentinelGroups.ts';
import { columnWidths, givenNames, placeColumns } from './columns.ts';
import type { FlowLayout, FlowSizes, PlacedIsland, PlacedRow } from './layoutTypes.ts';
import {
  BRACKET_EM,
  CROWN_RADII,
  SHARED_GAP_EM,
  leastRadius,
  planFlow,
  rowHeights,
  stackOf,
} from './plan.ts';
import type { FlowPlan } from './plan.ts';
import { arrowLinesBetween, linkBetween } from './routes.ts';
import { mostImportantNodes } from './rows.ts';
import type { FlowRow } from './rows.ts';

/** The distance from one node of a shared row to the next, in node radii. */
const SHARED_ROW_SPACING = 2.4;
/** The number of keys that a click on a tile lists. */
const NAMED_KEYS = 3;

const isDrawnAsMaster = (node: NodeView): boolean =>
  hasSlots(node) || (node.role === 'master' && node.process !== 'dead');

const positionOf = (node: NodeView, circle: Circle): NodePosition => ({
  ...circle,
  name: node.name,
  shard: shardOf(node),
  front: isDrawnAsMaster(node),
  beside: [],
});

type Span = Pick<Box, 'top' | 'bottom'>;

const spanAround = (y: number, height: number): Span => ({ top: y - height / 2, bottom: y + height / 2 });

/** Places the servers that share a row, and leaves room for their label on their right. */
function placeSharedRow(row: FlowRow, span: Span, sizes: FlowSizes, request: ViewLayoutRequest) {
  const { input, type } = request;
  const r = leastRadius(request) * type.facts;
  const y = span.top + r * CROWN_RADII + SHARED_GAP_EM * type.facts;
  const pitch = r * SHARED_ROW_SPACING;
  const width = sizes.right - sizes.node;
  const maxCount = Math.max(
    1,
    Math.min(3, width / pitch - 1),
    (width - type.facts * (sizes.isWide ? 13 : 9)) / pitch,
  );
  const positions = mostImportantNodes<NodeView>(row.nodes, Math.floor(maxCount), input).map((node, at) =>
    positionOf(node, { x: sizes.node + at * pitch, y, r }),
  );
  const left = sizes.node + (positions.length - 0.5) * pitch + type.facts * 0.6;
  const label = { ...spanAround(y, 2 * type.line), left, right: sizes.right };
  return { positions, y, label, strip: null, caption: null };
}

function placeServerRow(
  node: NodeView,
  top: number,
  plan: FlowPlan,
  sizes: FlowSizes,
  { input, type }: ViewLayoutRequest,
) {
  const em = type.facts;
  const heights = rowHeights(plan, type.line / em);
  const { isWide, hasCaptionLine } = sizes;
  const inset = input.data?.disk ? 6 : 0; // from the edge of the memory's box
  const right = sizes.right - inset;
  const y = top + heights.node * em;
  const label = {
    ...spanAround(top + heights.label * em, sizes.labelLines * type.line),
    left: sizes.label,
    right: isWide ? (sizes.chip ?? sizes.strip) - em : right,
  };
  const strip = {
    ...spanAround(top + heights.strip * em, sizes.tile),
    left: sizes.strip,
    right: sizes.stripEnd - inset,
  };
  const below = spanAround(strip.bottom + BRACKET_EM * em + type.line / 2, type.line);
  const caption = hasCaptionLine
    ? { ...strip, ...below }
    : { ...label, left: isWide ? strip.right + 0.7 * em : label.left + (right - label.left) * 0.42, right };
  const r = isDrawnAsMaster(node) ? sizes.master : sizes.replica;
  return { positions: [positionOf(node, { x: sizes.node, y, r })], y, label, strip, caption };
}

/** Returns the room for an island's clients. Beside wide rows, it is centred on them, so that a promotion does not move it. */
function clientRoom(
  { box, rows, border }: PlacedIsland,
  plan: FlowPlan,
  { isWide, left, label, client }: FlowSizes,
  em: number,
): Box {
  // Lines from the island above pass left of the labels.
  if (!isWide) return { ...box, left: border ? label : left, bottom: box.top + plan.client * em };
  const levels = rows.flatMap(({ kind, y }) => (kind === 'server' ? y : []));
  const y = ((levels[0] ?? box.top) + (levels.at(-1) ?? box.bottom)) / 2;
  return { ...spanAround(y, 2.4 * em), left, right: left + client };
}

function placeIslands(
  stacked: ReturnType<typeof stackOf>['islands'],
  inPx: (span: Span) => Span,
  plan: FlowPlan,
  sizes: FlowSizes,
  request: ViewLayoutRequest,
) {
  const positions: NodePosition[] = [];
  const islands = stacked.map(({ border, bands, ...span }): PlacedIsland => {
    const rows = bands
      .flatMap((band) => band.rows)
      .flatMap(({ row, ...own }) => {
        if (row.kind === 'disk') return [];
        const { top, bottom } = inPx(own);
        const { positions: placed, ...parts } =
          row.kind === 'others'
            ? placeSharedRow(row, { top, bottom }, sizes, request)
            : placeServerRow(row.nodes[0], top, plan, sizes, request);
        positions.push(...placed);
        return { ...parts, top, bottom, kind: row.kind, names: row.nodes.map(({ name }) => name) };
      });
    return { border, rows, box: { ...inPx(span), left: sizes.left, right: sizes.right } };
  });
  return { islands, positions };
}

const rowLabels = (rows: readonly PlacedRow[], sizes: FlowSizes) =>
  rows.flatMap(({ kind, names: [name = ''], label: box }) => {
    const place: LabelPosition = {
      anchor: 'start',
      beside: false,
      x: box.left,
      y: centreOf(box).y,
      extent: box.right - box.left,
      lines: sizes.labelLines,
      box,
    };
    return kind === 'server' ? [[name, place] as const] : [];
  });

/** Returns the box of a zone. It leaves out the clients and their ribbons, which are in no zone. */
const zoneBox = (span: Span, { lanes, right }: FlowSizes, em: number): Box => ({
  ...span,
  left: lanes.link - 0.45 * em,
  right: right + 0.4 * em,
});

function computeFlowLayout(natural: ViewLayoutRequest): FlowLayout {
  const { size } = natural;
  const { stage, room } = stageRoom(natural);
  const plan = planFlow(room, natural);
  const stack = stackOf(plan, natural);
  const widths = columnWidths(plan, room.width, natural);
  const type = scaledUp({ width: widths.natural, height: stack.height }, natural);
  const request = { ...natural, type };
  const em = type.facts;
  const sizes = placeColumns(plan, widths, stage, em, leastRadius(natural));
  // On a stage that is too low for the plainest plan, the rows move closer together.
  const unit = Math.min(em, (stage.bottom - stage.top) / stack.height);
  const start = stage.top + (stage.bottom - stage.top - stack.height * unit) * 0.45;
  const inPx = ({ top, bottom }: Span): Span => ({ top: start + top * unit, bottom: start + bottom * unit });
  const edge = sizes.node - sizes.master;
  const { islands, positions } = placeIslands(stack.islands, inPx, plan, sizes, request);
  const bands = stack.islands.flatMap((island) => island.bands);
  const groups = bands.flatMap(({ sentinels, group }) =>
    group
      ? placeSentinelGroups([sentinels], { ...inPx(group), left: edge, right: sizes.right }, 0, request)
      : [],
  );
  positions.push(...groups.flatMap((group) => group.positions));
  const clients = stack.islands.flatMap(({ clients: own }, at) =>
    own && islands[at] ? { ...own, box: clientRoom(islands[at], plan, sizes, em) } : [],
  );
  const rows = islands.flatMap((island) => island.rows);
  const diskRow = bands.flatMap((band) => band.rows).find(({ row }) => row.kind === 'disk');
  const disk = diskRow && { ...inPx(diskRow), left: edge - 0.8 * em, right: sizes.right };
  return {
    ...size,
    ...arrowAndDotSizes(sizes.master),
    type,
    positions: new Map(positions.map((each) => [each.name, each])),
    labels: new Map([...rowLabels(rows, sizes), ...groups.flatMap((group) => group.labels)]),
    groups,
    zones: bands.flatMap(({ zone, ...span }) =>
      zone ? { ...zone, box: zoneBox(inPx(span), sizes, em) } : [],
    ),
    detail: 'labels',
    hidesHeartbeats: true,
    route: linkBetween,
    arrowLines: arrowLinesBetween,
    taken: [
      ...rows.flatMap(({ strip, caption, label }) => (strip && caption ? [strip, caption] : label)),
      ...groups.map(({ box }) => box),
      { left: sizes.left, right: sizes.node, top: start, bottom: start + stack.height * unit },
      ...(disk ? [disk] : []),
    ],
    disk,
    tiles: { servers: plan.shown, keys: NAMED_KEYS },
    sizes,
    islands,
    clients,
    stripLength:
      Math.min(sizes.stripEnd, ...rows.flatMap(({ strip }) => strip?.right ?? [])) - sizes.strip + sizes.gap,
  };
}

const sameInput = (a: StageInput, b: StageInput): boolean =>
  (
    [
      'nodes',
      'cuts',
      'subject',
      'selection',
      'texts',
      'processes',
      'hasField',
      'isPlayground',
      'only',
      'isBare',
    ] as const
  ).every((part) => a[part] === b[part]) &&
  a.data?.disk?.name === b.data?.disk?.name &&
  a.data?.lostSinceFault?.join() === b.data?.lostSinceFault?.join() &&
  serversToFoldLast(a).join() === serversToFoldLast(b).join() &&
  a.data?.actionTargets?.join() === b.data?.actionTargets?.join() &&
  givenNames(a).join() === givenNames(b).join() &&
  a.key?.master === b.key?.master &&
  !a.key === !b.key &&
  (a.processes.some(isTrafficName) || a.data?.tiles === b.data?.tiles);

export function createFlowLayout(): (request: ViewLayoutRequest) => FlowLayout {
  let last: { stage: string; input: StageInput; layout: FlowLayout } | null = null;
  return (request) => {
    const { input, size, type } = request;
    const stageKey = `${size.width}x${size.height} ${type.facts} ${type.least}`;
    if (last?.stage === stageKey && sameInput(last.input, input)) return last.layout;
    const before = last?.layout ?? null;
    last = { stage: stageKey, input, layout: reuseEqualLayout(before, computeFlowLayout(request)) };
    return last.layout;
  };
}
