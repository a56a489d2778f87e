// Divides the places of a history into columns, so that all that matters now is in sight. Source: SPEC W16. Boundary: numbers only.
import type { TilesWanted } from '../view';

/** Places in the histories of one shard. */
export interface Span {
  /** The earliest one that has to be in sight, and the one after the last. */
  readonly from: number;
  readonly end: number;
  /** A new column begins at each of these: where histories part, and where a copy has stopped. In order, from 0. */
  readonly breaks: readonly number[];
}

export interface Scale {
  readonly perTile: number;
  /** There are few enough columns for each tile to show its key. */
  readonly isNamed: boolean;
}

/** The number of the column that has this place, counted from the beginning of the run. */
function columnAt({ breaks }: Span, place: number, perTile: number): number {
  let column = 0;
  for (const [i, from] of breaks.entries()) {
    const next = breaks[i + 1] ?? Infinity;
    if (place < next) return column + Math.floor((place - from) / perTile);
    column += Math.ceil((next - from) / perTile);
  }
  return column;
}

/** The first bundle takes one column. Before the first place that matters, some columns show what all have in common. */
function windowOf(span: Span, { perTile, isNamed }: Scale, wanted: TilesWanted) {
  const room = Math.max(1, (isNamed ? wanted.named : wanted.columns) - 1);
  const total = span.end === 0 ? 0 : columnAt(span, span.end - 1, perTile) + 1;
  const latest = Math.max(0, columnAt(span, span.from, perTile) - Math.floor(room / 5));
  return { room, earliest: Math.max(0, total - room), latest };
}

/** 1, 2, 5, 10, 20, 50 … */
const coarser = (perTile: number): number => perTile * (`${perTile}`.startsWith('2') ? 2.5 : 2);

/** The finest scale that shows all spans, with at least so many writes in a tile. */
export function scaleFor(spans: readonly Span[], least: number, wanted: TilesWanted): Scale {
  const fits = (scale: Scale): boolean =>
    spans.every((span) => {
      const { earliest, latest } = windowOf(span, scale, wanted);
      return earliest <= latest || (!scale.isNamed && scale.perTile >= span.end);
    });
  let scale = { perTile: 1, isNamed: true };
  while (scale.perTile < least || !fits(scale))
    scale = { perTile: scale.isNamed ? 1 : coarser(scale.perTile), isNamed: false };
  return scale;
}

/** The first place of each column after the first bundle. A full strip moves by a third, so that tiles mostly stand still. */
export function columnsOf(span: Span, scale: Scale, wanted: TilesWanted): number[] {
  const { room, earliest, latest } = windowOf(span, scale, wanted);
  const step = scale.isNamed ? 1 : Math.ceil(room / 3);
  let skipped = Math.max(earliest, Math.min(latest, Math.ceil(earliest / step) * step));
  const starts: number[] = [];
  for (const [i, from] of span.breaks.entries()) {
    const next = span.breaks[i + 1] ?? span.end;
    for (let at = from + skipped * scale.perTile; at < next; at += scale.perTile) starts.push(at);
    skipped = Math.max(0, skipped - Math.ceil((next - from) / scale.perTile));
  }
  return starts;
}
