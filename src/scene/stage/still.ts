// Renders one paused instant to SVG without a browser, with the same drawing functions as the page.
// Boundary: the stage alone; figures/picture puts the headline and the time around it.
import { select } from 'd3';
import { hasManyNodes } from '../diagram/flights.ts';
import type { Layout } from '../diagram/layout.ts';
import type { Scene } from '../diagram/shapes.ts';
import type { StageInput } from '../diagram/input.ts';
import { createStageState, updateStageState } from './stageState.ts';
import type { StageState } from './stageState.ts';
import { estimateTextWidth, fontSizesFor } from '../diagram/fontSizes.ts';
import type { StageView } from './view.ts';
import { freezeStreams } from '../signs/traffic.ts';
import type { DrawOptions } from '../draw/drawHelpers.ts';
import { drawStreamPatterns } from '../draw/streamPatterns.ts';
import { drawSigns } from './drawSigns.ts';
import { addLayers } from '../draw/layers.ts';
import { paintDots } from '../draw/paintDots.ts';
import { createPalette } from '../draw/palette.ts';
import { createSvgPrinter } from '../draw/svgPrinter.ts';
import type { SvgPrinter, SvgColorScheme } from '../draw/svgPrinter.ts';
import { VirtualSvgElement } from '../draw/virtualSvg.ts';
import { createSvgCanvasContext } from '../draw/svgCanvasContext.ts';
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

export interface StillDrawing<S = Scene> {
  /** The serialized elements of each layer, from back to front. Every drawing has the same layers. */
  readonly layers: readonly (readonly string[])[];
  /** Returns the same layers for an animated SVG, with streams that move by CSS. */
  readonly patterned: () => StillDrawing['layers'];
  readonly scene: S;
}

/** Creates an SVG serializer with the stage's style sheets, in the order in which the page loads them. */
export const stagePrinter = (scheme: SvgColorScheme): SvgPrinter =>
  createSvgPrinter(nodes + data + flow + shards + signs + stage, scheme);

/**
 * Returns a function that renders a paused input to SVG elements, layer by layer. It keeps the layout between
 * calls.
 */
export function createStillRenderer<L extends Layout, S extends Scene<L>>(
  size: StillSize,
  printer: SvgPrinter,
  view: StageView<L, S>,
): (input: StageInput) => StillDrawing<S> {
  const staging = createStageState(size, estimateTextWidth, view);
  let frozen: { layout: Layout | null; streams: StageState['streams'] } = { layout: null, streams: [] };
  return (input) => {
    const { root, scene } = drawVirtualSvg(staging, input);
    const { streams } = staging;
    const layers = root.children.map((layer) => printer.children(layer, [root]));
    function patterned(): StillDrawing['layers'] {
      const { layout } = scene;
      frozen = { layout, streams: freezeStreams(frozen.layout === layout ? frozen.streams : [], streams) };
      const sheet = createGroup();
      drawStreamPatterns(asSelection(sheet).append('g'), frozen.streams, stillDrawOptions(input, layout));
      const index = root.children.findIndex((layer) => layer.getAttribute('class') === 'hs-layer-traffic');
      return layers.with(index, printer.children(sheet.firstChild ?? sheet, [root]));
    }
    return { scene, layers, patterned };
  };
}

/** Updates the state with an input, and draws the scene into a new virtual SVG group. */
export function drawVirtualSvg<L extends Layout, S extends Scene<L>>(
  staging: StageState<L, S>,
  input: StageInput,
) {
  const root = new VirtualSvgElement('g');
  root.setAttribute('class', 'hs-stage');
  root.setAttribute('data-deployment', input.deployment);
  root.setAttribute('data-view', staging.view.name);
  const { scene } = updateStageState(staging, input, 0);
  drawOn(root, staging, input, scene);
  return { root, scene };
}

const palette = createPalette((name) => `var(--hs-${name})`, 1);

function drawOn(root: VirtualSvgElement, staging: StageState, input: StageInput, scene: Scene): void {
  const { layout } = scene;
  const { motion, view } = staging;
  const bands = createGroup();
  const picture = createGroup();
  const dots = createGroup();
  const words = createGroup();
  const layers = addLayers(asSelection(picture), asSelection(words));
  view.backdrop?.paint(createSvgCanvasContext(bands), scene, palette);
  const brush = stillDrawOptions(input, layout);
  view.draw(layers, scene, brush);
  drawSigns(asSelection(root).node(), layers, staging, brush);
  paintDots(createSvgCanvasContext(dots), motion, palette, {
    layout,
    crowded: hasManyNodes(input),
    picked: null,
  });
  root.children.push(bands, ...picture.children, dots, ...words.children);
}

const stillDrawOptions = ({ settings }: StageInput, { width, head, type }: Layout): DrawOptions => ({
  type: type ?? fontSizesFor(width, settings.theme),
  head,
  still: true,
});

const createGroup = (): VirtualSvgElement => new VirtualSvgElement('g');
const asSelection = (element: VirtualSvgElement) => select(element as unknown as SVGSVGElement);
