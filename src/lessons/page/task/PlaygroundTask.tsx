// What the playground shows while a lesson's run is open in it: a button back to the lesson, and the goal of
// the current task.
import { ChevronLeft } from 'lucide-react';
import { useMemo } from 'react';
import { isRefusal } from '../../../runs/share/refusal.ts';
import { useStore } from '../../../web/store/index.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { lessonComponents } from '../lazyLessonComponents.ts';
import { locatedStepsOf } from '../navigation/lessons.ts';
import type { StepProps } from '../navigation/lessons.ts';
import { backToLesson } from '../navigation/navigation.ts';
import { useStepState } from '../navigation/stepState.ts';
import { useLesson } from '../navigation/useLesson.ts';
import { useSceneSetup } from '../step/useSceneSetup.ts';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';

function useCurrentStep() {
  const place = useStore(({ opened }) => opened?.world.lesson ?? null);
  const lesson = useLesson(place)?.lesson;
  const steps = useMemo(() => (lesson && !isRefusal(lesson) ? locatedStepsOf(lesson) : []), [lesson]);
  const located = place && steps[place.step - 1];
  return place && located ? { place, located } : null;
}

function StepInPlayground({ place, located }: Omit<StepProps, 'state'>) {
  const state = useStepState(place);
  useSceneSetup(located, place);
  const { challenge } = located.step;
  if (place.isFree || !challenge || challenge.puzzle) return null;
  const { TaskStatus } = lessonComponents();
  return <TaskStatus {...{ located, place, state, challenge }} />;
}

/**
 * Shows the goal and result of the task that the student continues in the playground. Renders nothing for
 * other steps.
 */
export function PlaygroundTask() {
  const step = useCurrentStep();
  return step && <StepInPlayground {...step} />;
}

export function BackToLesson() {
  const texts = learnTextsOf(useWords());
  const step = useCurrentStep();
  if (!step) return null;
  const { place, located } = step;
  return (
    <button type="button" onClick={() => void backToLesson(place)}>
      <ChevronLeft />
      {texts.backTo[located.isTour ? 'tour' : located.step.challenge?.puzzle ? 'puzzle' : 'lesson']}
    </button>
  );
}
