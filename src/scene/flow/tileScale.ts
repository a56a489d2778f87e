// Chooses the scale that all of Flow's strips share: how many writes a tile stands for, and how long it is.
// A full strip folds its oldest writes into its first tile, or while it shows a loss or a death its newest into
// its last. The scale grows only when the lost writes no longer fit.
// Their number does not fall, so neither does the scale. Pure.
import { isTrafficName } from '../../engine/names.ts';
import { keyText } from '../../story/commands/text.ts';
import type { TileRow, TilesView } from '../../story/state/run.ts';
import { isServer } from '../../story/state/servers.ts';
import type { Typography } from '../diagram/fontSizes.ts';
import { clamp } from '../diagram/geometry.ts';
import type { FlowSceneRequest } from './clients.ts';
import { MIN_TILE_PX } from './plan.ts';
import { countCells, countWrites, foldMiddle, isLostTile, tileGridOf } from './tileGrid.ts';
import type { TileGrid } from './tileGrid.ts';
import { tileTextWidth, valueTiles } from './valueTiles.ts';

export interface TileScale {
  readonly writesPerTile: number;
  /** What `writesPerTile` would be without `StageInput.leastScale`. */
  readonly ownScale: number;
  /** The distance from one tile to the next, in px. */
  readonly pitch: number;
  /** The length of the first tile, which holds the initial keys and the folded writes. 0 if there are none. */
  readonly head: number;
  /** The length of the last tile, if it holds folded writes. */
  readonly tail: number;
  /** The font size of the names on tiles, in px. */
  readonly fontSize: number;
  /**
   * The grid of each shard, with its first visible cell. `tailCell` counts from there, and holds all writes
   * from there on. It is Infinity if no writes are folded at the end.
   */
  readonly grids: readonly (TileGrid & { readonly firstCell: number; readonly tailCell: number })[];
}

/** The initial number of writes per tile when writes come too fast to be shown one by one. */
const USUAL_WRITES_PER_TILE = 50;
const SCALE_STEPS = Array.from({ length: 9 }, (_, power) => [1, 2, 5].map((n) => n * 10 ** power)).flat();
/** The number of tiles that should fit in a strip. A short strip narrows its tiles to reach it. */
const TILES_PER_STRIP = { named: 7, bundled: 9 };
/** The largest share of a strip that the initial keys take, for each pace of writes. */
const MAX_INITIAL_SHARE = { few: 0.45, surge: 0.3, many: 0.3 };
/**
 * The largest share of a strip's cells that writes with `isPinned` (lost, or about to be) may fill. The rest
 * keeps other writes visible. Single writes leave only one cell, since they would lose their names.
 */
const MAX_PINNED_SHARE = 0.75;
/** The padding around a tile's text, in px. */
const TILE_PADDING_PX = 6;
/** The largest font size on a tile, as a share of its shorter side. */
const MAX_FONT_SHARE = 0.46;
/** The number of cells that a strip keeps for the writes after a loss. */
const CELLS_AFTER_LOSS = 2;
/** The cells of an order's two copies, of the writes between them, and of those after them. */
const CELLS_OF_FOLDED_PAIR = 4;

/** Returns the width of a tile that has room for a text of one or two lines, in px. */
export const tileWidthFor = (text: string, letters: Typography): number =>
  tileTextWidth(text, letters) + TILE_PADDING_PX;

/** Returns the largest font size up to `max` at which a text fits a tile, and at least the usual one. In px. */
export function fontSizeOn(text: string, width: number, max: number, letters: Typography): number {
  const { mono } = letters.type;
  const fitting = (mono * (width - 2 * TILE_PADDING_PX)) / Math.max(1, tileTextWidth(text, letters));
  return Math.max(mono, Math.floor(Math.min(max / text.split('\n').length, fitting)));
}

