// Builds Flow's strips: each server's writes from the ledger as a row of tiles, with an outline around those
// in the replication backlog. Pure.
import { shownName } from '../../engine/names.ts';
import { keyText } from '../../story/commands/text.ts';
import type { Tile, TileRow, TilesView } from '../../story/state/run.ts';
import { isServer } from '../../story/state/servers.ts';
import { lockHoldersIn } from '../clients/card.ts';
import { truncateToWidth } from '../diagram/fontSizes.ts';
import type { Box } from '../diagram/geometry.ts';
import { keyCountFromMetrics } from '../diagram/metrics.ts';
import type { PillShape } from '../diagram/shapes.ts';
import type { FlowSceneRequest } from './clients.ts';
import type { PlacedRow } from './layoutTypes.ts';
import { withOrderMarks, withSpokenOrders } from './orders.ts';
import type { StripShape, TileShape } from './shapes.ts';
import { cellsFor, foldNewest, foldOldest, isLostTile, mergeByState, wasSentByResync } from './tileGrid.ts';
import type { GridRow, TileRun } from './tileGrid.ts';
import { fontSizeOn, longestKeyText, tileKeyText, tileWidthFor } from './tileScale.ts';
import type { TileScale } from './tileScale.ts';
import { TWO_LINES_EM, valueTiles } from './valueTiles.ts';

/** The minimum share of the first tile's width for the writes of one state, when it has several. */
const MIN_STATE_SHARE = 0.4;
/** The gap between the parts of the first tile, in px. */
const HEAD_GAP_PX = 2;
/** The height of the narrowest tiles, in em. All others are at most as high as wide. */
const MIN_TILE_HEIGHT_EM = 1.5;
/** The gap between the tiles and the backlog's outline, in px. */
const BACKLOG_GAP_PX = 4;

const sizeOf = ({ writes, initialKeys }: Tile): number => writes + initialKeys;

function sideBySide(tiles: readonly Tile[], box: Box): [Tile, Box][] {
  const total = tiles.reduce((sum, tile) => sum + sizeOf(tile), 0);
  const shares = tiles.map((tile) => Math.max(MIN_STATE_SHARE, sizeOf(tile) / total));
  const unit = (box.right - box.left) / shares.reduce((sum, share) => sum + share, 0);
  let { left } = box;
  return tiles.map((tile, at) => [tile, { ...box, left, right: (left += (shares[at] ?? 0) * unit) }]);
}

function tooltipLines(tile: Tile, isOpen: boolean, { input: { texts } }: FlowSceneRequest): string[] {
  const { writes, initialKeys, state, keys } = tile;
  const names = [...(writes > keys.length ? ['…'] : []), ...keys.map(keyText)].join(' ');
  return [
    `${texts.flow.bundle(writes, initialKeys, isOpen && state !== 'lost' && state !== 'at-risk')} · ${texts.flow.states[state]}`,
    ...(keys.length > 0 ? [names] : []),
  ];
}

interface StripContext extends FlowSceneRequest {
  readonly row: TileRow;
  readonly strip: Box;
  readonly view: TilesView;
  readonly scale: TileScale;
  readonly isDead: boolean;
}

const isOnServer = ({ state }: Tile): boolean => state === 'copied' || state === 'only-here';

/** Returns the name of the client that got a lock from this server with a write that has since been lost. */
function holderOfLostLock(tile: Tile, { input, row }: StripContext): string | undefined {
  if (!isLostTile(tile) || tile.writes > 1) return undefined;
  const holder = lockHoldersIn(input).find(
    ({ last }) => last?.key === tile.keys[0] && last?.hops.at(-1)?.to === row.name,
  );
  return holder && (holder.label || input.texts.client(shownName(holder.name)));
}

