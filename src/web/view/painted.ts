// What a stage has painted on its canvases. figure.ts paints the same shapes with another pen and in other colours, and
// picking.ts asks which node is where. Boundary: finds a stage by its element; draws nothing.
import type { Palette } from '../../scene/draw/palette';
import type { Seat } from '../../scene/diagram/seating';

type Paint = (pen: CanvasRenderingContext2D, palette: Palette) => void;

/** The canvases below and above the picture. */
export interface Painted {
  readonly below: Paint;
  readonly above: Paint;
  readonly seats: () => readonly Seat[];
}

const painted = new WeakMap<Element, Painted>();

export const rememberPainted = (root: Element, paints: Painted): unknown => painted.set(root, paints);
export const paintedOn = (root: Element): Painted | null => painted.get(root) ?? null;
