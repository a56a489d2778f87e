// The body of a step that is not a task or a puzzle. It shows the text and question first, and the answer and
// explanation once the event has played.
import { useEffect, useRef } from 'react';
import { useWords } from '../../../web/ui/words.tsx';
import { isInvestigation, usesTerminal } from '../navigation/lessons.ts';
import type { StepProps } from '../navigation/lessons.ts';
import { revealAnswer, playStepEvent } from '../navigation/navigation.ts';
import { ScrollPane } from './ScrollPane.tsx';
import { InlineMarkdown, Prose } from './Prose.tsx';
import { PredictionQuestion } from './PredictionQuestion.tsx';
import { updateStepState } from '../navigation/stepState.ts';
import { LazyStepTerminal } from '../lazyLessonTools.tsx';
import { StepTrafficSlider } from './StepTrafficSlider.tsx';
import { usePlayOnFirstAction, useStepTimeRange } from '../navigation/useLesson.ts';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';

/** Shows the chosen answer and the right one, each with its explanation. */
export function AnswerComparison({ located: { step }, state }: StepProps) {
  const texts = learnTextsOf(useWords());
  if (!step.question) return null;
  if (state.hasOtherOutcome) return <p className="refused">{texts.other}</p>;
  const { text, answers } = step.question;
  const chosen = answers[state.chosen ?? -1];
  const right = answers.find(({ isRight }) => isRight);
  return (
    <>
      <p className="asked muted">
        <InlineMarkdown text={text} />
      </p>
      {chosen && chosen !== right && (
        <div className="answer-row" data-right="false">
          <p>
            <b>{texts.chosen}</b> <InlineMarkdown text={chosen.text} />
          </p>
          {chosen.why && <Prose text={[chosen.why]} />}
        </div>
      )}
      <div className="answer-row" data-right="true">
        <p>
          <b>{chosen === right ? texts.right : texts.answer}</b> <InlineMarkdown text={right?.text ?? ''} />
        </p>
        {chosen === right && right?.why && <Prose text={[right.why]} />}
      </div>
    </>
  );
}

/**
 * The result and explanation of an answered step. It takes the focus, so that a screen reader continues here.
 */
function StepExplanation(props: StepProps) {
  const { located, place, state } = props;
  const { question, text, because } = located.step;
  const { length } = useWords();
  const texts = learnTextsOf(useWords());
  const missed = useStepTimeRange(located, place)?.missed ?? [];
  const showsMissed = !question || state.hasOtherOutcome; // otherwise the lesson intends it, as when no replica is promoted
  const answer = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!located.isTour && !document.activeElement?.closest('.lesson-head'))
      answer.current?.focus({ preventScroll: true });
  }, [located.isTour]);
  return (
    <div ref={answer} className="answer" tabIndex={-1}>
      <AnswerComparison {...props} />
      {showsMissed &&
        missed.map(({ line, note, within }) => (
          <p key={line} className="muted">
            {texts.missed(note, length(within))}
          </p>
        ))}
      <Prose text={because.length > 0 || question ? because : text} hasTerms={!located.isTour} />
    </div>
  );
}

/**
 * The terminal in which the student looks for the cause of a fault. While the question about the cause is
 * shown, the terminal is hidden but stays mounted, so that it keeps its chosen server.
 */
function InvestigationTerminal({ located, place, state }: StepProps) {
  usePlayOnFirstAction();
  return (
    <LazyStepTerminal
      chips={located.step.chips}
      isHidden={state.isDiagnosing}
      onSend={(server) => updateStepState(place, { server })}
    />
  );
}

export function QuestionStep(props: StepProps) {
  const { located, place, state } = props;
  const { text, question, does } = located.step;
  const terminal = !located.isTour && state.phase !== 'asked' && usesTerminal(located) && (
    <LazyStepTerminal isReadOnly />
  );
  const isInvestigating = isInvestigation(located);
  if (state.phase === 'answered')
    return (
      <>
        <ScrollPane key="answer">
          <StepExplanation {...props} />
        </ScrollPane>
        <StepTrafficSlider {...props} />
        {terminal}
      </>
    );
  return (
    <>
      {text.length > 0 && !state.isDiagnosing && !(question && terminal) && (
        <ScrollPane>
          <Prose text={text} hasTerms={!located.isTour} />
        </ScrollPane>
      )}
      <StepTrafficSlider {...props} />
      {isInvestigating && <InvestigationTerminal {...props} />}
      {question && (!isInvestigating || state.isDiagnosing) && (
        <PredictionQuestion
          {...props}
          question={question}
          onSubmit={() => (does ? void playStepEvent(place) : revealAnswer(place))}
        />
      )}
      {terminal}
    </>
  );
}
