// Renders one paused instant to SVG without a browser, with the same drawing functions as the page.
// Boundary: the stage alone; export/figure puts the headline and the time around it.
import { select } from 'd3';
import { isCrowd } from '../diagram/flights';
import type { Layout } from '../diagram/layout';
import type { Scene } from '../diagram/shapes';
import type { StageInput } from '../diagram/stage';
import { createStaging, updateStaging } from './staging';
import type { Staging } from './staging';
import { roughly, typeScale } from '../diagram/type';
import type { StageView } from './view';
import { standingStill } from '../signs/traffic';
import type { Brush } from '../draw/brush';
import { drawStreamPatterns } from '../draw/streamPatterns';
import { drawSigns } from './drawSigns';
import { addLayers } from '../draw/layers';
import { paintDots } from '../draw/paintDots';
import { paletteOf } from '../draw/palette';
import { createPrinter } from '../draw/print';
import type { Printer, Scheme } from '../draw/print';
import { SheetElement } from '../draw/sheet';
import { penOn } from '../draw/sheetPen';
import data from '../draw/data.css?raw';
import flow from '../draw/flow.css?raw';
import nodes from '../draw/nodes.css?raw';
import shards from '../draw/shards.css?raw';
import signs from '../draw/signs.css?raw';
import stage from '../draw/stage.css?raw';

export interface StillSize {
  readonly width: number;
  readonly height: number;
}

export interface Drawing<S = Scene> {
  /** The serialized elements of each layer, from back to front. Every drawing has the same layers. */
  readonly layers: readonly (readonly string[])[];
  /** Returns the same layers for an animated SVG, with streams that move by CSS. */
  readonly patterned: () => Drawing['layers'];
  readonly scene: S;
  readonly streams: Staging['streams'];
  readonly arrows: Staging['arrows'];
}

/** Creates an SVG serializer with the stage's style sheets, in the order in which the page loads them. */
export const stagePrinter = (scheme: Scheme): Printer =>
  createPrinter(nodes + data + flow + shards + signs + stage, scheme);

/**
 * Returns a function that renders a paused input to SVG elements, layer by layer. It keeps the layout between
 * calls.
 */
export function createDrawer<L extends Layout, S extends Scene<L>>(
  size: StillSize,
  printer: Printer,
  view: StageView<L, S>,
): (input: StageInput) => Drawing<S> {
  const staging = createStaging(size, roughly, view);
  let frozen: { layout: Layout | null; streams: Staging['streams'] } = { layout: null, streams: [] };
  return (input) => {
    const { root, scene } = drawSheet(staging, input);
    const { streams, arrows } = staging;
    const layers = root.children.map((layer) => printer.children(layer, [root]));
    function patterned(): Drawing['layers'] {
      const { layout } = scene;
      frozen = { layout, streams: standingStill(frozen.layout === layout ? frozen.streams : [], streams) };
      const sheet = group();
      drawStreamPatterns(selected(sheet).append('g'), frozen.streams, brushFor(input, layout));
      const index = root.children.findIndex((layer) => layer.getAttribute('class') === 'hs-layer-traffic');
      return layers.with(index, printer.children(sheet.firstChild ?? sheet, [root]));
    }
    return { scene, streams, arrows, layers, patterned };
  };
}

/** Updates the state with an input, and draws the scene into a new virtual SVG group. */
export function drawSheet<L extends Layout, S extends Scene<L>>(staging: Staging<L, S>, input: StageInput) {
  const root = new SheetElement('g');
  root.setAttribute('class', 'hs-stage');
  root.setAttribute('data-deployment', input.deployment);
  root.setAttribute('data-view', staging.view.name);
  const { scene } = updateStaging(staging, input, 0);
  drawOn(root, staging, input, scene);
  return { root, scene };
}

const palette = paletteOf((name) => `var(--hs-${name})`, 1);

function drawOn(root: SheetElement, staging: Staging, input: StageInput, scene: Scene): void {
  const { layout } = scene;
  const { motion, view } = staging;
  const bands = group();
  const picture = group();
  const dots = group();
  const words = group();
  const layers = addLayers(selected(picture), selected(words));
  view.backdrop?.paint(penOn(bands), scene, palette);
  const brush = brushFor(input, layout);
  view.draw(layers, scene, brush);
  drawSigns(selected(root).node(), layers, staging, brush);
  paintDots(penOn(dots), motion, palette, {
    layout,
    crowded: isCrowd(input),
    picked: null,
  });
  root.children.push(bands, ...picture.children, dots, ...words.children);
}

const brushFor = ({ settings }: StageInput, { width, head }: Layout): Brush => ({
  type: typeScale(width, settings.theme),
  head,
  still: true,
});

const group = (): SheetElement => new SheetElement('g');
const selected = (element: SheetElement) => select(element as unknown as SVGSVGElement);
