// Draws Flow into the SVG layers of the stage. Nodes, arrows, labels, cuts, chips and requests are drawn as
// in every view.
import { drawCards } from '../draw/drawCards.ts';
import { drawChips } from '../draw/drawChips.ts';
import { drawClients } from '../draw/drawClients.ts';
import { drawCuts } from '../draw/drawCuts.ts';
import { drawPills, drawRays } from '../draw/drawExchange.ts';
import { setAttributes } from '../draw/drawHelpers.ts';
import type { DrawOptions, Layer } from '../draw/drawHelpers.ts';
import { drawLabels, drawLinks } from '../draw/drawLabels.ts';
import { drawNodes } from '../draw/drawNodes.ts';
import { drawTexts } from '../draw/drawTexts.ts';
import type { Layers } from '../draw/layers.ts';
import { drawStorage } from './drawStorage.ts';
import { drawStrips } from './drawStrips.ts';
import type { FlowScene, StrokeShape } from './shapes.ts';

function drawStrokes(layer: Layer, { strokes }: FlowScene): void {
  layer
    .selectAll<SVGPathElement, StrokeShape>('path')
    .data(strokes)
    .join('path')
    .each(function place({ kind, path, tone }) {
      setAttributes(this, { class: `hs-${kind} hs-tone-${tone}`, d: path });
    });
}

export function drawFlow(layers: Layers, scene: FlowScene, brush: DrawOptions): void {
  drawStorage(layers.zones, scene, brush);
  drawStrokes(layers.ground, scene);
  drawCards(layers.cards, scene, brush);
  drawStrips(layers.strips, scene.strips, { ...brush, still: brush.still || !scene.tilesTravel });
  drawCuts(layers.walls, scene, brush);
  drawLinks(layers.links, scene);
  drawRays(layers, scene, brush);
  drawNodes(layers.nodes, scene, brush);
  drawTexts(layers.data, scene.texts);
  drawLabels(layers.labels, scene, brush);
  drawChips(layers.chips, scene, brush);
  drawClients(layers, scene.clients, brush);
  drawPills(layers.pills, scene, brush);
}
