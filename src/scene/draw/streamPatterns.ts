// Draws streams of requests for an animated SVG: dashed lines of dots that CSS moves, as dense as the real
// requests. Single dots would need a keyframe for each move.
import { pathThrough } from '../diagram/geometry.ts';
import { pathLength, measurePath } from '../diagram/paths.ts';
import { REQUEST_DOT_EM, dotRows, pointOn } from '../signs/traffic.ts';
import type { StreamShape } from '../signs/traffic.ts';
import { setAttributes } from './drawHelpers.ts';
import type { DrawOptions, Layer } from './drawHelpers.ts';
import { drawTraffic } from './drawTraffic.ts';

/** A pattern repeats after this many px. Each of the gaps below divides it. */
const PATTERN_PERIOD_PX = 240;
const dotGapsPx = [8, 10, 12, 15, 20, 24, 30, 40, 60, 80, 120, 240];
const STEPS = 12;

export const PATTERN_CSS =
  '@media screen and (prefers-reduced-motion:no-preference){path[stroke-dashoffset]{animation:flow 4s linear infinite}}' +
  `@keyframes flow{from{stroke-dashoffset:${PATTERN_PERIOD_PX}px}}\n`;

function patternOf({ course, dots, isStopped }: StreamShape): { d: string; gap: number } {
  const end = isStopped ? course.stop : 1;
  const rows = (dots.length > 6 ? dotRows : [0]).map((lane, row) =>
    Array.from({ length: STEPS + 1 }, (_, step) =>
      pointOn(course, (end * (step || row * 0.4)) / STEPS, lane),
    ),
  );
  const idealGap = rows.reduce((sum, row) => sum + pathLength(measurePath(row)), 0) / dots.length;
  return {
    d: rows.map(pathThrough).join(''),
    gap: dotGapsPx.find((gap) => gap * 1.12 >= idealGap) ?? PATTERN_PERIOD_PX,
  };
}

/** Draws each stream as rows of dots that move by the CSS in `PATTERN_CSS`. The layer must be empty. */
export function drawStreamPatterns(layer: Layer, streams: readonly StreamShape[], brush: DrawOptions): void {
  for (const stream of streams) {
    const group = layer.append('g');
    drawTraffic(group, [stream], brush);
    if (stream.dots.length === 0) continue;
    const { d, gap } = patternOf(stream);
    for (const part of stream.course.overSlots ? ['.hs-casing', '.hs-requests'] : ['.hs-requests'])
      setAttributes(group.select<SVGPathElement>(part).node(), {
        d,
        'stroke-dasharray': `0 ${gap}`,
        'stroke-dashoffset': 0,
      });
    // A pattern cannot change its colour on the way, so its dots get an outline that shows over the slots.
    if (stream.course.overSlots)
      group.select('.hs-casing').attr('stroke-width', brush.type.facts * REQUEST_DOT_EM + 2);
  }
}
