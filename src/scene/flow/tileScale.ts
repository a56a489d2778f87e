// Chooses the scale that all of Flow's strips share: how many writes a tile stands for, and how long it is.
// A full strip folds its oldest writes into its first tile. The scale changes only when the writes in which
// the copies differ no longer fit. Pure.
import { isTrafficName } from '../../engine/names';
import { keyText } from '../../story/key/text';
import { isServer } from '../../story/state/servers';
import type { TileRow, TilesView } from '../../story/state/run';
import type { Typography } from '../diagram/fontSizes';
import type { FlowSceneRequest } from './clients';
import { countWrites, tileGridOf } from './tileGrid';
import type { TileGrid } from './tileGrid';
import { valueTiles } from './valueTiles';

export interface TileScale {
  readonly writesPerTile: number;
  /** The distance from one tile to the next, in px. */
  readonly pitch: number;
  /** The length of the first tile, which holds the initial keys and the folded writes. 0 if there are none. */
  readonly head: number;
  /** The grid of each shard, with its first visible cell. */
  readonly grids: readonly (TileGrid & { readonly firstCell: number })[];
}

/** The number of writes that a tile stands for at first, when they come faster than an eye can follow. */
const USUAL_WRITES_PER_TILE = 50;
const SCALE_STEPS = Array.from({ length: 9 }, (_, power) => [1, 2, 5].map((n) => n * 10 ** power)).flat();
/** The number of tiles that should fit in a strip. A short strip narrows its tiles to reach it. */
const TILES_PER_STRIP = { named: 8, bundled: 9 };
/** The largest share of a strip that the initial keys take, for each pace of writes. */
const MAX_INITIAL_SHARE = { few: 0.45, surge: 0.2, many: 0.2 };
const MIN_PITCH_PX = 11;
/** The padding around a tile's text, in px. */
const TILE_PADDING_PX = 6;

/** Returns the width of a tile that has room for a text, in px. */
export const tileWidthFor = (text: string, { type, measure }: Typography): number =>
  measure(text, 'mono', type.mono) + TILE_PADDING_PX;

function rowsByShard({ rows }: TilesView, { input, layout }: FlowSceneRequest): TileRow[][] {
  const shards = new Map(input.nodes.filter(isServer).map(({ name, shard }) => [name, shard]));
  const shardOf = ({ name }: TileRow) => (input.deployment === 'cluster' ? shards.get(name) : 0);
  const shown = rows.filter(({ name, isDisk }) => layout.labels.has(name) && (!isDisk || layout.disk));
  return [...new Set(shown.map(shardOf))].map((shard) => shown.filter((row) => shardOf(row) === shard));
}

/** Returns the lengths (px) of a tile with a name, of one with many writes, and of the two kinds of head. */
function tileLengths(view: TilesView, request: FlowSceneRequest) {
  const { stripLength, sizes } = request.layout;
  const lengthOf = (text: string): number => tileWidthFor(text, request) + sizes.gap + 2;
  const square = sizes.tile + sizes.gap;
  const bundled = Math.min(square, Math.max(lengthOf('!'), stripLength / TILES_PER_STRIP.bundled));
  const initial =
    request.input.texts.flow.initial
      .map(lengthOf)
      .find((each) => each >= bundled && each <= stripLength * MAX_INITIAL_SHARE[view.pace]) ?? bundled;
  const fold = view.pace === 'few' ? Math.min(stripLength / 3, lengthOf('+99')) : bundled;
  // Without a workload, a wide layout has reserved room for square tiles.
  const isReserved = sizes.isWide && !request.input.processes.some(isTrafficName);
  const named = Math.max(
    isReserved ? square : Math.min(square, stripLength / TILES_PER_STRIP.named),
    lengthOf(valueTiles(request)?.longest ?? keyText(view.longestKey)),
  );
  return { named, bundled, initial, fold };
}

export function tileScaleOf(view: TilesView, request: FlowSceneRequest): TileScale {
  const { input, layout } = request;
  const lengths = tileLengths(view, request);
  const shards = rowsByShard(view, request);
  function scaleWith(writesPerTile: number) {
    const grids = shards.map((rows) => tileGridOf(rows, writesPerTile, input.playing));
    const length = Math.max(1, ...grids.map((grid) => grid.length));
    const required = Math.max(1, ...grids.map((grid) => grid.required));
    const usualPitch = writesPerTile === 1 ? lengths.named : lengths.bundled;
    const isWhole =
      length * usualPitch <= layout.stripLength + 0.01 || (writesPerTile === 1 && required >= length);
    const head = view.hasInitialKeys ? lengths.initial : isWhole ? 0 : lengths.fold;
    const room = Math.max(MIN_PITCH_PX, layout.stripLength - head);
    const pitch = Math.min(usualPitch, writesPerTile === 1 ? room / required : room);
    const capacity = Math.floor(room / pitch + 0.001);
    const fits = pitch >= MIN_PITCH_PX && (required <= capacity || writesPerTile >= mostWrites);
    const withFirstCell = grids.map((grid) => ({ ...grid, firstCell: Math.max(0, grid.length - capacity) }));
    return { fits, scale: { writesPerTile, pitch, head, grids: withFirstCell } };
  }
  const mostWrites = Math.max(0, ...view.rows.map(({ tiles }) => countWrites(tiles)));
  let step = SCALE_STEPS.indexOf(view.pace === 'few' ? 1 : USUAL_WRITES_PER_TILE);
  for (; ; step++) {
    const { fits, scale } = scaleWith(SCALE_STEPS[step] ?? mostWrites);
    if (fits || step >= SCALE_STEPS.length) return scale;
  }
}
