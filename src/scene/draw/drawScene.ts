// Draws a whole scene into its layers, on a page (diagram.ts) or as a picture that stands alone (still.ts).
// Boundary: the ground is drawn by its own function, since it changes only with the size of the stage.
import type { Brush } from './brush';
import { drawData, drawHistogram } from './drawData';
import { drawClient, drawPills, drawRays } from './drawExchange';
import { drawLabels, drawLinks } from './drawLabels';
import { drawNodes } from './drawNodes';
import { drawClientButton, drawMark, drawMigrations, drawSegments, drawSpokes, drawZones } from './drawRing';
import { drawTags } from './drawTags';
import { drawWalls } from './drawWalls';
import type { Scene } from '../diagram/shapes';
import type { Arrangement } from '../diagram/staging';
import type { Layers } from './layers';
import { drawChips, drawPin } from './drawChips';

/** A view other than the ring. It draws the scene that it has made. */
export interface StageView extends Arrangement {
  readonly name: string;
  draw(layers: Layers, picture: Scene, brush: Brush): void;
}

export function drawScene(layers: Layers, picture: Scene, brush: Brush): void {
  drawZones(layers.zones, picture);
  drawSpokes(layers.spokes, picture, brush);
  drawSegments(layers.segments, picture);
  drawMigrations(layers.segments, picture);
  drawHistogram(layers.keys, picture);
  drawWalls(layers.walls, picture, brush);
  drawLinks(layers.links, picture);
  drawPin(layers.mark, picture);
  drawMark(layers.mark, picture, brush);
  drawClientButton(layers['client-button'], picture);
  drawNodes(layers.nodes, picture, brush);
  drawTags(layers.tags, picture);
  drawData(layers.data, picture, brush);
  drawLabels(layers.labels, picture, brush);
  drawChips(layers.chips, picture, brush);
  drawExchange(layers, picture, brush);
}

/** The client's part, which changes far more often than the rest. */
export function drawExchange(layers: Layers, picture: Scene, brush: Brush): void {
  drawRays(layers.rays, picture, brush);
  drawClient(layers.client, picture);
  drawPills(layers.pills, picture, brush);
}
