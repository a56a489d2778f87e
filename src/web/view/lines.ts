// Figures over time as a filled line, and the present instant as a mark. A click asks for its instant.
// Boundary: draws numbers into an element that the caller has.
import { pointer, select } from 'd3';

export interface Point {
  /** µs. */
  readonly at: number;
  readonly value: number;
}

interface Line {
  readonly points: readonly Point[];
  readonly width: number;
  readonly height: number;
  /** The present instant, µs. */
  readonly now: number;
  readonly onPick: (at: number) => void;
}

const TOP = 4;

export function drawLine(element: SVGSVGElement, { points, width, height, now, onPick }: Line): void {
  const end = Math.max(1, points.at(-1)?.at ?? 1);
  const most = Math.max(...points.map(({ value }) => value), Number.MIN_VALUE);
  const x = (at: number): number => (at / end) * width;
  const y = (value: number): number => height - (value / most) * (height - TOP);
  const corners = points.map(({ at, value }) => `${x(at).toFixed(1)},${y(value).toFixed(1)}`);
  const svg = select(element)
    .attr('viewBox', `0 0 ${width} ${height}`)
    .attr('width', width)
    .attr('height', height)
    .on('click', (event: MouseEvent) => onPick(Math.round((pointer(event, element)[0] / width) * end)));
  svg
    .selectAll('path')
    .data([`M0,${height}L${corners.join('L')}L${width},${height}Z`])
    .join('path')
    .attr('d', (path) => path);
  svg
    .selectAll('line')
    .data(now <= end ? [x(now)] : [])
    .join('line')
    .attr('x1', (at) => at)
    .attr('x2', (at) => at)
    .attr('y1', 0)
    .attr('y2', height);
}