function rowsByShard({ rows }: TilesView, { input, layout }: FlowSceneRequest): TileRow[][] {
  const shards = new Map(input.nodes.filter(isServer).map(({ name, shard }) => [name, shard]));
  const shardOf = ({ name }: TileRow) => (input.deployment === 'cluster' ? shards.get(name) : 0);
  const isCache = input.data?.app?.job === 'cache'; // what it loses is still in the database
  const shown = rows
    .filter(({ name, isDisk }) => layout.labels.has(name) && (!isDisk || layout.disk))
    .map((row) => (isCache ? { ...row, tiles: row.tiles.filter((tile) => !isLostTile(tile)) } : row));
  return [...new Set(shown.map(shardOf))].map((shard) => shown.filter((row) => shardOf(row) === shard));
}

/**
 * Returns a key as a tile shows it. It must not read like a server's name, so the workload's letters have their
 * round set apart (n·2), and a person's key is quoted.
 */
export function tileKeyText(key: string, { input: { data, nodes } }: FlowSceneRequest): string {
  if (data?.tiles?.hasWorkload && /^[a-z]\d+$/.test(key)) return `${key[0]}·${key.slice(1)}`;
  return nodes.some(({ name }) => name === key) ? `"${key}"` : keyText(key);
}

export function longestKeyText(
  { longestKey, rows, hasWorkload }: TilesView,
  request: FlowSceneRequest,
): string {
  const keys = hasWorkload ? [] : rows.flatMap(({ tiles }) => tiles.flatMap((tile) => tile.keys));
  return [longestKey, ...keys]
    .map((key) => tileKeyText(key, request))
    .reduce((a, b) => (b.length > a.length ? b : a));
}

const longestText = (view: TilesView, request: FlowSceneRequest): string =>
  valueTiles(request)?.longest ?? longestKeyText(view, request);

/**
 * Returns tile lengths in px: the `least`, of a single write with its key (`named`), of a tile of many writes
 * (`bundled`), and of a strip's first tile when it holds the initial keys (`initial`) or only older writes
 * (`fold`).
 */
function tileLengths(view: TilesView, request: FlowSceneRequest) {
  const { stripLength, sizes } = request.layout;
  const lengthOf = (text: string): number => tileWidthFor(text, request) + sizes.gap + 2;
  const square = sizes.tile + sizes.gap;
  const least = Math.min(sizes.tile, MIN_TILE_PX) + sizes.gap;
  const bundled = clamp(least, stripLength / TILES_PER_STRIP.bundled, square);
  const initial =
    request.input.texts.flow.initial
      .map(lengthOf)
      .find((each) => each >= bundled && each <= stripLength * MAX_INITIAL_SHARE[view.pace]) ?? bundled;
  const mostWrites = Math.max(99, ...view.rows.map(({ tiles }) => countWrites(tiles)));
  const counted = Math.min(stripLength / 3, Math.max(bundled, lengthOf(`+${mostWrites}`)));
  const fold = view.pace === 'few' ? counted : bundled;
  // Without a workload, a wide layout has reserved room for square tiles.
  const isReserved = sizes.isWide && !request.input.processes.some(isTrafficName);
  const named = Math.max(
    isReserved ? square : Math.min(square, stripLength / TILES_PER_STRIP.named),
    lengthOf(longestText(view, request)),
    least,
  );
  return { least, named, bundled, initial, fold };
}

/** Returns the largest number of writes, and of cells, that have `isPinned` in any one row. */
function pinnedAmounts(grids: readonly TileGrid[], writesPerTile: number) {
  const byRow = grids.flatMap(({ rows }) => rows).map(({ runs }) => runs.filter(({ isPinned }) => isPinned));
  return {
    writes: Math.max(
      0,
      ...byRow.map((runs) => countWrites(runs.flatMap(({ tile, isGap }) => (isGap ? [] : tile)))),
    ),
    cells: Math.max(
      0,
      ...byRow.map((runs) =>
        countCells(
          runs.map(({ tile }) => tile),
          writesPerTile,
        ),
      ),
    ),
  };
}

/**
 * Returns the loss that a grid holds in place, so that the workload does not push it along. There is none
 * while a key is followed, since the user's next write must be seen.
 */
