// The place of everything in Flow: islands, rows, nodes, labels and strips. Pure.
import { hasCorner } from '../diagram/corner';
import type { Box } from '../diagram/geometry';
import type { Label } from '../diagram/labels';
import { addButtonOn, scalesFor } from '../diagram/layout';
import type { Layout, Seat } from '../diagram/layout';
import { hasSlots, isSentinel, shardOf } from '../diagram/servers';
import type { NodeView, StageInput } from '../diagram/stage';
import type { Arranging } from '../diagram/view';
import { clientsOn } from './clients';
import type { FlowLayout, PlacedIsland, PlacedRow } from './places';
import { route } from './routes';
import { MOST_SERVERS, foremost, islandsOf, shownServers } from './rows';
import type { Island, Row } from './rows';
import { NAMED_RADIUS, pitchesOn, sizesOf } from './sizes';
import type { Sizes } from './sizes';

/** The key field covers so much of the bottom left corner, px. A low stage cannot spare it. */
const FIELD = 58;
const LOW = 400;
/** A row of sentinels has no strip, and is so much lower than a server's. */
const SHORT = 0.8;
/** From one node of a shared row to the next, in radii. */
const SPACING = 2.4;
/** How many keys a click on a tile names. */
const NAMED_KEYS = 3;

const weightOf = ({ kind }: Row): number => (kind === 'server' || kind === 'disk' ? 1 : SHORT);

/** From top to bottom: the line of the scale, then the islands with a gap between them. */
function stack(islands: readonly Island[], { size: { width, height }, type, input }: Arranging) {
  const { line } = type;
  const foot = input.hasField && hasCorner({ width }) && height >= LOW ? FIELD + 6 : 4;
  const weight = islands.flatMap(({ rows }) => rows).reduce((sum, row) => sum + weightOf(row), 0);
  const room = height - line - 6 - foot;
  const isAmple = room / weight > line * 4.5;
  const [pad, gap] = [room / weight > line * 3.8 ? line * 0.5 : 3, line * (isAmple ? 2.2 : 1.2)];
  /** The note of an island's last strip has to stay on the island. */
  const tailOf = ({ rows }: Island): number =>
    islands.length > 1 && rows.at(-1)?.kind === 'server' ? line * 0.5 : 0;
  const fixed = islands.reduce((sum, island) => sum + 2 * pad + tailOf(island) + gap, -gap);
  const pitch = Math.max(12, Math.min(pitchesOn(width, type)[1], (room - fixed) / weight));
  let y = line + 6 + Math.max(0, room - fixed - pitch * weight) * 0.45;
  const stacked = islands.map((island) => {
    const top = y;
    y += pad;
    const rows = island.rows.map((row) => ({
      row,
      y: (y += weightOf(row) * pitch) - (weightOf(row) * pitch) / 2,
    }));
    y += pad + tailOf(island) + gap;
    return { ...island, rows, top, bottom: y - gap };
  });
  return { pitch, stacked };
}

const isFront = (node: NodeView): boolean =>
  hasSlots(node) || (node.role === 'master' && node.process !== 'dead');

/** Nodes that share a row leave room for its label, which stands to their right. */
function seatsIn(row: Row, y: number, sizes: Sizes, { input, type }: Arranging): Omit<Seat, 'beside'>[] {
  const isShared = weightOf(row) < 1;
  const room = sizes.right - sizes.node - type.facts * (sizes.isWide ? 13 : 9);
  const small = Math.min(
    sizes.replica,
    Math.max(type.facts * NAMED_RADIUS, room / row.nodes.length / SPACING),
  );
  const r = (node: NodeView): number => (isShared ? small : isFront(node) ? sizes.master : sizes.replica);
  const nodes =
    row.kind === 'disk' ? [] : foremost(row.nodes, Math.max(3, Math.floor(room / (small * SPACING))), input);
  return nodes.map((node, at) => ({
    name: node.name,
    shard: shardOf(node),
    front: isFront(node),
    x: sizes.node + at * small * SPACING,
    y,
    r: r(node),
  }));
}

function placeRow(row: Row, middle: number, sizes: Sizes, request: Arranging) {
  const { type, size, input } = request;
  const { isWide, tile, lines, hasNotes } = sizes;
  const words = lines * type.line;
  const isShared = weightOf(row) < 1;
  const y = isWide || isShared ? middle : middle + (words - (hasNotes ? type.line : 0)) / 2;
  const seats = seatsIn(row, isWide || hasNotes ? y : middle, sizes, request);
  const button = addButtonOn(size);
  const isAtButton = y + tile / 2 > button.y - button.r;
  const end = Math.min(sizes.right, isAtButton ? button.x - button.r - 4 : Infinity);
  const last = seats.at(-1);
  const left = isShared && last ? last.x + last.r * 1.2 + type.facts : sizes.label;
  const bottom = isWide || isShared ? y + words / 2 : y - tile / 2 - 3;
  const chip = input.key?.chips.length && !isWide && !isShared ? type.mono * 7 : 0;
  const right = isWide && !isShared ? sizes.strip - 6 : end - chip;
  const label: Box = { left, right, top: bottom - words, bottom };
  const strip = isShared ? null : { left: sizes.strip, right: end, top: y - tile / 2, bottom: y + tile / 2 };
  const placed: PlacedRow = { kind: row.kind, names: row.nodes.map(({ name }) => name), y, label, strip };
  return { placed, seats };
}

