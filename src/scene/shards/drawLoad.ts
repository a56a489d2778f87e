// Draws load as SVG: gauges, queues, and what moves with the time of the run. All dots of one kind are one path.
import type { Point } from '../diagram/geometry';
import { hueClass } from '../diagram/hues';
import { rectOf, setAll, setLine, settle, write } from '../draw/brush';
import type { Brush, Layer } from '../draw/brush';
import type { Layers } from '../draw/layers';
import type { EvictedShape, GaugeShape, QueueShape, ShardsScene } from './shapes';

type Dots = Pick<QueueShape, 'server' | 'shard' | 'dots'>;

/** Each has a round cap, and no length. */
const dotsPath = (dots: readonly Point[], digits: number): string =>
  dots.map(({ x, y }) => `M${x.toFixed(digits)} ${y.toFixed(digits)}h0`).join('');

function drawDots(layer: Layer, kind: 'queue' | 'requests', all: readonly Dots[], width: number): void {
  layer
    .selectAll<SVGPathElement, Dots>(`path.hs-${kind}`)
    .data(all)
    .join('path')
    .each(function place({ server, shard, dots }) {
      setAll(this, {
        class: `hs-${kind} ${hueClass(shard)}`,
        'data-to': server,
        'stroke-width': width,
        d: dotsPath(dots, kind === 'queue' ? 1 : 0),
      });
    });
}

export function drawGauges(layers: Layers, { gauges, queues }: ShardsScene, brush: Brush): void {
  const em = brush.type.facts;
  drawDots(layers.spokes, 'queue', queues, em * 0.46);
  const groups = layers.gauges
    .selectAll<SVGGElement, GaugeShape>('g')
    .data(gauges, ({ server, kind }) => `${server} ${kind}`)
    .join((enter) => {
      const group = enter.append('g');
      group.append('rect').attr('class', 'hs-gauge-track');
      group.append('rect').attr('class', 'hs-gauge-fill');
      return group;
    })
    .each(function mark({ kind, shard, isAtLimit }) {
      setAll(this, {
        class: `hs-gauge ${hueClass(shard)}`,
        'data-gauge': kind,
        'data-at-limit': `${isAtLimit}`,
      });
    });
  groups
    .select<SVGRectElement>('.hs-gauge-track')
    .call(settle, brush, ({ box }: GaugeShape) => rectOf(box, em));
  groups
    .select<SVGRectElement>('.hs-gauge-fill')
    .call(settle, brush, ({ box, share }: GaugeShape) =>
      rectOf({ ...box, right: box.left + share * (box.right - box.left) }, em),
    );
}

function drawEvicted(layer: Layer, evicted: readonly EvictedShape[], em: number): void {
  layer
    .selectAll<SVGGElement, EvictedShape>('g')
    .data(evicted)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'hs-key hs-key-evicted');
      group.append('rect');
      group.append('text').attr('class', 'hs-mono');
      group.append('line');
      return group;
    })
    .each(function place({ text, box, opacity }) {
      setAll(this, { opacity });
      setAll(this.querySelector('rect'), rectOf(box, em * 0.35));
      const words = this.querySelector('text');
      setAll(words, { x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2, 'font-size': em });
      write(words, text);
      setLine(this.querySelector('line'), { x: box.left, y: box.bottom }, { x: box.right, y: box.top });
    });
}

const stamps = new WeakMap<Element, string>();

export function drawTraffic(layers: Layers, { traffic, layout }: ShardsScene, { type }: Brush): void {
  const [em, place] = [type.facts, layers.spokes.node()];
  const stamp = `${traffic.stamp} ${JSON.stringify(layout.grid)}`;
  if (!place || stamps.get(place) === stamp) return;
  stamps.set(place, stamp);
  drawDots(layers.spokes, 'requests', traffic.flows, em * 0.38);
  const arm = em * 0.42;
  const size = arm.toFixed(1);
  const crosses = traffic.failures.map(
    ({ x, y }) =>
      `M${(x - arm / 2).toFixed(1)} ${(y - arm / 2).toFixed(1)}l${size} ${size}m0 -${size}l-${size} ${size}`,
  );
  layers.spokes
    .selectAll('path.hs-failures')
    .data(crosses.length > 0 ? [crosses.join('')] : [])
    .join('path')
    .attr('class', 'hs-failures')
    .attr('d', (path) => path);
  drawEvicted(layers.tags, traffic.evicted, em);
}
