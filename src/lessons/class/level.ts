// Whether a handed-in design meets the goal of its level. It is scored again, in the level's own world.
// Source: docs/class.md.
import { firstMiss, withinLevel } from '../../design/goal.ts';
import { designOf, worldOf } from '../../design/world.ts';
import { RULES } from '../../runs/share/rules.ts';
import type { SharedRun } from '../../runs/share/run.ts';
import { isSameWorld, plainConfig } from '../../runs/urls/address.ts';
import { readLimits } from '../format/level.ts';
import { startOf } from '../play/levelDesigns.ts';
import type { Engine } from '../play/replay.ts';
import type { RubricPart } from '../rubric.ts';
import type { GoalResult } from './marks.ts';

/** Marks a design for the level of this part. Returns null if the part has none. */
export async function markLevel(
  { world, steps }: RubricPart,
  run: SharedRun,
  engine: Engine,
): Promise<GoalResult | null> {
  const { faults, goal: lines } = steps.find((step) => step.faults) ?? {};
  if (!faults || !lines) return null;
  const config = plainConfig(run.config);
  if (!config || config.lab) return { goal: 'missed', own: [], remarks: [{ kind: 'otherWorld' }] };
  const design = withinLevel(startOf(world), designOf({ config, seed: run.seed }));
  const judging = firstMiss(design, readLimits({ line: 1, lines }, faults));
  let next = judging.next();
  while (!next.done) next = judging.next(await engine.countOrders(next.value.run));
  const miss = next.value;
  const scored = worldOf(design);
  const blank = { preset: null, timeline: [], from: 0, seed: run.seed };
  const isAsGiven = scored?.seed === run.seed && isSameWorld({ ...blank, ...scored }, { ...blank, config });
  // Under other rules, the student may have seen other totals.
  const isUnsure = run.rules !== RULES && typeof miss === 'object' && Boolean(miss?.fault);
  const kinds = [!isAsGiven && 'otherWorld', isUnsure && 'otherRules'] as const;
  return {
    goal: miss === null ? 'reached' : isUnsure ? 'unknown' : 'missed',
    own: [],
    remarks: kinds.flatMap((kind) => (kind ? [{ kind }] : [])),
  };
}
