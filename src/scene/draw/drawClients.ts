// Draws the cards of clients as SVG, in every view.
// Boundary: clients/card.ts has decided their text and layout.
import { centreOf, padBox } from '../diagram/geometry.ts';
import { hueClass } from '../diagram/hues.ts';
import type { ClientButton, ClientLine, ClientShape } from '../diagram/shapes.ts';
import { redrawChanged, rectAttributes, setAttributes, setTextContent } from './drawHelpers.ts';
import type { DrawOptions } from './drawHelpers.ts';
import type { Layers } from './layers.ts';

type Cell = ClientShape['table'][number];

/** A padlock that is 10 units wide, around its centre. */
const PADLOCK_PATH =
  'M-5,-1.5H-3.8V-3A3.8,3.8 0 0 1 3.8,-3V-1.5H5V6H-5ZM-2.1,-1.5H2.1V-3A2.1,2.1 0 0 0 -2.1,-3Z';

function placeCell(element: SVGGElement, { shard, state, text, box }: Cell, size: number): void {
  const [rect = null, label = null] = element.children;
  setAttributes(element, {
    class: `hs-table-cell ${hueClass(shard)}`,
    'data-belief': state,
  });
  setAttributes(rect, rectAttributes(box, size * 0.3));
  setAttributes(label, { 'font-size': size, ...centreOf(box) });
  setTextContent(label, text);
}

/** Draws the cards, and a button for each. `others` are further shapes that stand for a client. */
export function drawClients(
  layers: Layers,
  clients: readonly ClientShape[],
  { type: { mono } }: DrawOptions,
  others: readonly ClientButton[] = [],
): void {
  const corner = mono * 0.8;
  const groups = layers.client
    .selectAll<SVGGElement, ClientShape>('g.hs-client')
    .data(clients)
    .join((enter) =>
      enter
        .append('g')
        .attr('class', 'hs-client')
        .call((group) => group.append('rect')),
    );
  redrawChanged(
    groups,
    (client) => `${mono} ${JSON.stringify(client)}`,
    (group, { name, names, box, lines, table, padlock }) => {
      group.attr('data-client', name ?? '').attr('data-clients', names.join(' '));
      setAttributes(group.select<SVGRectElement>('rect').node(), rectAttributes(box, corner));
      group
        .selectAll<SVGTextElement, ClientLine>('text.hs-client-line')
        .data(lines)
        .join('text')
        .each(function place({ text, kind, tone, x, y }) {
          const face = kind === 'command' || kind === 'reply' ? ' hs-mono' : '';
          setAttributes(this, {
            class: `hs-client-line hs-client-${kind} hs-tone-${tone}${face}`,
            'font-size': mono,
            x,
            y,
          });
          setTextContent(this, text);
        });
      group
        .selectAll('path')
        .data(padlock ? [padlock] : [])
        .join('path')
        .attr('class', ({ tone }) => `hs-padlock hs-tone-${tone}`)
        .attr('d', PADLOCK_PATH)
        .attr('transform', ({ x, y }) => `translate(${x},${y}) scale(${mono / 10})`);
      group
        .selectAll<SVGGElement, Cell>('g')
        .data(table)
        .join((enter) => {
          const cell = enter.append('g');
          cell.append('rect');
          cell.append('text');
          return cell;
        })
        .each(function place(cell) {
          placeCell(this, cell, mono);
        });
    },
  );
  drawButtons(layers, [...clients, ...others], corner);
}

function drawButtons(layers: Layers, clients: readonly ClientButton[], corner: number): void {
  layers['client-button']
    .selectAll<SVGRectElement, ClientButton>('rect')
    .data(clients.filter(({ name }) => name !== null))
    .join((enter) =>
      enter.append('rect').attr('class', 'hs-client-button').attr('role', 'button').attr('tabindex', -1),
    )
    .each(function place({ spoken, described, selected, box }) {
      setAttributes(this, {
        'aria-label': spoken,
        'aria-pressed': `${selected}`,
        ...rectAttributes(padBox(box, 3), corner + 3),
        'aria-description': described,
      });
    });
}
