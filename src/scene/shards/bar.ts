// Computes the slot bar of the Shards view: its pieces (one for each slot range), the ribbons from the pieces
// to their shards, and the ranges that migrate atomically. Pure.
import { isTrafficName } from '../../engine/names.ts';
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import { SLOTS, TURN, centreOf, pathThrough } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import { portOf } from '../diagram/lines.ts';
import type { Path } from '../diagram/paths.ts';
import { migrationShapes, segmentShapes } from '../diagram/segments.ts';
import type { ClientShape } from '../diagram/shapes.ts';
import { gapLeftOf, lineToCard } from './routes.ts';
import type {
  AreaShape,
  BarPieceShape,
  NodeCard,
  PinShape,
  ShardsLayout,
  ShardsSceneRequest,
} from './shapes.ts';
import { segmentAt, slotX } from './slots.ts';
import { slotsName } from '../../story/state/selectionNames.ts';
import { displayName } from '../diagram/abbreviations.ts';
import { cardOf } from './cards.ts';

/** The largest number of pieces in the bar. With more ranges, the bar samples them at even steps. */
const MAX_BAR_PIECES = 256;
/** The most ranges without an owner that the bar tells apart. */
const MAX_UNOWNED_PIECES = 16;
/** The minimum width of a piece in px, so that a single slot is visible. */
const MIN_PIECE_WIDTH_PX = 3;

/** The most pieces of the bar that all get a ribbon. With more, only one piece of each shard has one. */
const MAX_RIBBONS = 16;

const slotAt = (angle: number): number => Math.round((angle / TURN) * SLOTS);

function pieceTitle(
  { first, last, shard, service, box }: Omit<BarPieceShape, 'title'>,
  pins: readonly Pick<PinShape, 'x'>[],
  { input: { texts, ring }, type, measure }: ShardsSceneRequest,
): BarPieceShape['title'] {
  const range = `${first}–${last}`;
  const trouble =
    shard < 0
      ? shardsTextsOf(texts).noOwner
      : service === 'served'
        ? null
        : service === 'readOnly' || service === 'writeOnly'
          ? texts.partly[service]
          : shardsTextsOf(texts)[service === 'slow' ? 'slow' : 'unserved'];
  const owner = displayName(segmentAt(ring, first)?.owner ?? '');
  // Once a shard has several pieces, some ribbons are long, so the title names the owner too.
  const isScattered = new Set(ring.map((segment) => segment.owner)).size < ring.length;
  const healthyTitles = isScattered ? [`${owner} · ${range}`, owner] : [range, owner];
  for (const text of trouble ? [`${range} · ${trouble}`, trouble] : healthyTitles) {
    const width = measure(text, 'strong', type.facts);
    const pad = Math.min(type.facts * 0.45, (box.right - box.left - width) / 2);
    const left = [box.left + pad, box.right - pad - width].find((start) =>
      pins.every(({ x }) => x < start - 3 || x > start + width + 3),
    );
    if (pad >= 2 && left !== undefined) return { text, left, right: left + width };
  }
  return null;
}

/**
 * Returns the bar as one piece without an owner. A server that becomes a cluster first claims only the slots in
 * which it has keys, and these are scattered over the whole bar.
 */
function unassignedBar(box: Box, { input, type, measure }: ShardsSceneRequest): BarPieceShape {
  const name = slotsName(0, SLOTS - 1);
  const text = shardsTextsOf(input.texts).unassigned;
  const left = box.left + type.facts * 0.45;
  const right = left + measure(text, 'strong', type.facts);
  return {
    key: 'unassigned',
    name,
    first: 0,
    last: SLOTS - 1,
    shard: -1,
    service: 'unserved',
    resumes: false,
    selected: input.selection === name,
    spoken: text,
    box,
    title: right < box.right ? { text, left, right } : null,
  };
}

export function barPieces(bar: Box, pins: readonly PinShape[], request: ShardsSceneRequest): BarPieceShape[] {
  const all = segmentShapes(request.input, false);
  if (all.filter(({ shard }) => shard < 0).length > MAX_UNOWNED_PIECES) return [unassignedBar(bar, request)];
  const step = all.length > MAX_BAR_PIECES ? SLOTS / MAX_BAR_PIECES : 1;
  const snapped = (angle: number): number => Math.ceil(slotAt(angle) / step) * step;
  return all
    .filter(({ from, to }) => snapped(from) < snapped(to))
    .map(({ from, to, ...segment }) => {
      const left = slotX(bar, snapped(from));
      const right = slotX(bar, snapped(to));
      const inset = Math.min(MIN_PIECE_WIDTH_PX, right - left - MIN_PIECE_WIDTH_PX) / 2;
      const box = { ...bar, left: left + inset, right: right - inset };
      const piece = { ...segment, first: slotAt(from), last: slotAt(to) - 1, box };
      return {
        ...piece,
        title: right - left < request.type.facts * 1.5 ? null : pieceTitle(piece, pins, request),
      };
    });
}

