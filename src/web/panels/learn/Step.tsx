// The body of a step that is not a task or a puzzle. It shows the text and question first, and the answer and
// explanation once the event has played.
import { useEffect, useRef } from 'react';
import { useWords } from '../../ui/words';
import { isInvestigation, usesTerminal } from './lessons';
import type { StepProps } from './lessons';
import { check, run } from './moves';
import { Pane } from './Pane';
import { Line, Prose } from './Prose';
import { Question } from './Question';
import { updateStepState } from './stepState';
import { StepTerminal } from './StepTerminal';
import { Traffic } from './Traffic';
import { useFirstAct, useRange } from './useLesson';

/** Shows the chosen answer and the right one, each with its explanation. */
function Verdict({ located: { step }, state }: StepProps) {
  const texts = useWords().learn;
  if (!step.question) return null;
  if (state.hasOtherOutcome) return <p className="refused">{texts.other}</p>;
  const { text, answers } = step.question;
  const chosen = answers[state.chosen ?? -1];
  const right = answers.find(({ isRight }) => isRight);
  return (
    <>
      <p className="asked muted">
        <Line text={text} />
      </p>
      {chosen && chosen !== right && (
        <div className="answer-row" data-right="false">
          <p>
            <b>{texts.chosen}</b> <Line text={chosen.text} />
          </p>
          {chosen.why && <Prose text={[chosen.why]} />}
        </div>
      )}
      <div className="answer-row" data-right="true">
        <p>
          <b>{chosen === right ? texts.right : texts.answer}</b> <Line text={right?.text ?? ''} />
        </p>
        {chosen === right && right?.why && <Prose text={[right.why]} />}
      </div>
    </>
  );
}

/**
 * The result and explanation of an answered step. It takes the focus, so that a screen reader continues here.
 */
function Answer(props: StepProps) {
  const { located, place, state } = props;
  const { question, text, because } = located.step;
  const { length, learn: texts } = useWords();
  const missed = useRange(located, place)?.missed ?? [];
  const showsMissed = !question || state.hasOtherOutcome; // otherwise the lesson intends it, as when no replica is promoted
  const answer = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!located.isTour && !document.activeElement?.closest('.lesson-head'))
      answer.current?.focus({ preventScroll: true });
  }, [located.isTour]);
  return (
    <div ref={answer} className="answer" tabIndex={-1}>
      <Verdict {...props} />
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
 * The terminal in which the student looks for the cause in a case. While the question replaces it, it is only
 * hidden, so it keeps its chosen server.
 */
function Investigation({ located, place, state }: StepProps) {
  useFirstAct();
  return (
    <StepTerminal
      chips={located.step.chips}
      isHidden={state.isDiagnosing}
      onSend={(server) => updateStepState(place, { server })}
    />
  );
}

export function Step(props: StepProps) {
  const { located, place, state } = props;
  const { text, question, does } = located.step;
  const terminal = !located.isTour && state.phase !== 'asked' && usesTerminal(located) && (
    <StepTerminal isReadOnly />
  );
  const isInvestigating = isInvestigation(located);
  if (state.phase === 'answered')
    return (
      <>
        <Pane key="answer">
          <Answer {...props} />
        </Pane>
        <Traffic {...props} />
        {terminal}
      </>
    );
  return (
    <>
      {text.length > 0 && !state.isDiagnosing && !(question && terminal) && (
        <Pane>
          <Prose text={text} hasTerms={!located.isTour} />
        </Pane>
      )}
      <Traffic {...props} />
      {isInvestigating && <Investigation {...props} />}
      {question && (!isInvestigating || state.isDiagnosing) && (
        <Question {...props} question={question} onSubmit={() => (does ? void run(place) : check(place))} />
      )}
      {terminal}
    </>
  );
}
