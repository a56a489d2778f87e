// Shares the height of the stage among pins, bar, client and cards. As it gets lower, the client goes, then the keys, then the pins.
// Boundary: all lengths are in em of a label, and none depends on what happens in the run.

export const KEY_LINE = 1.9;
export const KEY_HEIGHT = 1.6;
export const PAD = 0.45;
export const LABEL_LINE = 1.3;
/** From the middle of a node to the top of its crown, in radii. */
export const CROWN = 1.65;

/** The head of a card: a master's radius, and its label beside or below it. */
export interface Head {
  readonly r: number;
  readonly isStacked: boolean;
  readonly lines: number;
}

export interface Heights {
  readonly head: Head;
  readonly pins: number;
  readonly bar: number;
  /** From the bar to the first row. */
  readonly funnel: number;
  readonly hasClient: boolean;
  readonly gap: number;
  /** The lines for keys in each row. */
  readonly keyLines: readonly number[];
  readonly unused: number;
}

export interface Room {
  readonly height: number;
  readonly cardWidth: number;
  readonly isSlotted: boolean;
  readonly hasZones: boolean;
}

export const headHeight = ({ r, isStacked, lines }: Head): number =>
  0.25 + r * (CROWN + 1.25) + (isStacked ? lines * LABEL_LINE : 0) + 0.25;

/** The best first. */
function headsFor({ cardWidth }: Room): Head[] {
  const beside = (r: number): Head => ({ r, isStacked: false, lines: 2 });
  const stacked = (r: number, lines = 2): Head => ({ r, isStacked: true, lines });
  if (cardWidth >= 12.5) return (cardWidth >= 16 ? [1.7, 1.35, 1] : [1.2, 1]).map(beside);
  return [stacked(1.35), stacked(1.05), cardWidth >= 8.8 ? beside(1) : stacked(1, 1)];
}

export const bands = { pins: 2.4, bar: 1.7, client: 5.6, funnel: 1 } as const;
const gapOf = ({ hasZones }: Room): number => (hasZones ? 2.1 : 1.35);
/** The first zone's name may stand above it. */
const titleOf = ({ hasZones }: Room): number => (hasZones ? 0.8 : 0);

/** The height that is left for keys. */
function spare(
  room: Room,
  rows: number,
  head: Head,
  { pins, funnel }: Pick<Heights, 'pins' | 'funnel'>,
): number {
  const above = funnel + titleOf(room) + (room.isSlotted ? pins + bands.bar : 0);
  return room.height - above - rows * headHeight(head) - (rows - 1) * gapOf(room);
}

const least = { pins: 0, funnel: bands.funnel, lines: 0 };

export function mostRows(room: Room): number {
  let rows = 1;
  while (headsFor(room).some((head) => spare(room, rows + 1, head, least) >= 0)) rows++;
  return rows;
}

/** The first row has the masters of most runs, so it gets more. */
function keyLinesOf(lines: number, rows: number, { hasZones, cardWidth }: Room): number[] {
  const isNarrow = cardWidth < 14;
  const fair = Math.floor(lines / rows);
  const others = Math.min(isNarrow ? 3 : 2, hasZones || fair < 2 ? fair : Math.floor((lines - 1) / rows));
  const first = hasZones ? others : Math.min(isNarrow ? 6 : 3, lines - others * (rows - 1));
  return Array.from({ length: rows }, (_, row) => (row === 0 ? first : others));
}

export function heightsOf(room: Room, rows: number): Heights {
  const heads = headsFor(room);
  const fewest = room.hasZones ? rows : 1;
  // With many rows, a run is about its replicas, so their keys matter more than the client.
  const withClient = rows > 2 ? [rows + 2, rows] : [rows + 2, rows, fewest];
  const wishes = [
    ...withClient.map((lines) => ({ pins: bands.pins, funnel: bands.client, lines })),
    ...[rows, fewest, 0].map((lines) => ({ ...least, pins: bands.pins, lines })),
    least,
  ];
  const { head, pins, funnel, left } = wishes
    .flatMap((wish) => heads.map((each) => ({ ...wish, head: each, left: spare(room, rows, each, wish) })))
    .reduce((best, next) => (best.left >= best.lines * KEY_LINE ? best : next));
  const keyLines = keyLinesOf(Math.max(0, Math.floor(left / KEY_LINE)), rows, room);
  const rest = Math.max(0, left - KEY_LINE * keyLines.reduce((sum, lines) => sum + lines));
  const air = Math.min(1, rest / (rows + 2.5));
  return {
    head,
    keyLines,
    pins: room.isSlotted ? pins : 0,
    bar: room.isSlotted ? bands.bar + air / 2 : 0,
    funnel: funnel + titleOf(room) + 3 * air,
    hasClient: funnel === bands.client,
    gap: gapOf(room) + air,
    unused: rest - air * (rows + 2.5),
  };
}
