// Lays out the application's row in the Shards view, from left to right: people, the application's box and, with
// the cache, the database. Pure.
import type { Size } from '../diagram/boxPlacement.ts';
import { centreOf } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import type { StageInput } from '../diagram/input.ts';
import type { ViewLayoutRequest } from '../diagram/layout.ts';
import { appOf } from './contents.ts';
import type { AppRow, DatabasePlace } from './shapes.ts';

/** Widths in em: of the row with a database, of one without, and of the database's gauge. */
const WIDTH_EM = { cache: 48, orders: 36, gauge: 6.5 } as const;
/** The least height of a stage with three rows of people, in em. */
const TALL_STAGE_EM = 27;
/** The least height for the clients' line, the slot bar and one row of cards, in em. */
const MIN_REST_EM = 8;

/** The sizes of the row in em. `above` and `below` are the heights that it adds to the clients' line. */
const rowSizes = {
  large: { above: 1.5, below: 2.3, columns: 8, rows: 3, pitch: 1.55, cylinder: 4 },
  low: { above: 1.9, below: 0.4, columns: 12, rows: 2, pitch: 1.35, cylinder: 2.9 },
  narrow: { above: 2.7, below: 0.6, columns: 6, rows: 2, pitch: 1.4, cylinder: 2.7 },
} as const;

export type AppRowSize = (typeof rowSizes)[keyof typeof rowSizes] & {
  readonly width: number;
  readonly isNarrow: boolean;
};

/** Returns the size of the row in a room of this size in em, or null without a job or without room. */
export function appRowSize({ width, height }: Size, input: StageInput): AppRowSize | null {
  const job = appOf(input)?.job;
  if (!job) return null;
  const isNarrow = width < WIDTH_EM[job];
  const size = rowSizes[isNarrow ? 'narrow' : height < TALL_STAGE_EM ? 'low' : 'large'];
  return height - size.above - size.below < MIN_REST_EM
    ? null
    : { ...size, isNarrow, width: Math.min(width, WIDTH_EM[job]) };
}

function databasePlace(row: Box, cards: Box, size: AppRowSize, em: number): DatabasePlace {
  const { y } = centreOf(cards);
  const side = size.cylinder * em;
  const isGaugeBeside = !size.isNarrow;
  const gauge = isGaugeBeside
    ? { left: row.right - WIDTH_EM.gauge * em, right: row.right, top: y - 1.7 * em, bottom: y + 1.7 * em }
    : { left: cards.right + em / 2, right: row.right, top: row.top, bottom: row.top + 2 * em };
  const right = isGaugeBeside ? gauge.left - 0.8 * em : row.right;
  const cylinder = { left: right - side, right, top: y - side / 2, bottom: y + side / 2 };
  return { cylinder, gauge, isGaugeBeside };
}

/** Places the row around the clients' `line`. */
export function placeAppRow(
  line: Box,
  size: AppRowSize,
  { input, type, measure }: ViewLayoutRequest,
): AppRow {
  const em = type.facts;
  const { columns, rows, pitch, above, below } = size;
  const { x, y } = centreOf(line);
  const half = (size.width * em) / 2;
  const box = {
    left: Math.max(line.left, x - half),
    right: Math.min(line.right, x + half),
    top: line.top - above * em,
    bottom: line.bottom + below * em,
  };
  const halfCard = measure(input.texts.clients.app, 'strong', type.mono) / 2 + 0.8 * type.mono;
  const step = Math.min(pitch * em, (x - halfCard - em - box.left) / columns);
  const halfBlock = (rows * step) / 2;
  const people = { ...box, right: box.left + columns * step, top: y - halfBlock, bottom: y + halfBlock };
  const cards = { ...line, left: people.right + em / 2, right: x + halfCard };
  const captionY = rows === rowSizes.large.rows ? people.bottom + 0.85 * em : people.top - 0.8 * em;
  return {
    box,
    people,
    columns,
    rows,
    caption: { x: box.left + 0.1 * em, y: captionY, width: x - box.left },
    cards,
    database: appOf(input)?.job === 'cache' ? databasePlace(box, cards, size, em) : null,
  };
}
