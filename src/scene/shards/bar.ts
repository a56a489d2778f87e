// The bar of slots, the funnels from its pieces to their shards, and the ranges that migrate atomically. Pure.
import { SLOTS, TURN, pathThrough } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import { migrationShapes, segmentShapes } from '../diagram/segments';
import type { AreaShape, PieceShape, ShardsRequest } from './shapes';
import { slotX } from './slots';

/** Of more pieces, only those at even steps are drawn. */
const MOST_PIECES = 256;
/** A single slot can be seen, px. */
const LEAST_WIDTH = 3;

const slotAt = (angle: number): number => Math.round((angle / TURN) * SLOTS);

function titleOf(
  { first, last, shard, service, box }: Omit<PieceShape, 'title'>,
  { input: { texts }, type, measure }: ShardsRequest,
): PieceShape['title'] {
  const range = `${first}–${last}`;
  const trouble =
    shard < 0
      ? texts.shards.noOwner
      : service === 'served'
        ? null
        : service === 'readOnly' || service === 'writeOnly'
          ? texts.partly[service]
          : texts.shards[service === 'slow' ? 'slow' : 'unserved'];
  const left = box.left + type.facts * 0.45;
  for (const text of trouble ? [`${range} · ${trouble}`, trouble] : [range]) {
    const right = left + measure(text, 'strong', type.facts);
    if (right < box.right - 1) return { text, left, right };
  }
  return null;
}

export function piecesOf(bar: Box, request: ShardsRequest): PieceShape[] {
  const all = segmentShapes(request.input, false);
  const step = all.length > MOST_PIECES ? SLOTS / MOST_PIECES : 1;
  const snapped = (angle: number): number => Math.ceil(slotAt(angle) / step) * step;
  return all
    .filter(({ from, to }) => snapped(from) < snapped(to))
    .map(({ from, to, ...segment }) => {
      const [left, right] = [slotX(bar, snapped(from)), slotX(bar, snapped(to))];
      const inset = Math.min(LEAST_WIDTH, right - left - LEAST_WIDTH) / 2;
      const box = { ...bar, left: left + inset, right: right - inset };
      const piece = { ...segment, first: slotAt(from), last: slotAt(to) - 1, box };
      return {
        ...piece,
        title: right - left < request.type.facts * 3 ? null : titleOf(piece, request),
      };
    });
}

type Span = Pick<Box, 'left' | 'right'>;

const widthOf = ({ left, right }: Span): number => right - left;

const band = (upper: Span, top: number, lower: Span, bottom: number): string =>
  `${pathThrough([
    { x: upper.left, y: top },
    { x: upper.right, y: top },
    { x: lower.right, y: bottom },
    { x: lower.left, y: bottom },
  ])}Z`;

/** The pieces of a shard share the top of its column. */
export function funnelsOf(pieces: readonly PieceShape[], { layout, type }: ShardsRequest): AreaShape[] {
  const columns = new Map(
    layout.cards.flatMap(({ name, box, isApart }) =>
      isApart ? [] : [[layout.seats.get(name)?.shard ?? -1, box]],
    ),
  );
  const bottom = layout.zones[0]?.box.top ?? layout.grid.top;
  return [...columns].map(([shard, column]) => {
    const own = pieces.flatMap((piece) => (piece.shard === shard ? piece.box : []));
    const whole = own.reduce((sum, box) => sum + widthOf(box), 0);
    const scale = Math.min(4, (widthOf(column) - type.facts * 1.4) / whole);
    let right = (column.left + column.right - whole * scale) / 2;
    const paths = own.map((box) =>
      band(box, box.bottom, { left: right, right: (right += widthOf(box) * scale) }, bottom),
    );
    return { kind: 'funnel', shard, path: paths.join('') };
  });
}

export function copiesOf(bar: Box, { input, type }: ShardsRequest): AreaShape[] {
  const [top, bottom] = [bar.bottom + 2, bar.bottom + type.facts * 0.8];
  return migrationShapes(input, false).flatMap(({ shard, from, to, copied }) => {
    const left = slotX(bar, slotAt(from));
    const width = Math.max(2 * LEAST_WIDTH, slotX(bar, slotAt(to)) - left);
    const path = (share: number): string => {
      const span = { left, right: left + width * share };
      return band(span, top, span, bottom);
    };
    return [
      { kind: 'range', shard, path: path(1) },
      { kind: 'copied', shard, path: path((copied - from) / (to - from)) },
    ];
  });
}
