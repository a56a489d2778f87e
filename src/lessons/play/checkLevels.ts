// Scores the levels of a lesson, and says where a solution misses its goal, or a start meets it already.
// Boundary: runs the engine on this thread, for tests and the command line.
import type { Design } from '../../design/design.ts';
import { firstMiss } from '../../design/goal.ts';
import type { Limit, Miss } from '../../design/goal.ts';
import { TooManyEventsError, countOrders } from '../../runs/comparison/countOrders.ts';
import type { Mistake } from '../../runs/transcript/index.ts';
import type { Lesson, Level, Part } from '../lesson.ts';
import { solutionOf, startOf } from './levelDesigns.ts';

/** Returns why a design misses a goal, or null. It runs only as many boxes as it takes to tell. */
export function missOf<L extends Limit>(design: Design, goal: readonly L[]): Miss<L> | null {
  const judging = firstMiss(design, goal);
  try {
    let next = judging.next();
    while (!next.done) next = judging.next(countOrders(next.value.run));
    return next.value;
  } catch (error) {
    if (error instanceof TooManyEventsError) return 'cannotRun';
    throw error;
  }
}

const reasons = {
  cannotRun: 'the solution is too large, or has a zone that the world of its level lacks',
  failsBeforeFault: 'in the solution, orders fail before any fault',
} as const;

function checkLevel({ world }: Part, level: Level): readonly Mistake[] {
  const start = startOf(world.lines);
  const found: Mistake[] = [];
  const miss = missOf(solutionOf(start, level), level.goal);
  if (typeof miss === 'string') found.push({ line: level.solution.line, column: 1, message: reasons[miss] });
  else if (miss)
    found.push({ line: miss.line, column: miss.column, message: `the solution does not reach ${miss.text}` });
  if (missOf(start, level.goal) === null)
    found.push({ line: world.line, column: 1, message: 'the goal is reached before anything has been done' });
  return found;
}

export const checkLevels = ({ parts }: Lesson): readonly Mistake[] =>
  parts.flatMap((part) => part.steps.flatMap(({ level }) => (level ? checkLevel(part, level) : [])));
