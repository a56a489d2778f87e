// A step's multiple-choice question, with which the student predicts what will happen.
import type { Question as Asked } from '../../lesson.ts';
import { answerOrder } from '../../play/shuffle.ts';
import type { StepProps } from '../navigation/lessons.ts';
import { InlineMarkdown } from './Prose.tsx';
import { updateStepState } from '../navigation/stepState.ts';

interface Props extends StepProps {
  readonly question: Asked;
  /** Called when Enter is pressed on the chosen answer. */
  readonly onSubmit: () => void;
}

const focus = (element: HTMLElement | null): void => element?.focus();

/**
 * The question and its radio buttons. While the step plays they get aria-disabled, not `disabled`: Firefox
 * passes on no key press while a disabled input has the focus.
 */
export function PredictionQuestion({
  question,
  place,
  onSubmit,
  state: { chosen, phase, isDiagnosing },
}: Props) {
  const isOpen = phase === 'asked';
  const choose = (i: number) => isOpen && updateStepState(place, { chosen: i });
  return (
    <fieldset
      ref={isDiagnosing ? focus : undefined}
      tabIndex={-1}
      className="question"
      aria-disabled={!isOpen}
    >
      <legend>
        <InlineMarkdown text={question.text} />
      </legend>
      {answerOrder(question.answers.length, place).map((i) => (
        <label key={i} data-chosen={chosen === i}>
          <input
            type="radio"
            name="prediction"
            checked={chosen === i}
            onChange={() => choose(i)}
            onKeyDown={({ key, repeat }) => {
              if (key !== 'Enter' || repeat || !isOpen) return;
              if (chosen === i) onSubmit();
              else choose(i);
            }}
          />
          <span>
            <InlineMarkdown text={question.answers[i]?.text ?? ''} />
          </span>
        </label>
      ))}
    </fieldset>
  );
}
