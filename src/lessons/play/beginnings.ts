// Where the steps of a lesson's part begin in its transcript. Boundary: counts lines; script.ts parses them.
import { sum } from '../../runs/lists.ts';
import type { Part } from '../lesson.ts';

/**
 * Returns how many transcript lines come before each step of a part, and last their total. The `instants` of
 * a finished run turn these into times.
 */
export function beginnings(part: Part): readonly number[] {
  const lengths = part.steps.map(({ does }) => does?.lines.length ?? 0);
  return [0, ...lengths].map((_, i) => part.world.lines.length + sum(lengths.slice(0, i)));
}
