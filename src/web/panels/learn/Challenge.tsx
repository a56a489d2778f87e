// A task: its goal, hints when they are asked for, and one way to get there.
import type { Challenge as Wanted } from '../../../lessons/lesson';
import type { LessonPlace } from '../../store';
import { Goal } from './Goal';
import { showOneWay } from './moves';
import { Prose } from './Prose';
import { updateStepState } from './stepState';
import type { StepState } from './stepState';
import { useWords } from '../../ui/words';

interface Props {
  readonly challenge: Wanted;
  readonly place: LessonPlace;
  readonly stepState: StepState;
}

export function Challenge({ challenge: { goal, hints, solution }, place, stepState }: Props) {
  const texts = useWords().learn;
  const { isShown, isReached } = stepState;
  const isMore = stepState.hints < hints.length;
  return (
    <>
      <Goal goal={goal} place={place} stepState={stepState} />
      <div className="hints" aria-live="polite">
        <Prose text={hints.slice(0, stepState.hints)} />
        {isShown && (
          <>
            <h3>{texts.oneWay}</h3>
            <pre>{solution.lines.join('\n').trim()}</pre>
          </>
        )}
      </div>
      {!isReached && !isShown && (
        <button
          type="button"
          className="soft"
          onClick={() =>
            isMore ? updateStepState(place, { hints: stepState.hints + 1 }) : void showOneWay(place)
          }
        >
          {isMore ? texts.hint : texts.showOneWay}
        </button>
      )}
    </>
  );
}
