// Computes Flow's vertical layout: a line for the caption, then the islands with their bands and rows. It
// tries plans from the richest down, and shows as much as the height allows. Pure.
import { isClientName } from '../../engine/names.ts';
import { addButtonOn } from '../diagram/layout.ts';
import type { ViewLayoutRequest } from '../stage/view.ts';
import { nodeGroupsOf } from '../diagram/zones.ts';
import { MAX_SERVER_ROWS, groupIntoIslands, shownServers } from './rows.ts';
import type { FlowBand, Island, FlowRow } from './rows.ts';
import { sentinelColumnHeight } from './sentinels.ts';
import { rowHeightRange, sentinelColumnOn } from './sizes.ts';
import { sum } from '../../runs/lists.ts';

const BOTTOM_MARGIN_PX = 4;
/** The height of a sentinel relative to a server's row: with room to spare, and at least if its label is beside it. */
const sentinelHeights = { roomy: 0.85, beside: 0.7 };
/** The numbers of labelled sentinels per band to try, best first. */
const LABEL_COUNTS = [Infinity, 3, 2];
const MIN_ROW_HEIGHT_PX = 12;

export const relativeRowHeight = ({ kind }: Pick<FlowRow, 'kind'>): number =>
  ({ server: 1, others: 1, disk: 1.9 })[kind];

interface StackPlan {
  readonly islands: readonly Island[];
  readonly labelled: number;
  /** The smallest radius of a sentinel, in px. */
  readonly radius: number;
}

const bottomLimit = ({ size }: ViewLayoutRequest): number => size.height - BOTTOM_MARGIN_PX;

/** Returns the lowest y that sentinels may reach, which is above a figure's "+" button. */
function sentinelBottomLimit(request: ViewLayoutRequest): number {
  const { y, r } = addButtonOn(request.size);
  const { isBare, isPlayground } = request.input;
  return Math.min(bottomLimit(request), isBare || isPlayground || request.type.least ? Infinity : y - r);
}

function stackAt(
  { islands, labelled, radius }: StackPlan,
  pitch: number,
  start: number,
  request: ViewLayoutRequest,
) {
  const { input, type, size } = request;
  const { line } = type;
  const { isBeside } = sentinelColumnOn(size.width, type);
  const isPartitioned = islands.length > 1;
  const roominess = Math.max(0, Math.min(1, pitch / line / 2 - 2));
  const pad = isPartitioned ? 2 + line * 0.5 * roominess : 0;
  const gap = line * (1.3 + roominess * 0.8);
  const sentinelHeight = Math.max(sentinelHeights.roomy * roominess, isBeside ? sentinelHeights.beside : 0);
  let y = start + line + 4;
  let spare = Infinity;
  const place = (band: FlowBand) => {
    const { zone, rows, sentinels } = band;
    const top = y + (zone ? line * 0.55 : 0);
    const weight = sum(rows.map(relativeRowHeight));
    const rowsTop = top + (zone ? line * (sentinels.length > 0 ? 0.75 : 0.45) : 0);
    const columnTop = zone ? top + 3 : isPartitioned || y > start + line + 4 ? rowsTop : rowsTop - line;
    const minBottom = columnTop + sentinelColumnHeight(sentinels.length, labelled, radius, isBeside, type);
    const height = Math.max(
      weight * pitch,
      minBottom - rowsTop,
      Math.min(3, sentinels.length) * pitch * sentinelHeight,
    );
    if (sentinels.length > 0) spare = sentinelBottomLimit(request) - minBottom;
    const middleOf = (row: FlowRow, at: number): number =>
      rowsTop +
      ((sum(rows.slice(0, at).map(relativeRowHeight)) + relativeRowHeight(row) / 2) * height) / weight;
    const bottom = rowsTop + height + (zone ? 3 : 0);
    y = bottom + (zone ? line * 0.4 * roominess : 0);
    const columnBottom = Math.min(rowsTop + height, Math.max(minBottom, sentinelBottomLimit(request)));
    const column = {
      top: Math.max(columnTop, Math.min(rowsTop, columnTop + columnBottom - minBottom)),
      bottom: columnBottom,
    };
    return { ...band, rows: rows.map((row, at) => ({ row, y: middleOf(row, at) })), top, bottom, column };
  };
  const stacked = islands.map(({ border, bands }, at) => {
    const top = y;
    // A client's arrow to a sentinel has a lane above the rows. The first island has the legend's line for it.
    const hasLookups =
      bands.some(({ sentinels }) => sentinels.length > 0) && input.processes.some(isClientName);
    y += pad + (at > 0 && hasLookups ? line + 2 : 0);
    const placed = bands.map(place);
    y += pad + gap;
    return { border, bands: placed, top, bottom: y - gap };
  });
  return { pitch, stacked, spare: Math.min(spare, bottomLimit(request) - (y - gap)) };
}

export type StackedIsland = ReturnType<typeof stackAt>['stacked'][number];

/**
 * Yields the layout plans to try, richest first. The labels of sentinels are dropped first, then the zones'
 * boxes, then rows.
 */
function* plansOf(request: ViewLayoutRequest, radius: number) {
  const { input } = request;
  const zones = nodeGroupsOf(input);
  for (let maxRows = MAX_SERVER_ROWS; maxRows >= 2; maxRows--) {
    const shown = shownServers(input, maxRows);
    const boxed = groupIntoIslands(input, shown, zones);
    const plain = groupIntoIslands(input, shown, []);
    for (const labelled of LABEL_COUNTS.slice(0, 2)) yield { shown, islands: boxed, labelled, radius };
    for (const labelled of LABEL_COUNTS) yield { shown, islands: plain, labelled, radius };
  }
}

/**
 * Picks the richest plan and the tallest rows that fit the stage. Returns the servers with rows, the row
 * height (`pitch`), and the islands with their y positions.
 */
export function stackRows(request: ViewLayoutRequest, radius: number) {
  const [minPitch, maxPitch] = rowHeightRange(request.type);
  const spareAt = (plan: StackPlan, pitch: number): number => stackAt(plan, pitch, 0, request).spare;
  let best: (StackPlan & { readonly shown: readonly { readonly name: string }[] }) | null = null;
  for (const plan of plansOf(request, radius)) {
    if (!best || spareAt(plan, minPitch) > spareAt(best, minPitch)) best = plan;
    if (spareAt(best, minPitch) >= 0) break;
  }
  const plan = best ?? { shown: [], islands: [], labelled: 0, radius };
  let pitch = maxPitch;
  while (pitch > MIN_ROW_HEIGHT_PX && spareAt(plan, pitch) < 0)
    pitch = pitch > minPitch ? Math.max(minPitch, pitch - 1) : pitch - 1;
  const servers = plan.shown.map(({ name }) => name);
  return { servers, ...stackAt(plan, pitch, Math.max(0, spareAt(plan, pitch)) * 0.45, request) };
}
