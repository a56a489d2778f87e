// Computes the positions of a sequence diagram's lanes and rows. Rows shrink to fit the height; below their
// minimum height, the diagram grows instead.
// Boundary: pure. Down each lane, things appear in the order in which they happened there.
import type { ProcessState } from '../../engine/index.ts';
import type { Catalogue } from '../../i18n/index.ts';
import { sequenceTextsOf } from '../../i18n/lazy/sequence.ts';
import type { ProcessStateChange } from '../../worker/trace/types.ts';
import { truncateToWidth } from '../diagram/fontSizes.ts';
import type { TextFace } from '../diagram/fontSizes.ts';
import { wrapText } from '../diagram/wrap.ts';
import { MAX_LANE_PITCH_PX, layOutColumns } from './columns.ts';
import type { Lane } from './lanes.ts';
import type { ArrowRow, SequenceRow } from './rows.ts';
import { lateDelayOf, arrowLabelOf, rowSentenceOf, formatRowTime } from './sequence.ts';
import type { Sequence } from './sequence.ts';
import type { ColumnSpace } from './columns.ts';

export interface SequenceSpace extends ColumnSpace {
  /** The available height, px. Infinity means no limit. */
  readonly height: number;
}

export interface LaneShape {
  readonly lane: Lane;
  readonly x: number;
  readonly label: string;
  readonly head: { readonly top: number; readonly width: number; readonly height: number };
  /** The process's state at the top of the diagram. */
  readonly state: ProcessState;
  readonly parts: readonly { readonly from: number; readonly to: number; readonly state: ProcessState }[];
}

export interface RowShape {
  readonly row: SequenceRow;
  readonly x: number;
  readonly y: number;
  /** The x of an arrow's tip, or of a band's right end. */
  readonly endX: number;
  readonly endY: number;
  /** The lines of the label. Empty if the arrow above has the same label. */
  readonly lines: readonly string[];
  /** The x of the label's centre. */
  readonly labelX: number;
  readonly labelWidth: number;
  readonly time: string;
  readonly sentence: string;
}

export interface SequenceLayout {
  readonly width: number;
  readonly height: number;
  readonly fontSize: number;
  /** The height of the lanes' heads. The `y` of rows counts from below them. */
  readonly headHeight: number;
  readonly rowHeight: number;
  readonly lanes: readonly LaneShape[];
  readonly rows: readonly RowShape[];
}

/** The line height of a label, em. */
export const ROW_LABEL_LINE_EM = 1.2;
/** The largest number of lines in a row's label; the rest is cut off. Only a long key or value needs more. */
const MAX_LABEL_LINES = 4;
const ARROW_SLOPE_PX = 3;
const TIP_GAP_PX = 5;
const MIN_TIP_GAP_PX = 1;
/** The height that the lowest row needs in addition if its label is under the tip of the arrow above, px. */
const TIP_CLEARANCE_PX = 4;
/** The fraction of the way to its receiver at which the arrow of an undelivered message ends. */
const UNDELIVERED_SHARE = 0.62;

/** Returns how far a row's label is raised, px. The label of a lost message must clear its cross. */
export const labelLiftOf = (row: SequenceRow): number =>
  row.type === 'arrow' && row.fate === 'lost' ? 4 : 0;

const arrival = (arrow: ArrowRow): number => arrow.messages[0].arrived?.order ?? 0;

const goesRight = ({ from, to }: ArrowRow, lanes: readonly Lane[]): boolean =>
  lanes.find(({ id }) => id === from || id === to)?.id === from;

/**
 * Whether a row shares the label of the arrow above: both go to the same side, and are one broadcast, or equal
 * answers that reach one lane together.
 */
function sharesLabel(
  row: SequenceRow,
  above: SequenceRow | undefined,
  lanes: readonly Lane[],
  words: Catalogue,
): boolean {
  if (row.type !== 'arrow' || above?.type !== 'arrow' || above.text !== row.text) return false;
  if (goesRight(above, lanes) !== goesRight(row, lanes) || lateDelayOf(row) + lateDelayOf(above) > 0)
    return false;
  if (above.from === row.from) return above.at === row.at;
  return (
    above.to === row.to &&
    [above, row].every(({ fate, messages }) => fate === 'arrived' && messages.length === 1) &&
    formatRowTime(above.at, words) === formatRowTime(row.at, words)
  );
}

