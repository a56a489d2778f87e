// Renders the snapshot of a lesson's step as SVG pictures and captions, as the playground would show it.
// Pure.
import { inputFrom, saidAt, seenIn } from '../../export/figure/moment';
import type { Catalogue } from '../../i18n';
import { createStillRenderer, stagePrinter } from '../../scene/stage/still';
import type { StillSize } from '../../scene/stage/still';
import { stageViews } from '../../scene/views';
import type { StepSnapshot } from './stepSnapshots';

export interface StepPicture {
  /** The headline above the scene. */
  readonly headline: string;
  /** The secondary text below the headline. */
  readonly line: string;
  /** The picture's alt text, which describes the nodes as their labels do. */
  readonly seen: string;
  /** The picture as SVG text, for wide screens. */
  readonly wide: string;
  /** The picture as SVG text, for phones. */
  readonly narrow: string;
}

export const wideSize = { width: 640, height: 430 } as const;
const narrowSize = { width: 350, height: 390 } as const;

/**
 * Turns the stage's elements into SVG text. All pictures share it, since it caches which style rules apply to
 * an element.
 */
const printer = stagePrinter('target');

/** Renders a snapshot as a wide and a narrow SVG, with its captions. */
export function paintStep(moment: StepSnapshot, words: Catalogue): StepPicture {
  const { headline, line } = saidAt(moment, words, false);
  const paint = (size: StillSize) => {
    const input = { ...inputFrom(moment, words), hasMesh: moment.hasMesh };
    const { layers, scene } = createStillRenderer(size, printer, stageViews[moment.view])(input);
    return {
      seen: seenIn(scene, input),
      svg: printer.file({ ...size, title: headline, body: layers.flat().join('') }),
    };
  };
  const { svg, seen } = paint(wideSize);
  return { headline, line, seen, wide: svg, narrow: paint(narrowSize).svg };
}
