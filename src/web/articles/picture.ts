// A moment of a lesson as pictures and in words: what the page would show and say. Pure.
import { inputFrom, saidAt, seenIn } from '../../export/figure/moment';
import type { Catalogue } from '../../i18n';
import { createDrawer, stagePrinter } from '../../scene/stage/still';
import { stageViews } from '../../scene/views';
import type { Moment } from './moments';

export interface Picture {
  /** The sentence above the scene, and the quieter line below it. */
  readonly headline: string;
  readonly line: string;
  /** What the nodes are, as their labels say. */
  readonly seen: string;
  /** For screens, and for phones. */
  readonly wide: string;
  readonly narrow: string;
}

export const wideSize = { width: 640, height: 430 } as const;
const narrowSize = { width: 350, height: 390 } as const;

export function createPainter(words: Catalogue): (moment: Moment) => Picture {
  const painterOf = (size: typeof wideSize | typeof narrowSize) => {
    const printer = stagePrinter('target');
    return (moment: Moment, title: string) => {
      const input = { ...inputFrom(moment, words), hasMesh: moment.hasMesh };
      const { layers, scene } = createDrawer(size, printer, stageViews[moment.view])(input);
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
