// Measures what the cards of the Shards view hold, so that they are as large as their content. A picture that
// moves keeps the rows that have had content.
// Boundary: all lengths are in em of a label.
import type { PlacedKey, PlacementView, ServerKeys } from '../../engine/survey/view.ts';
import { keyTextWithin } from '../../story/commands/text.ts';
import { isLongName, radiusForMark } from '../diagram/abbreviations.ts';
import type { Typography } from '../diagram/fontSizes.ts';
import { clamp } from '../diagram/geometry.ts';
import type { StageInput } from '../diagram/input.ts';
import type { ViewLayoutRequest } from '../diagram/layout.ts';
import { appOf, hasGauges, hasNames, hasSquares, hasVessels } from './contents.ts';

export const KEY_LINE_EM = 1.9;
export const KEY_HEIGHT_EM = 1.6;
export const LABEL_LINE_EM = 1.3;
/** The distance from the middle of a node to the top of its crown, in radii. */
export const CROWN_TOP_RADII = 1.65;
/** The height of the line above a vessel, for its title. */
export const VESSEL_TITLE_EM = 1.5;
/** The distances between neighbouring squares, the largest first. */
export const SQUARE_PITCH_EM = { large: 0.95, usual: 0.58, small: 0.45, tiny: 0.34 } as const;
/** The side of a square, as a share of the distance between two squares. */
export const SQUARE_SIDE_SHARE = 0.78;
/** The largest number of squares that are drawn for the keys that a server is expected to hold. */
const USUAL_SQUARE_COUNT = 80;

/** The height of a gauge: as a bar alone, with its text, large, and with a line below it for the growth of the capacity. */
export const gaugeHeights = { grown: 3.9, large: 2.8, full: 2.3, thin: 0.9 } as const;

/** The header of a card: a master's radius, whether its label is below it or beside it, and the label's lines. */
export interface CardHeader {
  readonly r: number;
  readonly isStacked: boolean;
  readonly lines: number;
}

export interface SquareRoom {
  /** The distance between squares, as long as they fit. */
  readonly pitch: number;
  readonly columns: number;
  readonly rows: number;
}

/** Returns the padding of a card. It is 16 px at the usual size, and less in a narrow card. */
export const cardPadding = (width: number): number => (width < 12.5 ? 0.3 : 1.1);

/** Returns the least radius of a node that has some air around its name. */
export const leastRadius = (name: string): number =>
  clamp(0.95, isLongName(name) ? 0 : radiusForMark(name, 1) + 0.17, 1.3);

export const headerHeight = ({ r, isStacked, lines }: CardHeader): number =>
  0.5 + r * (CROWN_TOP_RADII + 1.25) + (isStacked ? lines * LABEL_LINE_EM : 0);

/** Returns the headers that suit a card's width, the lowest first. */
export function headersFor(width: number): readonly [CardHeader, CardHeader, CardHeader] {
  const beside = (r: number): CardHeader => ({ r, isStacked: false, lines: 2 });
  const stacked = (r: number, lines = 2): CardHeader => ({ r, isStacked: true, lines });
  if (width >= 12.5) return [beside(1), beside(1.25), beside(width >= 15 ? 1.5 : 1.25)];
  return [width >= 8.8 ? beside(1) : stacked(1, 1), stacked(1.05), stacked(1.3)];
}

export const keyChipWidth = (text: string, { type, measure }: Typography): number =>
  measure(text, 'mono', type.facts) + type.facts * 0.7;

/**
 * The longest key name that a card shows, in characters. It is more than a sentence shows, because keys with
 * a hash tag differ only at their ends.
 */
export const MAX_CARD_KEY_CHARS = 40;

/** Whether a person or a script has named a key, which has this reason to be shown. */
export const isOwnKey = (reason: PlacedKey['reason']): boolean => reason === 'typed' || reason === 'followed';

/** The widths of a card, of one whose keys are long, of one that stands alone with a gauge, a vessel or all slots, and of the gap after a key. */
const widthsInEm = { card: 16.5, most: 24, single: 24, gap: 0.35, tail: 6, shortKey: 3.5 } as const;
const MAX_KEY_LINES = 5;

/** Returns the width of each key, value and count that a server's card lists. */
function itemWidths({ name, count, keys }: ServerKeys, request: ViewLayoutRequest): number[] {
  const { key: followed, data, texts } = request.input;
  const named = keys.filter(({ reason }) => isOwnKey(reason) || !data?.placement?.hasManyKeys);
  const value = followed?.chips.find(({ node, isEmpty, differs }) => node === name && (differs || !isEmpty));
  const lost = followed?.lost?.filter(({ master }) => master === name) ?? [];
  const chips = [
    ...named.map(({ key }) => keyTextWithin(key, MAX_CARD_KEY_CHARS)),
    ...lost.map(({ key }) => texts.olderKey(key)),
    ...(value?.wordings.slice(1, 2) ?? []),
  ];
  const widths = chips.map((text) => keyChipWidth(text, request) / request.type.facts + widthsInEm.gap);
  return widths.length > 0 && named.length < count && !data?.placement?.hasManyKeys
    ? [...widths, widthsInEm.tail]
    : widths;
}

