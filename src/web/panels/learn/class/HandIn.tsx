// The dialog in which a student hands in, from any step: the student number, a summary of the work, and the
// link to copy. The link has no name in it, and is sent to no server.
import { useCallback, useState } from 'react';
import { useStore as useValue } from 'zustand';
import { handedInAddress } from '../../../../lessons/class/handedIn';
import type { Lesson } from '../../../../lessons/lesson';
import { lessonFor } from '../../../../lessons/play/rotate';
import { isRefusal } from '../../../../runs/share/refusal';
import { controls, useStore } from '../../../store';
import type { LessonPlace } from '../../../store';
import { copy } from '../../../ui/clipboard';
import { DialogFrame } from '../../../ui/DialogFrame';
import { useDialogs } from '../../../ui/dialogs';
import { useLater } from '../../../ui/part';
import { useWords } from '../../../ui/words';
import { stepsOf } from '../lessons';
import { runNow } from '../solvedRun';
import { useStepState } from '../stepState';
import { NewStudent, NumberForm, WhoseWork, useOtherNumber } from '../Student';
import { useLesson } from '../useLesson';
import { lessonKey, work } from '../work';
import { keepLink } from './keptLinks';
import { submissionOf } from './submission';
import type { Submission } from './submission';

function Summary({ submission: { task, goal, isOtherSeed } }: { readonly submission: Submission }) {
  const { handIn: texts, student } = useWords().classTexts;
  const hasHadNumber = useValue(work, ({ number }) => number !== null);
  const answered = task.said.filter((answer) => answer !== null).length;
  return (
    <ul>
      {task.said.length > 0 && (
        <li>{`${texts.answered(answered, task.said.length)} ${student.firstCounts}`}</li>
      )}
      {goal && <li>{texts.task[goal]}</li>}
      {task.number === undefined && hasHadNumber && <li>{texts.noNumber}</li>}
      {task.hasSeen && <li>{texts.seen}</li>}
      {isOtherSeed && <li>{texts.otherSeed}</li>}
    </ul>
  );
}

interface LinkProps {
  readonly address: string;
  readonly place: LessonPlace;
  /** Whether the number in the field differs from the one in the link. */
  readonly isStale: boolean;
  /**
   * Whether nothing was answered or solved, as when the next student opens the dialog to begin. Such a link
   * is not stored.
   */
  readonly isBlank: boolean;
}

function Link({ address, place: { id, seed }, isStale, isBlank }: LinkProps) {
  const texts = useWords().classTexts.handIn;
  const [lastCopy, setLastCopy] = useState<{ readonly address: string; readonly isCopied: boolean }>();
  const key = useValue(work, ({ by }) => `${by} ${seed} ${lessonKey(id)}`);
  const keep = useCallback(
    async () => !isBlank && keepLink({ key, address, lesson: id }),
    [isBlank, key, address, id],
  );
  const isKept = useLater(keep).value === true;
  const copyLink = async () => setLastCopy({ address, isCopied: await copy(address) });
  return (
    <>
      <input readOnly aria-label={texts.heading} value={address} onFocus={(event) => event.target.select()} />
      <button type="button" className="primary" disabled={isStale} onClick={() => void copyLink()}>
        {texts.copy}
      </button>
      <p role="status">
        {lastCopy?.address === address && (lastCopy.isCopied ? texts.copied : texts.notCopied)}
      </p>
      {isKept && <p className="muted">{texts.kept}</p>}
    </>
  );
}

const hasNoWork = ({ task, goal }: Submission): boolean =>
  task.said.every((answer) => answer === null) && goal !== 'reached' && goal !== 'kept';

function HandIn({ lesson, place }: { readonly lesson: Lesson; readonly place: LessonPlace }) {
  const { handIn: texts, student } = useWords().classTexts;
  const { close } = useDialogs();
  const { phase } = useStepState(place);
  const storedWork = useValue(work);
  const [typed, setTyped] = useState('');
  const conflictingNumber = useOtherNumber(place);
  const captureRun = useCallback(async () => {
    await controls.arrival();
    return {
      place,
      now: await runNow(stepsOf(lessonFor(lesson, place.seed))[place.step - 1]),
    };
  }, [lesson, place]);
  const captured = useLater(captureRun).value;
  const now = captured?.place === place ? captured.now : null;
  const submission =
    now && submissionOf({ lesson, place, work: storedWork, now, isSolutionRun: phase !== 'asked' });
  const link = submission?.run.link;
  return (
    <div className="hand-in">
      <NumberForm place={place} label={student.number} isOwnWork onTyped={setTyped} />
      {conflictingNumber !== null && <WhoseWork place={place} number={conflictingNumber} onBegun={close} />}
      {conflictingNumber === null && submission && (
        <>
          <Summary submission={submission} />
          {link ? (
            <Link
              address={handedInAddress(location.href, submission.task, link)}
              place={place}
              isBlank={hasNoWork(submission)}
              isStale={typed.trim() !== '' && typed !== String(place.seed)}
            />
          ) : (
            <p className="refused">{texts.tooLong}</p>
          )}
          <NewStudent place={{ ...place, seed: null }} onBegun={close} />
        </>
      )}
    </div>
  );
}

export function HandInDialog() {
  const texts = useWords().classTexts.handIn;
  const place = useStore(({ opened }) => opened?.world.lesson ?? null);
  const lesson = useLesson(place && { ...place, seed: null })?.lesson;
  return (
    <DialogFrame title={texts.heading}>
      {place && lesson && !isRefusal(lesson) && <HandIn lesson={lesson} place={place} />}
    </DialogFrame>
  );
}
