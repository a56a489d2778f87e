// Hands in the task of a step, with the predictions of the whole lesson. Boundary: the lesson's panel says when it is shown.
import { isRefusal } from '../../../../runs/share/refusal';
import type { LessonPlace } from '../../../store';
import { stepsOf } from '../lessons';
import { goTo } from '../moves';
import { stepStateAt, updateStepState } from '../stepState';
import { useLesson } from '../useLesson';
import { HandIn } from './HandIn';

export function HandInStep({ place }: { readonly place: LessonPlace }) {
  const lesson = useLesson(place)?.lesson;
  if (!lesson || isRefusal(lesson)) return null;
  const steps = stepsOf(lesson);
  const here = steps[place.step - 1];
  const questions = steps.flatMap(({ step: { question } }, i) =>
    question ? [{ ...question, step: i + 1, chosen: stepStateAt({ ...place, step: i + 1 }).chosen }] : [],
  );
  /** Only the task begins again, so the predictions stay. */
  const begin = (seed: number) => {
    for (const { step, chosen } of questions)
      if (chosen !== null) updateStepState({ ...place, step, seed }, { chosen });
    void goTo({ ...place, seed });
  };
  return (
    <HandIn
      lesson={place.id}
      version={lesson.version}
      part={here?.step.name ?? lesson.parts.findIndex((one) => one === here?.part) + 1}
      said={questions.map(({ answers, chosen }) => answers[chosen ?? -1]?.name ?? chosen)}
      number={place.seed}
      begin={begin}
    />
  );
}
