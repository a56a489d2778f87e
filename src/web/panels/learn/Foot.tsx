// The foot of a step: back, where one is, and start again. Hand in is in sight only for a student with a number.
import { useState } from 'react';
import { controls } from '../../store';
import type { LessonPlace } from '../../store';
import { useDialogs } from '../../ui/dialogs';
import { useWords } from '../../ui/words';
import { inSight } from './inSight';
import { goTo, tryFreely } from './moves';
import { NumberForm } from './Student';

interface Props {
  readonly place: LessonPlace;
  readonly of: number;
  readonly isTask: boolean;
}

function HandIn() {
  const texts = useWords().classTexts.handIn;
  const dialogs = useDialogs();
  return (
    <button type="button" className="quiet" onClick={() => dialogs.open('handIn')}>
      {texts.open}
    </button>
  );
}

export function Foot({ place, of, isTask }: Props) {
  const { learn: texts, classTexts } = useWords();
  const [isOpen, setOpen] = useState(false);
  const hasNumber = place.seed !== null;
  const back = () =>
    place.step > 1 ? void goTo({ ...place, step: place.step - 1 }) : controls.show('learn');
  return (
    <footer className="lesson-foot">
      <button type="button" className="quiet" onClick={back}>
        <span aria-hidden="true">‹</span> {place.step > 1 ? texts.back : texts.allLessons}
      </button>
      {of > 1 && <span>{texts.step(place.step, of)}</span>}
      <button type="button" className="quiet" onClick={() => (isTask ? void goTo(place) : tryFreely(place))}>
        {isTask ? texts.startAgain : texts.tryFreely}
      </button>
      {hasNumber ? (
        <HandIn />
      ) : (
        <button
          type="button"
          className="quiet class-door"
          aria-label={texts.forClass}
          title={texts.forClass}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          •••
        </button>
      )}
      {isOpen && !hasNumber && (
        <div className="student-line" ref={inSight}>
          <NumberForm place={place} label={classTexts.student.offer} />
          <HandIn />
        </div>
      )}
    </footer>
  );
}
