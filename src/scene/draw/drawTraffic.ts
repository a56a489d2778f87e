// Draws streams of requests as SVG. For speed, all dots of a stream are one path. So are its crosses for
// failures.
import { pathThrough, roundToTenth } from '../diagram/geometry.ts';
import type { Point } from '../diagram/geometry.ts';
import { hueClass } from '../diagram/hues.ts';
import { CROSS_EM, REQUEST_DOT_EM, pointAcross } from '../signs/traffic.ts';
import type { StreamShape } from '../signs/traffic.ts';
import { setAttribute, setAttributes, setTextContent } from './drawHelpers.ts';
import type { DrawOptions, Layer } from './drawHelpers.ts';

/**
 * The largest number of request streams that each get an SVG element. With more, those of one colour share
 * one.
 */
const MAX_SEPARATE_STREAMS = 12;
/** Returns SVG path data that draws a dot at each point, as a line of zero length with a round cap. */
export const dotsPath = (dots: readonly Point[]): string =>
  dots.map(({ x, y }) => `M${roundToTenth(x)} ${roundToTenth(y)}h0`).join('');

function crossesPath(crosses: readonly Point[], em: number): string {
  const size = roundToTenth(em * CROSS_EM);
  return crosses
    .map(
      ({ x, y }) =>
        `M${roundToTenth(x - size / 2)} ${roundToTenth(y - size / 2)}l${size} ${size}m0 -${size}l-${size} ${size}`,
    )
    .join('');
}

/** Returns the path of the bar at which a blocked stream ends: across the stream, and a little wider. */
const barPath = ({ course }: StreamShape, em: number): string =>
  pathThrough([-1, 1].map((side) => pointAcross(course, course.stop, side * (course.width / 2 + em * 0.3))));

function drawStreamLabels(layer: Layer, streams: readonly StreamShape[], em: number): void {
  const labelled = streams.flatMap(({ label }) => label ?? []);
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
      for (const part of ['request-lane', 'casing', 'requests', 'stop', 'failures'])
        group.append('path').attr('class', `hs-${part}`);
      return group;
    })
    .each(function place([key, groupStreams]) {
      const [lane = null, casing = null, requests = null, stop = null, failures = null] = this.children;
      const dots = groupStreams.flatMap((stream) => stream.dots);
      const overSlots = dots.filter(({ isOverSlots }) => isOverSlots);
      const coloured = dots.filter(({ isOverSlots }) => !isOverSlots);
      const barred = groupStreams.filter((stream) => stream.isStopped && stream.crosses.length === 0);
      setAttribute(this, 'class', `hs-stream ${hueClass(groupStreams[0]?.shard ?? 0)}`);
      setAttribute(this, 'data-stream', mergesByColour ? null : key);
      setAttribute(this, 'data-ends', mergesByColour ? null : key);
      const course = mergesByColour ? undefined : groupStreams[0]?.course;
      setAttributes(lane, {
        d: pathThrough(course?.path.points ?? []),
        'stroke-width': course?.width ?? null,
      });
      setAttributes(casing, { d: dotsPath(overSlots), 'stroke-width': em * REQUEST_DOT_EM });
      setAttributes(requests, { d: dotsPath(coloured), 'stroke-width': em * REQUEST_DOT_EM });
      setAttributes(stop, {
        d: mergesByColour ? '' : barred.map((stream) => barPath(stream, em)).join(''),
        'stroke-width': em * 0.26,
      });
      const crosses = groupStreams.flatMap((stream) => stream.crosses);
      setAttributes(failures, { d: crossesPath(crosses, em), 'stroke-width': em * 0.16 });
    });
  drawStreamLabels(layer, streams, em);
}
