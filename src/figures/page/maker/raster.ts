// Rasterizes an SVG on a canvas, for PNG and GIF exports.
// Boundary: the browser does the drawing.
import type { Figure } from '../../picture/index.ts';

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
/** The largest canvas of iOS before 2024. A larger one stays empty there, without an error. */
const MAX_CANVAS_PIXELS = 4096 * 4096;
/** The longest side of a canvas that all supported browsers can draw. */
const MAX_CANVAS_SIDE_PIXELS = 16_384;

/** Returns the size of a figure's PNG in pixels. The scale is lowered until the canvas fits. */
export function pngSize({ width, height }: Size): Size {
  const scale = Math.min(
    PNG_SCALE,
    Math.sqrt(MAX_CANVAS_PIXELS / (width * height)),
    MAX_CANVAS_SIDE_PIXELS / Math.max(width, height),
  );
  return { width: Math.floor(width * scale), height: Math.floor(height * scale) };
}

export async function renderPng(figure: Figure, paper: string): Promise<Blob> {
  const context = createCanvasContext(pngSize(figure));
  await paintSvg(context, figure.svg, paper);
  const png = await new Promise<Blob | null>((resolve) => context.canvas.toBlob(resolve, 'image/png'));
  if (!png) throw new Error('this browser cannot write a PNG');
  return png;
}
