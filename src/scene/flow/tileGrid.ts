// Puts the writes of Flow's strips on one grid of equal cells. A tile stands for the same number of writes on
// every server, and the same write is in the same column. Pure.
// Boundary: counts cells; strips.ts turns them into shapes.
import type { Tile, TileRow } from '../../story/state/run';

/** Writes of one state, which fill consecutive cells from `cell` on. */
export interface TileRun {
  readonly tile: Tile;
  readonly cell: number;
}

export interface GridRow {
  readonly row: TileRow;
  readonly runs: readonly TileRun[];
}

/** The strips of one shard on a common grid. */
export interface TileGrid {
  readonly rows: readonly GridRow[];
  /** The number of cells in the longest row. */
  readonly length: number;
  /** The number of cells at the end that must stay in sight, because the copies differ there. */
  readonly required: number;
  /** Returns the first cell with writes from a place in the history on. */
  cellAt(place: number): number;
}

/** The writes from one place in the history on, with the tiles of each row. */
interface Column {
  readonly place: number;
  readonly tiles: readonly (readonly Tile[])[];
}

/** The largest number of key names that are kept when two tiles merge. The newest stay. */
const MAX_MERGED_KEYS = 3;
/** The share of a tile below which writes that are on their way to a replica get no tile while a run plays. */
const MIN_SHARE_IN_FLIGHT = 0.1;

export const isLostTile = ({ state }: Pick<Tile, 'state'>): boolean =>
  state === 'lost' || state === 'dropped';

export const countWrites = (tiles: readonly Pick<Tile, 'writes'>[]): number =>
  tiles.reduce((sum, { writes }) => sum + writes, 0);

export const wasSentByResync = ({ catchUp }: TileRow, place: number): boolean =>
  catchUp !== undefined && 'from' in catchUp && place >= catchUp.from && place < catchUp.to;

export const cellsFor = ({ writes }: Tile, writesPerTile: number): number =>
  Math.ceil(writes / writesPerTile);

/** Merges the tiles that have the same state. */
export const mergeByState = (tiles: readonly Tile[]): Tile[] =>
  [...new Set(tiles.map(({ state }) => state))].map((state) =>
    tiles
      .filter((tile) => tile.state === state)
      .reduce((older, newer) => ({
        ...older,
        writes: older.writes + newer.writes,
        initialKeys: older.initialKeys + newer.initialKeys,
        keys: [...older.keys, ...newer.keys].slice(-MAX_MERGED_KEYS),
      })),
  );

/**
 * Returns the tiles that have a column. Missing writes have none on a disk, or from where a server's history
 * diverges. Lost writes have none, since other writes take their places.
 */
function tilesInColumns({ tiles, isDisk }: TileRow): Tile[] {
  const divergesAt = isDisk ? 0 : (tiles.find(({ state }) => state === 'at-risk')?.place ?? Infinity);
  return tiles.filter(
    (tile) => tile.place >= 0 && !isLostTile(tile) && (tile.state !== 'missing' || tile.place < divergesAt),
  );
}

function columnsOf(rows: readonly TileRow[]): Column[] {
  const byRow = rows.map(tilesInColumns);
  return [...new Set(byRow.flat().map(({ place }) => place))]
    .sort((a, b) => a - b)
    .map((place) => ({ place, tiles: byRow.map((tiles) => tiles.filter((tile) => tile.place === place)) }));
}

/** Merges each column into the one before it, if no strip looks different there. */
function mergeAlikeColumns(columns: readonly Column[], rows: readonly TileRow[]): Column[] {
  const looksOf = ({ place, tiles }: Column): string[] =>
    rows.map((row, at) =>
      (tiles[at] ?? [])
        .map(({ state, isPromoted }) =>
          [state, isPromoted, wasSentByResync(row, place), place >= (row.backlog?.from ?? 0)].join(),
        )
        .join(' '),
    );
  const merged: Column[] = [];
  for (const column of columns) {
    const last = merged.at(-1);
    const before = last && looksOf(last);
    if (last && looksOf(column).every((look, at) => look === '' || look === before?.[at])) {
      const tiles = last.tiles.map((own, at) => mergeByState([...own, ...(column.tiles[at] ?? [])]));
      merged[merged.length - 1] = { ...last, tiles };
    } else merged.push(column);
  }
  return merged;
}

