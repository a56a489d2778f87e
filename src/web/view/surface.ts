// The elements of a stage, from back to front: bands, the picture, dots, words.
// Boundary: builds and sizes them; draws nothing.
import { select } from 'd3';
import type { Selection } from 'd3';
import type { Layer } from '../../scene/draw/brush';

const below = [
  ...(['ground', 'spokes', 'segments', 'walls', 'links', 'mark', 'rays', 'client-button', 'nodes'] as const),
] as const;
/** These layers are above the dots, so that words stay readable while messages pass. */
const above = ['sayings', 'labels', 'client', 'pills'] as const;

export type Layers = Readonly<Record<(typeof below)[number] | (typeof above)[number], Layer>>;

export interface Surface {
  readonly root: HTMLDivElement;
  readonly bands: HTMLCanvasElement;
  readonly picture: SVGSVGElement;
  readonly dots: HTMLCanvasElement;
  readonly words: SVGSVGElement;
  readonly layers: Layers;
}

/** Layers with elements that can be selected. */
const spoken: ReadonlySet<string> = new Set(['nodes', 'segments', 'links', 'client-button']);

type Svg = Selection<SVGSVGElement, unknown, null, undefined>;

function addTo(svg: Svg, names: readonly string[]): (readonly [string, Layer])[] {
  return names.map((name) => {
    const layer = svg.append('g').attr('class', `hs-layer-${name}`);
    if (!spoken.has(name)) layer.attr('aria-hidden', 'true');
    return [name, layer];
  });
}

/** The layers of a picture, which may be in one SVG or in two. */
export const addLayers = (picture: Svg, words: Svg): Layers =>
  Object.fromEntries([...addTo(picture, below), ...addTo(words, above)]) as Layers;

export function createSurface(container: HTMLElement): Surface {
  const root = document.createElement('div');
  root.className = 'hs-stage';
  const canvas = () => select(root).append('canvas').attr('aria-hidden', 'true').node();
  const bands = canvas();
  const picture = select(root).append('svg').attr('class', 'hs-picture').attr('role', 'group');
  const dots = canvas();
  const words = select(root).append('svg').attr('class', 'hs-words').attr('aria-hidden', 'true');
  const layers = addLayers(picture, words);
  const [lower, upper] = [picture.node(), words.node()];
  if (!bands || !dots || !lower || !upper) throw new Error('the stage could not be built');
  container.append(root);
  return { root, bands, picture: lower, dots, words: upper, layers };
}

/** Sharp on dense screens, up to a factor that slow machines can handle. */
export function fitCanvas(canvas: HTMLCanvasElement, width: number, height: number): void {
  const pixels = Math.min(2, window.devicePixelRatio || 1);
  canvas.width = Math.round(width * pixels);
  canvas.height = Math.round(height * pixels);
  canvas.getContext('2d')?.setTransform(pixels, 0, 0, pixels, 0, 0);
}
