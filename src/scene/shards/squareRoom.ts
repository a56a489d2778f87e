// Lists the places that a card of the Shards view can reserve for its squares.
// Boundary: all lengths are in em of a label. heights.ts chooses among the places.

/** The distances between neighbouring squares, the largest first. */
export const SQUARE_PITCH_EM = { huge: 1.3, large: 0.95, usual: 0.65, small: 0.45, tiny: 0.34 } as const;
/** The side of a square, as a share of the distance between two squares. */
export const SQUARE_SIDE_SHARE = 0.78;
/** The largest number of squares that are drawn for the keys that a server is expected to hold. */
export const USUAL_SQUARE_COUNT = 80;
/** The space below a band of squares. */
export const SQUARE_BAND_MARGIN_EM = 0.55;
/** The height of the line above a vessel, for its title. */
export const VESSEL_TITLE_EM = 1.5;
/** The narrowest card that can have its squares beside its label. */
const MIN_WIDTH_FOR_BESIDE_EM = 14;
/** The height that the clients, the bar and the funnels take, roughly. */
const HEIGHT_ABOVE_CARDS_EM = 9;
/**
 * The preferred squares, the largest first, with the least height for each row of cards and the least card width
 * that they need. With few columns, the level is easy to see, and stays when the cards get narrower.
 */
const preferredSquares = [
  { pitch: SQUARE_PITCH_EM.huge, columns: 12, rowHeight: 32, cardWidth: 26, isOnlyForVessels: true },
  { pitch: SQUARE_PITCH_EM.large, columns: 12, rowHeight: 20, cardWidth: 12, isOnlyForVessels: false },
  { pitch: SQUARE_PITCH_EM.usual, columns: 16, rowHeight: 9, cardWidth: 0, isOnlyForVessels: false },
];
/** The most rows of a band with the preferred squares, and of one with small squares. */
const MAX_BAND_ROWS = { preferred: 12, small: 6 } as const;
/** The numbers of rows that a vessel may have, the best first. */
const VESSEL_ROWS = [16, 14, 12, 10, 8, 6, 4];

export interface SquareRoom {
  /** Whether the squares are in a band at the card's bottom, beside its label, or left out. */
  readonly place: 'band' | 'beside' | 'none';
  /** The height that the squares add to each card. */
  readonly height: number;
  /** The largest width that the squares take. */
  readonly width: number;
  /** The distance between squares, as long as they fit. */
  readonly pitch: number;
  /** The number of rows that are kept free above the card, for a vessel that gets more memory. */
  readonly spareRows: number;
}

export const noSquareRoom: SquareRoom = { place: 'none', height: 0, width: 0, pitch: 0, spareRows: 0 };

interface SquareNeeds {
  readonly height: number;
  readonly cardWidth: number;
  /** The number of squares for which a card has room. */
  readonly squareCount: number;
  readonly hasVessels: boolean;
}

/** Returns the squares that suit the stage. They never grow when a column or a row is added. */
const preferredFor = ({ height, cardWidth, hasVessels }: SquareNeeds, rows: number) =>
  preferredSquares.find(
    (size) =>
      (hasVessels || !size.isOnlyForVessels) &&
      (height - HEIGHT_ABOVE_CARDS_EM) / rows >= size.rowHeight &&
      cardWidth >= size.cardWidth,
  );

/** Returns the bands with squares of this pitch that suit the needs, the best first. */
function bandsOf(pitch: number, maxColumns: number, maxRows: number, needs: SquareNeeds): SquareRoom[] {
  const { cardWidth, squareCount, hasVessels } = needs;
  const columns = Math.max(1, Math.min(maxColumns, Math.floor((cardWidth - 1.4) / pitch)));
  const rowCounts = hasVessels ? VESSEL_ROWS : [Math.min(maxRows, Math.ceil(squareCount / columns))];
  return rowCounts.map((rows) => ({
    place: 'band',
    height: rows * pitch + SQUARE_BAND_MARGIN_EM + (hasVessels ? VESSEL_TITLE_EM : 0),
    width: columns * pitch,
    pitch,
    spareRows: 0,
  }));
}

/** Returns the places in a card at which its squares can go, the best first, for this number of rows of cards. */
export function squareRooms(needs: SquareNeeds, rows: number): SquareRoom[] {
  const { small, tiny } = SQUARE_PITCH_EM;
  const size = preferredFor(needs, rows);
  const cramped = { ...noSquareRoom, width: Infinity, pitch: small };
  const title = needs.hasVessels ? VESSEL_TITLE_EM : 0;
  return [
    ...(size ? bandsOf(size.pitch, size.columns, MAX_BAND_ROWS.preferred, needs) : []),
    ...bandsOf(small, Infinity, MAX_BAND_ROWS.small, needs),
    { ...cramped, place: 'band', height: 3 * tiny + SQUARE_BAND_MARGIN_EM + title, pitch: tiny },
    ...(needs.cardWidth >= MIN_WIDTH_FOR_BESIDE_EM ? [{ ...cramped, place: 'beside' } as const] : []),
  ];
}

/** Returns a vessel's room without its upper half, which then stays free for twice the memory. */
export function withSpareRows(room: SquareRoom): SquareRoom {
  if (room.place !== 'band') return room;
  const rows = Math.round((room.height - SQUARE_BAND_MARGIN_EM - VESSEL_TITLE_EM) / room.pitch);
  const spareRows = Math.floor(rows / 2);
  return { ...room, spareRows, height: room.height - spareRows * room.pitch };
}
