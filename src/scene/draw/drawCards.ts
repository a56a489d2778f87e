// Draws the cards of nodes, and the arrows without words between them, as SVG.
import { hueClass } from '../diagram/hues.ts';
import { arrowAlong } from '../diagram/paths.ts';
import type { CardShape, LineShape, Scene } from '../diagram/shapes.ts';
import type { DrawOptions, Layer } from './drawHelpers.ts';
import { animateAttributes, rectAttributes, redrawChanged, setAttributes } from './drawHelpers.ts';

export function drawCards(layer: Layer, { cards = [] }: Scene, brush: DrawOptions): void {
  layer
    .selectAll<SVGRectElement, CardShape>('rect')
    .data(cards, ({ name }) => name)
    .join('rect')
    .each(function mark({ name, look, shard }) {
      setAttributes(this, { 'data-card': name, class: `hs-card hs-card-${look} ${hueClass(shard)}` });
    })
    .call(animateAttributes, brush, ({ box }: CardShape) => rectAttributes(box, brush.type.facts * 0.7));
}

export function drawLines(
  layer: Layer,
  lines: readonly LineShape[],
  { type: { facts: em }, head: size }: DrawOptions,
): void {
  redrawChanged(
    layer.selectAll<SVGGElement, LineShape>('g').data(lines).join('g'),
    (line) => JSON.stringify([em, line.kind, line.ends, line.path.points]),
    (group, { kind, tone, ends, path }) => {
      const { shaft, head } = arrowAlong(path, size);
      setAttributes(group.text('').node(), {
        class: `hs-watch hs-tone-${tone}`,
        'data-watch': kind,
        'data-ends': ends.join(' '),
      });
      setAttributes(group.append('path').node(), {
        class: 'hs-shaft',
        d: shaft,
        'stroke-width': em * (kind === 'answered' ? 0.11 : 0.16),
        'stroke-dasharray': kind === 'unanswered' ? '2 4' : null,
      });
      setAttributes(group.append('path').node(), { class: 'hs-head', d: head });
    },
  );
}
