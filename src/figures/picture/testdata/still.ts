// Draws the end of a transcript as a wide, bare still, for tests.
import { catalogue as en } from '../../../i18n/en/index.ts';
import { figureOf } from '../index.ts';
import type { Figure, FigureOptions, ViewName } from '../index.ts';
import { ran } from './paused.ts';

export function stillAfter(
  lines: readonly string[],
  options: Partial<FigureOptions> & { readonly view: ViewName },
): Figure {
  const { triple } = ran(lines);
  return figureOf({ ...triple, at: triple.end }, { words: en, bare: true, width: 760, ...options });
}
