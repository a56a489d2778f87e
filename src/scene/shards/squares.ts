// Computes the small squares that fill each server from the bottom, on one scale for all cards. They stand for
// keys, or for bytes if a server has a memory limit. The scale depends only on the layout and on the most that a
// server has had, so it stays while servers fail or keys move. Pure.
import type { PlacementView, ServerKeys } from '../../engine/survey/view.ts';
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import type { Box } from '../diagram/geometry.ts';
import { isServer } from '../../story/state/servers.ts';
import { HEADROOM, SQUARE_PITCH_EM, largestCount, plannedKeysEach, roundUpToNiceNumber } from './cardSize.ts';
import { cardOf } from './cards.ts';
import { isOrderList } from '../diagram/keyCounts.ts';
import { appOf } from './contents.ts';
import type { ShardsSceneRequest, SquaresShape } from './shapes.ts';
import { keyMovesShown } from './traces.ts';

const MAX_SQUARES = 250;

export interface SquareScale {
  /** The number of keys or bytes that a square stands for. */
  readonly unit: number;
  readonly ownScale?: number;
  /** The distance between two squares, px. */
  readonly pitch: number;
  /** The caption's wordings for the scale. */
  readonly wordings: readonly string[];
}

/** Returns how many squares fit in a length. The tolerance absorbs rounding errors in an exact fit. */
const squaresAlong = (length: number, pitch: number): number => Math.floor(length / pitch + 0.01);

const squareCapacity = ({ left, right, top, bottom }: Box, pitch: number): number =>
  Math.min(MAX_SQUARES, squaresAlong(right - left, pitch) * squaresAlong(bottom - top, pitch));

/**
 * Returns the number of keys for each square, and the distance between squares in px. The planned keys decide
 * the number, unless the area is too small for the fullest server even with the smallest squares.
 */
function keyScaleFor(area: Box, placement: PlacementView, { input, layout, type }: ShardsSceneRequest) {
  const { tiny } = SQUARE_PITCH_EM;
  const em = type.facts;
  const maxKeys = input.isStill
    ? largestCount(placement)
    : Math.max(placement.peakKeys, HEADROOM * placement.plannedKeys);
  const capacityWith = (pitch: number): number => Math.max(1, squareCapacity(area, pitch * em));
  const ownScale = roundUpToNiceNumber(Math.max(plannedKeysEach(placement), maxKeys / capacityWith(tiny)));
  const unit = Math.max(ownScale, input.leastScale ?? 0);
  const pitch = Object.values(SQUARE_PITCH_EM).find(
    (each) => each <= layout.squarePitch && maxKeys <= unit * capacityWith(each),
  );
  return { unit, ownScale, pitch: (pitch ?? tiny) * em };
}

/** Returns the bytes for each square. If there is room, the run's first limit is a whole number of rows. */
function bytesPerSquare(
  area: Box,
  pitch: number,
  { firstLimit, peak }: NonNullable<PlacementView['memoryRange']>,
): number {
  const rows = Math.max(1, squaresAlong(area.bottom - area.top, pitch));
  const firstRows = rows / 2 ** Math.max(0, Math.ceil(Math.log2(peak / firstLimit)));
  return firstLimit / (Math.floor(firstRows) || firstRows) / squaresAlong(area.right - area.left, pitch);
}

/** Returns the scale of all squares, or null if the cards have none. */
export function squareScale(request: ShardsSceneRequest): SquareScale | null {
  const { input, layout, type } = request;
  const placement = input.data?.placement;
  // The areas of all cards have the same size.
  const area = layout.cards.find(({ squares }) => squares)?.squares;
  if (!placement || !area) return null;
  if (layout.hasVessels) {
    if (!placement.memoryRange) return null;
    const pitch = layout.squarePitch * type.facts;
    const unit = bytesPerSquare(area, pitch, placement.memoryRange);
    return { unit, pitch, wordings: shardsTextsOf(input.texts).byteScale(unit) };
  }
  // Also before the first order, or the legend would come and go.
  if (isOrderList(Math.max(1, ...placement.servers.map(({ count }) => count)), input)) return null;
  const scale = keyScaleFor(area, placement, request);
  const first = keyScaleFor(area, { ...placement, peakKeys: 0 }, request);
  return { ...scale, wordings: shardsTextsOf(input.texts).scale(scale.unit, first.unit) };
}

/**
 * Returns the server from which a server's new keys come: its master, or the source of a migration. Null if
 * clients write them.
 */
function sourceOf(name: string, { input }: ShardsSceneRequest): string | null {
  const servers = input.nodes.filter(isServer);
  const { master, migrations } = servers.find((node) => node.name === name) ?? {};
  const copying = migrations?.find(({ end }) => end === 'target');
  return master ?? copying?.peer ?? servers.find(({ movesSlotsTo }) => movesSlotsTo === name)?.name ?? null;
}

/** Returns the cells of a server's overhead, and its squares. A server with any key has a square. */
function levelOf({ count: keys, memory }: ServerKeys, unit: number, cells: number, hasVessel: boolean) {
  if (!hasVessel) return { base: 0, count: Math.ceil(keys / unit) };
  const least = Math.min(1, keys);
  const level = Math.min(cells, Math.max(least, Math.round(memory.used / unit)));
  const base = keys > 0 ? Math.min(level - least, Math.round(memory.overhead / unit)) : level;
  return { base, count: level - base };
}

export function squareShapes({ unit, pitch }: SquareScale, request: ShardsSceneRequest): SquaresShape[] {
  const { input, layout } = request;
  return input.nodes.filter(isServer).flatMap(({ name, shard }) => {
    const area = cardOf(name, layout)?.squares;
    const held = input.data?.placement?.servers.find((server) => server.name === name);
    // A cache shows the keys that it had.
    const had =
      appOf(input)?.job === 'cache' && !layout.hasVessels ? (input.data?.placement?.peaks[name] ?? 0) : 0;
    if (!area || (!held && had === 0)) return [];
    const columns = squaresAlong(area.right - area.left, pitch);
    const cells = columns * squaresAlong(area.bottom - area.top, pitch);
    const { base, count } = held ? levelOf(held, unit, cells, layout.hasVessels) : { base: 0, count: 0 };
    // Keys that have left are taken to be as large as those that have stayed.
    const keysEach = layout.hasVessels ? (held?.count ?? 0) / Math.max(1, count) || Infinity : unit;
    const left = keyMovesShown(request).reduce((sum, { from, keys }) => sum + (from === name ? keys : 0), 0);
    return {
      server: name,
      shard,
      source: sourceOf(name, request),
      base,
      count,
      unit,
      hollow: layout.modulo && Math.round((held?.movedByModulo ?? 0) / keysEach),
      outlines: Math.max(
        0,
        Math.min(cells - base - count, Math.max(Math.ceil(left / keysEach), Math.ceil(had / unit) - count)),
      ),
      columns,
      pitch,
      x: layout.hasVessels ? (area.left + area.right - columns * pitch) / 2 : area.left,
      y: area.bottom,
    };
  });
}
