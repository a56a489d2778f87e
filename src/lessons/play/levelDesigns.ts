// The designs that a level's blocks describe. Boundary: the parser has checked them, so a mistake is a bug.
import type { Design } from '../../design/design.ts';
import { withinLevel } from '../../design/goal.ts';
import { parseDesign } from '../../design/text.ts';
import { describeMistake, isMistake } from '../../runs/transcript/index.ts';
import type { Level } from '../lesson.ts';

function designIn(lines: readonly string[]): Design {
  const parsed = parseDesign(lines.join('\n'));
  if (isMistake(parsed)) throw new Error(describeMistake(parsed));
  return parsed.design;
}

/** Returns the design with which a level starts, from the lines of its world. */
export function startOf(world: readonly string[]): Design {
  const design = designIn(world);
  return withinLevel(design, design);
}

export const solutionOf = (start: Design, { solution }: Level): Design =>
  withinLevel(start, designIn(solution.lines));
