// Draws loose texts and the boxes of clients as SVG. Boundary: draws shapes as they come.
import type { ClientShape, TextShape } from '../diagram/shapes';
import { mend, rectOf, setAll, write } from './brush';
import type { Brush, Layer } from './brush';
import type { Layers } from './layers';

export function drawTexts(layer: Layer, texts: readonly TextShape[]): void {
  layer
    .selectAll<SVGTextElement, TextShape>('text')
    .data(texts, ({ key }) => key)
    .join('text')
    .each(function place({ text, tone, pile, anchor, size, isStrong, isOutlined, x, y }) {
      const classes = `hs-note hs-tone-${tone}${isStrong ? ' hs-strong' : ''}${isOutlined ? ' hs-outlined' : ''}${pile ? ` hs-pile hs-pile-${pile}` : ''}`;
      setAll(this, { class: classes, 'text-anchor': anchor, 'font-size': size, x, y });
      write(this, text);
    });
}

const lineClasses = {
  name: 'hs-client-command',
  command: 'hs-client-command hs-mono',
  detail: 'hs-client-detail',
};

export function drawClients(layers: Layers, clients: readonly ClientShape[], { type }: Brush): void {
  const groups = layers.client
    .selectAll<SVGGElement, ClientShape>('g')
    .data(clients)
    .join((enter) => enter.append('g').call((group) => group.append('rect')));
  mend(
    groups,
    (client) => `${type.facts} ${JSON.stringify(client)}`,
    (group, { names, box, lines, tone }) => {
      group.attr('class', `hs-client hs-tone-${tone}`).attr('data-clients', names.join(' '));
      setAll(
        group.select<SVGRectElement>('rect').node(),
        rectOf(box, type.line * (lines.length > 1 ? 0.7 : 2)),
      );
      group
        .selectAll<SVGTextElement, ClientShape['lines'][number]>('text')
        .data(lines)
        .join('text')
        .each(function place({ text, kind }, at) {
          const y = (box.top + box.bottom) / 2 + (at - (lines.length - 1) / 2) * type.mono * 1.2;
          const size = kind === 'name' ? type.facts : type.mono;
          setAll(this, { class: lineClasses[kind], 'font-size': size, x: (box.left + box.right) / 2, y });
          write(this, text);
        });
    },
  );
  layers['client-button']
    .selectAll<SVGRectElement, ClientShape>('rect')
    .data(clients.filter(({ name }) => name !== null))
    .join((enter) =>
      enter.append('rect').attr('class', 'hs-client-button').attr('role', 'button').attr('tabindex', -1),
    )
    .each(function place({ spoken, selected, box: { left, top, right, bottom } }) {
      const around = { left: left - 3, top: top - 3, right: right + 3, bottom: bottom + 3 };
      setAll(this, { 'aria-label': spoken, 'aria-pressed': `${selected}`, ...rectOf(around, Infinity) });
    });
}
