// The strips of Flow: the ledger's tiles in their columns. Pure.
import { keyText } from '../key/text';
import { isServer } from '../diagram/servers';
import { shortened } from '../diagram/type';
import type { Box } from '../diagram/geometry';
import type { PillShape } from '../diagram/shapes';
import type { Tile, TileRow, TilesView } from '../run';
import { lineTo } from './clients';
import type { FlowRequest } from './clients';
import type { PlacedRow } from './places';
import type { StripShape, TileShape } from './shapes';

/** The least share of a column that a tile gets beside others. */
const LEAST_SHARE = 0.35;
/** The share of a column's height that is left above lost writes. */
const ABOVE_LOST = 0.32;

const sizeOf = ({ writes, initialKeys }: Tile): number => writes + initialKeys;

/** The tiles of one column side by side. Lost writes lie beneath those that have taken their place. */
function boxesIn(cell: Box, tiles: readonly Tile[], isDead: boolean): Map<Tile, Box> {
  const lost = isDead || tiles.length === 1 ? undefined : tiles.find(({ state }) => state === 'lost');
  const beside = tiles.filter((tile) => tile !== lost);
  const middle = cell.top + (cell.bottom - cell.top) * ABOVE_LOST;
  const total = beside.reduce((sum, tile) => sum + sizeOf(tile), 0);
  const shares = beside.map((tile) => Math.max(LEAST_SHARE, sizeOf(tile) / total));
  const unit = (cell.right - cell.left + 2) / shares.reduce((sum, share) => sum + share, 0);
  const boxes = new Map<Tile, Box>(lost ? [[lost, { ...cell, top: middle + 1.5 }]] : []);
  let { left } = cell;
  beside.forEach((tile, at) => {
    const right = left + (shares[at] ?? 0) * unit - 2;
    boxes.set(tile, { left, right, top: cell.top, bottom: lost ? middle - 1.5 : cell.bottom });
    left = right + 2;
  });
  return boxes;
}

/** A server that has another history in this column has no room for the writes that it lacks. */
const withoutRivals = (tiles: readonly Tile[]): readonly Tile[] =>
  tiles[0]?.column && tiles.some(({ state }) => state === 'at-risk')
    ? tiles.filter(({ state }) => state !== 'missing')
    : tiles;

function textOf(tile: Tile, box: Box, isNamed: boolean, { input, type, measure }: FlowRequest): string {
  const [width, height] = [box.right - box.left, box.bottom - box.top];
  if (height < type.mono * 1.15 || width < type.mono * 0.8 || tile.state === 'missing') return '';
  const [key] = tile.keys;
  const isCut = key !== undefined && measure(keyText(key), 'mono', type.mono) > width - 5;
  if (isNamed && tile.column > 0 && key !== undefined && !(input.isBare && isCut))
    return shortened(keyText(key), width - 5, 'mono', type.mono, measure);
  if (tile.state === 'lost') return '';
  return tile.state === 'at-risk' ? '!' : tile.column === 0 && width > type.mono * 1.2 ? '…' : '';
}

function toldOf(tile: Tile, { isPartial }: TilesView, { input: { texts } }: FlowRequest): string[] {
  const { writes, initialKeys, state, column, keys } = tile;
  const isOpen = isPartial && column === 0 && state !== 'lost' && state !== 'at-risk';
  const names = [...(writes > keys.length ? ['…'] : []), ...keys.map(keyText)].join(' ');
  return [
    `${texts.flow.bundle(writes, initialKeys, isOpen)} · ${texts.flow.states[state]}`,
    ...(keys.length > 0 ? [names] : []),
  ];
}

