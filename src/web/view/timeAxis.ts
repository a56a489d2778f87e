// The common base of small charts: sets their size, and draws an axis of seconds below the plot.
import { axisBottom, select } from 'd3';
import type { ScaleLinear } from 'd3';

/** The space at each end of the axis, for half a tick label, px. */
export const AXIS_MARGIN_PX = 22;
const AXIS_HEIGHT_PX = 24;
const PX_PER_TICK = 90;

/**
 * Sizes an SVG for a plot of `height` px with a time axis below it, and draws that axis. Returns the
 * selection in which to draw the plot.
 */
export function withTimeAxis(
  element: SVGSVGElement,
  x: ScaleLinear<number, number>,
  width: number,
  height: number,
) {
  const svg = select(element)
    .attr('viewBox', `0 0 ${width} ${height + AXIS_HEIGHT_PX}`)
    .attr('width', width)
    .attr('height', height + AXIS_HEIGHT_PX);
  const axis = axisBottom<number>(x)
    .ticks(width / PX_PER_TICK)
    .tickSize(4)
    .tickSizeOuter(0)
    .tickFormat((seconds) => `${seconds} s`);
  svg
    .selectAll<SVGGElement, null>('.time-axis')
    .data([null])
    .join('g')
    .attr('class', 'time-axis')
    .attr('transform', `translate(0,${height})`)
    .call(axis);
  return svg;
}