/** Whether a column has writes that are at risk, or that a replica lacks or has got by a partial resync. */
const showsDifference = ({ place, tiles }: Column, rows: readonly TileRow[]): boolean =>
  rows.some(
    (row, at) =>
      tiles[at]?.some(({ state }) => state === 'at-risk' || (state === 'missing' && row.catchUp)) ||
      (row.catchUp?.kind === 'gotPartial' && wasSentByResync(row, place)),
  );

const isInFlight = ({ tiles }: Column, writesPerTile: number): boolean =>
  tiles.flat().some(({ state }) => state === 'missing') &&
  tiles
    .flat()
    .every(({ state, writes }) => state !== 'at-risk' && writes < writesPerTile * MIN_SHARE_IN_FLIGHT);

/**
 * Returns the grid of one shard's strips. Lost writes follow the other writes of their row. With `isPlaying`,
 * the few newest writes that a replica is about to get are left out, since their tile would flicker.
 */
export function tileGridOf(rows: readonly TileRow[], writesPerTile: number, isPlaying: boolean): TileGrid {
  const all = writesPerTile === 1 ? columnsOf(rows) : mergeAlikeColumns(columnsOf(rows), rows);
  const columns = all.filter(
    (column) => !(isPlaying && column === all.at(-1) && isInFlight(column, writesPerTile)),
  );
  const gridRows = rows.map((row) => ({ row, runs: [] as TileRun[], end: 0 }));
  function append(gridRow: (typeof gridRows)[number], tiles: readonly Tile[]): void {
    for (const tile of tiles) {
      gridRow.runs.push({ tile, cell: gridRow.end });
      gridRow.end += cellsFor(tile, writesPerTile);
    }
  }
  const longest = (): number => Math.max(0, ...gridRows.map(({ end }) => end));
  const starts = columns.map(({ place, tiles }) => {
    const cell = longest();
    for (const [at, gridRow] of gridRows.entries()) {
      const own = tiles[at] ?? [];
      if (own.length > 0) gridRow.end = cell;
      append(gridRow, own);
    }
    return { place, cell, end: longest() };
  });
  function cellAt(place: number): number {
    const start = starts.findLast((each) => each.place <= place);
    return start ? Math.min(start.end, start.cell + Math.ceil((place - start.place) / writesPerTile)) : 0;
  }
  const news = Math.min(...rows.map((row) => row.news));
  const firstDifference = columns.find((column) => showsDifference(column, rows))?.place ?? Infinity;
  const firstRequired = cellAt(writesPerTile === 1 ? news : Math.max(news, firstDifference));
  for (const gridRow of gridRows) {
    const lost = gridRow.row.tiles.filter((tile) => tile.place >= 0 && isLostTile(tile));
    append(gridRow, writesPerTile === 1 ? lost : mergeByState(lost));
  }
  const mostLost = Math.max(
    0,
    ...gridRows.map(({ runs }) =>
      runs.reduce((sum, { tile }) => sum + (isLostTile(tile) ? cellsFor(tile, writesPerTile) : 0), 0),
    ),
  );
  const length = longest();
  return { rows: gridRows, length, required: Math.max(mostLost, length - firstRequired), cellAt };
}

/**
 * Splits a row at the first visible cell. It returns the writes before that cell as `folded` tiles, and the
 * others as `runs` that count their cells from there. Lost writes are never folded.
 */
export function foldOldest({ runs }: GridRow, firstCell: number, writesPerTile: number) {
  const folded: Tile[] = [];
  const visible: TileRun[] = [];
  let end = 0;
  for (const { tile, cell } of runs) {
    const hidden = isLostTile(tile)
      ? 0
      : Math.min(tile.writes, Math.max(0, firstCell - cell) * writesPerTile);
    if (hidden > 0) folded.push({ ...tile, writes: hidden });
    if (hidden === tile.writes) continue;
    const run = { tile: { ...tile, writes: tile.writes - hidden }, cell: Math.max(end, cell - firstCell) };
    visible.push(run);
    end = run.cell + cellsFor(run.tile, writesPerTile);
  }
  return { folded, runs: visible };
}
