// Rasterizes an SVG on a canvas, for PNG and GIF exports.
// Boundary: the browser does the drawing.
import type { Figure } from '../../../export/figure';

type Size = Pick<Figure, 'width' | 'height'>;

export const svgDataUrl = (svg: string): string =>
  `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;

export function createCanvasContext({ width, height }: Size): CanvasRenderingContext2D {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (!context) throw new Error('this browser has no canvas');
  return context;
}

/** Draws an SVG over the whole canvas, on the background colour `paper`. */
export async function paintSvg(context: CanvasRenderingContext2D, svg: string, paper: string): Promise<void> {
  const image = new Image();
  await new Promise((resolve, reject) => {
    image.addEventListener('load', resolve);
    image.addEventListener('error', () => reject(new Error('this browser cannot draw the picture')));
    image.src = svgDataUrl(svg);
  });
  context.fillStyle = paper;
  context.fillRect(0, 0, context.canvas.width, context.canvas.height);
  context.drawImage(image, 0, 0, context.canvas.width, context.canvas.height);
}

/** The scale of a PNG, so that it is sharp in print and on high-density screens. */
const PNG_SCALE = 2;

export async function renderPng({ svg, width, height }: Figure, paper: string): Promise<Blob> {
  const context = createCanvasContext({ width: width * PNG_SCALE, height: height * PNG_SCALE });
  await paintSvg(context, svg, paper);
  const png = await new Promise<Blob | null>((resolve) => context.canvas.toBlob(resolve, 'image/png'));
  if (!png) throw new Error('this browser cannot write a PNG');
  return png;
}
