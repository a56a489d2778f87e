// Lays the writes of one strip out along its scale, and merges neighbours that look alike into stretches.
// Pure.
// Boundary: lengths are px from the strip's first write. strips.ts cuts the stretches into tiles.
import type { Places, Tile, TileRow } from '../../story/state/run';
import { stripScaleOf } from './scale';
import type { StripRuler } from './scale';

/** A section of a strip whose writes look alike. */
export interface Stretch {
  /** The stretch's writes, as one tile for each state. */
  tiles: readonly Tile[];
  /**
   * What the stretch shows: one write (`single`), the oldest of few writes or the initial keys (`fold`), or
   * many writes (`bar`).
   */
  readonly kind: 'single' | 'fold' | 'bar';
  left: number;
  right: number;
}

/** The minimum width (px) at which a write gets its own tile. No stretch is narrower while there is room. */
const MIN_STRETCH_PX = 11;
/** The largest share of a strip that lost writes may take from the others. */
const MAX_LOST_SHARE = 0.65;
/** The largest number of key names that are kept when two tiles merge. The newest stay. */
const MAX_MERGED_KEYS = 3;

export const isLostTile = ({ state }: Pick<Tile, 'state'>): boolean =>
  state === 'lost' || state === 'dropped';
export const countWrites = (tiles: readonly Pick<Tile, 'writes'>[]): number =>
  tiles.reduce((sum, { writes }) => sum + writes, 0);

export const wasSentByResync = ({ catchUp }: TileRow, place: number): boolean =>
  catchUp !== undefined && 'from' in catchUp && place >= catchUp.from && place < catchUp.to;

/**
 * Groups a row's tiles into columns by their place in the history. Lost writes share a column with those that
 * replaced them. Missing writes are left out from where the server's history diverges.
 */
function columnsIn({ tiles: all }: TileRow) {
  const divergesAt = all.find(({ state }) => state === 'at-risk')?.place ?? Infinity;
  const shown = all.filter(({ state, place }) => state !== 'missing' || place < divergesAt);
  return [...new Set(shown.flatMap(({ place }) => (place < 0 ? [] : place)))].map((place) => {
    const tiles = shown.filter((tile) => tile.place === place);
    const lost = countWrites(tiles.filter(isLostTile));
    return { place, tiles, size: Math.max(lost, countWrites(tiles) - lost) };
  });
}

const mergeTiles = (older: Tile, newer: Tile): Tile => ({
  ...older,
  writes: older.writes + newer.writes,
  keys: [...older.keys, ...newer.keys].slice(-MAX_MERGED_KEYS),
});

/**
 * Takes lost writes off the scale when there are many writes, since they would shrink away beneath those that
 * replace them. Returns them as `tiles`, the `length` (px) that they had at the end of the strip, and the row
 * without them as `rest`.
 */
export function separateLostWrites(row: TileRow, ruler: StripRuler) {
  const lost = row.tiles.filter((tile) => isLostTile(tile) && tile.place >= 0);
  const others = row.tiles.filter((tile) => !lost.includes(tile));
  const isReplaced = lost.some(({ place }) => others.some((tile) => tile.place === place));
  if (ruler.pace === 'few' || !isReplaced) return { rest: row, tiles: [], length: 0 };
  const tiles = [...new Set(lost.map(({ state }) => state))].map((state) =>
    lost.filter((tile) => tile.state === state).reduce(mergeTiles),
  );
  const writesBefore = ruler.isPartial ? countWrites(others) : (lost[0]?.place ?? 0);
  const total = writesBefore + countWrites(lost);
  const scale = stripScaleOf(ruler, total, 0);
  const length = Math.min(
    ruler.room * MAX_LOST_SHARE,
    Math.max(MIN_STRETCH_PX, scale.at(total) - scale.at(writesBefore)),
  );
  return { rest: { ...row, tiles: others }, tiles, length };
}

/**
 * Widens narrow stretches in place, so that one lost write among thousands is still visible. The strip keeps
 * its length.
 */
function widenNarrowStretches(stretches: readonly Stretch[]): void {
  let right = stretches.at(-1)?.right ?? 0;
  const minWidth = Math.min(MIN_STRETCH_PX, right / stretches.length);
  for (const [at, stretch] of [...stretches.entries()].toReversed()) {
    stretch.right = right;
    right = stretch.left = Math.max(at * minWidth, Math.min(stretch.left, right - minWidth));
  }
}

/**
 * Returns the stretches of a row, and a function `spanOf` that gives the start and end (px) of a range of
 * places in the history.
 */
export function stretchesOf(row: TileRow, ruler: StripRuler) {
  const columns = columnsIn(row).sort((a, b) => a.place - b.place);
  const writesBefore = (limit: number): number =>
    columns.reduce((sum, { place, size }) => sum + (place < limit ? size : 0), 0);
  const total = writesBefore(Infinity);
  const scale = stripScaleOf(ruler, total, total - writesBefore(row.news));
  const stretches: Stretch[] = [];
  let count = 0;
  let lastAppearance = '';
  for (const { place, tiles, size } of columns) {
    const left = scale.at(count);
    const right = scale.at((count += size));
    const isOld = count <= scale.bundled;
    const kind =
      isOld && ruler.pace === 'few'
        ? 'fold'
        : !isOld && size === 1 && right - left >= MIN_STRETCH_PX
          ? 'single'
          : 'bar';
    const appearance = `${kind} ${wasSentByResync(row, place)} ${tiles.map(({ state, isPromoted }) => `${state} ${isPromoted && kind !== 'fold'}`).join()}`;
    const last = stretches.at(-1);
    if (last && kind !== 'single' && appearance === lastAppearance) {
      last.tiles = last.tiles.map((tile, at) => mergeTiles(tile, tiles[at] as Tile));
      last.right = right;
    } else stretches.push({ tiles, kind, left, right });
    lastAppearance = appearance;
  }
  widenNarrowStretches(stretches);
  /**
   * Returns the position of a place. Within a stretch it keeps clear of the start, so that a range visibly
   * leaves something out.
   */
  function edgeAt(place: number): number {
    const stretch = stretches.findLast(({ tiles }) => (tiles[0]?.place ?? 0) < place);
    if (!stretch) return 0;
    return Math.min(stretch.right, Math.max(stretch.left + MIN_STRETCH_PX, scale.at(writesBefore(place))));
  }
  return { stretches, spanOf: ({ from, to }: Places) => [edgeAt(from), edgeAt(to)] as const };
}