/** Returns the shape of a tile in the cell `box`, with the first of its `wordings` that fits. */
function tileShape(tile: Tile, box: Box, wordings: readonly string[], context: StripContext): TileShape {
  const { input, layout, row, view, scale } = context;
  const { state, writes, place } = tile;
  const isSingle = scale.writesPerTile === 1 && place >= 0 && writes === 1;
  const bundle = `${row.name}${row.isDisk ? ' disk' : ''} ${place} ${isOnServer(tile) && isSingle ? 'held' : state}`;
  const width = Math.max(1, box.right - box.left - layout.sizes.gap);
  const fitting = wordings.find((each) => tileWidthFor(each, context) <= width + 0.01);
  return {
    key: bundle,
    bundle,
    x: box.left,
    y: box.top,
    width,
    height: box.bottom - box.top,
    state,
    writes,
    place,
    // A dead server's pale tiles are the writes that it had, and keep their names.
    text: state === 'missing' && !context.isDead ? '' : (fitting ?? ''),
    fontSize: fontSizeOn(fitting ?? '', width, scale.fontSize, context),
    isSingle,
    lockHolder: holderOfLostLock(tile, context),
    isSent: isOnServer(tile) && wasSentByResync(row, Math.max(0, place)),
    isPicked: input.pickedTile?.key === bundle,
    told: tooltipLines(tile, view.isPartial && place < 0, context),
  };
}

/** Returns the texts of a tile with initial keys. It counts them if it has nothing else, and the server has not fewer. */
function initialWordings(tile: Tile, { input, row, isDead }: StripContext): readonly string[] {
  const { nodes, metrics, texts } = input;
  const node = nodes.filter(isServer).find(({ name }) => name === row.name);
  const isShrunk =
    isOnServer(tile) && !isDead && node && keyCountFromMetrics(node, metrics) < tile.initialKeys;
  return [...(tile.writes > 0 || isShrunk ? [] : [texts.data.keys(tile.initialKeys)]), ...texts.flow.initial];
}

/**
 * Returns the tile in the cell `box` that holds folded writes: the oldest with the initial keys, the newest, or
 * some between. It has a separate part only for writes that the server lacks, has lost or may lose.
 */
function foldedShapes(
  end: 'head' | 'middle' | 'tail',
  folded: readonly Tile[],
  box: Box,
  context: StripContext,
): TileShape[] {
  const { input, layout, row, view, scale, isDead } = context;
  const { gap } = layout.sizes;
  const byState = mergeByState(folded);
  const held = byState.filter((tile) => isOnServer(tile) || (isDead && tile.state === 'missing'));
  const heldState = held[0]?.state ?? 'copied';
  const parts = mergeByState(
    byState.map((tile) => (held.includes(tile) ? { ...tile, state: heldState } : tile)),
  );
  return sideBySide(parts, { ...box, right: box.right - gap + HEAD_GAP_PX }).map(([tile, part]) => {
    // Beside numbered orders, a count would pass for one of them.
    const isCounted = scale.writesPerTile > 1 || (view.pace === 'few' && !view.orders);
    const counts = isCounted ? [`+${tile.writes}`, '…'] : ['…'];
    const wordings = end === 'head' && view.hasInitialKeys ? initialWordings(tile, context) : counts;
    const cell = { ...part, right: part.right + gap - HEAD_GAP_PX };
    const shape = tileShape({ ...tile, place: -1 }, cell, wordings, context);
    const bundle = `${shape.bundle} ${end}`;
    return {
      ...shape,
      key: bundle,
      bundle,
      isPicked: input.pickedTile?.key === bundle,
      ...(end !== 'head' && { isSent: isOnServer(tile) && wasSentByResync(row, tile.place) }),
      ...(held.length > 1 &&
        tile.state === heldState && {
          told: held.flatMap((each) => tooltipLines(each, view.isPartial, context).slice(0, 1)),
        }),
    };
  });
}

/** Returns the texts of a tile of many writes: their number, with the sign of their state below it if there is room. */
const countTexts = (writes: number, [sign]: readonly string[], { strip, type }: StripContext): string[] => [
  [`×${writes}`, sign ?? []].flat().join(strip.bottom - strip.top >= TWO_LINES_EM * type.mono ? '\n' : ' '),
];

const MIN_TILE_SHARE = 0.2;

