// Configures the scene for a lesson step: its headline, the followed key, and whether the story is hidden.
import { useEffect, useLayoutEffect } from 'react';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';
import { plainText } from './markup.ts';
import { toBytes } from '../../../runs/transcript/bytes.ts';
import { controls, useLive, useStore } from '../../../web/store/index.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { noLessonStep, useLessonStepDisplay } from '../../../web/store/stage/lessonStepDisplay.ts';
import type { LessonStepDisplay } from '../../../web/store/stage/lessonStepDisplay.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { hasActed } from '../../../web/panels/time/hasActed.ts';
import { keyFollowedInStep, hidesStory } from '../navigation/lessons.ts';
import type { LocatedStep } from '../navigation/lessons.ts';
import { useStepState } from '../navigation/stepState.ts';
import type { StepState } from '../navigation/stepState.ts';
import { useStepTimeRange } from '../navigation/useLesson.ts';

/**
 * Whether the untouched run is where the step begins, or where it ends once it is answered. Only then are the
 * step's own headlines sure to be true.
 */
function useIsAtStepInstant(
  located: LocatedStep | undefined,
  place: LessonPlace,
  isAnswered: boolean,
): boolean {
  const range = useStepTimeRange(located, place);
  const instant = range?.rests[isAnswered || located?.step.challenge ? 'end' : 'begin'];
  const acted = useStore(hasActed);
  return (
    useLive(({ at }) => instant === undefined || (isAnswered ? at === instant : at <= instant)) && !acted
  );
}

const withFixedHeadline = (headline: string | null): LessonStepDisplay => ({
  ...noLessonStep,
  headline,
  isFixed: headline !== null,
});

/** Chooses the step's headline, and whether it overrides the story's or hides the story. */
function stepSceneOf(
  located: LocatedStep,
  { phase, isReached, hasOtherOutcome: isOther, moves }: StepState,
  isAtStepInstant: boolean,
  solvedHeadline: string,
): LessonStepDisplay {
  const { headline, outcome = null, question, does, challenge } = located.step;
  const title = plainText(located.title);
  if (located.isTour) return withFixedHeadline((phase === 'answered' ? outcome : null) ?? headline ?? title);
  if (challenge?.puzzle) return withFixedHeadline(moves.length === 0 ? headline : null);
  if (isReached && hidesStory(located)) return noLessonStep;
  if (isReached) return withFixedHeadline(phase === 'asked' ? solvedHeadline : title); // else the page solved it
  if (hidesStory(located)) return { ...withFixedHeadline(headline ?? title), isStoryHidden: true };
  if (phase === 'asked' || !does || challenge) {
    const stepHeadline = headline ?? (located.index === 0 ? title : null);
    const isAsking = phase === 'asked' && question !== null && isAtStepInstant;
    return isAtStepInstant
      ? { ...withFixedHeadline(stepHeadline), isAsking }
      : { ...noLessonStep, headline: stepHeadline };
  }
  return withFixedHeadline(phase === 'answered' && !isOther && isAtStepInstant ? outcome : null);
}

/**
 * Applies a step's headline and followed key to the scene. In free play, only the followed key is applied.
 */
export function useSceneSetup(located: LocatedStep | undefined, place: LessonPlace): void {
  const stepState = useStepState(place);
  const { phase } = stepState;
  const { solvedHeadline } = learnTextsOf(useWords());
  const activeStep = place.isFree ? undefined : located;
  const isAtStepInstant = useIsAtStepInstant(activeStep, place, phase === 'answered');
  useLayoutEffect(() => {
    if (!activeStep) return;
    useLessonStepDisplay.setState({
      ...stepSceneOf(activeStep, stepState, isAtStepInstant, solvedHeadline),
      question: activeStep.step.question?.text ?? '',
    });
    return () => useLessonStepDisplay.setState(noLessonStep);
  }, [activeStep, stepState, isAtStepInstant, solvedHeadline]);
  const key = located && keyFollowedInStep(located);
  useEffect(() => controls.followForLesson(key === undefined ? null : toBytes(key)), [key, located]);
}
