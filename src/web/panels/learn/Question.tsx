// The prediction: answers to choose from, and afterwards which of them happened.
import type { Question as Asked } from '../../../lessons/lesson';
import type { LessonPlace } from '../../store';
import { Line } from './Prose';
import { note } from './stepState';
import type { StepState } from './stepState';
import { useWords } from '../../ui/words';

interface Props {
  readonly question: Asked;
  readonly place: LessonPlace;
  readonly stepState: StepState;
}

export function Question({ question, place, stepState: { chosen, phase, isOther } }: Props) {
  const texts = useWords().learn;
  const isAnswered = phase === 'answered' && !isOther;
  return (
    <fieldset className="question" disabled={phase !== 'asked'}>
      <legend>
        <Line text={question.text} />
      </legend>
      {question.answers.map(({ text, isRight }, i) => (
        <label key={text} data-right={isAnswered && isRight} data-chosen={chosen === i}>
          <input
            type="radio"
            name="prediction"
            checked={chosen === i}
            onChange={() => note(place, { chosen: i })}
          />
          <span>
            <Line text={text} />
            {isAnswered && isRight && <small>✓ {texts.marks.right}</small>}
            {isAnswered && !isRight && chosen === i && <small>{texts.marks.yours}</small>}
          </span>
        </label>
      ))}
    </fieldset>
  );
}
