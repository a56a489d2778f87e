// Draws the Shards view into the SVG layers of the stage. Nodes, arrows, labels, cuts, chips and requests are
// drawn as in every view.
import { pathThrough } from '../diagram/geometry';
import type { Point } from '../diagram/geometry';
import { hueClass } from '../diagram/hues';
import type { NodeShape } from '../diagram/shapes';
import { mend, moveMs, rectOf, setAll, setAttribute, settle, write } from '../draw/brush';
import type { Brush, Layer } from '../draw/brush';
import { drawChips } from '../draw/drawChips';
import { LARGE_FROM, drawPills, drawRays } from '../draw/drawExchange';
import { drawLabels, drawLinks } from '../draw/drawLabels';
import { drawNodes } from '../draw/drawNodes';
import { drawClients } from '../draw/drawClients';
import { drawTexts } from '../draw/drawNotes';
import { drawWalls } from '../draw/drawWalls';
import type { Layers } from '../draw/layers';
import { tween } from '../draw/tween';
import { drawKeys, drawPins } from './drawKeys';
import { drawGauges, drawEvicted } from './drawLoad';
import { drawSquares } from './drawSquares';
import type { AreaShape, ArrowShape, CardShape, PieceShape, ShardsScene } from './shapes';

function drawAreas(layer: Layer, { areas }: ShardsScene): void {
  layer
    .selectAll<SVGPathElement, AreaShape>('path')
    .data(areas)
    .join('path')
    .each(function place({ kind, shard, path }) {
      setAll(this, { class: `hs-area-${kind} ${hueClass(shard)}`, d: path });
    });
}

/** Returns the SVG path of the hatching on an unserved piece of the bar, with a gap for its title. */
function strokesIn({ box: { left, right, top, bottom }, title }: Pick<PieceShape, 'box' | 'title'>): string {
  const places = Array.from({ length: Math.floor((right - left) / 9) || 1 }, (_, at) =>
    Math.max(left, right - 4 - 9 * at),
  );
  return places
    .flatMap((x) =>
      title && x < title.right + 4
        ? []
        : pathThrough([
            { x, y: top + 3 },
            { x, y: bottom - 3 },
          ]),
    )
    .join('');
}

function drawBar(layer: Layer, { bar }: ShardsScene, { type }: Brush): void {
  const groups = layer
    .selectAll<SVGGElement, PieceShape>('g.hs-segment')
    .data(bar)
    .join((enter) => {
      const group = enter.append('g').attr('role', 'button').attr('tabindex', -1);
      group.append('rect').attr('class', 'hs-fill');
      group.append('path').attr('class', 'hs-strokes');
      group.append('text').attr('class', 'hs-strong').attr('aria-hidden', true);
      return group;
    });
  mend(
    groups,
    (piece) => JSON.stringify(piece),
    (group, { shard, service, spoken, selected, box, title }) => {
      setAll(group.node(), {
        class: `hs-segment hs-piece ${hueClass(shard)}`,
        'data-service': service,
        'aria-label': spoken,
        'aria-pressed': `${selected}`,
      });
      setAll(group.select<SVGRectElement>('rect').node(), rectOf(box, type.facts * 0.3));
      group.select('.hs-strokes').attr('d', service === 'unserved' ? strokesIn({ box, title }) : null);
      const text = group.select<SVGTextElement>('text').node();
      setAll(text, { x: title?.left ?? box.left, y: (box.top + box.bottom) / 2, 'font-size': type.facts });
      write(text, title?.text ?? '');
    },
  );
}

function drawCards(layer: Layer, { cards }: ShardsScene, brush: Brush): void {
  layer
    .selectAll<SVGRectElement, CardShape>('rect')
    .data(cards, ({ name }) => name)
    .join('rect')
    .each(function mark({ name, look, shard }) {
      setAttribute(this, 'data-card', name);
      setAttribute(this, 'class', `hs-card hs-card-${look} ${hueClass(shard)}`);
    })
    .call(settle, brush, ({ box }: CardShape) => rectOf(box, brush.type.facts * 0.7));
}

function drawArrows(layer: Layer, { arrows }: ShardsScene, { type }: Brush): void {
  const groups = layer.selectAll<SVGGElement, ArrowShape>('g').data(arrows).join('g');
  mend(
    groups,
    (arrow) => JSON.stringify(arrow),
    (group, { kind, tone, path, head }) => {
      group.text('').attr('class', `hs-watch hs-tone-${tone}`).attr('data-watch', kind);
      group
        .append('path')
        .attr('class', 'hs-shaft')
        .attr('d', path)
        .attr('stroke-width', type.facts * (kind === 'answered' ? 0.09 : 0.16))
        .attr('stroke-dasharray', kind === 'unanswered' ? '2 4' : null);
      if (head) group.append('path').attr('class', 'hs-head').attr('d', head);
    },
  );
}

const lastPlaces = new WeakMap<Element, Point>();

/** Animates each label from its previous position, so that it moves with its card. */
function moveLabels(layer: Layer, { still }: Brush): void {
  layer.selectAll<SVGGElement, NodeShape>('g.hs-label').each(function follow({ x, y }) {
    const before = lastPlaces.get(this) ?? { x, y };
    lastPlaces.set(this, { x, y });
    if (still || (before.x === x && before.y === y)) return;
    const place = (share: number): void =>
      setAttribute(
        this,
        'transform',
        share < 1 ? `translate(${(before.x - x) * (1 - share)},${(before.y - y) * (1 - share)})` : null,
      );
    place(0);
    tween(this, 'follow', { duration: moveMs }, place);
  });
}

export function drawShards(layers: Layers, scene: ShardsScene, brush: Brush): void {
  drawAreas(layers.ground, scene);
  drawBar(layers.segments, scene, brush);
  drawCards(layers.cards, scene, brush);
  drawGauges(layers, scene, brush);
  drawEvicted(layers, scene, brush);
  drawArrows(layers.watching, scene, brush);
  layers.links.attr('data-large', brush.type.facts >= LARGE_FROM || null);
  drawLinks(layers.links, scene);
  drawWalls(layers.walls, scene, brush);
  drawPins(layers.tags, scene, brush);
  drawRays(layers.rays, scene, brush);
  drawNodes(layers.nodes, scene, brush);
  drawSquares(layers.squares, scene, brush);
  drawKeys(layers.keys, scene, brush);
  drawTexts(layers.data, scene.texts);
  drawLabels(layers.labels, scene, brush);
  moveLabels(layers.labels, brush);
  drawChips(layers.chips, scene, brush);
  drawClients(layers, scene.clients, brush);
  drawPills(layers.pills, scene, brush);
}
