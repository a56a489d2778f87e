// Computes Flow's columns from left to right (clients, nodes, labels, tiles, sentinels), and the sizes that
// follow from the height of a row.
// Boundary: numbers only. All derive from the font size, so nothing shrinks below reading size.
import type { FontSizes } from '../diagram/fontSizes';

/** The positions of Flow's columns, and the sizes of what is in them, in px. */
export interface FlowSizes {
  /** Whether labels go between node and strip. On a narrow stage they go above the strip. */
  readonly isWide: boolean;
  /** The x of the left and right edges of an island, the background box of one side of a partition. */
  readonly outer: readonly [left: number, right: number];
  /** The x of the left edge of an island's contents, which are its clients and rows. */
  readonly left: number;
  /** The x of the right edge of those contents. */
  readonly right: number;
  /** The width of the clients' box; 0 if there is no room for it. */
  readonly client: number;
  /** The x of the servers' centres. */
  readonly node: number;
  /** The radius of a master. */
  readonly master: number;
  /** The radius of any other node. */
  readonly replica: number;
  /** The x at which the servers' labels begin. */
  readonly label: number;
  /** The number of lines in a label. */
  readonly lines: number;
  /** The x at which the strips (rows of tiles) begin. */
  readonly strip: number;
  /** The side length of a tile. */
  readonly tile: number;
  /** The gap between two tiles. */
  readonly gap: number;
  /** The gap between a strip and the label above it. */
  readonly lift: number;
  /** Whether a note fits below a strip. */
  readonly hasNotes: boolean;
  readonly watch: SentinelColumn;
}

/** The horizontal extent of the sentinels' column. */
export interface SentinelColumn {
  /** Whether labels go to the right of the sentinels. On a narrow stage they go below them. */
  readonly isBeside: boolean;
  /** The column's left edge. The sentinels' lines run between the rows and this edge. */
  readonly left: number;
  readonly right: number;
}

/** What Flow's columns must have room for. */
export interface ColumnContents {
  /** The width of the text in the clients' box, in px. */
  readonly word: number;
  /** The radius of a node that has room for the longest name, in px. */
  readonly radius: number;
  readonly hasSentinels: boolean;
  readonly hasRedirects: boolean;
}

const clamp = (min: number, value: number, max: number): number => Math.max(min, Math.min(value, max));

/** The breakpoints of the stage's width, in em. `most` is the widest that the picture gets. */
const breakpoints = { client: 24, beside: 42, wide: 46, watched: 56, roomy: 64, most: 84 };

const isWide = (
  width: number,
  { facts }: FontSizes,
  { hasSentinels, hasRedirects }: ColumnContents,
): boolean => width >= (hasSentinels || hasRedirects ? breakpoints.watched : breakpoints.wide) * facts;

/** Returns the smallest and the largest height of a row, in px. */
export const rowHeightRange = ({ facts }: FontSizes): readonly [number, number] => [facts * 2.7, facts * 8.6];

const marginOn = (width: number, em: number): number =>
  Math.max(
    width >= breakpoints.roomy * em ? 1.2 * em : width >= breakpoints.wide * em ? 8 : 2,
    (width - breakpoints.most * em) / 2,
  );

export function sentinelColumnOn(width: number, { facts: em }: FontSizes): SentinelColumn {
  const isBeside = width >= breakpoints.beside * em;
  const right = width - marginOn(width, em) - (isBeside ? em * 0.6 : 3);
  const length = width >= breakpoints.roomy * em ? 15 : isBeside ? 11.8 : width < 30 * em ? 6.5 : 7;
  return { isBeside, left: right - length * em, right };
}

/**
 * Returns the widths (px) of the clients' box and of its arrows. Without room for its word, the box is drawn
 * only where clients can be redirected.
 */
function clientColumn(width: number, em: number, { word, hasSentinels, hasRedirects }: ColumnContents) {
  if (width < (breakpoints.client + (hasSentinels ? 4.5 : 0)) * em)
    return hasRedirects ? { client: em * 2.3, arrow: em * 2.8 } : { client: 0, arrow: em * 0.65 };
  const spareEm = width / em - (hasSentinels ? 16 : 0);
  const [client, arrow] =
    spareEm >= breakpoints.roomy
      ? [7.4, 7]
      : spareEm >= breakpoints.wide
        ? [6.4, 5.4]
        : [4.6, width >= breakpoints.wide * em ? 5 : 2.1];
  const forMessages = clamp(2, (width / em - breakpoints.client) / 3.5, 7);
  return {
    client: Math.max(word + em * 0.7, em * client),
    arrow: em * (arrow + (hasRedirects ? forMessages : 0)),
  };
}

export function computeFlowSizes(
  width: number,
  rowHeight: number,
  type: FontSizes,
  contents: ColumnContents,
): FlowSizes {
  const { facts: em, line } = type;
  const { radius, hasSentinels } = contents;
  const wide = isWide(width, type, contents);
  const isRoomy = width >= breakpoints.roomy * em;
  const margin = marginOn(width, em);
  const left = margin + (isRoomy ? 1.3 * em : wide ? 12 : 3);
  const { client, arrow } = clientColumn(width, em, contents);
  const maxRadius = em * (wide ? 2.2 : width < breakpoints.client * em ? 1 : hasSentinels ? 1.5 : 1.8);
  const master = Math.max(Math.min(maxRadius, rowHeight * 0.29), Math.min(radius, rowHeight * 0.48));
  const node = left + client + arrow + master;
  const label = node + master * 1.33 + (wide ? em * 0.5 : 4);
  const strip = wide ? label + em * (isRoomy ? 13 : 11.5) : label;
  const watch = sentinelColumnOn(width, type);
  const gutter = em * (isRoomy ? 5 : watch.isBeside ? 3 : client > 0 ? 1 : 0.4);
  const right = hasSentinels ? watch.left - gutter : width - left - (wide ? 0 : 3);
  // If a role and a state cannot share a line, a second line has priority over large tiles, and finally over
  // the notes.
  const isSlim = right - label < em * 10 && rowHeight >= 2 * line + 20;
  const isTall = rowHeight >= 3 * line + 12 + em * (right - label < em * 16 ? 1.5 : 2.4);
  const lines = (wide ? rowHeight >= 2 * line + 4 : isSlim || isTall) ? 2 : 1;
  const textHeight = wide ? line + 8 : (lines + 1) * line + 10;
  const tile = Math.round(
    clamp(
      em * (wide ? 1.3 : 1.17),
      rowHeight - textHeight - (wide ? 10 : 3),
      em * (right - strip < em * 16 ? 1.8 : 2.4),
    ),
  );
  return {
    isWide: wide,
    outer: [margin, width - margin],
    left,
    right,
    client,
    node,
    master,
    replica: Math.max(master * 0.82, Math.min(master, radius)),
    label,
    lines,
    strip,
    tile,
    gap: Math.round(clamp(3, tile / 6, 8)),
    lift: clamp(3, (rowHeight - textHeight - tile + 3) / 2, 4 + em * 0.3),
    hasNotes: rowHeight >= tile + textHeight,
    watch,
  };
}