type Span = Pick<Box, 'left' | 'right'>;

const widthOf = ({ left, right }: Span): number => right - left;

const trapezoidPath = (upper: Span, top: number, lower: Span, bottom: number): string =>
  `${pathThrough([
    { x: upper.left, y: top },
    { x: upper.right, y: top },
    { x: lower.right, y: bottom },
    { x: lower.left, y: bottom },
  ])}Z`;

/**
 * Returns the ribbons from the pieces of a server's shard to its card. The first one carries the requests: it is
 * the shortest of those from large pieces, and so crosses the fewest others.
 */
export function ribbonsTo(server: string, pieces: readonly BarPieceShape[], layout: ShardsLayout) {
  const card = cardOf(server, layout);
  if (!card) return [];
  const own = pieces.flatMap(({ shard, box }) => (shard === layout.positions.get(server)?.shard ? box : []));
  const large = Math.max(...own.map(widthOf)) / 3;
  const rankOf = (box: Box): number =>
    Math.abs(centreOf(box).x - centreOf(card.box).x) + (widthOf(box) < large ? layout.width : 0);
  return own
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .slice(0, pieces.length > MAX_RIBBONS ? 1 : Infinity)
    .map((box, at) => {
      const path = lineToCard(portOf(box, 'bottom'), card, layout);
      // Only the first has dots. The others cross other shards' ribbons, and so are thin.
      return {
        path,
        width: Math.min(widthOf(box), at > 0 ? layout.em / 4 : ribbonWidth(path, card, layout)),
      };
    });
}

/** Returns the width of a ribbon. That of a single server has room for more dots, and one beside a card is narrow. */
export function ribbonWidth(path: Path, { box }: NodeCard, layout: ShardsLayout): number {
  const { em, isHeavy, bar, app, cards } = layout;
  if ((path.points.at(-1)?.y ?? 0) > box.top + 1) return Math.min(gapLeftOf(box.left, layout) / 2, 0.9 * em);
  const isAlone = !bar && !app && cards.length === 1;
  return Math.min(widthOf(box) / 3, em * (!isAlone ? 1.3 : isHeavy ? 3.4 : 2.6));
}

/** Returns the ribbons that join each shard's pieces of the bar to its owner's card, with or without traffic. */
export function ribbonAreas(
  pieces: readonly BarPieceShape[],
  { input, layout }: ShardsSceneRequest,
): AreaShape[] {
  const owners = new Map(input.ring.flatMap(({ shard, owner }) => (owner ? [[shard, owner]] : [])));
  return [...owners].flatMap(([shard, owner]) =>
    ribbonsTo(owner, pieces, layout).map(({ path, width }) => ({
      kind: 'ribbon',
      shard,
      width,
      server: owner,
      path: pathThrough(path.points),
    })),
  );
}

/** Returns the fan that joins the card of the workload's clients to the whole bar, or none without that card. */
export function fanAreas(bar: Box, clients: readonly ClientShape[]): AreaShape[] {
  const source = clients.find(({ names }) => names.some(isTrafficName))?.box;
  if (!source) return [];
  const inset = (source.bottom - source.top) / 2;
  const foot = { left: source.left + inset, right: source.right - inset };
  return [{ kind: 'fan', shard: -1, path: trapezoidPath(foot, source.bottom, bar, bar.top) }];
}

/** Returns a progress bar under the slot bar for each range that migrates atomically. */
export function migrationAreas(bar: Box, { input, type }: ShardsSceneRequest): AreaShape[] {
  const top = bar.bottom + 2;
  const bottom = bar.bottom + type.facts * 0.8;
  return migrationShapes(input, false).flatMap(({ shard, from, to, copied }) => {
    const left = slotX(bar, slotAt(from));
    const width = Math.max(2 * MIN_PIECE_WIDTH_PX, slotX(bar, slotAt(to)) - left);
    const path = (share: number): string => {
      const span = { left, right: left + width * share };
      return trapezoidPath(span, top, span, bottom);
    };
    return [
      { kind: 'range', shard, path: path(1) },
      { kind: 'copied', shard, path: path((copied - from) / (to - from)) },
    ];
  });
}
