// Keys and load on the ring: a fine bar for each 64 slots along its inner edge, and a triangle at the slot of a hot key.
// Boundary: pure. Without slots a key has no place, so the bars are spread evenly.
import { TURN, pathThrough, polar, slotAngle } from '../diagram/geometry';
import { keysOf } from '../diagram/metrics';
import { arrowHead } from '../diagram/paths';
import { isServer } from '../diagram/servers';
import { BARS, EVEN, meanOf } from '../diagram/slotFacts';
import type { StageInput } from '../diagram/stage';
import type { HistogramShape, HotShape } from './dataShapes';
import type { Drawn } from './pill';

/** The highest bar, in widths of the ring, and the lowest in px. */
const TALLEST = 0.86;
const LOWEST = 2.5;

/** Each further key gets the bar in the middle of the widest gap: the bits of its number, reversed. */
const turns = Array.from({ length: BARS }, (_, bar) =>
  [0, 1, 2, 3, 4, 5, 6, 7].reduce((turn, bit) => 2 * turn + ((bar >> bit) & 1), 0),
);

export function binsIn({
  data,
  nodes,
  metrics,
  deployment,
}: Pick<StageInput, 'data' | 'nodes' | 'metrics' | 'deployment'>): readonly number[] {
  if (!data || deployment === 'cluster') return data?.bins ?? [];
  const owner = nodes.filter(isServer).find(({ slots }) => slots.length > 0);
  const keys = owner ? keysOf(owner, metrics) : 0;
  return turns.map((turn) => (turn < keys ? 1 : 0));
}

export function histogramShape(input: StageInput, { layout: { geometry } }: Drawn): HistogramShape {
  const { ring, ringInner } = geometry;
  const bins = binsIn(input);
  const full = Math.max(Math.max(1, meanOf(bins)) / EVEN, ...bins);
  const bars = bins.map((keys, bar) => {
    if (keys === 0) return '';
    const angle = ((bar + 0.5) / BARS) * TURN;
    const height = Math.max(LOWEST, (keys / full) * TALLEST * (ring - ringInner));
    return pathThrough([polar(geometry, angle, ringInner), polar(geometry, angle, ringInner + height)]);
  });
  return { path: bars.join(''), width: ((TURN * ringInner) / BARS) * 0.5 };
}

export function hotShape(
  { data }: StageInput,
  { layout: { geometry }, texts, type, measure }: Drawn,
): HotShape | null {
  if (!data?.hot) return null;
  const { ring, ringInner, client } = geometry;
  const angle = slotAngle(data.hot.slot + 0.5);
  const size = Math.max(8, ring * 0.06);
  const half = measure(texts.data.hot, 'strong', type.mono) / 2;
  const reach = Math.abs(Math.sin(angle)) * half + Math.abs(Math.cos(angle)) * type.mono * 0.6;
  const middle = ringInner - size - 6 - reach;
  return {
    path: arrowHead(polar(geometry, angle, ringInner - 2), geometry, size),
    text: middle - reach > client ? texts.data.hot : '',
    ...polar(geometry, angle, middle),
  };
}
