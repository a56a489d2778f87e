// Renders one paused instant of the ring as a complete SVG file, without a browser.
import type { StageInput } from '../diagram/input';
import type { SvgColorScheme } from '../draw/svgPrinter';
import { createStillRenderer, stagePrinter } from '../stage/still';
import type { StillSize } from '../stage/still';
import { ring } from '.';
import type { RingScene } from './shapes';

export interface RingStill {
  readonly svg: string;
  readonly scene: RingScene;
}

export type RingStillRenderer = (input: StageInput, title: string) => RingStill;

/** Returns a function that renders a stage input as an SVG file of this size and colour scheme. */
export function createRingStillRenderer(
  size: StillSize,
  scheme: SvgColorScheme = 'target',
): RingStillRenderer {
  const printer = stagePrinter(scheme);
  const draw = createStillRenderer(size, printer, ring);
  return (input, title) => {
    const { layers, scene } = draw(input);
    return { scene, svg: printer.file({ ...size, title, body: layers.flat().join('') }) };
  };
}
