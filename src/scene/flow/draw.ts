// Draws Flow into the layers of the stage. Nodes, arrows, labels, cuts, chips and requests are drawn as in every view.
import { rounded } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import { mend, setAttribute, write } from '../draw/brush';
import type { Brush, Layer } from '../draw/brush';
import { drawChips } from '../draw/drawChips';
import { drawPills, drawRays } from '../draw/drawExchange';
import { drawLabels, drawLinks } from '../draw/drawLabels';
import { drawNodes } from '../draw/drawNodes';
import { drawWalls } from '../draw/drawWalls';
import type { Layers } from '../draw/layers';
import { drawStrips } from './drawStrips';
import type { ClientShape, FlowScene, StrokeShape, TextShape, WatchLine } from './shapes';

function setAll(element: Element | null, attributes: Readonly<Record<string, string | number>>): void {
  for (const [name, value] of Object.entries(attributes))
    setAttribute(element, name, `${typeof value === 'number' ? rounded(value) : value}`);
}

const rectOf = ({ left, top, right, bottom }: Box, corner: number) => ({
  x: left,
  y: top,
  width: right - left,
  height: bottom - top,
  rx: Math.min(corner, (bottom - top) / 2),
});

function drawGround(layer: Layer, { islands, strokes }: FlowScene, { type }: Brush): void {
  layer
    .selectAll<SVGRectElement, Box>('rect')
    .data(islands)
    .join((enter) => enter.insert('rect', 'path'))
    .each(function place(box) {
      setAll(this, { class: 'hs-island', ...rectOf(box, type.facts * 1.4) });
    });
  layer
    .selectAll<SVGPathElement, StrokeShape>('path')
    .data(strokes)
    .join('path')
    .each(function place({ kind, path, tone }) {
      setAll(this, { class: `hs-${kind} hs-tone-${tone}`, d: path });
    });
}

function drawWatching(layer: Layer, lines: readonly WatchLine[], { type }: Brush): void {
  layer
    .selectAll<SVGGElement, WatchLine>('g')
    .data(lines)
    .join((enter) => {
      const group = enter.append('g');
      for (const part of ['shaft', 'head']) group.append('path').attr('class', `hs-${part}`);
      return group;
    })
    .each(function place({ kind, tone, path, head }) {
      setAll(this, { class: `hs-watch hs-tone-${tone}`, 'data-watch': kind });
      const width = type.facts * (kind === 'answered' ? 0.09 : 0.16);
      const dashes =
        kind === 'cut' ? '6 6' : kind === 'unanswered' ? `${rounded(width)} ${rounded(width * 2)}` : 'none';
      setAll(this.querySelector('.hs-shaft'), { d: path, 'stroke-width': width, 'stroke-dasharray': dashes });
      setAttribute(this.querySelector('.hs-head'), 'd', head || null);
    });
}

function drawTexts(layer: Layer, texts: readonly TextShape[]): void {
  layer
    .selectAll<SVGTextElement, TextShape>('text')
    .data(texts, ({ key }) => key)
    .join('text')
    .each(function place({ text, tone, pile, anchor, size, isStrong, x, y }) {
      const classes = `hs-note hs-tone-${tone}${isStrong ? ' hs-strong' : ''}${pile ? ` hs-pile hs-pile-${pile}` : ''}`;
      setAll(this, { class: classes, 'text-anchor': anchor, 'font-size': size, x, y });
      write(this, text);
    });
}

const lineClasses = {
  name: 'hs-client-command',
  command: 'hs-client-command hs-mono',
  detail: 'hs-client-detail',
};

function drawClients(layers: Layers, clients: readonly ClientShape[], { type }: Brush): void {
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

export function drawFlow(layers: Layers, scene: FlowScene, brush: Brush): void {
  drawGround(layers.ground, scene, brush);
  drawStrips(layers.strips, scene.strips, { ...brush, still: brush.still || !scene.tilesTravel });
  drawWatching(layers.watching, scene.watching, brush);
  drawWalls(layers.walls, scene, brush);
  drawLinks(layers.links, scene);
  drawRays(layers.rays, scene, brush);
  drawNodes(layers.nodes, scene, brush);
  drawTexts(layers.data, scene.texts);
  drawLabels(layers.labels, scene, brush);
  drawChips(layers.chips, scene, brush);
  drawClients(layers, scene.clients, brush);
  drawPills(layers.pills, scene, brush);
}