/** It asks for both lines. A low row joins them. */
function labelAt({ label: box }: PlacedRow, share: number): Label {
  const [x, y] = [box.left, (box.top + box.bottom) / 2];
  return { anchor: 'start', beside: false, x, y, extent: (box.right - box.left) * share, lines: 2, box };
}

/** Where a row has no room below its label, the value of the followed key stands at the end of its strip. */
const chipRoom = ({ input, type }: Arranging, sizes: Sizes, pitch: number): number =>
  input.key?.chips.length && sizes.isWide && pitch < type.line * 4.6 ? type.mono * 9 : 0;

/** What buttons and the words of messages should leave in sight: strips with their notes, other rows' labels, and the arrows. */
function takenBy(rows: readonly PlacedRow[], sizes: Sizes, { type }: Arranging): Box[] {
  const { hasNotes, isWide, node, master } = sizes;
  const levels = rows.flatMap(({ kind, y }) => (kind === 'server' ? y : []));
  const below = hasNotes && isWide ? type.line + 8 : 0;
  return [
    ...rows.flatMap(({ strip }) => (strip ? { ...strip, bottom: strip.bottom + below } : [])),
    ...rows.flatMap(({ kind, label }) => (kind === 'server' ? [] : label)),
    { left: node - master * 1.35 - 12, right: node + 6, top: levels[0] ?? 0, bottom: levels.at(-1) ?? 0 },
  ];
}

function roomForServers({ input, size, type }: Arranging): number {
  const rows = (size.height - type.line - 16) / pitchesOn(size.width, type)[0];
  return Math.max(2, Math.min(MOST_SERVERS, Math.floor(rows - (input.nodes.some(isSentinel) ? SHORT : 0))));
}

export function layoutOf(request: Arranging, before: FlowLayout | null): FlowLayout {
  const { input, size, type, measure } = request;
  const shown = shownServers(input, roomForServers(request), before?.tiles.servers ?? []);
  const { pitch, stacked } = stack(islandsOf(input, shown), request);
  const usual = sizesOf(size.width, pitch, type, measure(input.texts.flow.clients, 'strong', type.facts));
  // A text counts the tiles of a bare figure, so a phone gets as many as a laptop.
  const sizes = input.isBare && !usual.isWide ? { ...usual, tile: Math.min(usual.tile, 20), gap: 3 } : usual;
  const seated = stacked.map(({ rows }) => rows.map(({ row, y }) => placeRow(row, y, sizes, request)));
  const all = seated.flat();
  const rows = all.map(({ placed }) => placed);
  const neighbours = (at: number): string[] => [at - 1, at + 1].flatMap((i) => rows[i]?.names ?? []);
  const seats = new Map(
    all.flatMap((row, at) =>
      row.seats.map((seat) => [seat.name, { ...seat, beside: neighbours(at) }] as const),
    ),
  );
  const islands = stacked.map(({ top, bottom, border }, at): PlacedIsland => {
    const own = (seated[at] ?? []).map(({ placed }) => placed);
    const box = { left: sizes.outer[0], right: sizes.outer[1], top, bottom };
    return { box, border, rows: own };
  });
  const clients = sizes.client > 0 ? clientsOn(islands, sizes, request) : [];
  const strips = rows.flatMap(({ strip }) => strip ?? []);
  const chips = chipRoom(request, sizes, pitch);
  const length = Math.min(sizes.right, ...strips.map(({ right }) => right)) - sizes.strip - chips + sizes.gap;
  const columns = Math.max(3, Math.floor(length / (Math.max(sizes.tile, type.facts * 1.6) + sizes.gap)));
  const keyWidth = input.isBare ? 0 : type.mono * (sizes.isWide ? 5.6 : 4);
  const named = Math.min(columns, Math.floor(length / (keyWidth + sizes.gap)));
  const share = (input.isBare || type.least) && sizes.lines === 1 ? 0.82 : 1; // on one line, a state is bold
  return {
    ...size,
    ...scalesFor(sizes.master),
    seats,
    labels: new Map(
      rows.flatMap((row) => (row.kind === 'server' ? [[row.names[0] ?? '', labelAt(row, share)]] : [])),
    ),
    detail: 'labels',
    route,
    taken: [...takenBy(rows, sizes, request), ...clients.map(({ box }) => box)],
    tiles: { servers: shown.map(({ name }) => name), columns, named, keys: NAMED_KEYS },
    sizes,
    islands,
    clients,
    stripLength: length,
    hasChipColumn: chips > 0,
  };
}

const sameInput = (a: StageInput, b: StageInput): boolean =>
  (['nodes', 'cuts', 'selection', 'texts', 'processes', 'hasField', 'only', 'isBare'] as const).every(
    (part) => a[part] === b[part],
  ) &&
  a.data?.disk?.name === b.data?.disk?.name &&
  a.key?.master === b.key?.master &&
  a.key?.chips.length === b.key?.chips.length;

const printed = (layout: Layout): string => JSON.stringify([layout, [...layout.seats]]);

/** The layout before, if nothing has moved. */
export const keptIfSame = <L extends Layout>(before: L | null, layout: L): L =>
  before && printed(before) === printed(layout) ? before : layout;

export function createLayout(): (request: Arranging) => FlowLayout {
  let last: { stage: string; input: StageInput; layout: FlowLayout } | null = null;
  return (request) => {
    const { input, size, type } = request;
    const stage = `${size.width}x${size.height} ${type.facts}`;
    if (last?.stage === stage && sameInput(last.input, input)) return last.layout;
    const before = last?.layout ?? null;
    last = { stage, input, layout: keptIfSame(before, layoutOf(request, before)) };
    return last.layout;
  };
}
