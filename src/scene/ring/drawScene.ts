// Draws the ring into the layers of the stage.
import { setAttribute, write } from '../draw/brush';
import type { Brush, Layer } from '../draw/brush';
import { drawChips } from '../draw/drawChips';
import { drawPills, drawRays } from '../draw/drawExchange';
import { drawLabels, drawLinks } from '../draw/drawLabels';
import { drawNodes } from '../draw/drawNodes';
import { drawWalls } from '../draw/drawWalls';
import type { Layers } from '../draw/layers';
import { drawData } from './drawData';
import {
  drawClientButton,
  drawGround,
  drawMark,
  drawMesh,
  drawMigrations,
  drawPin,
  drawSegments,
  drawSpokes,
  drawZoneTitles,
  drawZones,
} from './drawRing';
import { drawTags } from './drawTags';
import type { CentreLine, RingScene } from './shapes';

export function drawScene(layers: Layers, picture: RingScene, brush: Brush): void {
  drawGround(layers.ground, picture.layout, brush.type);
  drawZones(layers.zones, picture, brush);
  drawZoneTitles(layers.tags, picture, brush);
  drawSpokes(layers.spokes, picture, brush);
  drawSegments(layers.segments, picture);
  drawMigrations(layers.segments, picture);
  drawMesh(layers.mesh, picture);
  drawWalls(layers.walls, picture, brush);
  drawLinks(layers.links, picture);
  drawPin(layers.mark, picture);
  drawClientButton(layers['client-button'], picture);
  drawNodes(layers.nodes, picture, brush);
  drawTags(layers.tags, picture);
  drawData(layers.data, picture, brush);
  drawLabels(layers.labels, picture, brush);
  drawChips(layers.chips, picture, brush);
  drawExchange(layers, picture, brush);
}

/** The client's part, which changes far more often than the rest. */
export function drawExchange(layers: Layers, picture: RingScene, brush: Brush): void {
  drawMark(layers.mark, picture, brush);
  drawRays(layers.rays, picture, brush);
  drawClient(layers.client, picture);
  drawPills(layers.pills, picture, brush);
}

function drawClient(layer: Layer, { centre, layout }: Pick<RingScene, 'centre' | 'layout'>): void {
  const { x, y, client } = layout.geometry;
  const element = layer.node();
  if (!element) return;
  setAttribute(element, 'class', `hs-client hs-tone-${centre.tone}`);
  setAttribute(element, 'data-idle', `${centre.idle}`);
  setAttribute(element, 'transform', `translate(${x.toFixed(1)},${y.toFixed(1)})`);
  if (!element.firstChild) layer.append('circle');
  setAttribute(element.querySelector('circle'), 'r', (centre.radius ?? client).toFixed(1));
  layer
    .selectAll<SVGTextElement, CentreLine>('text')
    .data(centre.lines)
    .join('text')
    .each(function place({ kind, text, size, y }) {
      setAttribute(this, 'class', `hs-client-${kind}${kind === 'command' && !centre.idle ? ' hs-mono' : ''}`);
      setAttribute(this, 'font-size', size.toFixed(1));
      setAttribute(this, 'y', y.toFixed(1));
      write(this, text);
    });
}
