// One paused instant as SVG, drawn without a browser by the same functions as on the page.
// Boundary: the stage alone; export/figure puts the headline and the time around it.
import { select } from 'd3';
import { isCrowd } from '../diagram/flights';
import type { Scene } from '../diagram/shapes';
import type { StageInput } from '../diagram/stage';
import { createStaging, headOn, updateStaging } from '../diagram/staging';
import type { Staging } from '../diagram/staging';
import { roughly, typeScale } from '../diagram/type';
import { captionsOf, drawCaptions } from './captions';
import data from './data.css?raw';
import { drawGround } from './drawRing';
import { drawScene } from './drawScene';
import type { StageView } from './drawScene';
import flow from './flow.css?raw';
import { addLayers } from './layers';
import nodes from './nodes.css?raw';
import { paintBands } from './paintBands';
import { paintDots } from './paintDots';
import { paletteOf } from './palette';
import { createPrinter } from './print';
import type { Printer, Scheme } from './print';
import { SheetElement } from './sheet';
import { penOn } from './sheetPen';
import stage from './stage.css?raw';

interface StillSize {
  readonly width: number;
  readonly height: number;
}

export interface Still {
  readonly svg: string;
  readonly scene: Scene;
}

export type Draw = (input: StageInput, title: string) => Still;

export interface Drawing {
  /** The printed elements of each layer, from back to front. Every drawing has the same layers. */
  readonly layers: readonly (readonly string[])[];
  readonly scene: Scene;
}

/** With the page's own style sheets, in the page's order. */
export const stagePrinter = (scheme: Scheme): Printer => createPrinter(nodes + data + flow + stage, scheme);

/** Draws whole files. */
export function createStill(size: StillSize, scheme: Scheme = 'target'): Draw {
  const printer = stagePrinter(scheme);
  const draw = createDrawer(size, printer);
  return (input, title) => {
    const { layers, scene } = draw(input);
    return { scene, svg: printer.file({ ...size, title, body: layers.flat().join('') }) };
  };
}

export function createDrawer(
  size: StillSize,
  printer: Printer,
  view?: StageView,
): (input: StageInput) => Drawing {
  const staging = createStaging(size, roughly, view);
  return (input) => {
    const { root, scene } = drawSheet(size, input, staging, view);
    return { scene, layers: root.children.map((layer) => printer.children(layer, [root])) };
  };
}

export function drawSheet(
  size: StillSize,
  input: StageInput,
  staging = createStaging(size, roughly),
  view?: StageView,
) {
  const root = new SheetElement('g');
  root.setAttribute('class', 'hs-stage');
  root.setAttribute('data-deployment', input.deployment);
  if (view) root.setAttribute('data-view', view.name);
  return { root, scene: drawOn(root, staging, input, view) };
}

const palette = paletteOf((name) => `var(--hs-${name})`, 1);

function drawOn(root: SheetElement, staging: Staging, input: StageInput, view?: StageView): Scene {
  const { scene } = updateStaging(staging, input, 0);
  const { layout } = scene;
  const { motion, measure, size } = staging;
  const type = typeScale(size.width, input.settings.theme);
  const [bands, picture, dots, words] = [group(), group(), group(), group()];
  const layers = addLayers(selected(picture), selected(words));
  paintBands(penOn(bands), scene, palette);
  if (!view) drawGround(layers.ground, layout.geometry, type);
  (view?.draw ?? drawScene)(layers, scene, { type, head: headOn(layout), still: true });
  paintDots(penOn(dots), motion, palette, {
    geometry: layout.geometry,
    crowded: isCrowd(input),
    picked: null,
  });
  drawCaptions(
    layers.sayings,
    captionsOf(motion, { input, layout, type, measure, nodes: scene.nodes, before: [] }),
  );
  root.children.push(bands, ...picture.children, dots, ...words.children);
  return scene;
}

const group = (): SheetElement => new SheetElement('g');
const selected = (element: SheetElement) => select(element as unknown as SVGSVGElement);