function runShapes({ tile, cell }: TileRun, context: StripContext): TileShape[] {
  const { row, strip, view, scale, layout } = context;
  const { writesPerTile, pitch, head } = scale;
  const { state, writes, place, keys } = tile;
  const count = cellsFor(tile, writesPerTile);
  // Squeezed tiles lose their names together.
  const hasNames =
    writesPerTile === 1 && tileWidthFor(longestKeyText(view, context), context) <= pitch - layout.sizes.gap;
  const values = hasNames && count === 1 ? valueTiles(context) : null;
  const value = values?.textAt(row.name, tile);
  const isOverwritten =
    value !== undefined && isOnServer(tile) && place < (values?.places.get(row.name) ?? 0);
  const signs = state === 'at-risk' ? ['!'] : state === 'moved' ? ['→'] : [];
  return Array.from({ length: count }, (_, at) => {
    const left = strip.left + head + (cell + at) * pitch;
    const key = hasNames ? keys.at(at - count) : undefined;
    const held = Math.min(writesPerTile, writes - at * writesPerTile);
    const counts = writesPerTile > 1 ? countTexts(held, signs, context) : [];
    const wordings = [value ?? [], key === undefined ? [] : tileKeyText(key, context), counts, signs].flat();
    const shape = tileShape(tile, { ...strip, left, right: left + pitch }, wordings, context);
    // Compared losses are to scale, so that a few writes do not look like a tile full.
    const share = context.input.isCompared && isLostTile(tile) ? held / writesPerTile : 1;
    return {
      ...shape,
      key: `${shape.bundle} ${at}`,
      writes: held,
      ...(share < 1 && { text: '' }),
      width: shape.width * Math.max(MIN_TILE_SHARE, share),
      ...(isOverwritten && { isOverwritten }),
      ...(values?.places.get(row.name) === place &&
        !isLostTile(tile) &&
        state !== 'missing' && { valueOn: row.name }),
    };
  });
}

/**
 * Returns the tiles of a strip. Many folded writes that differ from the oldest go into the first visible tile
 * of their own state, which then counts them too.
 */
function stripTiles(gridRow: GridRow, grid: TileScale['grids'][number], context: StripContext): TileShape[] {
  const { row, strip, scale, isDead } = context;
  const { folded, runs } = foldOldest(gridRow, grid.firstCell, scale.writesPerTile);
  const newest = foldNewest(runs, grid.tailCell, scale.writesPerTile);
  const visible = newest.runs.flatMap((run) => runShapes(run, context));
  const oldest = row.tiles.find(({ place }) => place < 0) ?? folded[0];
  const differs = ({ state }: Tile): boolean =>
    state !== oldest?.state && state !== 'copied' && !(isDead && state === 'missing');
  const inHead = row.tiles.filter(({ place }) => place < 0);
  for (const tile of mergeByState(folded)) {
    const at = visible.findIndex(({ state }) => state === tile.state);
    const first = visible[at];
    if (first && scale.writesPerTile > 1 && differs(tile)) {
      const writes = tile.writes + first.writes;
      const told = tooltipLines({ ...tile, writes }, context.view.isPartial, context);
      const text = tileWidthFor(`+${writes}`, context) <= first.width ? `+${writes}` : '…';
      visible[at] = { ...first, writes, told, place: -1, text, fontSize: context.type.mono };
    } else inHead.push(tile);
  }
  const tail = strip.left + scale.head + grid.tailCell * scale.pitch;
  const { cell = 0, folded: between = [] } = gridRow.middle ?? {};
  const middle = strip.left + scale.head + (cell - grid.firstCell) * scale.pitch;
  const after = visible.findIndex(({ x }) => x > middle);
  visible.splice(
    after < 0 ? visible.length : after,
    0,
    ...foldedShapes('middle', between, { ...strip, left: middle, right: middle + scale.pitch }, context),
  );
  return [
    ...foldedShapes('head', inHead, { ...strip, right: strip.left + scale.head }, context),
    ...visible,
    ...foldedShapes('tail', newest.folded, { ...strip, left: tail, right: tail + scale.tail }, context),
  ];
}

