// Lists the places that a card of the Shards view can reserve for its squares.
// Boundary: all lengths are in em of a label. heights.ts chooses among the places.

/**
 * The distance between neighbouring squares, which stand for a server's keys. `usual` is the default, and the
 * others are for cards with more or less room.
 */
export const SQUARE_PITCH_EM = { large: 0.95, usual: 0.65, small: 0.45, tiny: 0.34 } as const;
/** The largest number of squares that are drawn for the keys that a server is expected to hold. */
export const USUAL_SQUARE_COUNT = 80;
/** The space below a band of squares. */
export const SQUARE_BAND_MARGIN_EM = 0.45;
/** The narrowest card that can have its squares beside its label. */
const MIN_WIDTH_FOR_BESIDE_EM = 14;
/** The narrowest card that has large squares. Only a single column is that wide. */
const MIN_WIDTH_FOR_LARGE_EM = 26;
const MAX_BAND_ROWS = 6;

export interface SquareRoom {
  /** Whether the squares are in a band below the card's header, beside its label, or left out. */
  readonly place: 'band' | 'beside' | 'none';
  /** The height that the squares add to each card. */
  readonly height: number;
}

export const noSquareRoom: SquareRoom = { place: 'none', height: 0 };

const band = (rows: number, pitch: number): SquareRoom => ({
  place: 'band',
  height: rows * pitch + SQUARE_BAND_MARGIN_EM,
});

interface SquareNeeds {
  readonly cardWidth: number;
  /** The number of squares for which a card has room. */
  readonly squareCount: number;
}

const rowsFor = ({ cardWidth, squareCount }: SquareNeeds, pitch: number): number =>
  Math.min(MAX_BAND_ROWS, Math.ceil(squareCount / Math.max(1, Math.floor((cardWidth - 1.4) / pitch))));

/** Returns the height up to which a band grows if the stage has height to spare. */
export function maxBandHeight(needs: SquareNeeds): number {
  const pitch = SQUARE_PITCH_EM[needs.cardWidth >= MIN_WIDTH_FOR_LARGE_EM ? 'large' : 'usual'];
  return band(rowsFor(needs, pitch), pitch).height;
}

/** Returns the places in a card at which its squares can go, the best first. The first fits all squares. */
export function squareRooms(needs: SquareNeeds): SquareRoom[] {
  const { small, tiny } = SQUARE_PITCH_EM;
  const beside: SquareRoom[] =
    needs.cardWidth >= MIN_WIDTH_FOR_BESIDE_EM ? [{ place: 'beside', height: 0 }] : [];
  return [band(rowsFor(needs, small), small), band(3, tiny), ...beside];
}
