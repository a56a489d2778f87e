// Draws the signs of load in the Shards view as SVG: gauges and request queues.
import { padBox, pathThrough } from '../diagram/geometry.ts';
import type { Point } from '../diagram/geometry.ts';
import { hueClass } from '../diagram/hues.ts';
import { rectAttributes, setAttributes, animateAttributes } from '../draw/drawHelpers.ts';
import type { DrawOptions, Layer } from '../draw/drawHelpers.ts';
import type { Layers } from '../draw/layers.ts';
import type { GaugeShape, QueueShape, ShardsScene } from './shapes.ts';
import { dotsPath } from '../draw/drawTraffic.ts';

function drawQueues(layer: Layer, queues: readonly QueueShape[], width: number): void {
  layer
    .selectAll<SVGPathElement, QueueShape>('path')
    .data(queues)
    .join('path')
    .each(function place({ server, shard, dots }) {
      setAttributes(this, {
        class: `hs-queue ${hueClass(shard)}`,
        'data-to': server,
        'stroke-width': width,
        d: dotsPath(dots),
      });
    });
}

/** Draws a frame around the capacity that a gauge has gained, a mark at its old limit, and its arrow. */
function drawGrowth(group: SVGGElement, { box, oldLimitX, growthArrow }: GaugeShape, em: number): void {
  const { right, top, bottom } = padBox(box, em * 0.1);
  const pathOf = (corners: (x: number) => Point[]): string =>
    oldLimitX === null ? '' : pathThrough(corners(oldLimitX));
  const frame = pathOf((x) => [
    { x, y: top },
    { x: right, y: top },
    { x: right, y: bottom },
    { x, y: bottom },
  ]);
  const mark = pathOf((x) =>
    [top - em * 0.08, bottom + em * (growthArrow ? 1.1 : 0.1)].map((y) => ({ x, y })),
  );
  setAttributes(group.querySelector('.hs-gauge-added'), { d: frame, 'stroke-width': em * 0.14 });
  setAttributes(group.querySelector('.hs-gauge-old-limit'), { d: mark, 'stroke-width': em * 0.16 });
  setAttributes(group.querySelector('.hs-gauge-growth'), {
    d: growthArrow?.shaft ?? '',
    'stroke-width': em * 0.24,
  });
  setAttributes(group.querySelector('.hs-gauge-growth-head'), { d: growthArrow?.head ?? '' });
}

export function drawGauges(layers: Layers, { gauges, queues }: ShardsScene, brush: DrawOptions): void {
  const em = brush.type.facts;
  drawQueues(layers.spokes, queues, em * 0.46);
  const groups = layers.gauges
    .selectAll<SVGGElement, GaugeShape>('g')
    .data(gauges, ({ server }) => server)
    .join((enter) => {
      const group = enter.append('g');
      group.append('rect').attr('class', 'hs-gauge-track');
      group.append('rect').attr('class', 'hs-gauge-fill');
      for (const part of ['added', 'old-limit', 'growth', 'growth-head'])
        group.append('path').attr('class', `hs-gauge-${part}`);
      return group;
    })
    .each(function mark(gauge) {
      const { shard, isAtLimit } = gauge;
      drawGrowth(this, gauge, em);
      setAttributes(this, {
        class: `hs-gauge ${hueClass(shard)}`,
        'data-at-limit': `${isAtLimit}`,
      });
    });
  groups
    .select<SVGRectElement>('.hs-gauge-track')
    .call(animateAttributes, brush, ({ box }: GaugeShape) => rectAttributes(box, em * 0.28));
  groups
    .select<SVGRectElement>('.hs-gauge-fill')
    .call(animateAttributes, brush, ({ box, share }: GaugeShape) =>
      rectAttributes({ ...box, right: box.left + share * Math.max(0, box.right - box.left) }, em * 0.28),
    );
}
