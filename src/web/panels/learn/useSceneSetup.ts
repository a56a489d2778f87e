// Sets up the scene for the step of a lesson: its headline, its view, the followed key, and what must stay hidden.
import { useEffect, useLayoutEffect } from 'react';
import { toBytes } from '../../../runs/transcript/bytes';
import { controls, useLive, useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { noStep, useStepScene } from '../../store/stepScene';
import type { StepScene } from '../../store/stepScene';
import { hasActed } from '../time/acted';
import { followedKey, hidesStory, usesTerminal } from './lessons';
import type { LocatedStep } from './lessons';
import { useStepState } from './stepState';
import type { StepState } from './stepState';
import { useRange } from './useLesson';

/** Whether the run stands where the step begins, or ends once it is answered. Only then are its own headlines sure to be true. */
function useIsInPlace(located: LocatedStep | undefined, place: LessonPlace, isAnswered: boolean): boolean {
  const range = useRange(located, place);
  const instant = range?.[isAnswered ? 'end' : 'begin'].from;
  const acted = useStore(hasActed);
  return (
    useLive(({ at }) => instant === undefined || (isAnswered ? at === instant : at <= instant)) && !acted
  );
}

function sceneOf(
  located: LocatedStep,
  { phase, isReached, isOther, moves }: StepState,
  isInPlace: boolean,
): StepScene {
  const { headline, outcome = null, question, does, challenge } = located.step;
  if (challenge?.puzzle) {
    const isFixed = moves.length === 0 && isInPlace && headline !== null;
    return { ...noStep, isPuzzle: true, headline: isFixed ? headline : null, isFixed };
  }
  const isCase = hidesStory(located);
  const hasTerminal = challenge !== null || isCase || usesTerminal(located);
  if (isCase) return { ...noStep, hasTerminal, ...(!isReached && { headline, isStoryHidden: true }) };
  if (phase === 'asked' || !does || challenge) {
    const isAsking = phase === 'asked' && question !== null && isInPlace;
    return {
      ...noStep,
      hasTerminal,
      headline: isReached ? null : headline,
      isAsking,
      isFixed: isAsking && headline !== null,
    };
  }
  const isFixed = phase === 'answered' && !isOther && isInPlace && outcome !== null;
  return { ...noStep, hasTerminal, headline: isFixed ? outcome : null, isFixed };
}

/** In free play, only the followed key stays. */
export function useSceneSetup(located: LocatedStep | undefined, place: LessonPlace): void {
  const stepState = useStepState(place);
  const { phase } = stepState;
  const shown = place.isFree ? undefined : located;
  const isInPlace = useIsInPlace(shown, place, phase === 'answered');
  useLayoutEffect(() => {
    if (!shown) return;
    useStepScene.setState(sceneOf(shown, stepState, isInPlace));
    return () => useStepScene.setState(noStep);
  }, [shown, stepState, isInPlace]);
  const isSequence = shown?.step.isSequence === true && phase !== 'asked';
  useEffect(() => {
    if (!isSequence) return;
    controls.showView('sequence');
    return () => controls.showView(null);
  }, [isSequence]);
  const key = located && followedKey(located);
  useEffect(() => controls.followForLesson(key === undefined ? null : toBytes(key)), [key, located]);
}
