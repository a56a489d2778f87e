// One step of a lesson: what there is to see, a prediction, the button that has the scene answer, and then why.
import { useEffect, useRef } from 'react';
import { useStore as useValue } from 'zustand';
import { plainText } from '../../../lessons/markdown';
import type { LessonPlace } from '../../store';
import { useWords } from '../../ui/words';
import { Challenge } from './Challenge';
import { useAnswerInSight, useInSight } from './inSight';
import { hidesStory, usesTerminal } from './lessons';
import type { LocatedStep } from './lessons';
import { check, run, toEnd } from './moves';
import { Next, goOn } from './Next';
import type { After } from './Next';
import { Prose } from './Prose';
import { Puzzle } from './Puzzle';
import { Question } from './Question';
import { useStepState } from './stepState';
import type { StepState } from './stepState';
import { StepTerminal } from './StepTerminal';
import { useFirstAct, useRange } from './useLesson';
import { firstAnswer, work } from './work';

interface Props {
  readonly located: LocatedStep;
  readonly place: LessonPlace;
  readonly after: After;
}

const submit = ({ step }: LocatedStep, place: LessonPlace): void =>
  step.does ? void run(place) : check(place);

/** It appears with a prediction, and stays while the scene answers. */
function Do({ located, place, after, stepState: { phase, chosen } }: Props & { stepState: StepState }) {
  const texts = useWords().learn;
  const { step } = located;
  const wasAnswered = useValue(work, (all) => firstAnswer(all, place) !== undefined);
  const isPlaying = phase === 'playing';
  const canSubmit = step.question ? chosen !== null : step.does !== null;
  const canSkip = step.question && wasAnswered && !isPlaying && after?.type === 'step';
  const box = useRef<HTMLDivElement>(null);
  useInSight(box, step.question !== null && canSubmit);
  if (!canSubmit && !canSkip) return null;
  return (
    <div className="lesson-acts" ref={box}>
      {canSubmit && (
        <button
          type="button"
          className="primary"
          aria-disabled={isPlaying}
          onClick={() => isPlaying || submit(located, place)}
        >
          {step.does ? plainText(step.does.label ?? texts.run) : texts.knowledge.check}
        </button>
      )}
      {canSkip && (
        <button type="button" className="soft" onClick={() => goOn(place, after)}>
          {texts.next}
        </button>
      )}
      {isPlaying && (
        <button type="button" className="quiet" onClick={() => toEnd(place)}>
          {texts.toEnd}
        </button>
      )}
    </div>
  );
}

const quoted = (text: string): string =>
  `“${text
    .replace(/^“([^”]*)”$/, '$1')
    .replaceAll('“', '‘')
    .replaceAll('”', '’')}”`;

/** What the scene has answered. A person who reads with the keyboard reads on here. */
function Answer({ located, place, stepState }: Omit<Props, 'after'> & { stepState: StepState }) {
  const { length, learn: texts } = useWords();
  const missed = useRange(located, place)?.missed ?? [];
  const showsMissed = !located.step.question || stepState.isOther; // else the lesson means it: nobody is promoted
  const answer = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const { activeElement } = document;
    if (activeElement === document.body || activeElement?.closest('#panel'))
      answer.current?.focus({ preventScroll: true });
  }, []);
  useAnswerInSight(answer);
  const chosen = stepState.chosen === null ? undefined : located.step.question?.answers[stepState.chosen];
  const right = located.step.question?.answers.find(({ isRight }) => isRight);
  return (
    <div ref={answer} className="answer" tabIndex={-1}>
      {stepState.isOther && <p className="refused">{texts.other}</p>}
      {chosen && !stepState.isOther && (
        <p className="muted">
          {texts.chosen} {quoted(plainText(chosen.text))}{' '}
          <b>{(located.step.does ? texts : texts.knowledge)[chosen.isRight ? 'right' : 'wrong']}</b>
        </p>
      )}
      {chosen && right && chosen !== right && !stepState.isOther && (
        <p className="happened">
          ✓ {located.step.does ? texts.marks.right : texts.knowledge.mark}: {quoted(plainText(right.text))}
        </p>
      )}
      {chosen?.why && !stepState.isOther && <Prose text={[chosen.why]} />}
      {showsMissed &&
        missed.map(({ line, note, within }) => (
          <p key={line} className="muted">
            {texts.missed(note, length(within))}
          </p>
        ))}
      <Prose text={located.step.because} />
    </div>
  );
}

/** The student looks for the cause. */
function Search({ located }: Pick<Props, 'located'>) {
  useFirstAct();
  return <StepTerminal chips={located.step.chips} />;
}

export function Step({ located, place, after }: Props) {
  const stepState = useStepState(place);
  const { text, question, does, because, challenge } = located.step;
  if (challenge?.puzzle) return <Puzzle {...{ located, place, after }} puzzle={challenge.puzzle} />;
  const isAnswered = stepState.phase === 'answered';
  const isOver = challenge ? stepState.isReached : (!does && !question) || isAnswered;
  const isTyped = !challenge && stepState.phase !== 'asked' && usesTerminal(located);
  return (
    <>
      <Prose text={challenge ? [...text, ...because] : text} />
      {!challenge && !does && hidesStory(located) && <Search located={located} />}
      {question && (
        <Question
          question={question}
          place={place}
          stepState={stepState}
          isKnowledge={!does}
          onSubmit={() => submit(located, place)}
        />
      )}
      {isTyped && <StepTerminal isReadOnly />}
      {challenge && <Challenge located={located} challenge={challenge} place={place} stepState={stepState} />}
      {!challenge && !isAnswered && (
        <Do located={located} place={place} after={after} stepState={stepState} />
      )}
      {!challenge && isAnswered && <Answer located={located} place={place} stepState={stepState} />}
      {isOver && (
        <Next place={place} after={after} stepState={stepState} hasEvent={does !== null && !challenge} />
      )}
    </>
  );
}
