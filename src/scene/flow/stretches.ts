// Lays the writes of one strip out along its scale, and merges neighbours that look alike into stretches.
// Pure.
// Boundary: lengths are px from the strip's first write. strips.ts cuts the stretches into tiles.
import type { Places, Tile, TileRow } from '../../story/state/run';
import { scaleOf } from './scale';
import type { Ruler } from './scale';

/** A section of a strip whose writes look alike. */
export interface Stretch {
  /** The stretch's writes, as one tile for each state. */
  tiles: readonly Tile[];
  /** `single`: one write. `fold`: the oldest of few writes, or the initial keys. `bar`: many writes. */
  readonly kind: 'single' | 'fold' | 'bar';
  left: number;
  right: number;
}

/** The minimum width (px) at which a write gets its own tile. No stretch is narrower while there is room. */
const LEAST = 11;
/** The largest share of a strip that lost writes may take from the others. */
const MOST_LOST = 0.65;
/** The number of keys that a merged tile keeps. */
const KEYS = 3;

export const isLost = ({ state }: Pick<Tile, 'state'>): boolean => state === 'lost' || state === 'dropped';
export const writesOf = (tiles: readonly Pick<Tile, 'writes'>[]): number =>
  tiles.reduce((sum, { writes }) => sum + writes, 0);

export const isSent = ({ catchUp }: TileRow, place: number): boolean =>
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
    const lost = writesOf(tiles.filter(isLost));
    return { place, tiles, size: Math.max(lost, writesOf(tiles) - lost) };
  });
}

const joined = (older: Tile, newer: Tile): Tile => ({
  ...older,
  writes: older.writes + newer.writes,
  keys: [...older.keys, ...newer.keys].slice(-KEYS),
});

/**
 * Takes lost writes off the scale when there are many writes, since they would shrink away beneath those that
 * replace them. Returns them as `tiles`, the `length` (px) that they had at the end of the strip, and the row
 * without them as `rest`.
 */
export function lossApart(row: TileRow, ruler: Ruler) {
  const lost = row.tiles.filter((tile) => isLost(tile) && tile.place >= 0);
  const others = row.tiles.filter((tile) => !lost.includes(tile));
  const isReplaced = lost.some(({ place }) => others.some((tile) => tile.place === place));
  if (ruler.pace === 'few' || !isReplaced) return { rest: row, tiles: [], length: 0 };
  const tiles = [...new Set(lost.map(({ state }) => state))].map((state) =>
    lost.filter((tile) => tile.state === state).reduce(joined),
  );
  const writesBefore = ruler.isPartial ? writesOf(others) : (lost[0]?.place ?? 0);
  const total = writesBefore + writesOf(lost);
  const scale = scaleOf(ruler, total, 0);
  const length = Math.min(ruler.room * MOST_LOST, Math.max(LEAST, scale.at(total) - scale.at(writesBefore)));
  return { rest: { ...row, tiles: others }, tiles, length };
}

/**
 * Widens narrow stretches in place, so that one lost write among thousands is still visible. The strip keeps
 * its length.
 */
function widen(stretches: readonly Stretch[]): void {
  let right = stretches.at(-1)?.right ?? 0;
  const minWidth = Math.min(LEAST, right / stretches.length);
  for (const [at, stretch] of [...stretches.entries()].toReversed()) {
    stretch.right = right;
    right = stretch.left = Math.max(at * minWidth, Math.min(stretch.left, right - minWidth));
  }
}

/**
 * Returns the stretches of a row, and a function `spanOf` that gives the start and end (px) of a range of
 * places in the history.
 */
export function stretchesOf(row: TileRow, ruler: Ruler) {
  const columns = columnsIn(row).sort((a, b) => a.place - b.place);
  const writesBefore = (limit: number): number =>
    columns.reduce((sum, { place, size }) => sum + (place < limit ? size : 0), 0);
  const total = writesBefore(Infinity);
  const scale = scaleOf(ruler, total, total - writesBefore(row.news));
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
        : !isOld && size === 1 && right - left >= LEAST
          ? 'single'
          : 'bar';
    const appearance = `${kind} ${isSent(row, place)} ${tiles.map(({ state, isPromoted }) => `${state} ${isPromoted && kind !== 'fold'}`).join()}`;
    const last = stretches.at(-1);
    if (last && kind !== 'single' && appearance === lastAppearance) {
      last.tiles = last.tiles.map((tile, at) => joined(tile, tiles[at] as Tile));
      last.right = right;
    } else stretches.push({ tiles, kind, left, right });
    lastAppearance = appearance;
  }
  widen(stretches);
  /**
   * Returns the position of a place. Within a stretch it keeps clear of the start, so that a range visibly
   * leaves something out.
   */
  function edgeAt(place: number): number {
    const stretch = stretches.findLast(({ tiles }) => (tiles[0]?.place ?? 0) < place);
    if (!stretch) return 0;
    return Math.min(stretch.right, Math.max(stretch.left + LEAST, scale.at(writesBefore(place))));
  }
  return { stretches, spanOf: ({ from, to }: Places) => [edgeAt(from), edgeAt(to)] as const };
}
