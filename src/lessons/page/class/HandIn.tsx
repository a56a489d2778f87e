// The dialog in which a student hands in, from any step: the student number, a summary of the work, and the
// link to copy. The link has no name in it, and is sent to no server.
import { useCallback, useState } from 'react';
import { useStore as useZustand } from 'zustand';
import { handedInAddress } from '../../class/handedIn.ts';
import type { Lesson } from '../../lesson.ts';
import { lessonFor } from '../../play/rotate.ts';
import { isRefusal } from '../../../runs/share/refusal.ts';
import { controls, useStore } from '../../../web/store/index.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { copyToClipboard } from '../../../web/ui/browser/clipboard.ts';
import { ModalDialog } from '../../../web/ui/dialogs/ModalDialog.tsx';
import { useDialogs } from '../../../web/ui/dialogs/dialogs.tsx';
import { useLazyImport } from '../../../web/ui/loading/lazyComponent.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { locatedStepsOf } from '../navigation/lessons.ts';
import { captureTaskRun } from '../student/solvedRun.ts';
import { useStepState } from '../navigation/stepState.ts';
import { NewStudentButton, StudentNumberForm, WorkOwnerPrompt } from '../student/StudentIdentity.tsx';
import { useConflictingNumber } from '../student/admission.ts';
import { useLesson } from '../navigation/useLesson.ts';
import { lessonKey, studentWorkStore } from '../student/studentWork.ts';
import { storeHandedInLink } from './handedInLinks.ts';
import { buildSubmission } from './submission.ts';
import type { Submission } from './submission.ts';
import { classTextsOf } from '../../../i18n/lazy/class.ts';

function SubmissionSummary({ submission: { task, goal, isOtherSeed } }: { readonly submission: Submission }) {
  const { handIn: texts, student } = classTextsOf(useWords());
  const hasHadNumber = useZustand(studentWorkStore, ({ number }) => number !== null);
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
  /** Whether the student number in the input field differs from the one in the hand-in link. */
  readonly isStale: boolean;
  /**
   * Whether nothing was answered or solved, as when the next student opens the dialog to begin. Such a link
   * is not stored.
   */
  readonly isBlank: boolean;
}

function SubmissionLink({ address, place: { id, seed }, isStale, isBlank }: LinkProps) {
  const texts = classTextsOf(useWords()).handIn;
  const [lastCopy, setLastCopy] = useState<{ readonly address: string; readonly isCopied: boolean }>();
  const key = useZustand(studentWorkStore, ({ by }) => `${by} ${seed} ${lessonKey(id)}`);
  const keep = useCallback(
    async () => !isBlank && storeHandedInLink({ key, address, lesson: id }),
    [isBlank, key, address, id],
  );
  const isKept = useLazyImport(keep).value === true;
  const copyLink = async () => setLastCopy({ address, isCopied: await copyToClipboard(address) });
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

function HandInForm({ lesson, place }: { readonly lesson: Lesson; readonly place: LessonPlace }) {
  const { handIn: texts, student } = classTextsOf(useWords());
  const { close } = useDialogs();
  const { phase } = useStepState(place);
  const storedWork = useZustand(studentWorkStore);
  const [typed, setTyped] = useState<number | null>(null);
  const conflictingNumber = useConflictingNumber(place);
  const captureRun = useCallback(async () => {
    await controls.whenRunLoaded();
    return {
      place,
      now: await captureTaskRun(place, locatedStepsOf(lessonFor(lesson, place.seed))[place.step - 1]),
    };
  }, [lesson, place]);
  const captured = useLazyImport(captureRun).value;
  const now = captured?.place === place ? captured.now : null;
  const submission =
    now && buildSubmission({ lesson, place, work: storedWork, now, isSolutionRun: phase !== 'asked' });
  const link = submission?.run.link;
  return (
    <div className="hand-in">
      <StudentNumberForm place={place} label={student.number} isOwnWork onTyped={setTyped} />
      {conflictingNumber !== null && (
        <WorkOwnerPrompt place={place} number={conflictingNumber} onBegun={close} />
      )}
      {conflictingNumber === null && submission && (
        <>
          <SubmissionSummary submission={submission} />
          {link ? (
            <SubmissionLink
              address={handedInAddress(location.href, submission.task, link)}
              place={place}
              isBlank={hasNoWork(submission)}
              isStale={typed !== null && typed !== place.seed}
            />
          ) : (
            <p className="refused">{texts.tooLong}</p>
          )}
          <NewStudentButton place={{ ...place, seed: null }} onBegun={close} />
        </>
      )}
    </div>
  );
}

export function HandInDialog() {
  const texts = classTextsOf(useWords()).handIn;
  const place = useStore(({ opened }) => opened?.world.lesson ?? null);
  const lesson = useLesson(place && { ...place, seed: null })?.lesson;
  return (
    <ModalDialog title={texts.heading}>
      {place && lesson && !isRefusal(lesson) && <HandInForm lesson={lesson} place={place} />}
    </ModalDialog>
  );
}
