// The scale of Flow's strips, which maps a number of writes to a length. A strip's length depends only on how
// many writes it shows, and grows with them.
// Boundary: numbers only. Lengths are px, and include the gap after the last tile.
import type { TilesView } from '../../story/state/run';

export interface StripRuler extends Pick<TilesView, 'pace' | 'isPartial'> {
  /** The length of a full strip (a server's row of tiles), px. */
  readonly room: number;
  /** The length of one tile in a bar of many writes, px. */
  readonly cell: number;
  /** The length of a tile that shows a key's name, px. */
  readonly named: number;
  /** The length of the tile that counts older writes, px. */
  readonly fold: number;
}

export interface StripScale {
  /** Returns the distance from the strip's start to the end of its first `writes` writes, px. */
  at(writes: number): number;
  /** The number of oldest writes that have no tile of their own. */
  readonly bundled: number;
}

/** The linear part of the scale: this many writes fill this share of a strip. Later ones approach its end. */
const LINEAR_PART = { writes: 500, share: 0.62 };
/**
 * The `share` of a strip that is set aside for roughly its first `writes` writes, so that a small number is
 * visible.
 */
const FIRST_WRITES_BONUS = { writes: 15, share: 0.08 };
/**
 * The number of writes that are assumed to precede the latest ones when their width is computed, however many
 * really did. It keeps them visible in a long run.
 */
const LATEST_WRITES_OFFSET = 240;

/** Returns the share of a strip that a number of writes fills. It is the same in every run. */
function shareOf(writes: number): number {
  const linear = (writes / LINEAR_PART.writes) * LINEAR_PART.share;
  const rest = 1 - LINEAR_PART.share;
  const main = linear <= LINEAR_PART.share ? linear : 1 - rest ** 2 / (linear - LINEAR_PART.share + rest);
  return (
    (1 - FIRST_WRITES_BONUS.share) * main +
    (FIRST_WRITES_BONUS.share * writes) / (writes + FIRST_WRITES_BONUS.writes)
  );
}

/**
 * Returns the share of a strip that the first `writes` of `total` writes fill. The oldest are compressed to
 * make room for the latest.
 */
const shareWithin = (total: number, writes: number): number =>
  Math.min(
    shareOf(writes),
    shareOf(total) - shareOf(LATEST_WRITES_OFFSET + total - writes) + shareOf(LATEST_WRITES_OFFSET),
  );

function scaleOfMany({ pace, isPartial, room, cell, named }: StripRuler, total: number): StripScale {
  const minLength = Math.min(cell / 2, room / 4);
  const lengthForTotal =
    pace === 'surge' ? Math.min(room, total * named) : minLength + (room - minLength) * shareOf(total);
  const length = isPartial ? room : lengthForTotal; // the total is no longer known
  const at = (writes: number): number =>
    writes === 0 ? 0 : minLength + ((length - minLength) * shareWithin(total, writes)) / shareOf(total);
  return { at, bundled: total };
}

/**
 * Returns the scale for a strip of `total` writes, of which the latest `minVisible` must be visible. When a
 * strip of few writes is full, the older ones are folded into one tile.
 */
export function stripScaleOf(ruler: StripRuler, total: number, minVisible: number): StripScale {
  const { pace, room, named, fold } = ruler;
  if (pace !== 'few') return scaleOfMany(ruler, total);
  const shown = Math.max(1, minVisible, Math.floor((room - fold) / named));
  if (total * named <= room || shown >= total)
    return { at: (writes) => writes * Math.min(named, room / total), bundled: 0 };
  const tileLength = Math.min(named, (room - fold) / shown);
  const bundled = total - shown;
  const at = (writes: number): number =>
    writes < bundled
      ? ((room - shown * tileLength) * writes) / bundled
      : room - (total - writes) * tileLength;
  return { at, bundled };
}
