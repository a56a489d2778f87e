// The layout of the tour's simplified Flow: the app on top, a row for each server below it, and sentinels to
// their right. A new row moves none of the others. Pure.
import type { Box } from '../diagram/geometry';
import { arrowAndDotSizes } from '../diagram/layout';
import type { NodePosition } from '../diagram/layout';
import { isSentinel, isServer, shardOf } from '../../story/state/servers';
import type { NodeView, StageInput } from '../diagram/input';
import type { ViewLayoutRequest } from '../stage/view';
import { isDrawnAsMaster, rowLabels } from '../flow/layout';
import type { FlowLayout, PlacedRow } from '../flow/layoutTypes';
import { routeAlongWatchLine, routeInFlow } from '../flow/routes';
import { placeSentinels } from '../flow/sentinels';
import type { FlowSizes } from '../flow/sizes';

export interface PlainLayout extends FlowLayout {
  readonly app: Box;
}

/** The fixed size of the picture, which the page scales as a whole. All lengths here are px. */
export const PLAIN_SIZE = { width: 344, height: 290 };
const APP = { top: 6, width: 82, height: 34 };
const ROWS = { first: 120, pitch: 100 };
const SENTINEL_COLUMN = { top: 48, width: 84, gutter: 12 };
const RADIUS = { master: 25, replica: 21, sentinel: 15 };
/** The distances from the left edge to the centres of the nodes, and to the strips of tiles. */
const INSET = { node: 48, strip: 86 };
/**
 * The names of the servers whose tiles are always requested from the worker, so that the tour's next world
 * has them in its first frame.
 */
const FIRST_SERVERS = ['n1', 'n2'];
const TILE = { height: 30, gap: 4 };

/**
 * Whether a world fits the simplified layout. That has room for two servers and three sentinels, and cannot
 * show a cut in a world with sentinels.
 */
export function fitsPlainLayout({ nodes, cuts }: StageInput): boolean {
  const servers = nodes.filter(isServer).length;
  const sentinels = nodes.filter(isSentinel).length;
  return servers <= 2 && sentinels <= (cuts.length > 0 ? 0 : 3);
}

function seatOf(node: NodeView, x: number, y: number, beside: readonly string[]): NodePosition {
  const front = isDrawnAsMaster(node);
  return {
    name: node.name,
    shard: shardOf(node),
    front,
    x,
    y,
    r: front ? RADIUS.master : RADIUS.replica,
    beside,
  };
}

const sizesIn = ({ left, right }: Box, hasSentinels: boolean): FlowSizes => ({
  isWide: false,
  outer: [left, right],
  left,
  right: right - (hasSentinels ? SENTINEL_COLUMN.width + SENTINEL_COLUMN.gutter : 0),
  client: 0,
  node: left + INSET.node,
  master: RADIUS.master,
  replica: RADIUS.replica,
  label: left + INSET.strip,
  lines: 1,
  strip: left + INSET.strip,
  tile: TILE.height,
  gap: TILE.gap,
  lift: 0,
  hasNotes: true,
  watch: { isBeside: false, left: right - SENTINEL_COLUMN.width, right },
});

export function plainLayout(request: ViewLayoutRequest): PlainLayout {
  const { input, size, type } = request;
  const left = (size.width - PLAIN_SIZE.width) / 2;
  const top = (size.height - PLAIN_SIZE.height) / 2;
  const box = { left, right: left + PLAIN_SIZE.width, top, bottom: top + PLAIN_SIZE.height };
  const servers = input.nodes.filter(isServer);
  const sentinels = input.nodes.filter(isSentinel);
  const sizes = sizesIn(box, sentinels.length > 0);
  const { node: x, strip: stripLeft, right, watch } = sizes;
  const names = servers.map(({ name }) => name);
  const rowY = (index: number): number => top + ROWS.first + index * ROWS.pitch;
  const placedSentinels = placeSentinels(
    sentinels,
    { ...box, ...watch, top: top + SENTINEL_COLUMN.top, radii: [RADIUS.sentinel, RADIUS.sentinel] },
    request,
  );
  const seats = [
    ...servers.map((node, index) => seatOf(node, x, rowY(index), names)),
    ...placedSentinels.seats,
  ];
  const rows = names.map((name, index): PlacedRow => {
    const y = rowY(index);
    const strip = { left: stripLeft, right, top: y - TILE.height / 2, bottom: y + TILE.height / 2 };
    const label = { ...strip, top: strip.top - type.line - 4, bottom: strip.top - 4 };
    return { kind: 'server', names: [name], y, label, strip };
  });
  const appLeft = x - APP.width / 2;
  const appTop = top + APP.top;
  return {
    ...size,
    app: { left: appLeft, right: appLeft + APP.width, top: appTop, bottom: appTop + APP.height },
    ...arrowAndDotSizes(RADIUS.master),
    seats: new Map(seats.map((seat) => [seat.name, seat])),
    labels: new Map([...rowLabels(rows), ...placedSentinels.labels]),
    zones: [],
    more: [],
    detail: 'labels',
    route: routeInFlow,
    lane: routeAlongWatchLine,
    taken: rows.flatMap(({ strip }) => strip ?? []),
    tiles: {
      servers: [...new Set([...FIRST_SERVERS, ...names])],
      keys: 1,
    },
    sizes,
    islands: [{ box, border: null, rows, sentinels: sentinels.map(({ name }) => name) }],
    clients: [],
    stripLength: right - stripLeft + TILE.gap,
    hasChipColumn: false,
  };
}
