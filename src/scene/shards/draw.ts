// Draws the Shards view into the SVG layers of the stage. Nodes, arrows, labels, cuts, chips and requests are
// drawn as in every view.
import { pathThrough } from '../diagram/geometry.ts';
import type { Point } from '../diagram/geometry.ts';
import { hueClass } from '../diagram/hues.ts';
import type { NodeShape } from '../diagram/shapes.ts';
import { drawCards } from '../draw/drawCards.ts';
import { drawChips } from '../draw/drawChips.ts';
import { drawClients } from '../draw/drawClients.ts';
import { drawCuts } from '../draw/drawCuts.ts';
import { THICK_LINES_FROM_PX, drawPills, drawRays } from '../draw/drawExchange.ts';
import {
  MOVE_DURATION_MS,
  rectAttributes,
  redrawChanged,
  setAttribute,
  setAttributes,
  setTextContent,
} from '../draw/drawHelpers.ts';
import type { DrawOptions, Layer } from '../draw/drawHelpers.ts';
import { drawLabels, drawLinks } from '../draw/drawLabels.ts';
import { drawNodes } from '../draw/drawNodes.ts';
import { drawTexts } from '../draw/drawTexts.ts';
import type { Layers } from '../draw/layers.ts';
import { tween } from '../draw/tween.ts';
import { drawApplication } from './drawApplication.ts';
import { drawKeys, drawPins } from './drawKeys.ts';
import { drawGauges } from './drawLoad.ts';
import { drawSquares } from './drawSquares.ts';
import { drawEvicted, drawVessels } from './drawVessels.ts';
import type { AreaShape, BarPieceShape, ShardsScene } from './shapes.ts';

function drawAreas(layer: Layer, { areas }: ShardsScene): void {
  layer
    .selectAll<SVGPathElement, AreaShape>('path')
    .data(areas)
    .join('path')
    .each(function place({ kind, shard, path, width, server }) {
      setAttributes(this, {
        class: `hs-area-${kind} ${hueClass(shard)}`,
        d: path,
        'stroke-width': width ?? null,
        'data-ends': server ?? null,
      });
    });
}

const HATCH_SPACING_PX = 9;

/** Returns the SVG path of the hatching on an unserved piece of the bar, with a gap for its title. */
function hatchingPath({
  box: { left, right, top, bottom },
  title,
}: Pick<BarPieceShape, 'box' | 'title'>): string {
  const slant = Math.min((bottom - top) / 2, right - left);
  const places = Array.from({ length: Math.floor((right - left - slant) / HATCH_SPACING_PX) || 1 }, (_, at) =>
    Math.max(left, right - slant - 4 - HATCH_SPACING_PX * at),
  );
  return places
    .flatMap((x) =>
      title && x < title.right + 4
        ? []
        : pathThrough([
            { x: x + slant, y: top + 3 },
            { x, y: bottom - 3 },
          ]),
    )
    .join('');
}

function drawBar(layer: Layer, { bar }: ShardsScene, { type }: DrawOptions): void {
  const groups = layer
    .selectAll<SVGGElement, BarPieceShape>('g.hs-segment')
    .data(bar)
    .join((enter) => {
      const group = enter.append('g').attr('role', 'button').attr('tabindex', -1);
      group.append('rect').attr('class', 'hs-fill');
      group.append('path').attr('class', 'hs-strokes');
      group.append('text').attr('class', 'hs-strong').attr('aria-hidden', true);
      return group;
    });
  redrawChanged(
    groups,
    (piece) => JSON.stringify(piece),
    (group, { shard, service, spoken, selected, box, title }) => {
      setAttributes(group.node(), {
        class: `hs-segment hs-piece ${hueClass(shard)}`,
        'data-service': service,
        'data-owned': `${shard >= 0}`,
        'aria-label': title && !spoken.includes(title.text) ? `${title.text}: ${spoken}` : spoken, // voice control needs the visible words
        'aria-pressed': `${selected}`,
      });
      setAttributes(group.select<SVGRectElement>('rect').node(), rectAttributes(box, type.facts * 0.3));
      group.select('.hs-strokes').attr('d', service === 'unserved' ? hatchingPath({ box, title }) : null);
      const text = group.select<SVGTextElement>('text').node();
      setAttributes(text, {
        x: title?.left ?? box.left,
        y: (box.top + box.bottom) / 2,
        'font-size': type.facts,
      });
      setTextContent(text, title?.text ?? '');
    },
  );
}

const lastLabelPositions = new WeakMap<Element, Point>();

/** Animates each label from its previous position, so that it moves with its card. */
function moveLabels(layer: Layer, { still }: DrawOptions): void {
  layer.selectAll<SVGGElement, NodeShape>('g.hs-label').each(function follow({ x, y }) {
    const before = lastLabelPositions.get(this) ?? { x, y };
    lastLabelPositions.set(this, { x, y });
    if (still || (before.x === x && before.y === y)) return;
    const place = (share: number): void =>
      setAttribute(
        this,
        'transform',
        share < 1 ? `translate(${(before.x - x) * (1 - share)},${(before.y - y) * (1 - share)})` : null,
      );
    place(0);
    tween(this, 'follow', { duration: MOVE_DURATION_MS }, place);
  });
}

export function drawShards(layers: Layers, scene: ShardsScene, brush: DrawOptions): void {
  drawApplication(layers.zones, scene);
  drawAreas(layers.ground, scene);
  drawBar(layers.segments, scene, brush);
  drawCards(layers.cards, scene, brush);
  drawGauges(layers, scene, brush);
  layers.links.attr('data-large', brush.type.facts >= THICK_LINES_FROM_PX || null);
  drawLinks(layers.links, scene);
  drawCuts(layers.walls, scene, brush);
  drawPins(layers.tags, scene, brush);
  drawRays(layers, scene, brush);
  drawNodes(layers.nodes, scene, brush);
  drawSquares(layers.squares, scene, brush);
  drawVessels(layers.squares, scene, brush);
  drawEvicted(layers, scene);
  drawKeys(layers.keys, scene, brush);
  drawTexts(layers.data, scene.texts);
  drawLabels(layers.labels, scene, brush);
  moveLabels(layers.labels, brush);
  drawChips(layers.chips, scene, brush);
  drawClients(layers, scene.clients, brush, scene.appButtons);
  drawPills(layers.pills, scene, brush);
}
