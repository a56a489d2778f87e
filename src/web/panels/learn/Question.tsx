// The prediction: answers to choose from, and afterwards which of them happened.
import { use, useMemo, useRef } from 'react';
import { parseLines } from '../../../lessons/markdown';
import type { Question as Asked } from '../../../lessons/lesson';
import { answerOrder } from '../../../lessons/shuffle';
import type { LessonPlace } from '../../store';
import { useRoomFor } from './inSight';
import { Definitions, render } from './Prose';
import { updateStepState } from './stepState';
import type { StepState } from './stepState';
import { useWords } from '../../ui/words';

interface Props {
  readonly question: Asked;
  readonly place: LessonPlace;
  readonly stepState: StepState;
  /** No event answers it. */
  readonly isKnowledge: boolean;
  /** Enter was pressed on the chosen answer. */
  readonly onSubmit: () => void;
}

const firstAnswerOf = (box: HTMLElement): Element | null => box.querySelector('label');

export function Question({ question, place, isKnowledge, onSubmit, stepState }: Props) {
  const { chosen, phase, isOther } = stepState;
  const texts = useWords().learn;
  const isAnswered = phase === 'answered' && !isOther;
  const right = question.answers.findIndex(({ isRight }) => isRight);
  const definitions = use(Definitions);
  const [legend, ...labels] = useMemo(() => {
    const lines = [question, ...question.answers].map(({ text }) => text);
    return parseLines(lines, { definitions }).map((nodes) => render(nodes));
  }, [question, definitions]);
  const box = useRef<HTMLFieldSetElement>(null);
  useRoomFor(box, firstAnswerOf, isKnowledge || phase === 'asked');
  return (
    <fieldset ref={box} className="question" disabled={phase !== 'asked'}>
      <legend>{legend}</legend>
      {answerOrder(question.answers.length, place).map((i) => (
        <label key={i} data-right={isAnswered && i === right} data-chosen={chosen === i}>
          <input
            type="radio"
            name="prediction"
            checked={chosen === i}
            onChange={() => updateStepState(place, { chosen: i })}
            onKeyDown={({ key, repeat }) => {
              if (key !== 'Enter' || repeat) return;
              if (chosen === i) onSubmit();
              else updateStepState(place, { chosen: i });
            }}
          />
          <span>
            {labels[i]}
            {isAnswered && i === right && (
              <small>✓ {isKnowledge ? texts.knowledge.mark : texts.marks.right}</small>
            )}
            {isAnswered && i !== right && chosen === i && <small>{texts.marks.yours}</small>}
          </span>
        </label>
      ))}
    </fieldset>
  );
}
