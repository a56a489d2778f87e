// Manages the two canvases of a stage: the backdrop behind the picture, and the message dots above it.
// Boundary: sizes and clears them; scene/draw paints.
import type { MessageAnimation } from '../../scene/diagram/messageAnimation';
import type { Scene } from '../../scene/diagram/shapes';
import { paintDots } from '../../scene/draw/paintDots';
import type { DotPaintOptions } from '../../scene/draw/paintDots';
import type { Palette } from '../../scene/draw/palette';
import { fitCanvas } from './stageElements';
import type { Backdrop } from '../../scene/stage/view';

export interface BackdropCanvas {
  readonly resize: (width: number, height: number) => void;
  readonly paint: (scene: Scene, palette: Palette) => void;
}

export function createBackdropCanvas(canvas: HTMLCanvasElement, backdrop?: Backdrop): BackdropCanvas {
  const pen = canvas.getContext('2d');
  let size = { width: 0, height: 0 };
  let lastPainted: { readonly scene: Scene; readonly palette: Palette } | null = null;
  return {
    resize(width, height) {
      size = { width, height };
      fitCanvas(canvas, width, height);
      lastPainted = null;
    },
    paint(scene, palette) {
      if (!backdrop) return;
      const usesBackdrop = backdrop.isUsed(scene);
      if (!pen || (!lastPainted && !usesBackdrop)) return;
      if (lastPainted?.palette === palette && backdrop.isSame(lastPainted.scene, scene)) return;
      pen.clearRect(0, 0, size.width, size.height);
      backdrop.paint(pen, scene, palette);
      lastPainted = usesBackdrop ? { scene, palette } : null;
    },
  };
}

export interface DotsCanvas {
  readonly resize: (width: number, height: number) => void;
  readonly paint: (motion: MessageAnimation, palette: Palette, options: DotPaintOptions) => void;
}

export function createDotsCanvas(canvas: HTMLCanvasElement): DotsCanvas {
  const pen = canvas.getContext('2d');
  let hasDots = false;
  let size = { width: 0, height: 0 };
  return {
    resize(width, height) {
      size = { width, height };
      fitCanvas(canvas, width, height);
    },
    paint(motion, palette, options) {
      if (!pen || (!hasDots && motion.movers.length === 0)) return;
      pen.clearRect(0, 0, size.width, size.height);
      paintDots(pen, motion, palette, options);
      hasDots = motion.movers.length > 0;
    },
  };
}