/** Returns the placement of the keys, if the cards list any. */
function listedKeys(input: StageInput): PlacementView | undefined {
  const placement = input.data?.placement;
  return placement?.hasManyKeys && !hasNames(input) ? undefined : placement;
}

/** Returns the number of lines that a key with its value takes in a card of this width. */
export const firstKeyLines = (width: number): number => (width < 14 ? 2 : 1);

/** Returns the natural width of a card, among this number of columns. */
export function naturalCardWidth(columns: number, request: ViewLayoutRequest): number {
  const { input } = request;
  if (columns === 1 && (hasGauges(input) || hasVessels(input) || input.deployment === 'cluster'))
    return widthsInEm.single;
  const keys = listedKeys(input)?.servers.flatMap(({ keys: own }) => own) ?? [];
  const texts = keys.flatMap(({ key, reason }) =>
    isOwnKey(reason) ? keyTextWithin(key, MAX_CARD_KEY_CHARS) : [],
  );
  const longest = Math.max(0, ...texts.map((text) => keyChipWidth(text, request) / request.type.facts));
  return clamp(widthsInEm.card, Math.ceil(longest + 2 * cardPadding(widthsInEm.card) + 0.3), widthsInEm.most);
}

/** Returns how many lines of keys the fullest card of this width has, or has had. */
export function keyLinesNeeded(width: number, request: ViewLayoutRequest): number {
  const { input } = request;
  const placement = listedKeys(input);
  if (!placement) return 0;
  const inner = width - 2 * cardPadding(width) + widthsInEm.gap;
  function linesOf(widths: readonly number[]): number {
    let [lines, free] = [0, 0];
    for (const each of widths) [lines, free] = each > free ? [lines + 1, inner - each] : [lines, free - each];
    return lines;
  }
  const hadKeys = placement.hasManyKeys ? 1 : Math.max(placement.peakKeys, Number(placement.hasTypedKeys));
  const before = input.isStill
    ? 0
    : Math.ceil(hadKeys / Math.max(1, Math.floor(inner / widthsInEm.shortKey)));
  // Among many keys, a card names only the latest few.
  const most = placement.hasManyKeys && !input.isStill ? firstKeyLines(width) : MAX_KEY_LINES;
  return Math.min(
    most,
    Math.max(before, ...placement.servers.map((server) => linesOf(itemWidths(server, request)))),
  );
}

/** The factor by which a master's keys may exceed the planned number, since slots hold unequal shares. */
export const HEADROOM = 1.05;

/** Rounds up to the next of 1, 2, 5, 10, 20, 50 … */
export function roundUpToNiceNumber(value: number): number {
  let power = 1;
  while (5 * power < value) power *= 10;
  return power * ([1, 2].find((step) => step * power >= value) ?? 5);
}

export const plannedKeysEach = ({ plannedKeys }: PlacementView): number =>
  roundUpToNiceNumber(plannedKeys / USUAL_SQUARE_COUNT);

export const largestCount = ({ servers }: PlacementView): number =>
  Math.max(0, ...servers.map(({ count }) => count));

/** The greatest height for squares that may be yet to come. More would leave an empty band in the card. */
const MAX_SQUARE_ROOM_EM = 2;
/** The number of squares for which a card has room until the keys are counted. Three masters with 1000 keys need it. */
const FIRST_SQUARE_COUNT = 70;

/** Returns the rooms that the squares may have in a card of this width, the lowest first. */
export function squareRoomsFor(width: number, { input }: ViewLayoutRequest): SquareRoom[] {
  if (!hasSquares(input)) return [];
  const { large, usual, small, tiny } = SQUARE_PITCH_EM;
  const columnsOf = (pitch: number, most: number): number =>
    clamp(1, Math.floor((width - 2 * cardPadding(width)) / pitch), most);
  if (hasVessels(input))
    return (
      [
        [tiny, 4],
        [small, 8],
        [usual, 8],
        [usual, 12],
        [width >= 20 ? large : usual, 12],
      ] as const
    ).map(([pitch, rows]) => ({ pitch, rows, columns: columnsOf(pitch, pitch < usual ? 20 : 12) }));
  const placement = input.data?.placement;
  const squaresFor = (view: PlacementView): number =>
    (input.isStill ? largestCount(view) : HEADROOM * view.plannedKeys) / plannedKeysEach(view);
  const isKnown = placement && (input.isStill || placement.plannedKeys > 0);
  const count = isKnown ? clamp(1, Math.ceil(squaresFor(placement)), USUAL_SQUARE_COUNT) : FIRST_SQUARE_COUNT;
  // A cache fills its room with the outlines of the keys that it had.
  const isCache = appOf(input)?.job === 'cache';
  const most = input.isStill || isCache ? Infinity : MAX_SQUARE_ROOM_EM;
  return [tiny, small, usual, ...(width >= 20 || isCache ? [large] : [])].flatMap((pitch) => {
    const columns = columnsOf(pitch, Infinity);
    // The smallest squares cannot shrink when the keys grow, so they have room to spare.
    const rows = Math.ceil((pitch === tiny && !input.isStill ? USUAL_SQUARE_COUNT : count) / columns);
    return pitch === tiny || rows * pitch <= most ? { pitch, columns, rows } : [];
  });
}