function heldLossOf({ rows, lastLoss }: TileGrid, { input: { data, key } }: FlowSceneRequest) {
  const shown = data?.tiles?.orders ? data.lostSinceFault : data?.lost.map(({ name }) => name);
  const isShown = rows.some(({ row }) => shown?.includes(row.name));
  return isShown && data?.tiles?.hasWorkload && !key ? lastLoss : undefined;
}

/**
 * Returns the last cell of a server that the last action has killed, whose row would otherwise shrink to a
 * bare count. A loss, and a running replica that lacks writes, matter more.
 */
function heldDeathOf({ rows }: TileGrid, { input: { data, key, nodes } }: FlowSceneRequest) {
  const { pace, hasWorkload, orders } = data?.tiles ?? {};
  const hasTrouble = rows.some(
    ({ row, runs }) => runs.some(({ isPinned }) => isPinned) || row.catchUp?.kind.startsWith('got') === false,
  );
  if (pace !== 'few' || !hasWorkload || orders || key || data?.disk || hasTrouble) return undefined;
  const killed = nodes.filter(
    ({ name, process }) => process === 'dead' && data?.actionTargets?.includes(name),
  );
  const last = rows.find(({ row }) => killed.some(({ name }) => name === row.name))?.runs.at(-1);
  return last && { cell: last.cell + last.tile.writes - 1, end: last.cell + last.tile.writes };
}

/** Returns the marks that are news. On a server that has been replaced, the writes at risk matter more. */
const newMarksIn = ({ rows }: TileGrid) =>
  rows
    .filter(({ runs }) => !runs.some(({ isPinned, tile }) => isPinned && tile.state === 'at-risk'))
    .flatMap(({ row }) => row.marks?.filter(({ isNews }) => isNews) ?? []);

/**
 * Returns the cells that a grid holds in place: those of that loss or death, and of the orders that were marked
 * since the last action.
 */
function heldCellsOf(grid: TileGrid, request: FlowSceneRequest): TileGrid['lastLoss'] {
  const loss = heldLossOf(grid, request) ?? heldDeathOf(grid, request);
  const news = newMarksIn(grid);
  const [first, last] = [news[0], news.at(-1)];
  if (!first || !last) return loss;
  const end = grid.cellAt(last.place + 1);
  return end > (loss?.end ?? 0) ? { cell: grid.cellAt(first.place + 1) - 1, end } : loss;
}

/** Returns the cells of a grid that decide the layout: how many there are, and how many should stay visible. */
function extentOf(grid: TileGrid, request: FlowSceneRequest): Pick<TileGrid, 'length' | 'recent'> {
  const loss = heldLossOf(grid, request);
  const held = heldCellsOf(grid, request);
  // Marked orders are not squeezed, since they would lose their numbers.
  return held ? { length: held.end + CELLS_AFTER_LOSS, recent: loss ? loss.end + 1 - loss.cell : 1 } : grid;
}

/** Folds the writes between the two copies of the latest doubled order, if both would not be in sight otherwise. */
function withBothCopies(grid: TileGrid, capacity: number): TileGrid {
  const news = newMarksIn(grid);
  const [first, second] = news.filter(({ order }) => order === news.at(-1)?.order).slice(-2);
  // Lost writes are never folded.
  const hasPinned = grid.rows.some(({ runs }) => runs.some(({ isPinned }) => isPinned));
  if (!first || !second || hasPinned || capacity < CELLS_OF_FOLDED_PAIR) return grid;
  const [from, to] = [grid.cellAt(first.place + 1), grid.cellAt(second.place + 1) - 1];
  return to - from - 1 + CELLS_OF_FOLDED_PAIR > capacity ? foldMiddle(grid, from, to) : grid;
}

