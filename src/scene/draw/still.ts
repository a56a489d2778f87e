// One paused instant as SVG, drawn without a browser by the same functions as on the page.
// Boundary: the stage alone; export/figure puts the headline and the time around it.
import { select } from 'd3';
import { isCrowd } from '../diagram/flights';
import type { Layout } from '../diagram/layout';
import type { Scene } from '../diagram/shapes';
import type { StageInput } from '../diagram/stage';
import { createStaging, updateStaging } from '../diagram/staging';
import type { Staging } from '../diagram/staging';
import { roughly, typeScale } from '../diagram/type';
import type { StageView } from '../diagram/view';
import { ring } from '../ring';
import type { RingScene } from '../ring/shapes';
import { captionsOf, drawCaptions } from './captions';
import { addLayers } from './layers';
import { paintDots } from './paintDots';
import { paletteOf } from './palette';
import { createPrinter } from './print';
import type { Printer, Scheme } from './print';
import { SheetElement } from './sheet';
import { penOn } from './sheetPen';
import data from './data.css?raw';
import flow from './flow.css?raw';
import nodes from './nodes.css?raw';
import shards from './shards.css?raw';
import stage from './stage.css?raw';

interface StillSize {
  readonly width: number;
  readonly height: number;
}

export interface Still {
  readonly svg: string;
  readonly scene: RingScene;
}

export type Draw = (input: StageInput, title: string) => Still;

export interface Drawing<S = Scene> {
  /** The printed elements of each layer, from back to front. Every drawing has the same layers. */
  readonly layers: readonly (readonly string[])[];
  readonly scene: S;
}

/** With the page's own style sheets, in the page's order. */
export const stagePrinter = (scheme: Scheme): Printer =>
  createPrinter(nodes + data + flow + shards + stage, scheme);

/** Draws the ring as whole files. */
export function createStill(size: StillSize, scheme: Scheme = 'target'): Draw {
  const printer = stagePrinter(scheme);
  const draw = createDrawer(size, printer, ring);
  return (input, title) => {
    const { layers, scene } = draw(input);
    return { scene, svg: printer.file({ ...size, title, body: layers.flat().join('') }) };
  };
}

export function createDrawer<L extends Layout, S extends Scene<L>>(
  size: StillSize,
  printer: Printer,
  view: StageView<L, S>,
): (input: StageInput) => Drawing<S> {
  const staging = createStaging(size, roughly, view);
  return (input) => {
    const { root, scene } = drawSheet(staging, input);
    return { scene, layers: root.children.map((layer) => printer.children(layer, [root])) };
  };
}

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
  const { motion, measure, size, view } = staging;
  const type = typeScale(size.width, input.settings.theme);
  const [bands, picture, dots, words] = [group(), group(), group(), group()];
  const layers = addLayers(selected(picture), selected(words));
  view.backdrop?.paint(penOn(bands), scene, palette);
  view.draw(layers, scene, { type, head: layout.head, still: true });
  paintDots(penOn(dots), motion, palette, {
    layout,
    crowded: isCrowd(input),
    picked: null,
  });
  drawCaptions(layers.sayings, captionsOf(motion, { input, layout, type, measure, scene, before: [] }));
  root.children.push(bands, ...picture.children, dots, ...words.children);
}

const group = (): SheetElement => new SheetElement('g');
const selected = (element: SheetElement) => select(element as unknown as SVGSVGElement);
