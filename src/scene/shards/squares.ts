// Computes the small squares that represent each server's keys, on one scale for all cards. The scale depends
// only on the layout and on the most keys that a server has had, so it stays while servers fail or keys move.
// Pure.
import type { PlacementView } from '../../engine/survey/view';
import type { Box } from '../diagram/geometry';
import { isServer } from '../../story/state/servers';
import type { NodeShape } from '../diagram/shapes';
import type { CardContents } from './keys';
import type { NodeCard, ShardsSceneRequest, SquaresShape } from './shapes';
import { SQUARE_PITCH_EM, USUAL_SQUARE_COUNT } from './squareRoom';

const MAX_SQUARES = 250;
/** The factor by which a master's keys may exceed the planned number, since slots hold unequal shares. */
const HEADROOM = 1.05;

interface FilledCard extends Pick<CardContents, 'count'> {
  readonly card: NodeCard;
  readonly node: NodeShape;
}

/** Returns how many squares fit in a length. The tolerance absorbs rounding errors in an exact fit. */
const squaresAlong = (length: number, pitch: number): number => Math.floor(length / pitch + 0.01);

const squareCapacity = ({ left, right, top, bottom }: Box, pitch: number): number =>
  Math.min(MAX_SQUARES, squaresAlong(right - left, pitch) * squaresAlong(bottom - top, pitch));

/** Rounds up to the next of 1, 2, 5, 10, 20, 50 … */
function roundUpToNiceNumber(value: number): number {
  let power = 1;
  while (5 * power < value) power *= 10;
  return power * ([1, 2].find((step) => step * power >= value) ?? 5);
}

export const plannedKeysEach = ({ plannedKeys }: PlacementView): number =>
  roundUpToNiceNumber(plannedKeys / USUAL_SQUARE_COUNT);

export const largestCount = ({ servers }: PlacementView): number =>
  Math.max(0, ...servers.map(({ count }) => count));

/**
 * Returns the number of keys for each square, and the distance between squares in px. The planned keys decide
 * the number, unless the area is too small for the fullest server even with the smallest squares.
 */
function scaleFor(card: NodeCard, area: Box, placement: PlacementView, { input, type }: ShardsSceneRequest) {
  const { large, usual, small, tiny } = SQUARE_PITCH_EM;
  const em = type.facts;
  const maxKeys = input.isStill
    ? largestCount(placement)
    : Math.max(placement.peakKeys, HEADROOM * placement.plannedKeys);
  const capacityWith = (pitch: number): number => Math.max(1, squareCapacity(area, pitch * em));
  const keysEach = roundUpToNiceNumber(Math.max(plannedKeysEach(placement), maxKeys / capacityWith(tiny)));
  // A server with a memory limit is expected to fill up, so its squares are small from the start.
  const pitches =
    !input.isStill && card.gauges.some(({ kind }) => kind === 'memory') ? [small] : [large, usual, small];
  const pitch = pitches.find((each) => maxKeys <= keysEach * capacityWith(each)) ?? tiny;
  return { keysEach, pitch: pitch * em };
}

/**
 * Returns the server from which a server's new keys come: its master, or the source of a migration. Null if
 * clients write them.
 */
function sourceOf(name: string, { input: { nodes, data } }: ShardsSceneRequest): string | null {
  const keys = data?.placement?.servers.find((server) => server.name === name)?.keys;
  const master = nodes.filter(isServer).find((node) => node.name === name)?.master;
  return master ?? keys?.findLast(({ from }) => from)?.from ?? null;
}

export function squareShapes(filled: readonly FilledCard[], request: ShardsSceneRequest): SquaresShape[] {
  const { input, layout } = request;
  const placement = input.data?.placement;
  // The areas of all cards have the same size.
  const [first] = layout.cards;
  if (!placement || !first?.squares) return [];
  const movedFrom = (server: string): number =>
    layout.modulo && (placement.servers.find(({ name }) => name === server)?.movedByModulo ?? 0);
  const { keysEach, pitch } = scaleFor(first, first.squares, placement, request);
  const firstScale = scaleFor(first, first.squares, { ...placement, peakKeys: 0 }, request);
  return filled.flatMap(({ count: keys, node: { name, shard }, card: { squares } }) =>
    keys === null || !squares
      ? []
      : {
          server: name,
          shard,
          source: sourceOf(name, request),
          count: Math.ceil(keys / keysEach),
          keysEach,
          firstKeysEach: firstScale.keysEach,
          hollow: Math.round(movedFrom(name) / keysEach),
          columns: squaresAlong(squares.right - squares.left, pitch),
          pitch,
          x: squares.left,
          y: squares.top,
        },
  );
}
