// The scale of Flow's strips. A strip's length depends only on how many writes it shows, and grows with them.
// Boundary: numbers only. Lengths are px, and include the gap after the last tile.
import type { TilesView } from '../../story/state/run';

export interface Ruler extends Pick<TilesView, 'pace' | 'isPartial'> {
  /** The length of a full strip. */
  readonly room: number;
  /** The length of a tile in a bar, of one with a key, and of one that says how many older writes it stands for. */
  readonly cell: number;
  readonly named: number;
  readonly fold: number;
}

export interface Scale {
  /** Where the strip's first so many writes end. */
  at(writes: number): number;
  /** So many of its oldest writes have no tile of their own. */
  readonly bundled: number;
}

/** So many writes fill this share of a strip evenly. Later ones approach its end. */
const EVEN = { writes: 500, share: 0.62 };
/** About so many first writes get this share besides, so that a small amount can be seen. */
const FIRST = { writes: 15, share: 0.08 };
/** However long a run lasts, its latest writes are as wide as if they had followed so many. */
const YOUNG = 240;

/** The share of a strip that so many writes fill, in every run. */
function shareOf(writes: number): number {
  const even = (writes / EVEN.writes) * EVEN.share;
  const rest = 1 - EVEN.share;
  const main = even <= EVEN.share ? even : 1 - rest ** 2 / (even - EVEN.share + rest);
  return (1 - FIRST.share) * main + (FIRST.share * writes) / (writes + FIRST.writes);
}

/** The oldest writes make room for the latest. */
const shareWithin = (total: number, writes: number): number =>
  Math.min(shareOf(writes), shareOf(total) - shareOf(YOUNG + total - writes) + shareOf(YOUNG));

function scaleOfMany({ pace, isPartial, room, cell, named }: Ruler, total: number): Scale {
  const least = Math.min(cell / 2, room / 4);
  const usual = pace === 'surge' ? Math.min(room, total * named) : least + (room - least) * shareOf(total);
  const length = isPartial ? room : usual; // the total is no longer known
  const at = (writes: number): number =>
    writes === 0 ? 0 : least + ((length - least) * shareWithin(total, writes)) / shareOf(total);
  return { at, bundled: total };
}

/** `news` of the strip's `total` writes, the latest, have to be seen. A full strip of few writes folds the others into one tile. */
export function scaleOf(ruler: Ruler, total: number, news: number): Scale {
  const { pace, room, named, fold } = ruler;
  if (pace !== 'few') return scaleOfMany(ruler, total);
  const shown = Math.max(1, news, Math.floor((room - fold) / named));
  if (total * named <= room || shown >= total)
    return { at: (writes) => writes * Math.min(named, room / total), bundled: 0 };
  const pitch = Math.min(named, (room - fold) / shown);
  const bundled = total - shown;
  const at = (writes: number): number =>
    writes < bundled ? ((room - shown * pitch) * writes) / bundled : room - (total - writes) * pitch;
  return { at, bundled };
}
