// In the playground: the way back to the lesson, and the goal of a task that the student works on there.
import { useMemo } from 'react';
import type { Challenge } from '../../../lessons/lesson';
import { isRefusal } from '../../../runs/share/refusal';
import { useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { useWords } from '../../ui/words';
import { Goal, Result } from './Goal';
import { stepsOf } from './lessons';
import type { StepProps } from './lessons';
import { backToLesson } from './moves';
import { useStepState } from './stepState';
import { useGoal } from './useGoal';
import { useLesson } from './useLesson';
import { useSceneSetup } from './useSceneSetup';

function Status({ challenge, ...props }: StepProps & { readonly challenge: Challenge }) {
  const status = useGoal(props, challenge);
  return (
    <>
      <Goal {...props} status={status} />
      <Result {...props} status={status} />
    </>
  );
}

function Shown({ place }: { readonly place: LessonPlace }) {
  const texts = useWords().learn;
  const state = useStepState(place);
  const lesson = useLesson(place)?.lesson;
  const located = useMemo(
    () => (lesson && !isRefusal(lesson) ? stepsOf(lesson)[place.step - 1] : undefined),
    [lesson, place.step],
  );
  useSceneSetup(located, place);
  const challenge = located?.step.challenge;
  return (
    <aside className="task">
      {!place.isFree && challenge && !challenge.puzzle && (
        <Status {...{ located, place, state, challenge }} />
      )}
      <button type="button" className="soft" onClick={() => void backToLesson(place)}>
        <span aria-hidden="true">‹ </span>
        {texts.backTo[located?.isTour ? 'tour' : challenge?.puzzle ? 'puzzle' : 'lesson']}
      </button>
    </aside>
  );
}

export function Task() {
  const place = useStore(({ opened }) => opened?.world.lesson ?? null);
  return place && <Shown place={place} />;
}
