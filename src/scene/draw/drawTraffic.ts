// Draws streams of requests as SVG. For speed, all dots of a stream are one path. So are its crosses for
// failures, and the holes that mark reads.
import { pathThrough, roundToTenth, pointTowards } from '../diagram/geometry';
import type { Point } from '../diagram/geometry';
import { hueClass } from '../diagram/hues';
import type { StreamShape } from '../signs/traffic';
import { setAttributes, setAttribute, setTextContent } from './drawHelpers';
import type { DrawOptions, Layer } from './drawHelpers';

/**
 * The largest number of request streams that each get an SVG element. With more, those of one colour share
 * one.
 */
const MAX_SEPARATE_STREAMS = 12;
/** The diameter of a request's dot. */
const DOT_EM = 0.44;
/** The diameter of the hole in the dot of a read. */
const HOLE_EM = 0.25;

/** Returns SVG path data that draws a dot at each point, as a line of zero length with a round cap. */
export const dotsPath = (dots: readonly Point[]): string =>
  dots.map(({ x, y }) => `M${roundToTenth(x)} ${roundToTenth(y)}h0`).join('');

function crossesPath(crosses: readonly Point[], em: number): string {
  const size = roundToTenth(em * 0.55);
  return crosses
    .map(
      ({ x, y }) =>
        `M${roundToTenth(x - size / 2)} ${roundToTenth(y - size / 2)}l${size} ${size}m0 -${size}l-${size} ${size}`,
    )
    .join('');
}

/** Returns the path of the bar at which a blocked stream ends: across the stream, and a little wider. */
function barPath({ course: { at, stop } }: StreamShape, em: number): string {
  const middle = at(stop, 0);
  return pathThrough([-0.5, 0.5].map((lane) => pointTowards(at(stop, lane), middle, -em * 0.3)));
}

/** Draws the labels of streams, and a fixed line along each stream that has a label. */
function drawStreamLabels(layer: Layer, streams: readonly StreamShape[], em: number): void {
  const labelled = streams.flatMap(({ label, course, shard }) => (label ? { ...label, course, shard } : []));
  layer
    .selectAll<SVGPathElement, unknown>('path.hs-stream-line')
    .data(labelled)
    .join((enter) => enter.insert('path', 'g'))
    .each(function place({ course, shard }) {
      const d = pathThrough(Array.from({ length: 41 }, (_, step) => course.at(step / 40, 0)));
      setAttributes(this, { class: `hs-stream-line ${hueClass(shard)}`, fill: 'none', d });
    });
  layer
    .selectAll<SVGTextElement, unknown>('text')
    .data(labelled)
    .join('text')
    .each(function place({ text, x, y }) {
      setAttributes(this, { class: 'hs-stream-label', 'font-size': em, x, y });
      setTextContent(this, text);
    });
}

export function drawTraffic(
  layer: Layer,
  streams: readonly StreamShape[],
  { type: { facts: em } }: DrawOptions,
): void {
  const mergesByColour = streams.length > MAX_SEPARATE_STREAMS;
  const groups = new Map<string, StreamShape[]>();
  for (const stream of streams) {
    const key = mergesByColour ? hueClass(stream.shard) : stream.server;
    groups.set(key, [...(groups.get(key) ?? []), stream]);
  }
  layer
    .selectAll<SVGGElement, [string, StreamShape[]]>('g')
    .data([...groups], ([key]) => key)
    .join((enter) => {
      const group = enter.insert('g', 'text');
      for (const part of ['casing', 'requests', 'reads', 'stop', 'failures'])
        group.append('path').attr('class', `hs-${part}`);
      return group;
    })
    .each(function place([key, groupStreams]) {
      const [casing = null, requests = null, reads = null, stop = null, failures = null] = this.children;
      const d = dotsPath(groupStreams.flatMap(({ dots }) => dots));
      const stopped = mergesByColour
        ? []
        : groupStreams.filter(({ isStopped, dots }) => isStopped && dots.length > 0);
      setAttribute(this, 'class', `hs-stream ${hueClass(groupStreams[0]?.shard ?? 0)}`);
      setAttribute(this, 'data-stream', mergesByColour ? null : key);
      setAttributes(casing, {
        d: groupStreams[0]?.course.crossesSlots ? d : '',
        'stroke-width': em * DOT_EM + 2.5,
      });
      setAttributes(requests, { d, 'stroke-width': em * DOT_EM });
      setAttributes(reads, {
        d: dotsPath(groupStreams.flatMap(({ dots }) => dots.filter(({ isRead }) => isRead))),
        'stroke-width': em * HOLE_EM,
      });
      setAttributes(stop, {
        d: stopped.map((stream) => barPath(stream, em)).join(''),
        'stroke-width': em * 0.26,
      });
      setAttributes(failures, {
        d: crossesPath(
          groupStreams.flatMap(({ crosses }) => crosses),
          em,
        ),
        'stroke-width': em * 0.16,
      });
    });
  drawStreamLabels(layer, streams, em);
}
