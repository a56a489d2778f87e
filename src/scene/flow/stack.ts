// Computes Flow's vertical layout: a line for the caption, then the islands with their bands and rows. It
// tries plans from the richest down, and shows as much as the height allows. Pure.
import { hasCorner } from '../diagram/corner';
import { addButtonOn } from '../diagram/layout';
import type { Arranging } from '../stage/view';
import { zonesOf } from '../diagram/zones';
import { MOST_SERVERS, isSubject, islandsOf, shownServers } from './rows';
import type { Band, Island, Row } from './rows';
import { columnHeight } from './sentinels';
import { pitchesOf, watchColumnOn } from './sizes';

/** The height that the key field covers in the bottom left corner, in px. A low stage cannot spare it. */
const FIELD = 58;
const LOW = 400;
/** The height of a shared row, and of a sentinel with room to spare, relative to a server's row. */
const SHORT = 0.85;
/** The numbers of labelled sentinels per band to try, best first. */
const LABELS = [Infinity, 3, 2, 1, 0];
const LEAST_PITCH = 12;

const sum = (numbers: readonly number[]): number => numbers.reduce((all, each) => all + each, 0);
export const weightOf = ({ kind }: Pick<Row, 'kind'>): number =>
  ({ server: 1, others: SHORT, disk: 1.9 })[kind];

interface Plan {
  readonly islands: readonly Island[];
  readonly labelled: number;
  /** The smallest radius of a sentinel, in px. */
  readonly radius: number;
}

const floorOf = ({ size, input }: Arranging): number =>
  size.height - (input.hasField && hasCorner(size) && size.height >= LOW ? FIELD + 6 : 4);

/** Returns the lowest y that sentinels may reach, which is above the page's "+" button. */
function columnFloorOf(request: Arranging): number {
  const { y, r } = addButtonOn(request.size);
  return Math.min(floorOf(request), request.input.isBare || request.type.least ? Infinity : y - r);
}

function stackAt({ islands, labelled, radius }: Plan, pitch: number, start: number, request: Arranging) {
  const { type, size } = request;
  const { line } = type;
  const { isBeside } = watchColumnOn(size.width, type);
  const isPartitioned = islands.length > 1;
  const roominess = Math.max(0, Math.min(1, pitch / line / 2 - 2));
  const pad = isPartitioned ? 2 + line * 0.5 * roominess : 0;
  const gap = line * (1.1 + roominess);
  let y = start + line + 4;
  let spare = Infinity;
  const place = (band: Band) => {
    const { zone, rows, sentinels } = band;
    const top = y + (zone ? line * 0.55 : 0);
    const weight = sum(rows.map(weightOf));
    const rowsTop = top + (zone ? line * 0.45 : 0);
    const columnTop = zone ? top + 3 : isPartitioned || y > start + line + 4 ? rowsTop : rowsTop - line;
    const labels = Math.max(labelled, sentinels.filter((node) => isSubject(node, request.input)).length);
    const minBottom = columnTop + columnHeight(sentinels.length, labels, radius, isBeside, type);
    const height = Math.max(
      weight * pitch,
      minBottom - rowsTop,
      Math.min(3, sentinels.length) * pitch * SHORT * roominess,
    );
    if (sentinels.length > 0) spare = columnFloorOf(request) - minBottom;
    // The note of the last strip has to stay in its box.
    const tail = (zone || isPartitioned) && pitch > line * 2.6 ? line * 0.4 : 0;
    const middleOf = (row: Row, at: number): number =>
      rowsTop + ((sum(rows.slice(0, at).map(weightOf)) + weightOf(row) / 2) * height) / weight;
    const bottom = rowsTop + height + tail;
    y = bottom + (zone ? line * 0.4 * roominess : 0);
    const columnBottom = Math.min(rowsTop + height, Math.max(minBottom, columnFloorOf(request)));
    const column = {
      top: Math.max(columnTop, Math.min(rowsTop, columnTop + columnBottom - minBottom)),
      bottom: columnBottom,
    };
    return { ...band, rows: rows.map((row, at) => ({ row, y: middleOf(row, at) })), top, bottom, column };
  };
  const stacked = islands.map(({ border, bands }) => {
    const top = y;
    y += pad;
    const placed = bands.map(place);
    y += pad + gap;
    return { border, bands: placed, top, bottom: y - gap };
  });
  return { pitch, stacked, spare: Math.min(spare, floorOf(request) - (y - gap)) };
}

export type StackedIsland = ReturnType<typeof stackAt>['stacked'][number];

/**
 * Yields the layout plans to try, richest first. The labels of sentinels are dropped first, then the zones'
 * boxes, then rows.
 */
function* plansOf(request: Arranging, previouslyShown: readonly string[], radius: number) {
  const { input } = request;
  const zones = zonesOf(input);
  for (let maxRows = MOST_SERVERS; maxRows >= 2; maxRows--) {
    const shown = shownServers(input, maxRows, previouslyShown);
    const boxed = islandsOf(input, shown, zones);
    const plain = islandsOf(input, shown, []);
    for (const labelled of LABELS.slice(0, 2)) yield { shown, islands: boxed, labelled, radius };
    for (const labelled of LABELS) yield { shown, islands: plain, labelled, radius };
  }
}

/**
 * Picks the richest plan and the tallest rows that fit the stage. Returns the servers with rows, the row
 * height (`pitch`), and the islands with their y positions. `previouslyShown` is the servers that had rows
 * before.
 */
export function stack(request: Arranging, previouslyShown: readonly string[], radius: number) {
  const [minPitch, maxPitch] = pitchesOf(request.type);
  const spareAt = (plan: Plan, pitch: number): number => stackAt(plan, pitch, 0, request).spare;
  let best: (Plan & { readonly shown: readonly { readonly name: string }[] }) | null = null;
  for (const plan of plansOf(request, previouslyShown, radius)) {
    if (!best || spareAt(plan, minPitch) > spareAt(best, minPitch)) best = plan;
    if (spareAt(best, minPitch) >= 0) break;
  }
  const plan = best ?? { shown: [], islands: [], labelled: 0, radius };
  let pitch = maxPitch;
  while (pitch > LEAST_PITCH && spareAt(plan, pitch) < 0)
    pitch = pitch > minPitch ? Math.max(minPitch, pitch - 1) : pitch - 1;
  const servers = plan.shown.map(({ name }) => name);
  return { servers, ...stackAt(plan, pitch, Math.max(0, spareAt(plan, pitch)) * 0.45, request) };
}