/** Whether an arrow's message reached the receiver before that of the arrow above, which another lane sent. */
function overtakes(row: SequenceRow, above: SequenceRow, words: Catalogue): boolean {
  if (row.type !== 'arrow' || above.type !== 'arrow') return false;
  return (
    row.to === above.to &&
    row.from !== above.from &&
    [above, row].every((arrow) => arrow.fate === 'arrived' && lateDelayOf(arrow) === 0) &&
    formatRowTime(above.at, words) === formatRowTime(row.at, words) &&
    arrival(row) < arrival(above)
  );
}

/** Sorts arrows that reach one lane together by their arrival, so that they do not cross. */
function inDrawingOrder(rows: readonly SequenceRow[], words: Catalogue): SequenceRow[] {
  const sorted: SequenceRow[] = [];
  for (const row of rows)
    sorted.splice(sorted.findLastIndex((above) => !overtakes(row, above, words)) + 1, 0, row);
  return sorted;
}

function heightUnitsOf(row: SequenceRow, above: SequenceRow | undefined, hasLabel: boolean): number {
  if (row.type !== 'arrow') return row.type === 'event' ? 0.9 : 1.3;
  return hasLabel ? (above?.type === 'arrow' ? 1 : 1.15) : 0.4;
}

/**
 * Returns the lanes to draw. Long names are shortened if the heads would be crowded. On a narrow stage all
 * clients share the first one's lane, so that servers are not pushed out of sight.
 */
function lanesToDraw(
  room: SequenceSpace,
  sequence: Sequence,
  gutter: number,
  words: Catalogue,
): readonly Lane[] {
  if (layOutColumns(sequence.lanes, room, gutter).fit === 'roomy') return sequence.lanes;
  const lanes = sequence.lanes.map((lane) => ({ ...lane, label: lane.shortLabel ?? lane.label }));
  const clients = lanes.filter(({ kind }) => kind === 'client');
  const [first, second] = clients;
  if (!first || !second || room.width >= 560 || layOutColumns(lanes, room, gutter).fit === 'roomy')
    return lanes;
  const members = clients.flatMap((lane) => lane.members);
  return [
    { ...first, label: sequenceTextsOf(words).lanes.allClients, members },
    ...lanes.slice(clients.length),
  ];
}

const laneOf = (row: SequenceRow): string | null =>
  row.type === 'arrow' ? row.from : row.type === 'event' ? row.lane : null;

/**
 * Returns the y at which each delivered arrow ends: below everything that its receiver did, and every wait
 * that passed, before it arrived, and above what the receiver did next.
 */
function arrowEndYs(
  rows: readonly SequenceRow[],
  ys: readonly number[],
  rowHeight: number,
): Map<SequenceRow, number> {
  const ends = new Map<SequenceRow, number>();
  const lowest = new Map<string, number>();
  const arrived = rows.filter((row): row is ArrowRow => row.type === 'arrow' && row.fate === 'arrived');
  const inOrder = arrived.toSorted((a, b) => arrival(a) - arrival(b));
  for (const arrow of inOrder) {
    const arrowIndex = rows.indexOf(arrow);
    let end = Math.max((ys[arrowIndex] ?? 0) + ARROW_SLOPE_PX, (lowest.get(arrow.to) ?? 0) + TIP_GAP_PX);
    for (const [i, row] of rows.entries()) {
      if (i <= arrowIndex || row.order >= arrival(arrow)) continue;
      const lane = laneOf(row);
      if (lane === arrow.to || lateDelayOf(arrow) > 0)
        end = Math.max(end, (ys[i] ?? 0) + (lane === null ? 0.6 : 0.3) * rowHeight);
    }
    ends.set(arrow, end);
    lowest.set(arrow.to, end);
  }
  // Tips that follow each other move closer together where they would pass the receiver's next row.
  const highest = new Map<string, number>();
  for (const arrow of inOrder.toReversed()) {
    const next = rows.findIndex((row) => row.order > arrival(arrow) && laneOf(row) === arrow.to);
    const limit = Math.min(ys[next] ?? Infinity, highest.get(arrow.to) ?? Infinity);
    const end = Math.min(ends.get(arrow) ?? 0, limit - MIN_TIP_GAP_PX);
    ends.set(arrow, end);
    highest.set(arrow.to, end);
  }
  return ends;
}

