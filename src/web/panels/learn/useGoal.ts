// Watches a task's goal in the open run.
import { useEffect, useLayoutEffect } from 'react';
import type { Challenge } from '../../../lessons/lesson';
import { isMissedForGood } from '../../../lessons/play/missed';
import { useStore } from '../../store';
import { useLook } from '../../ui/look';
import { useIsInterrupted } from './interrupted';
import type { StepProps } from './lessons';
import { done } from './moves';
import { leadsTo } from './playing';
import { updateStepState } from './stepState';
import { useFirstAct, useRange } from './useLesson';

export type GoalStatus = ReturnType<typeof useGoal>;

/**
 * Returns the facts of a task's goal and, if the attempt has failed, why. It also records in the step's state
 * whether the goal is reached or can no longer be.
 */
export function useGoal({ located, place, state }: StepProps, { goal, deadEnds = [] }: Challenge) {
  const { isReached, phase, isOpen, hasFailed } = state;
  const acted = useFirstAct();
  const all = [goal, ...deadEnds.map(({ facts }) => facts)].flat();
  const seen = useLook({ kind: 'facts', facts: all.map(({ fact }) => fact) });
  const facts = goal.map(({ fact }, i) => ({ fact, holds: false, number: null, ...seen?.facts[i] }));
  const isSeen = seen !== null;
  // A repair's goal also holds before the fault, so it counts only from the end of the task's set-up.
  const start = useRange(located, place)?.end;
  const actions = useStore(({ strip }) => strip.actions);
  const isAstray = start !== undefined && !leadsTo(start, actions);
  const isAll =
    isSeen && seen.at >= (start?.from ?? Infinity) && !isAstray && facts.every(({ holds }) => holds);
  const isOwn = phase === 'asked'; // else the page plays the solution
  const isTrying = acted && !isReached && isOwn;
  const missed = facts.find(({ fact, number }) => isMissedForGood(fact, number))?.fact;
  const deadEnd = deadEnds.find((each) => each.facts.every((one) => seen?.facts[all.indexOf(one)]?.holds));
  const fails = isTrying && Boolean(missed ?? deadEnd ?? isAstray);
  // This runs before the browser paints, so that a success message is never shown beside an unmet goal.
  useLayoutEffect(() => {
    if (isSeen && isOpen === isAll) updateStepState(place, { isOpen: !isAll });
    if (fails !== hasFailed) updateStepState(place, { hasFailed: fails });
  }, [isSeen, isAll, isOpen, fails, hasFailed, place]);
  useEffect(() => {
    if (isTrying && isAll) {
      updateStepState(place, { isReached: true });
      done(place);
    }
    if (isOwn && !acted && isReached) updateStepState(place, { isReached: false }); // the task has begun again
  }, [acted, isAll, isReached, isOwn, isTrying, place]);
  const isInterrupted = useIsInterrupted(place, isTrying);
  const failure = fails ? { missed, deadEnd, isAstray } : null;
  return { facts, isSeen, failure, isInterrupted, hasBegun: acted || !isOwn };
}
