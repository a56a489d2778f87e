// Encodes an animated figure as a GIF. All its images share one palette, and each holds only the pixels that
// have changed.
// Boundary: lazy loaded on the first export. It yields between two images, so that the page can repaint.
import { GIFEncoder, nearestColorIndex, quantize } from 'gifenc';
import type { Color } from 'gifenc';
import type { AnimationStill, MovingFigure } from '../../picture/index.ts';
import { paintSvg, createCanvasContext } from './raster.ts';

const TRANSPARENT_INDEX = 255;
/** The GIF disposal method that leaves an image in place under the next one. */
const DISPOSE_KEEP = 1;
/** About how many images are sampled for the palette. */
const PALETTE_SAMPLES = 8;

type PixelReader = (frame: AnimationStill) => Promise<Uint32Array>;

const colorOf = (pixel = 0): Color => [pixel & 0xff, (pixel >> 8) & 0xff, (pixel >> 16) & 0xff];

/**
 * Computes the shared palette from a sample of the images. The background colour comes first, and is exact.
 */
async function paletteOf(
  frames: readonly AnimationStill[],
  pixelsOf: PixelReader,
): Promise<readonly Color[]> {
  const every = Math.ceil(frames.length / PALETTE_SAMPLES);
  const foreground: number[] = [];
  let paper = 0;
  for (const frame of frames.filter((_, i) => i % every === 0 || i === frames.length - 1)) {
    const pixels = await pixelsOf(frame);
    paper = pixels[0] ?? 0;
    for (const pixel of pixels) if (pixel !== paper) foreground.push(pixel);
  }
  const palette = [
    colorOf(paper),
    ...quantize(new Uint8Array(Uint32Array.from(foreground).buffer), TRANSPARENT_INDEX - 1),
  ];
  return palette.slice(0, TRANSPARENT_INDEX);
}

interface GifOptions {
  /** The background colour for a transparent picture. */
  readonly paper: string;
  readonly signal: AbortSignal;
  /** Called after each image with the progress, from 0 to 1. */
  readonly onProgress: (share: number) => void;
}

/** Encodes an animated figure as a GIF. Resolves with null if the signal aborts it. */
export async function encodeGif(
  { frames, width, height }: MovingFigure,
  { paper, signal, onProgress }: GifOptions,
): Promise<Blob | null> {
  const context = createCanvasContext({ width, height });
  const pixelsOf: PixelReader = async ({ svg }) => {
    await paintSvg(context, svg(), paper);
    return new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
  };
  const palette = await paletteOf(frames, pixelsOf);
  const nearest = new Map<number, number>();
  function indexOf(pixel = 0): number {
    const index = nearest.get(pixel) ?? nearestColorIndex(palette, colorOf(pixel));
    nearest.set(pixel, index);
    return index;
  }
  const encoder = GIFEncoder();
  let before: Uint32Array | null = null;
  for (const [number, frame] of frames.entries()) {
    const pixels = await pixelsOf(frame);
    if (signal.aborted) return null;
    const indexes = new Uint8Array(pixels.length).fill(TRANSPARENT_INDEX);
    for (let i = 0; i < pixels.length; i++)
      if (before === null || pixels[i] !== before[i]) indexes[i] = indexOf(pixels[i]);
    const first = before === null && { palette };
    encoder.writeFrame(indexes, width, height, {
      ...first,
      delay: frame.ms,
      transparent: !first,
      transparentIndex: TRANSPARENT_INDEX,
      dispose: DISPOSE_KEEP,
    });
    before = pixels;
    onProgress((number + 1) / frames.length);
  }
  encoder.finish();
  return new Blob([encoder.bytes()], { type: 'image/gif' });
}