function laneStateSpans(
  { id, changes }: Lane,
  rows: readonly SequenceRow[],
  ys: readonly number[],
  bottom: number,
): LaneShape['parts'] {
  // A role changes at the row of its event, even if the process sends more messages in the same step.
  const rowOf = ({ at, order }: ProcessStateChange): number => {
    const eventIndex = rows.findLastIndex(
      (row) => row.type === 'event' && row.lane === id && row.at === at && row.order < order,
    );
    return eventIndex >= 0 ? eventIndex : rows.findLastIndex((row) => row.order < order);
  };
  const starts = changes.map((change, i) => ({
    from: i > 0 ? (ys[rowOf(change)] ?? 0) : 0,
    state: change.state,
  }));
  const parts = starts.map((start, i) => ({ ...start, to: starts[i + 1]?.from ?? bottom }));
  return changes.length === 0
    ? [{ from: 0, to: bottom, state: 'up' }]
    : parts.filter(({ from, to }) => from < to);
}

interface RowContext {
  readonly room: SequenceSpace;
  readonly gutter: number;
  readonly xOf: (lane: string) => number;
  readonly words: Catalogue;
}

function placeRowHorizontally(row: SequenceRow, isRepeat: boolean, { room, gutter, xOf, words }: RowContext) {
  const { width, fontSize, measure } = room;
  const face: TextFace = row.type === 'event' || row.type === 'action' ? 'strong' : 'plain';
  const fullText = row.type === 'arrow' ? arrowLabelOf(row, words) : row.text;
  const x = row.type === 'arrow' ? xOf(row.from) : row.type === 'event' ? xOf(row.lane) : gutter;
  const maxWidth = row.type === 'event' ? Math.max(width - x, x - gutter) - 14 : width - gutter - 12;
  const widthOf = (text: string): number => measure(text, face, fontSize);
  const lines = isRepeat
    ? []
    : wrapText(
        truncateToWidth(fullText, MAX_LABEL_LINES * maxWidth, face, fontSize, measure),
        maxWidth,
        widthOf,
      );
  const labelWidth = Math.max(0, ...lines.map(widthOf));
  const half = labelWidth / 2;
  if (row.type === 'event') {
    const side = x + 11 + labelWidth <= width ? 1 : -1;
    return { x, endX: x, lines, labelWidth, labelX: x + side * (11 + half) };
  }
  if (row.type !== 'arrow')
    return { x, endX: width - 6, lines, labelWidth, labelX: (gutter + width - 6) / 2 };
  const deltaX = xOf(row.to) - x;
  const endX = row.fate === 'arrived' ? x + deltaX - Math.sign(deltaX) * 4 : x + deltaX * UNDELIVERED_SHARE;
  // The label stays near the sender, so that it does not seem to belong to a lane that the arrow passes.
  const middle =
    x + Math.sign(deltaX) * Math.min(Math.abs(endX - x) / 2, Math.max(half + 12, MAX_LANE_PITCH_PX / 2));
  return { x, endX, lines, labelWidth, labelX: Math.max(gutter + half, Math.min(width - half - 2, middle)) };
}

type PlacedRow = Pick<RowShape, 'row' | 'x' | 'endX' | 'lines' | 'labelX' | 'labelWidth'>;

/** Whether an arrow's label is under the last third of the arrow above, which is its lowest part. */
function isUnderTip({ row, lines, labelX, labelWidth }: PlacedRow, above: PlacedRow | undefined): boolean {
  if (row.type !== 'arrow' || above?.row.type !== 'arrow' || lines.length === 0) return false;
  const halfOfThird = (above.endX - above.x) / 6;
  return Math.abs(labelX - (above.endX - halfOfThird)) < labelWidth / 2 + Math.abs(halfOfThird);
}

/**
 * Returns the y of each row, the row height and the total height. A label's extra lines go above an arrow,
 * and on both sides of any other row.
 */