/** Returns the outline of a backlog. One that begins among the folded writes begins inside their tile, after its text. */
function backlogOutline(grid: TileScale['grids'][number], context: StripContext): Box | null {
  const { row, strip, scale, view, layout } = context;
  if (!row.backlog) return null;
  const { gap } = layout.sizes;
  const from = Math.min(grid.tailCell, grid.cellAt(row.backlog.from) - grid.firstCell);
  const to = Math.min(grid.tailCell + 1, grid.cellAt(row.backlog.to) - grid.firstCell);
  const insideHead =
    row.backlog.from === 0 && !view.hasInitialKeys ? 0 : scale.head - gap / 2 - BACKLOG_GAP_PX;
  if (to <= Math.max(0, from)) return null;
  const length = (to - 1) * scale.pitch + (to > grid.tailCell ? scale.tail : scale.pitch);
  return {
    left: strip.left + (from < 0 ? insideHead : scale.head + from * scale.pitch) - gap / 2,
    right: strip.left + scale.head + length - gap + BACKLOG_GAP_PX,
    top: strip.top - BACKLOG_GAP_PX,
    bottom: strip.bottom + BACKLOG_GAP_PX,
  };
}

/** Returns the box of a strip's tiles. Narrow tiles are lower, so that they stay square. */
function tileArea(box: Box, { pitch }: TileScale, { layout, type }: FlowSceneRequest): Box {
  const height = Math.max(type.mono * MIN_TILE_HEIGHT_EM, pitch - layout.sizes.gap);
  const inset = Math.max(0, box.bottom - box.top - height) / 2;
  return { ...box, top: box.top + inset, bottom: box.bottom - inset };
}

/** Returns the strip of a row's server, or with `isDisk` that of its disk. Null if its writes are not known. */
export function stripShape(
  { names: [server = ''], strip: box }: PlacedRow,
  scale: TileScale,
  request: FlowSceneRequest,
  isDisk = false,
): StripShape | null {
  const { input } = request;
  const servers = input.nodes.filter(isServer);
  const view = input.data?.tiles;
  const node = servers.find(({ name }) => name === server);
  const isWanted = ({ row }: { readonly row: TileRow }) => row.name === server && row.isDisk === isDisk;
  const grid = scale.grids.find(({ rows }) => rows.some(isWanted));
  const gridRow = grid?.rows.find(isWanted);
  if (!view || !grid || !gridRow || !node || !box) return null;
  const { row } = gridRow;
  const isDead = node.process === 'dead' && !isDisk;
  const context = { ...request, row, strip: tileArea(box, scale, request), view, scale, isDead };
  const key = isDisk ? `${server} disk` : server;
  const picked = input.pickedTile?.strip === key ? input.pickedTile.told : [];
  const xOfCell = (cell: number): number => box.left + scale.head + cell * scale.pitch;
  const strip: StripShape = {
    key,
    server,
    shard: (input.deployment === 'cluster' ? node : (servers[0] ?? node)).shard,
    isDead,
    spoken: [input.texts.flow.strip(server), ...(isDisk ? [input.texts.data.disk] : []), ...picked].join(
      ', ',
    ),
    box: context.strip,
    tiles: withOrderMarks(stripTiles(gridRow, grid, context), row, grid, xOfCell),
    writesPerTile: scale.writesPerTile,
    backlog: backlogOutline(grid, context),
    catchUp: row.catchUp?.kind ?? null,
    source: isDisk ? null : node.master,
  };
  return withSpokenOrders(strip, request);
}

/**
 * Returns the tooltip of the tile that was clicked, if any. It stays where the tile was, even when the strip
 * moves on.
 */
export function tileTooltip({ input: { pickedTile }, layout, type, measure }: FlowSceneRequest): PillShape[] {
  if (!pickedTile) return [];
  const { key, told, box } = pickedTile;
  const lines = told.map((line) => truncateToWidth(line, layout.width - 32, 'mono', type.mono, measure));
  const width = Math.max(...lines.map((line) => measure(line, 'mono', type.mono))) + type.mono * 1.9;
  const height = type.mono * (0.85 + 1.3 * lines.length);
  const x = Math.max(width / 2 + 4, Math.min(layout.width - width / 2 - 4, (box.left + box.right) / 2));
  const y = box.top - height - 8 > 0 ? box.top - 6 - height / 2 : box.bottom + 6 + height / 2;
  return [{ key, tone: 'ink', lines, x, y, width, height }];
}
