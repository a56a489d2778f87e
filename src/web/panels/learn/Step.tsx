// One step of a lesson: what there is to see, a prediction, the button that has the scene answer, and then why.
import { useEffect, useRef } from 'react';
import type { LessonPlace } from '../../store';
import { part } from '../../ui/part';
import { useWords } from '../../ui/words';
import { Challenge } from './Challenge';
import type { Stop } from './lessons';
import { run, toEnd } from './moves';
import { Next } from './Next';
import type { After } from './Next';
import { Prose } from './Prose';
import { Question } from './Question';
import { useSitting } from './stepState';
import type { Sitting } from './stepState';
import { useMissed } from './useLesson';

const Handing = part(() => import('./class').then((parts) => parts.Handing));

interface Props {
  readonly stop: Stop;
  readonly place: LessonPlace;
  readonly after: After;
}

/** It appears with a prediction, and stays while the scene answers. */
function Do({
  stop: { step },
  place,
  sitting: { phase, chosen },
}: Omit<Props, 'after'> & { sitting: Sitting }) {
  const texts = useWords().learn;
  const isPlaying = phase === 'playing';
  if (!step.does || (step.question && chosen === null)) return null;
  return (
    <div className="lesson-acts">
      <button
        type="button"
        className="primary"
        aria-disabled={isPlaying}
        onClick={() => isPlaying || void run(place)}
      >
        {step.does.label ?? texts.run}
      </button>
      {isPlaying && (
        <button type="button" className="quiet" onClick={() => void toEnd(place)}>
          {texts.toEnd}
        </button>
      )}
    </div>
  );
}

/** What the scene has answered. A person who reads with the keyboard reads on here. */
function Answer({ stop, place, sitting }: Omit<Props, 'after'> & { sitting: Sitting }) {
  const { length, learn: texts } = useWords();
  const missed = useMissed(stop, place);
  const isSaid = !stop.step.question || sitting.isOther; // else the lesson means it: nobody is promoted
  const answer = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const { activeElement } = document;
    if (activeElement === document.body || activeElement?.closest('#panel')) answer.current?.focus();
  }, []);
  const chosen = sitting.chosen === null ? undefined : stop.step.question?.answers[sitting.chosen];
  return (
    <div ref={answer} className="answer" tabIndex={-1}>
      {sitting.isOther && <p className="refused">{texts.other}</p>}
      {chosen && !sitting.isOther && <p className="muted">{texts[chosen.isRight ? 'right' : 'wrong']}</p>}
      {isSaid &&
        missed.map(({ line, note, within }) => (
          <p key={line} className="muted">
            {texts.missed(note, length(within))}
          </p>
        ))}
      <Prose text={stop.step.because} />
    </div>
  );
}

export function Step({ stop, place, after }: Props) {
  const sitting = useSitting(place);
  const { text, question, does, because, challenge } = stop.step;
  const isAnswered = sitting.phase === 'answered';
  const isOver = challenge ? sitting.isReached : !does || isAnswered;
  return (
    <>
      <Prose text={challenge ? [...text, ...because] : text} />
      {question && <Question question={question} place={place} sitting={sitting} />}
      {challenge && <Challenge challenge={challenge} place={place} sitting={sitting} />}
      {!challenge && !isAnswered && <Do stop={stop} place={place} sitting={sitting} />}
      {!challenge && isAnswered && <Answer stop={stop} place={place} sitting={sitting} />}
      {isOver && <Next place={place} after={after} sitting={sitting} />}
      {challenge && sitting.isReached && !sitting.isShown && <Handing place={place} />}
    </>
  );
}
