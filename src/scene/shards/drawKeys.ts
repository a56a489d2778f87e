// Draws keys as SVG: as chips in their servers' cards, and as pins on the slot bar. A key that has just
// migrated is animated from its old place.
import { centreOf, centredBox, clamp, pathThrough } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import { hueClass } from '../diagram/hues.ts';
import { lineBetween, portOf } from '../diagram/lines.ts';
import {
  translateTo,
  redrawChanged,
  rectAttributes,
  setAttributes,
  animateAttributes,
  setTextContent,
} from '../draw/drawHelpers.ts';
import type { DrawOptions, Layer } from '../draw/drawHelpers.ts';
import { wholeKeyText } from '../../story/commands/text.ts';
import type { KeyShape, PinShape, ShardsScene } from './shapes.ts';

const translateToCentre = (box: Box): string => translateTo(centreOf(box));

const centredRect = ({ left, right, top, bottom }: Box, em: number) =>
  rectAttributes(centredBox({ x: 0, y: 0 }, right - left, bottom - top), em * 0.35);

export function drawKeys(layer: Layer, { cards }: ShardsScene, brush: DrawOptions): void {
  const em = brush.type.facts;
  const originOf = ({ key, from }: KeyShape): string | null => {
    const source = cards.find(({ name }) => name === from);
    return source ? translateToCentre((source.keys.find((each) => each.key === key) ?? source).box) : null;
  };
  const groups = layer
    .selectAll<SVGGElement, KeyShape>('g')
    .data(
      // Draw the outlines of keys that are gone first, so that a migrating key passes above them.
      cards
        .flatMap(({ keys }) => keys)
        .toSorted((a, b) => Number(b.state === 'gone') - Number(a.state === 'gone')),
      ({ server, key }) => `${server} ${key}`,
    )
    .join((enter) => {
      const group = enter.append('g').attr('transform', originOf);
      group.append('rect');
      group.append('text').attr('class', 'hs-mono');
      return group;
    });
  redrawChanged(
    groups,
    (shape) => JSON.stringify(shape),
    (group, { key, server, state, shard, text, box, isPinned, isLost, isOlder }) => {
      const isHere = state !== 'gone';
      group
        .attr(
          'class',
          `hs-key hs-key-${isLost ? 'lost' : isOlder ? 'older' : state} ${hueClass(shard)}${isPinned ? ' hs-key-pinned' : ''}`,
        )
        .attr('data-key', isHere ? wholeKeyText(key) : null)
        .attr('data-on', isHere ? server : null)
        .attr('data-lost', isLost ? wholeKeyText(key) : null);
      const half = (box.right - box.left) / 2;
      group
        .selectAll('line')
        .data(isLost ? [half] : [])
        .join('line')
        .attr('x1', -half)
        .attr('x2', half);
      setAttributes(group.select<SVGRectElement>('rect').node(), centredRect(box, em));
      setTextContent(group.select<SVGTextElement>('text').attr('font-size', em).node(), text);
    },
  );
  groups.call(animateAttributes, brush, ({ box }: KeyShape) => ({ transform: translateToCentre(box) }));
}

export function drawPins(layer: Layer, { pins, layout: { bar } }: ShardsScene, { type }: DrawOptions): void {
  const groups = layer.selectAll<SVGGElement, PinShape>('g.hs-pin').data(pins).join('g');
  redrawChanged(
    groups,
    (pin) => JSON.stringify([pin, bar]),
    (group, { slot, shard, parts, box, x }) => {
      group
        .text('')
        .attr('class', `hs-pin ${hueClass(shard)}`)
        .attr('data-slot', slot);
      if (!bar) return;
      const em = type.facts;
      const foot = box
        ? lineBetween(
            portOf(box, 'bottom', clamp(box.left + em / 2, x, box.right - em / 2)),
            portOf(bar, 'top', x),
          ).points
        : [{ x, y: bar.top - 3 }];
      group.append('path').attr('d', pathThrough([...foot, { x, y: bar.bottom }]));
      if (!box) return;
      const name = group.append('g').attr('transform', translateToCentre(box));
      setAttributes(name.append('rect').node(), centredRect(box, type.facts));
      const text = name.append('text').attr('class', 'hs-mono').attr('font-size', type.facts);
      parts.forEach(
        (part, at) =>
          part &&
          text
            .append('tspan')
            .attr('class', at === 1 ? 'hs-hashed' : null)
            .text(part),
      );
    },
  );
}
