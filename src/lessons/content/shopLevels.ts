// The levels of "Keep the shop open", for their tests.
import type { Design } from '../../design/design.ts';
import { SHOP } from '../../runs/scenarios/lessonOrder.ts';
import { builtInLesson } from '../builtIn.ts';
import { missOf } from '../play/checkLevels.ts';
import { solutionOf, startOf } from '../play/levelDesigns.ts';

export const shopLevels = builtInLesson('en', SHOP).parts.flatMap(({ world, steps }) =>
  steps.flatMap(({ name, level }) => {
    if (!level) return [];
    const start = startOf(world.lines);
    return { name, goal: level.goal, start, solution: solutionOf(start, level) };
  }),
);

/** Returns what a design misses first in a level, which counts from 1, or null. The newest goal is tried first. */
export function missIn(level: number, design: Design): string | null {
  const miss = missOf(design, shopLevels[level - 1]?.goal.toReversed() ?? []);
  return typeof miss === 'string' ? miss : (miss?.text ?? null);
}
