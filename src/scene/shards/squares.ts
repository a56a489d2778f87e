// Computes the small squares that represent each server's keys, on one scale for all cards. Pure.
import { labelLineBoxes } from '../diagram/textBounds';
import type { Box } from '../diagram/geometry';
import { isServer } from '../../story/state/servers';
import type { NodeShape } from '../diagram/shapes';
import { CARD_PADDING_EM } from './heights';
import { type CardContents, hasSquares } from './keys';
import type { NodeCard, ShardsSceneRequest, SquaresShape } from './shapes';

/** The distances from one square to the next, in em. The largest one that keeps the scale is used. */
const SQUARE_SPACINGS_EM = [0.95, 0.75, 0.6] as const;
/**
 * The minimum number of squares that a card must have room for. A smaller card gets none, and does not decide
 * the scale.
 */
const MIN_SQUARE_CAPACITY = 10;
const MAX_SQUARES = 250;
/**
 * The factor by which the scale of the squares exceeds the expected number of keys, so that it stays the same
 * while keys arrive and move.
 */
const HEADROOM = 1.1;
/**
 * The largest ratio of expected to current keys for which the scale of the squares allows for the expected
 * ones.
 */
const MAX_EXPECTED_GROWTH = 5;
/** The width (em) reserved for a label, so that the squares beside it stay in place when its text changes. */
const LABEL_WIDTH_EM = 7.6;

interface FilledCard extends Pick<CardContents, 'count' | 'free'> {
  readonly card: NodeCard;
  readonly node: NodeShape;
}

const columnsIn = ({ left, right }: Box, pitch: number): number =>
  Math.max(0, Math.floor((right - left) / pitch));

const squareCapacity = (box: Box, pitch: number): number =>
  Math.min(MAX_SQUARES, columnsIn(box, pitch) * Math.max(0, Math.floor((box.bottom - box.top) / pitch)));

function besideLabel({ card, node }: FilledCard, request: ShardsSceneRequest): Box[] {
  const place = request.layout.labels.get(card.name);
  if (!place?.beside) return [];
  const em = request.type.facts;
  const ends = node.label ? labelLineBoxes(node.label, request).map(({ right }) => right + em / 2) : [];
  const left = [1, 1.4, 1.8]
    .map((times) => place.x + times * LABEL_WIDTH_EM * em)
    .find((x) => ends.every((end) => end <= x));
  return left === undefined ? [] : [{ ...place.box, left, right: card.box.right - CARD_PADDING_EM * em }];
}

/** Rounds up to the next of 1, 2, 5, 10, 20, 50 … */
function roundUpToNiceNumber(value: number): number {
  let power = 1;
  while (5 * power < value) power *= 10;
  return power * ([1, 2].find((step) => step * power >= value) ?? 5);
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
  if (!placement?.hasManyKeys || !hasSquares(layout)) return [];
  const movedFrom = (server: string): number =>
    layout.modulo && (placement.servers.find(({ name }) => name === server)?.movedByModulo ?? 0);
  const pitches = SQUARE_SPACINGS_EM.map((pitch) => pitch * request.type.facts);
  const smallest = Math.min(...pitches);
  const areas = filled.flatMap((each) => {
    const [box] = [...each.free, ...besideLabel(each, request)].toSorted(
      (a, b) => squareCapacity(b, smallest) - squareCapacity(a, smallest),
    );
    const { count: keys, node } = each;
    return keys !== null && box && squareCapacity(box, smallest) >= MIN_SQUARE_CAPACITY
      ? { keys, node, box }
      : [];
  });
  const maxKeys = Math.max(1, ...areas.map(({ keys }) => keys));
  const expected = HEADROOM * placement.expectedKeys;
  const planned = expected <= MAX_EXPECTED_GROWTH * maxKeys ? Math.max(maxKeys, expected) : maxKeys;
  const capacityWith = (pitch: number): number =>
    Math.min(...areas.map(({ box }) => squareCapacity(box, pitch)));
  const keysEach = roundUpToNiceNumber(planned / capacityWith(smallest));
  const pitch = pitches.find((each) => planned <= keysEach * capacityWith(each)) ?? smallest;
  return areas.map(({ keys, node: { name, shard }, box }) => ({
    server: name,
    shard,
    source: sourceOf(name, request),
    count: Math.ceil(keys / keysEach),
    keysEach,
    hollow: Math.round(movedFrom(name) / keysEach),
    columns: columnsIn(box, pitch),
    pitch,
    x: box.left,
    y: box.top,
  }));
}
