// Renders the snapshot of a lesson's step as SVG pictures and captions, as the playground would show it.
// Pure.
import { inputFrom, saidAt, seenIn } from '../../export/figure/moment';
import type { Catalogue } from '../../i18n';
import { createStillRenderer, stagePrinter } from '../../scene/stage/still';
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

/** Returns a function that renders a snapshot as a wide and a narrow SVG, with its captions. */
export function createStepPainter(words: Catalogue): (moment: StepSnapshot) => StepPicture {
  const painterOf = (size: typeof wideSize | typeof narrowSize) => {
    const printer = stagePrinter('target');
    return (moment: StepSnapshot, title: string) => {
      const input = { ...inputFrom(moment, words), hasMesh: moment.hasMesh };
      const { layers, scene } = createStillRenderer(size, printer, stageViews[moment.view])(input);
      return {
        seen: seenIn(scene, input),
        svg: printer.file({ ...size, title, body: layers.flat().join('') }),
      };
    };
  };
  const wide = painterOf(wideSize);
  const narrow = painterOf(narrowSize);
  return (moment) => {
    const { headline, line } = saidAt(moment, words, false);
    const { svg, seen } = wide(moment, headline);
    return { headline, line, seen, wide: svg, narrow: narrow(moment, headline).svg };
  };
}