function tileShapes(row: TileRow, strip: Box, view: TilesView, request: FlowRequest): TileShape[] {
  const { input, layout, type } = request;
  const { tile: side, gap } = layout.sizes;
  const all = view.rows.flatMap(({ tiles }) => tiles.map(({ column }) => column));
  const [first, last] = [all.includes(0) ? 0 : 1, Math.max(0, ...all)];
  const columns = Math.max(last + 1, (view.isNamed ? layout.tiles?.named : layout.tiles?.columns) ?? 1);
  const widest = view.isNamed ? type.mono * 6.6 : Math.max(side, type.facts * 1.6);
  const step = Math.min(widest + gap, layout.stripLength / columns);
  const isDead =
    !row.isDisk && input.nodes.some(({ name, process }) => name === row.name && process === 'dead');
  return [...new Set(row.tiles.map(({ column }) => column))].flatMap((column) => {
    const left = strip.left + (column - first) * step;
    const tiles = withoutRivals(row.tiles.filter((tile) => tile.column === column));
    const isSplit = (tile: Tile): boolean =>
      tile.state !== 'copied' && tiles.some(({ state }) => state === 'copied');
    return [...boxesIn({ ...strip, left, right: left + step - gap }, tiles, isDead)].map(
      ([tile, box]): TileShape => {
        const { state, writes, place, isPromoted } = tile;
        const isHeld = state === 'copied' || (state === 'only-here' && !isSplit(tile));
        const key = `${row.name}${row.isDisk ? ' disk' : ''} ${place} ${isHeld ? 'held' : state}`;
        return {
          key,
          x: box.left,
          y: box.top,
          width: box.right - box.left,
          height: box.bottom - box.top,
          state,
          writes,
          place,
          text: textOf(tile, box, view.isNamed, request),
          hasDot: isPromoted && (state === 'copied' || state === 'only-here'),
          isPicked: input.pickedTile?.key === key,
          told: toldOf(tile, view, request),
        };
      },
    );
  });
}

export function stripShape(
  { kind, names: [server = ''], strip }: PlacedRow,
  request: FlowRequest,
): StripShape | null {
  const { input, layout } = request;
  const servers = input.nodes.filter(isServer);
  const [view, node, isDisk] = [
    input.data?.tiles,
    servers.find(({ name }) => name === server),
    kind === 'disk',
  ];
  const row = view?.rows.find((each) => each.name === server && each.isDisk === isDisk);
  if (!view || !row || !node || !strip) return null;
  const key = isDisk ? `${server} disk` : server;
  const [clients, seat] = [
    layout.clients.find(({ masters }) => masters.includes(server)),
    layout.seats.get(server),
  ];
  const picked = input.pickedTile?.strip === key ? input.pickedTile.told : [];
  return {
    key,
    server,
    shard: (input.deployment === 'cluster' ? node : (servers[0] ?? node)).shard,
    isDead: !isDisk && node.process === 'dead',
    spoken: [input.texts.flow.strip(server, isDisk), ...picked].join(', '),
    box: strip,
    tiles: tileShapes(row, strip, view, request),
    source: isDisk ? server : node.master,
    inlet: clients && seat && !isDisk && node.role === 'master' ? lineTo(clients.box, seat) : null,
  };
}

/** The words of the tile that was clicked. They stay where it was, also when the strip moves on. */
export function pickedPill({ input: { pickedTile }, layout, type, measure }: FlowRequest): PillShape[] {
  if (!pickedTile) return [];
  const { key, told, box } = pickedTile;
  const lines = told.map((line) => shortened(line, layout.width - 32, 'mono', type.mono, measure));
  const width = Math.max(...lines.map((line) => measure(line, 'mono', type.mono))) + type.mono * 1.9;
  const height = type.mono * (0.85 + 1.3 * lines.length);
  const x = Math.max(width / 2 + 4, Math.min(layout.width - width / 2 - 4, (box.left + box.right) / 2));
  const y = box.top - height - 8 > 0 ? box.top - 6 - height / 2 : box.bottom + 6 + height / 2;
  return [{ key, tone: 'ink', lines, x, y, width, height }];
}
