// Many runs as dots over a line of time: where they are dense, most outages end. Each dot opens its run.
// Boundary: draws numbers into an element that the caller has; knows no runs.
import { select } from 'd3';

export interface Dot {
  readonly seed: number;
  /** Seconds. */
  readonly value: number;
}

interface Spread {
  readonly dots: readonly Dot[];
  readonly width: number;
  /** The unit behind the figures of the axis. */
  readonly unit: string;
  readonly onPick: (seed: number) => void;
}

const RADIUS = 2.6;
const MARGIN = 14;
const AXIS = 20;

interface Placed extends Dot {
  readonly x: number;
  readonly row: number;
}

/** Dots of the same place stand above one another. */
function placed({ dots, width }: Spread): {
  readonly all: readonly Placed[];
  readonly ticks: readonly (readonly [number, number])[];
} {
  const values = dots.map(({ value }) => value);
  const [least, most] = [Math.min(...values), Math.max(...values)];
  const scale = (value: number): number =>
    MARGIN + ((value - least) / Math.max(most - least, 0.1)) * (width - 2 * MARGIN);
  const heights = new Map<number, number>();
  const all = dots
    .toSorted((a, b) => a.seed - b.seed)
    .map((dot) => {
      const column = Math.round(scale(dot.value) / (2 * RADIUS));
      const row = heights.get(column) ?? 0;
      heights.set(column, row + 1);
      return { ...dot, x: column * 2 * RADIUS, row };
    });
  return {
    all,
    ticks: [least, (least + most) / 2, most].map(
      (value) => [Math.round(value * 10) / 10, scale(value)] as const,
    ),
  };
}

export function drawSpread(element: SVGSVGElement, spread: Spread): void {
  const { all, ticks } = placed(spread);
  const rows = Math.max(1, ...all.map(({ row }) => row + 1));
  const floor = rows * 2 * RADIUS + 4;
  const svg = select(element)
    .attr('width', spread.width)
    .attr('height', floor + AXIS)
    .attr('viewBox', `0 0 ${spread.width} ${floor + AXIS}`);
  svg
    .selectAll<SVGCircleElement, Placed>('circle')
    .data(all, ({ seed }) => String(seed))
    .join('circle')
    .attr('r', RADIUS - 0.4)
    .attr('cx', ({ x }) => x)
    .attr('cy', ({ row }) => floor - RADIUS - row * 2 * RADIUS)
    .on('click', (_, { seed }) => spread.onPick(seed));
  svg
    .selectAll<SVGTextElement, readonly [number, number]>('text')
    .data(ticks)
    .join('text')
    .attr('x', (_, i) => (i * spread.width) / 2)
    .attr('y', floor + AXIS - 5)
    .attr('text-anchor', (_, i) => (['start', 'middle', 'end'] as const)[i] ?? 'middle')
    .text(([value]) => `${value} ${spread.unit}`);
}