function placeRowsVertically(placed: readonly PlacedRow[], { height, fontSize }: SequenceSpace) {
  const rows = placed.map(({ row }) => row);
  const lineCounts = placed.map(({ lines }) => lines.length);
  const units = rows.map((row, i) => heightUnitsOf(row, rows[i - 1], lineCounts[i] !== 0));
  const extras = rows.map((row, i) => {
    const count = lineCounts[i] ?? 0;
    return count === 0 ? 0 : (count - 1) * ROW_LABEL_LINE_EM * fontSize + labelLiftOf(row);
  });
  const total = units.reduce((sum, each) => sum + each, 0.6);
  const extra = extras.reduce((sum, each) => sum + each, 0);
  const minHeight = 1.38 * fontSize;
  const heightUnderTip = minHeight + TIP_CLEARANCE_PX;
  const underTip = placed.map((each, i) => isUnderTip(each, placed[i - 1]));
  const tips = underTip.filter(Boolean).length;
  const free = height - extra - 1;
  const fitting = Math.min(free / total, (free - tips * heightUnderTip) / (total - tips));
  const rowHeight = Math.max(minHeight, Math.min(2.3 * fontSize, fitting));
  const clearance = Math.max(0, heightUnderTip - rowHeight);
  let top = 0;
  const ys = rows.map((row, i) => {
    const heightOfRow = (units[i] ?? 0) * rowHeight + (extras[i] ?? 0) + (underTip[i] ? clearance : 0);
    top += heightOfRow;
    return top - (row.type === 'arrow' ? ARROW_SLOPE_PX - 2 : heightOfRow / 2 - ARROW_SLOPE_PX);
  });
  return { ys, rowHeight, bottom: Math.floor(total * rowHeight + extra + tips * clearance) };
}

export function layOutSequence(
  sequence: Sequence,
  available: SequenceSpace,
  words: Catalogue,
): SequenceLayout {
  const rows = inDrawingOrder(sequence.rows, words);
  const { fontSize, measure } = available;
  const gutter =
    measure(formatRowTime(rows.at(-1)?.at ?? 0, words), 'plain', fontSize) +
    (available.width < 560 ? 10 : 32);
  const lanes = lanesToDraw(available, sequence, gutter, words);
  const { fit, xs, heads, width } = layOutColumns(lanes, available, gutter);
  const tiers = fit === 'staggered' ? 2 : 1;
  const tierHeight = Math.round((fit === 'roomy' ? 2.5 : 1.7) * fontSize) + 4;
  const headHeight = tiers * tierHeight + 2;
  const xOf = (lane: string): number => xs[lanes.findIndex(({ id }) => id === lane)] ?? xs[0] ?? 0;
  const context = { room: { ...available, width }, gutter, xOf, words };
  const labelled = rows.map((row, i) => ({
    row,
    ...placeRowHorizontally(row, sharesLabel(row, rows[i - 1], sequence.lanes, words), context),
  }));
  const belowHeads = { ...available, height: available.height - headHeight };
  const { ys, rowHeight, bottom } = placeRowsVertically(labelled, belowHeads);
  const ends = arrowEndYs(rows, ys, rowHeight);
  let shownTime = '';
  return {
    width,
    height: headHeight + bottom,
    fontSize,
    headHeight,
    rowHeight,
    lanes: lanes.map((lane, i) => {
      const parts = laneStateSpans(lane, rows, ys, bottom);
      return {
        lane,
        x: xs[i] ?? 0,
        label: lane.label,
        head: { top: 4 + (i % tiers) * tierHeight, width: heads[i] ?? 0, height: tierHeight - 4 },
        state: parts[0]?.state ?? 'up',
        parts,
      };
    }),
    rows: labelled.map(({ row, ...label }, i) => {
      const y = ys[i] ?? 0;
      const rowTime = row.type === 'wait' ? shownTime : formatRowTime(row.at, words);
      const time = rowTime === shownTime ? '' : rowTime;
      shownTime = rowTime;
      const endY = ends.get(row) ?? y + (row.type === 'arrow' ? ARROW_SLOPE_PX * UNDELIVERED_SHARE : 0);
      const sentence = rowSentenceOf(row, sequence, words);
      return { row, y, endY, time, sentence, ...label };
    }),
  };
}
