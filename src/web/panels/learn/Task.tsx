// The way back to a task, below a tool or the story: with its goal, while a student works on it.
import { useMemo } from 'react';
import { isRefusal } from '../../../runs/share/refusal';
import { controls, useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { Goal } from './Goal';
import { stepsOf } from './lessons';
import { backToTask } from './moves';
import { useStepState } from './stepState';
import { useLesson } from './useLesson';
import { useSceneSetup } from './useSceneSetup';
import { useWords } from '../../ui/words';

function Shown({ place }: { readonly place: LessonPlace }) {
  const texts = useWords().learn;
  const stepState = useStepState(place);
  const lesson = useLesson(place)?.lesson;
  const located = useMemo(
    () => (lesson && !isRefusal(lesson) ? stepsOf(lesson)[place.step - 1] : undefined),
    [lesson, place.step],
  );
  const { isFree } = place;
  useSceneSetup(located, place);
  return (
    <aside className="task">
      {!isFree && located?.step.challenge && !located.step.challenge.puzzle && (
        <Goal located={located} challenge={located.step.challenge} place={place} stepState={stepState} />
      )}
      {!isFree && stepState.isReached && stepState.phase === 'asked' && (
        <p className="over" role="status">
          {stepState.isOpen ? texts.reachedEarlier : texts.reached}
        </p>
      )}
      <button
        type="button"
        className="soft"
        onClick={() => (isFree ? void backToTask(place) : controls.goHome())}
      >
        {texts.backToTask}
      </button>
    </aside>
  );
}

export function Task() {
  const place = useStore(({ opened }) => opened?.world.lesson ?? null);
  return place && <Shown place={place} />;
}
