// A moment of a lesson as pictures and in words: what the page would show and say. Pure.
import { inputFrom, saidAt, seenIn } from '../../export/figure/moment';
import type { Catalogue } from '../../i18n';
import { createStill } from '../../scene/draw/still';
import type { Draw } from '../../scene/draw/still';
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

/** For the moments of one part, in which nodes keep their places. */
export function createPainter(words: Catalogue): (moment: Moment) => Picture {
  const draw = { wide: createStill(wideSize), narrow: createStill(narrowSize) };
  return (moment) => pictureOf(moment, words, draw);
}

interface Drawing {
  readonly wide: Draw;
  readonly narrow: Draw;
}

function pictureOf(moment: Moment, words: Catalogue, draw: Drawing): Picture {
  const { headline, line } = saidAt(moment, words, false);
  const input = inputFrom(moment, words);
  const { svg, scene } = draw.wide(input, headline);
  return { headline, line, seen: seenIn(scene, input), wide: svg, narrow: draw.narrow(input, headline).svg };
}
