// Builds Flow's strips: each server's writes from the ledger as a row of tiles, with an outline around those
// in the replication backlog. Pure.
import { keyText } from '../../story/key/text';
import { isServer } from '../../story/state/servers';
import { truncateToWidth } from '../diagram/fontSizes';
import type { Box } from '../diagram/geometry';
import type { PillShape } from '../diagram/shapes';
import type { Tile, TileRow, TilesView } from '../../story/state/run';
import { clientArrowEnds } from './clients';
import type { FlowSceneRequest } from './clients';
import type { PlacedRow } from './layoutTypes';
import type { StripRuler } from './scale';
import type { StripShape, TileShape } from './shapes';
import { isLostTile, wasSentByResync, separateLostWrites, stretchesOf } from './stretches';
import type { Stretch } from './stretches';
import { valueTiles } from './valueTiles';

/**
 * The minimum share of a stretch's width for the writes of one state, when several states are side by side.
 */
const MIN_STATE_SHARE = 0.2;
/**
 * The share of a strip's height for the writes that replaced lost ones. The lost writes are drawn below them.
 */
const HEIGHT_ABOVE_LOST = 0.42;
/** The largest share of a strip that the initial keys take, for each pace of writes. */
const MAX_INITIAL_SHARE = { few: 0.45, surge: 0.45, many: 0.2 };
/**
 * The number of tiles that should fit in a bar of many writes. A short strip narrows its tiles to reach it.
 */
const BAR_TILES_PER_STRIP = 12;
/** The number of tiles with short keys that should fit in a strip. */
const NAMED_TILES_PER_STRIP = 8;
/** The padding around a tile's text, in px. */
const TILE_PADDING_PX = 6;
/** The gap between the tiles and the backlog's outline, in px. */
const BACKLOG_GAP_PX = 5;

const sizeOf = ({ writes, initialKeys }: Tile): number => writes + initialKeys;
const widthOf = (text: string, { type, measure }: FlowSceneRequest): number =>
  measure(text, 'mono', type.mono) + TILE_PADDING_PX;

/** Returns the tile lengths that all strips share. `head` is the length of the tile with the initial keys. */
function rulerOf(view: TilesView, request: FlowSceneRequest): StripRuler & { readonly head: number } {
  const { input, layout } = request;
  const { tile, gap } = layout.sizes;
  const lengthOf = (text: string): number => widthOf(text, request) + gap + 2;
  const square = tile + gap;
  const heads = input.texts.flow.initial.map(lengthOf);
  const head = view.hasInitialKeys
    ? (heads.find((each) => each <= layout.stripLength * MAX_INITIAL_SHARE[view.pace]) ?? square)
    : 0;
  const room = Math.max(square, layout.stripLength - head);
  const cell = Math.min(square, Math.max(lengthOf('!'), room / BAR_TILES_PER_STRIP));
  const fold = Math.min(room / 3, lengthOf('+99'));
  const named = Math.min(
    room - fold,
    Math.max(
      Math.min(square, room / NAMED_TILES_PER_STRIP),
      lengthOf(valueTiles(request)?.longest ?? keyText(view.longestKey)),
    ),
  );
  return { pace: view.pace, isPartial: view.isPartial, head, room, cell, named, fold };
}

function sideBySide(tiles: readonly Tile[], box: Box): [Tile, Box][] {
  const total = tiles.reduce((sum, tile) => sum + sizeOf(tile), 0);
  const shares = tiles.map((tile) => Math.max(MIN_STATE_SHARE, sizeOf(tile) / total));
  const unit = (box.right - box.left) / shares.reduce((sum, share) => sum + share, 0);
  let { left } = box;
  return tiles.map((tile, at) => [tile, { ...box, left, right: (left += (shares[at] ?? 0) * unit) }]);
}

/** Divides a stretch's box among its tiles. Lost writes go beneath those that replaced them. */
function tileBoxes(tiles: readonly Tile[], box: Box): [Tile, Box][] {
  const lost = tiles.filter(isLostTile);
  const others = tiles.filter((tile) => !isLostTile(tile));
  if (lost.length === 0 || others.length === 0) return sideBySide(tiles, box);
  const middle = box.top + (box.bottom - box.top) * HEIGHT_ABOVE_LOST;
  return [
    ...sideBySide(others, { ...box, bottom: middle - 1.5 }),
    ...sideBySide(lost, { ...box, top: middle + 1.5 }),
  ];
}

/**
 * Returns the x positions at which a bar is cut into tiles. All strips use one grid, so tiles stay still
 * while a bar grows. No tile is a sliver, or has no write.
 */
function tileEdges({ left, right }: Box, origin: number, cell: number, writes: number): number[] {
  const edges = [left];
  let x = origin + Math.ceil((left - origin) / cell + 0.4) * cell;
  for (; x < right - cell * 0.4 && edges.length < writes; x += cell) edges.push(x);
  return [...edges, right];
}

/** Returns the possible texts of a tile, best first. */
function tileWordings(tile: Tile, kind: Stretch['kind'], { input }: FlowSceneRequest): readonly string[] {
  const { state, place, writes, keys } = tile;
  if (state === 'missing') return [];
  const signs = state === 'at-risk' ? ['!'] : state === 'moved' ? ['→'] : [];
  if (place < 0) return input.texts.flow.initial;
  const names = kind !== 'bar' && writes === 1 ? keys.map(keyText) : [];
  return [...names, ...(kind === 'fold' && !isLostTile(tile) ? [`+${writes}`, '…'] : signs)];
}

