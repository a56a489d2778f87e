// Watches a task's goal in the open run.
import { useEffect, useLayoutEffect } from 'react';
import type { Challenge } from '../../lesson.ts';
import { isMissedForGood } from '../../play/missed.ts';
import { useStore } from '../../../web/store/index.ts';
import { useQuery } from '../../../web/ui/run/useQuery.ts';
import { useWasInterrupted } from './useWasInterrupted.ts';
import type { StepProps } from '../navigation/lessons.ts';
import { markStepDone } from '../navigation/navigation.ts';
import { containsActionsOf } from '../navigation/timeRanges.ts';
import { updateStepState } from '../navigation/stepState.ts';
import { usePlayOnFirstAction, useStepTimeRange } from '../navigation/useLesson.ts';

export type GoalStatus = ReturnType<typeof useGoalStatus>;

/**
 * Returns the facts of a task's goal and, if the attempt has failed, why. It also records in the step's state
 * whether the goal is reached or can no longer be reached.
 */
export function useGoalStatus({ located, place, state }: StepProps, { goal, deadEnds = [] }: Challenge) {
  const { isReached, phase, isGoalUnmet, hasFailed } = state;
  const acted = usePlayOnFirstAction();
  const queriedFacts = [goal, ...deadEnds.map(({ facts }) => facts)].flat();
  const result = useQuery({ kind: 'facts', facts: queriedFacts.map(({ fact }) => fact) });
  const isSeen = result !== null;
  // A repair's goal also holds before the fault, so it counts only from the end of the task's set-up.
  const start = useStepTimeRange(located, place)?.end;
  const isSetUp = isSeen && result.at >= (start?.from ?? Infinity);
  const facts = goal.map(({ fact }, i) => ({
    fact,
    holds: false,
    number: null,
    ...(isSetUp && result.facts[i]),
  }));
  const actions = useStore(({ strip }) => strip.actions);
  const isAstray = start !== undefined && !containsActionsOf(start, actions);
  const isGoalMet = isSetUp && !isAstray && facts.every(({ holds }) => holds);
  const isStudentsTurn = phase === 'asked'; // else the page plays the solution
  const isTrying = acted && !isReached && isStudentsTurn;
  const missed = facts.find(({ fact, number }) => isMissedForGood(fact, number))?.fact;
  const deadEnd = deadEnds.find((each) =>
    each.facts.every((one) => result?.facts[queriedFacts.indexOf(one)]?.holds),
  );
  const fails = isTrying && Boolean(missed ?? deadEnd ?? isAstray);
  // This runs before the browser paints, so that a success message is never shown beside an unmet goal.
  useLayoutEffect(() => {
    if (isSeen && isGoalUnmet === isGoalMet) updateStepState(place, { isGoalUnmet: !isGoalMet });
    if (fails !== hasFailed) updateStepState(place, { hasFailed: fails });
  }, [isSeen, isGoalMet, isGoalUnmet, fails, hasFailed, place]);
  useEffect(() => {
    if (isTrying && isGoalMet) {
      updateStepState(place, { isReached: true });
      markStepDone(place);
    }
    if (isStudentsTurn && !acted && isReached) updateStepState(place, { isReached: false }); // the task has begun again
  }, [acted, isGoalMet, isReached, isStudentsTurn, isTrying, place]);
  const isInterrupted = useWasInterrupted(place, isTrying);
  const failure = fails ? { missed, deadEnd, isAstray } : null;
  return { facts, isSeen: isSetUp, failure, isInterrupted, hasBegun: acted || !isStudentsTurn };
}
