// The hook with the design that a level shows, its scorecard, and which parts of the goal it meets.
// Boundary: all of it is computed from the results of that very design, so nothing is ever ticked for another.
import { useLayoutEffect, useMemo } from 'react';
import type { Design } from '../../../design/design.ts';
import { HEALTH_ROWS, isExceeded, withinLevel, worstAgainst } from '../../../design/goal.ts';
import type { Limit } from '../../../design/goal.ts';
import { useScorecard } from '../../../design/page/useScorecard.ts';
import type { Scorecard } from '../../../design/page/useScorecard.ts';
import { beats, failingBeforeFault, totalOf, worstOf } from '../../../design/scorecard.ts';
import { groupBy } from '../../../runs/lists.ts';
import type { Level } from '../../lesson.ts';
import { solutionOf, startOf } from '../../play/levelDesigns.ts';
import type { StepProps } from '../navigation/lessons.ts';
import { markStepDone } from '../navigation/navigation.ts';
import { updateStepState } from '../navigation/stepState.ts';
import { useCanStartStep } from '../student/admission.ts';
import { keepDesigns, savedDesign } from './playerDesign.ts';

export interface LevelProps extends StepProps {
  readonly level: Level;
}

/** The limits on one row, or on the servers. `holds` is null until that is known. */
export interface GoalLine {
  readonly fault: Limit['fault'];
  readonly limits: readonly Limit[];
  readonly holds: boolean | null;
}

function goalLinesOf(
  design: Design,
  { goal }: Level,
  card: Scorecard,
  health: Scorecard,
): readonly GoalLine[] {
  function holds(fault: Limit['fault'], limits: readonly Limit[]): boolean | null {
    if (limits.some((limit) => isExceeded(limit, design, card.scored))) return false;
    if (fault === null) return true;
    const boxes = card.boxes.filter((box) => box.fault === fault);
    if (boxes.length === 0 || failingBeforeFault(health.scored)) return false;
    return health.scored.length > 0 && boxes.every(({ result }) => result) ? true : null;
  }
  return [...groupBy(goal, ({ fault }) => fault)].map(([fault, limits]) => ({
    fault,
    limits,
    holds: holds(fault, limits),
  }));
}

/** Returns the totals of a friend's design, and whether a scorecard beats them. Each is null until it is known. */
function useChallenge(rival: Design | undefined, { faults }: Level, card: Scorecard) {
  const theirs = useScorecard(rival, faults);
  if (!rival) return null;
  const total = theirs.status === 'done' ? totalOf(theirs.scored) : null;
  return { total, holds: total && card.status === 'done' ? beats(totalOf(card.scored), total) : null };
}

export type LevelPlay = ReturnType<typeof useLevel>;

/**
 * In the phase `answered`, the board shows the lesson's solution, which does not count as the player's.
 * Nor does a design that began as a friend's.
 */
export function useLevel({ located, place, state, level }: LevelProps) {
  const { lines: world } = located.part.world;
  const start = useMemo(() => startOf(world), [world]);
  const solution = useMemo(() => solutionOf(start, level), [start, level]);
  const saved = useMemo(() => savedDesign(place, start), [place, start]);
  const designs = state.rival?.attempts ?? state.designs ?? [saved];
  const isSolution = state.phase === 'answered';
  const design = isSolution ? solution : (designs.at(-1) ?? start);
  const scorecard = useScorecard(design, level.faults);
  const health = useScorecard(design, HEALTH_ROWS);
  const lines = goalLinesOf(design, level, scorecard, health);
  const isScored = scorecard.status === 'done' && health.scored.length > 0;
  const challenge = useChallenge(state.rival?.design, level, scorecard);
  const isMet = isScored && [...lines, challenge ?? []].flat().every(({ holds }) => holds);
  const isReached = useCanStartStep(place) && isMet && !isSolution;
  useLayoutEffect(() => {
    if (state.rival || isReached === state.isReached) return;
    updateStepState(place, { isReached });
    if (isReached) markStepDone(place);
  }, [isReached, state.isReached, state.rival, place]);
  const early = failingBeforeFault(health.scored);
  const missed = isScored ? worstAgainst(design, level.goal, early ? [early] : scorecard.scored) : null;
  const toImprove =
    challenge?.holds === false && lines.every(({ holds }) => holds) && worstOf(scorecard.scored);
  return {
    challenge,
    design,
    scorecard,
    lines,
    isScored,
    isMet,
    isSolution,
    worst: toImprove ? ({ box: toImprove, cause: 'other' } as const) : missed,
    change: (changed: Design): void => {
      if (changed !== design) keepDesigns(place, [...designs, withinLevel(start, changed)]);
    },
    undo: designs.length > 1 && !isSolution ? () => keepDesigns(place, designs.slice(0, -1)) : null,
  };
}
