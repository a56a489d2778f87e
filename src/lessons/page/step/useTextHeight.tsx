// Measures the longest text of a lesson's part, so that an upright screen can give all other height to the
// picture. The picture then keeps one size while the part's questions are asked and answered.
import { useState, useSyncExternalStore } from 'react';
import type { Part } from '../../lesson.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { lessonTools } from '../lazyLessonTools.tsx';
import type { LocatedStep, StepProps } from '../navigation/lessons.ts';
import { PredictionQuestion } from './PredictionQuestion.tsx';
import { Prose } from './Prose.tsx';
import { AnswerComparison } from './QuestionStep.tsx';

const onResize = (notify: () => void): (() => void) => {
  addEventListener('resize', notify);
  return () => removeEventListener('resize', notify);
};

/** Each text that a step can show: its question, and its explanation after each answer. */
function StepTexts({ located, place, state }: StepProps) {
  const { student } = lessonTools().classTextsOf(useWords());
  const { text, question, because } = located.step;
  return (
    <>
      <div>
        {place.seed !== null && (
          <p className="student-line">
            {student.is(place.seed)} {student.firstCounts}
          </p>
        )}
        <Prose text={text} />
        {question && (
          <PredictionQuestion
            {...{ located, place, question }}
            state={{ ...state, chosen: null, isDiagnosing: false }}
            onSubmit={() => undefined}
          />
        )}
      </div>
      {(question?.answers ?? [null]).map((_, chosen) => (
        <div key={chosen} className="answer">
          <AnswerComparison {...{ located, place }} state={{ ...state, chosen, hasOtherOutcome: false }} />
          <Prose text={because} />
        </div>
      ))}
    </>
  );
}

/**
 * Returns the height in px of the longest text among `steps`, which belong to one part, or null if there are
 * none. Render `probe` where the texts will stand; it is gone again before the browser paints it.
 */
export function useTextHeight(steps: readonly LocatedStep[], props: Omit<StepProps, 'located'>) {
  const part = steps[0]?.part;
  const size = useSyncExternalStore(onResize, () => `${innerWidth} ${innerHeight}`);
  const [measured, setMeasured] = useState<{ part: Part; size: string; height: number } | null>(null);
  if (!part) return { height: null, probe: null };
  if (measured?.part === part && measured.size === size) return { height: measured.height, probe: null };
  const measure = (box: HTMLElement | null): void => {
    if (box) setMeasured({ part, size, height: box.offsetHeight });
  };
  const probe = (
    <div ref={measure} className="lesson-texts">
      {steps.map((located) => (
        <StepTexts key={located.index} {...props} located={located} />
      ))}
    </div>
  );
  return { height: null, probe };
}