function tooltipLines(tile: Tile, isOpen: boolean, { input: { texts } }: FlowSceneRequest): string[] {
  const { writes, initialKeys, state, keys } = tile;
  const names = [...(writes > keys.length ? ['…'] : []), ...keys.map(keyText)].join(' ');
  return [
    `${texts.flow.bundle(writes, initialKeys, isOpen && state !== 'lost' && state !== 'at-risk')} · ${texts.flow.states[state]}`,
    ...(keys.length > 0 ? [names] : []),
  ];
}

interface StretchContext {
  readonly row: TileRow;
  readonly strip: Box;
  readonly view: TilesView;
  readonly ruler: ReturnType<typeof rulerOf>;
  readonly stretch: Stretch;
}

function tileShapes(
  tile: Tile,
  box: Box,
  { row, strip, view, ruler, stretch }: StretchContext,
  request: FlowSceneRequest,
): TileShape[] {
  const { input, layout, type } = request;
  const { gap } = layout.sizes;
  const { kind, left } = stretch;
  const origin = strip.left + ruler.head;
  // Squeezed tiles lose their names together.
  const nameWidth = Math.min(widthOf(keyText(view.longestKey), request), ruler.named - gap - 1);
  const { state, writes, place, isPromoted } = tile;
  const isOnServer = state === 'copied' || state === 'only-here';
  const bundle = `${row.name} ${place} ${isOnServer && kind === 'single' ? 'held' : state}`;
  const edges = kind === 'bar' ? tileEdges(box, origin, ruler.cell, writes) : [box.left, box.right];
  const height = box.bottom - box.top;
  const told = tooltipLines(tile, view.isPartial && left === 0, request);
  const isSqueezed = kind === 'single' && box.right - box.left - gap < nameWidth;
  const wordings = height < type.mono * 1.15 ? [] : tileWordings(tile, isSqueezed ? 'bar' : kind, request);
  const values = kind === 'single' && !isLostTile(tile) && state !== 'missing' ? valueTiles(request) : null;
  const value = values?.textAt(row.name, tile);
  const writesBefore = (at: number): number => Math.round((writes * at) / (edges.length - 1));
  return edges.slice(1).map((end, at) => {
    const width = Math.max(1, end - (edges[at] ?? 0) - gap);
    const text = value ?? wordings.find((each) => widthOf(each, request) <= width) ?? '';
    return {
      key: `${bundle} ${at}`,
      bundle,
      x: Math.max(strip.left, end - gap - width),
      y: box.top,
      width,
      height,
      state,
      writes: writesBefore(at + 1) - writesBefore(at),
      place,
      text,
      ...(values?.places.get(row.name) === place && { valueOn: row.name }),
      isSingle: kind === 'single',
      isSent: isOnServer && wasSentByResync(row, place),
      hasDot: isPromoted && isOnServer && kind !== 'fold',
      isPicked: input.pickedTile?.key === bundle,
      told,
    };
  });
}

function stripContent(row: TileRow, strip: Box, view: TilesView, request: FlowSceneRequest) {
  const { gap, isWide } = request.layout.sizes;
  const ruler = rulerOf(view, request);
  const loss = separateLostWrites(row, ruler);
  const room = ruler.room - Math.max(...view.rows.map((each) => separateLostWrites(each, ruler).length));
  const { stretches, spanOf } = stretchesOf(loss.rest, { ...ruler, room });
  const lost: Stretch = { kind: 'bar', tiles: loss.tiles, left: room, right: room + loss.length };
  const origin = strip.left + ruler.head;
  const head: Stretch = {
    kind: 'fold',
    tiles: row.tiles.filter(({ place }) => place < 0),
    left: -ruler.head,
    right: 0,
  };
  const tiles = [head, ...stretches, lost].flatMap((stretch) =>
    tileBoxes(stretch.tiles, {
      ...strip,
      left: origin + stretch.left,
      right: origin + stretch.right,
    }).flatMap(([tile, box]) => tileShapes(tile, box, { row, strip, view, ruler, stretch }, request)),
  );
  const [from, to] = row.backlog ? spanOf(row.backlog) : [0, 0];
  const left = origin + from - gap / 2;
  const right = origin + to - gap + BACKLOG_GAP_PX;
  const backlog =
    to > from
      ? {
          left,
          right,
          top: strip.top - (isWide ? BACKLOG_GAP_PX : BACKLOG_GAP_PX / 2),
          bottom: strip.bottom + BACKLOG_GAP_PX,
        }
      : null;
  return { tiles, end: origin + room, backlog, catchUp: row.catchUp?.kind ?? null };
}

export function stripShape(
  { names: [server = ''], strip }: PlacedRow,
  request: FlowSceneRequest,
): StripShape | null {
  const { input, layout } = request;
  const servers = input.nodes.filter(isServer);
  const view = input.data?.tiles;
  const node = servers.find(({ name }) => name === server);
  const row = view?.rows.find((each) => each.name === server && !each.isDisk);
  if (!view || !row || !node || !strip || layout.disk) return null;
  const clients = layout.clients.find(({ masters }) => masters.includes(server));
  const seat = layout.seats.get(server);
  const picked = input.pickedTile?.strip === server ? input.pickedTile.told : [];
  return {
    key: server,
    server,
    shard: (input.deployment === 'cluster' ? node : (servers[0] ?? node)).shard,
    isDead: node.process === 'dead',
    spoken: [input.texts.flow.strip(server), ...picked].join(', '),
    box: strip,
    ...stripContent(row, strip, view, request),
    source: node.master,
    inlet: clients && seat && node.role === 'master' ? clientArrowEnds(clients.box, seat) : null,
  };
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
