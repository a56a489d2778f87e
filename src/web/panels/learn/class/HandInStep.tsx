// Hands in the task of a step, with the predictions of the whole lesson. Boundary: the lesson's panel says when it is shown.
import { isRefusal } from '../../../../runs/share/refusal';
import type { LessonPlace } from '../../../store';
import { stepsOf } from '../lessons';
import { goTo } from '../moves';
import { stepStateAt } from '../stepState';
import { useLesson } from '../useLesson';
import { HandIn } from './HandIn';

export function HandInStep({ place }: { readonly place: LessonPlace }) {
  const lesson = useLesson(place.id)?.lesson;
  if (!lesson || isRefusal(lesson)) return null;
  const steps = stepsOf(lesson);
  const part = steps[place.step - 1]?.part;
  const said = steps.flatMap(({ step }, i) =>
    step.question ? [stepStateAt({ ...place, step: i + 1 }).chosen] : [],
  );
  return (
    <HandIn
      lesson={place.id}
      part={lesson.parts.findIndex((one) => one === part) + 1}
      said={said}
      number={place.seed}
      begin={(seed) => void goTo({ ...place, seed })}
    />
  );
}
