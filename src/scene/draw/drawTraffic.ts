// Draws streams of requests as SVG. All dots of a stream are one path, and so are its crosses.
import { pathThrough, rounded, towards } from '../diagram/geometry';
import type { Point } from '../diagram/geometry';
import { hueClass } from '../diagram/hues';
import type { StreamShape } from '../signs/traffic';
import { setAll, setAttribute } from './brush';
import type { Brush, Layer } from './brush';

/** More streams share one element for each colour. */
const MOST_STREAMS = 12;
/** The width of a dot, em. */
const DOT = 0.38;

/** Each has a round cap, and no length. */
export const dotsPath = (dots: readonly Point[]): string =>
  dots.map(({ x, y }) => `M${rounded(x)} ${rounded(y)}h0`).join('');

function crossesPath(crosses: readonly Point[], em: number): string {
  const size = rounded(em * 0.55);
  return crosses
    .map(
      ({ x, y }) =>
        `M${rounded(x - size / 2)} ${rounded(y - size / 2)}l${size} ${size}m0 -${size}l-${size} ${size}`,
    )
    .join('');
}

/** Across the stream, and a little wider. */
function barPath({ course: { at, stop } }: StreamShape, em: number): string {
  const middle = at(stop, 0);
  return pathThrough([-0.5, 0.5].map((lane) => towards(at(stop, lane), middle, -em * 0.3)));
}

export function drawTraffic(
  layer: Layer,
  streams: readonly StreamShape[],
  { type: { facts: em } }: Brush,
): void {
  const isCrowd = streams.length > MOST_STREAMS;
  const groups = new Map<string, StreamShape[]>();
  for (const stream of streams) {
    const key = isCrowd ? hueClass(stream.shard) : stream.server;
    groups.set(key, [...(groups.get(key) ?? []), stream]);
  }
  layer
    .selectAll<SVGGElement, [string, StreamShape[]]>('g')
    .data([...groups], ([key]) => key)
    .join((enter) => {
      const group = enter.append('g');
      for (const part of ['casing', 'requests', 'stop', 'failures'])
        group.append('path').attr('class', `hs-${part}`);
      return group;
    })
    .each(function place([key, own]) {
      const [casing = null, requests = null, stop = null, failures = null] = this.children;
      const d = dotsPath(own.flatMap(({ dots }) => dots));
      const stopped = isCrowd ? [] : own.filter(({ isStopped, dots }) => isStopped && dots.length > 0);
      setAttribute(this, 'class', `hs-stream ${hueClass(own[0]?.shard ?? 0)}`);
      setAttribute(this, 'data-stream', isCrowd ? null : key);
      setAll(casing, { d: own[0]?.course.crossesSlots ? d : '', 'stroke-width': em * DOT + 2.5 });
      setAll(requests, { d, 'stroke-width': em * DOT });
      setAll(stop, { d: stopped.map((stream) => barPath(stream, em)).join(''), 'stroke-width': em * 0.26 });
      setAll(failures, {
        d: crossesPath(
          own.flatMap(({ crosses }) => crosses),
          em,
        ),
        'stroke-width': em * 0.16,
      });
    });
}
