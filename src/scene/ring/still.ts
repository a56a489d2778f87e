// Renders one paused instant of the ring as a complete SVG file, without a browser.
import type { StageInput } from '../diagram/stage';
import type { Scheme } from '../draw/print';
import { createDrawer, stagePrinter } from '../stage/still';
import type { StillSize } from '../stage/still';
import { ring } from '.';
import type { RingScene } from './shapes';

export interface Still {
  readonly svg: string;
  readonly scene: RingScene;
}

export type Draw = (input: StageInput, title: string) => Still;

/** Returns a function that renders a stage input as an SVG file of this size and colour scheme. */
export function createStill(size: StillSize, scheme: Scheme = 'target'): Draw {
  const printer = stagePrinter(scheme);
  const draw = createDrawer(size, printer, ring);
  return (input, title) => {
    const { layers, scene } = draw(input);
    return { scene, svg: printer.file({ ...size, title, body: layers.flat().join('') }) };
  };
}
