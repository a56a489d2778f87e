// The place of everything in the tour's Flow: the app on top, and the rows below it. A new row moves none of the others. Pure.
import type { Box } from '../diagram/geometry';
import type { Label } from '../diagram/labels';
import { scalesFor } from '../diagram/layout';
import type { Seat } from '../diagram/layout';
import { hasSlots, isSentinel, isServer, shardOf } from '../diagram/servers';
import type { NodeView, StageInput } from '../diagram/stage';
import type { Arranging } from '../diagram/view';
import type { FlowLayout, PlacedRow } from '../flow/places';
import { route } from '../flow/routes';
import { sizesOf } from '../flow/sizes';

export interface PlainLayout extends FlowLayout {
  readonly app: Box;
}

/** All lengths are px. The page scales the picture as a whole. */
export const PLAIN_SIZE = { width: 320, height: 336 };
const APP = { top: 6, width: 82, height: 34 };
const ROWS = { first: 120, pitch: 100, sentinels: 306 };
const RADIUS = { master: 25, replica: 21, sentinel: 14 };
/** From the left edge to the middle of the nodes, and to the tiles. */
const INSET = { node: 54, strip: 96 };
/** Their tiles are always asked for, so that the next world has them in its first frame. */
const FIRST_SERVERS = ['n1', 'n2'];
const TILE = { height: 30, gap: 4, columns: 4 };

/** It has room for two servers and three sentinels, and cannot show a partition among them. */
export function fitsPlain({ nodes, cuts }: StageInput): boolean {
  const [servers, sentinels] = [nodes.filter(isServer).length, nodes.filter(isSentinel).length];
  return servers <= 2 && sentinels <= (cuts.length > 0 ? 0 : 3);
}

const isFront = (node: NodeView): boolean =>
  hasSlots(node) || (node.role === 'master' && node.process !== 'dead');

function seatOf(node: NodeView, x: number, y: number, beside: readonly string[]): Seat {
  const front = isFront(node);
  const r = isSentinel(node) ? RADIUS.sentinel : front ? RADIUS.master : RADIUS.replica;
  return { name: node.name, shard: shardOf(node), front, x, y, r, beside };
}

function labelOf({ label: box }: PlacedRow): Label {
  const y = (box.top + box.bottom) / 2;
  return { anchor: 'start', beside: false, x: box.left, y, extent: box.right - box.left, lines: 2, box };
}

export function plainLayout({ input, size, type }: Arranging): PlainLayout {
  const [left, top] = [(size.width - PLAIN_SIZE.width) / 2, (size.height - PLAIN_SIZE.height) / 2];
  const [x, from, right] = [left + INSET.node, left + INSET.strip, left + PLAIN_SIZE.width];
  const [servers, sentinels] = [input.nodes.filter(isServer), input.nodes.filter(isSentinel)];
  const names = servers.map(({ name }) => name);
  const [levelOf, low] = [(at: number) => top + ROWS.first + at * ROWS.pitch, top + ROWS.sentinels];
  const step = RADIUS.sentinel * 2.5;
  const seats = [
    ...servers.map((node, at) => seatOf(node, x, levelOf(at), names)),
    ...sentinels.map((node, at) => seatOf(node, x + at * step, low, names.slice(-1))),
  ];
  const rows = names.map((name, at): PlacedRow => {
    const y = levelOf(at);
    const strip = { left: from, right, top: y - TILE.height / 2, bottom: y + TILE.height / 2 };
    const label = { ...strip, top: strip.top - type.line - 4, bottom: strip.top - 4 };
    return { kind: 'server', names: [name], y, label, strip };
  });
  const watchers: PlacedRow = {
    kind: 'sentinels',
    names: sentinels.map(({ name }) => name),
    y: low,
    label: { left: x + sentinels.length * step - 10, right, top: low - type.line, bottom: low + type.line },
    strip: null,
  };
  const box = { left, right, top, bottom: top + PLAIN_SIZE.height };
  const [appLeft, appTop] = [x - APP.width / 2, top + APP.top];
  return {
    ...size,
    app: { left: appLeft, right: appLeft + APP.width, top: appTop, bottom: appTop + APP.height },
    ...scalesFor(RADIUS.master),
    seats: new Map(seats.map((seat) => [seat.name, seat])),
    labels: new Map(rows.map((row) => [row.names[0] ?? '', labelOf(row)])),
    detail: 'labels',
    route,
    taken: [...rows.flatMap(({ strip }) => strip ?? []), watchers.label],
    tiles: {
      servers: [...new Set([...FIRST_SERVERS, ...names])],
      columns: TILE.columns * 2,
      named: TILE.columns,
      keys: 1,
    },
    sizes: {
      ...sizesOf(PLAIN_SIZE.width, ROWS.pitch, type, 0),
      left,
      right,
      node: x,
      label: from,
      strip: from,
      tile: TILE.height,
      gap: TILE.gap,
      lines: 1,
      hasNotes: true,
      isWide: false,
    },
    islands: [{ box, border: null, rows: sentinels.length > 0 ? [...rows, watchers] : rows }],
    clients: [],
    stripLength: right - from + TILE.gap,
    hasChipColumn: false,
  };
}