function withVisibleCells(grid: TileGrid, capacity: number, request: FlowSceneRequest) {
  const held = heldCellsOf(grid, request);
  if (!held || (held === grid.lastLoss && held.end - held.cell >= capacity))
    return { ...grid, firstCell: Math.max(0, grid.length - capacity), tailCell: Infinity };
  const firstCell = Math.max(
    0,
    held.end + 1 - Math.max(2, capacity),
    Math.min(held.cell, held.end + CELLS_AFTER_LOSS - capacity),
  );
  return { ...grid, firstCell, tailCell: grid.length - firstCell > capacity ? capacity - 1 : Infinity };
}

export function tileScaleOf(view: TilesView, request: FlowSceneRequest): TileScale {
  const { input, layout } = request;
  const lengths = tileLengths(view, request);
  const shards = rowsByShard(view, request);
  const roomBeside = (head: number): number => Math.max(lengths.least, layout.stripLength - head);
  function scaleWith(writesPerTile: number) {
    const grids = shards.map((rows) => tileGridOf(rows, writesPerTile, input));
    const extents = grids.map((grid) => extentOf(grid, request));
    const length = Math.max(1, ...extents.map((extent) => extent.length));
    const pinned = pinnedAmounts(grids, writesPerTile);
    const isSingle = writesPerTile === 1;
    const counted = tileWidthFor(`×${writesPerTile}`, request) + layout.sizes.gap;
    const usualPitch = isSingle ? lengths.named : Math.max(lengths.bundled, counted);
    // Single writes get narrower, so that those in which the copies differ stay in sight.
    const squeezed = isSingle ? Math.max(1, pinned.cells, ...extents.map(({ recent }) => recent)) : 1;
    // The count of the writes after held cells is not squeezed with them. Orders show no count.
    const hasCount = view.pace === 'few' && !view.orders && grids.some((grid) => heldCellsOf(grid, request));
    const minTail = hasCount ? lengths.fold : 0;
    const pitchIn = (room: number): number =>
      Math.max(
        lengths.least,
        Math.min(usualPitch, room / squeezed, (room - minTail) / Math.max(1, squeezed - 1)),
      );
    const wholePitch = pitchIn(layout.stripLength);
    const isWhole = (length - 1) * wholePitch + Math.max(wholePitch, minTail) <= layout.stripLength + 0.01;
    const head = view.hasInitialKeys ? lengths.initial : isWhole ? 0 : lengths.fold;
    const pitch = pitchIn(roomBeside(head));
    const tail = Math.max(pitch, minTail);
    const capacity = Math.max(1, Math.floor((roomBeside(head) - tail) / pitch + 1.001));
    const roomWhenFull = roomBeside(view.hasInitialKeys ? lengths.initial : lengths.fold);
    const maxPinnedCells = Math.floor(
      isSingle ? roomWhenFull / lengths.least - 1 : (roomWhenFull / usualPitch) * MAX_PINNED_SHARE,
    );
    const fits =
      pinned.writes <= Math.max(1, maxPinnedCells) * writesPerTile &&
      (pinned.cells <= capacity || pinned.writes <= writesPerTile);
    const width = pitch - layout.sizes.gap;
    const maxFontSize = Math.min(width, layout.sizes.tile) * MAX_FONT_SHARE;
    const fontSize = fontSizeOn(
      isSingle ? longestText(view, request) : `×${writesPerTile}`,
      width,
      maxFontSize,
      request,
    );
    const visible = grids.map((grid) =>
      withVisibleCells(isSingle ? withBothCopies(grid, capacity) : grid, capacity, request),
    );
    return { fits, scale: { writesPerTile, pitch, head, tail, fontSize, grids: visible } };
  }
  for (let step = SCALE_STEPS.indexOf(view.pace === 'few' ? 1 : USUAL_WRITES_PER_TILE); ; step++) {
    const { fits, scale } = scaleWith(SCALE_STEPS[step] ?? Number.MAX_SAFE_INTEGER);
    if (!fits) continue;
    const { leastScale = 0 } = input;
    const ownScale = scale.writesPerTile;
    return { ...(leastScale > ownScale ? scaleWith(leastScale).scale : scale), ownScale };
  }
}
