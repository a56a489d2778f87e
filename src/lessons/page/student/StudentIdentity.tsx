// The student's identity in a lesson: the form for the student number, and the switch to a new student in a
// shared browser. Entering a number does not change work that is already done.
import { useEffect, useRef, useState } from 'react';
import type { FormEvent, MouseEvent } from 'react';
import { useStore as useZustand } from 'zustand';
import { MAX_SEED } from '../../../engine/config.ts';
import { controls, useStore } from '../../../web/store/index.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { parseTypedNumber } from '../../../web/ui/controls/parseTypedNumber.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { hasActed } from '../../../web/panels/time/hasActed.ts';
import { hasHandedIn } from '../class/handedInLinks.ts';
import { firstStepPlace, goToStep } from '../navigation/navigation.ts';
import { useCanStartStep, useConflictingNumber } from './admission.ts';
import { eraseProgress } from './progress.ts';
import { stepStateAt, useStepState } from '../navigation/stepState.ts';
import { useLesson } from '../navigation/useLesson.ts';
import {
  claimWork,
  eraseWork,
  firstAnswer,
  rememberNumber,
  studentNumberOf,
  studentWorkStore,
} from './studentWork.ts';
import { classTextsOf } from '../../../i18n/lazy/class.ts';
import { addStyles } from '../../../web/ui/loading/addStyles.ts';
import styles from '../class/class.css?inline';

addStyles(styles);

interface Props {
  readonly place: LessonPlace;
}

/**
 * Makes the student number the lesson's seed. A run in which something has happened stays on the page, and
 * only the next one gets the seed. If the seed chooses the lesson's servers (`isRotated`), the texts would
 * not fit that run, so the step restarts. A solved run is kept in any case.
 */
function setNumber(place: LessonPlace, seed: number, isRotated: boolean): void {
  const hasBegun = stepStateAt(place).phase !== 'asked' || hasActed(useStore.getState());
  if (hasBegun && !isRotated) controls.setLessonPlace({ ...place, seed });
  else void goToStep({ ...place, seed });
}

interface NumberProps extends Props {
  readonly label: string;
  /** Whether the student is handing in. Work without a number then counts as theirs. */
  readonly isOwnWork?: boolean;
  readonly hasFocus?: boolean;
  /** Called with the number in the field whenever it changes: null if it is empty, and NaN if it is invalid. */
  readonly onTyped?: (number: number | null) => void;
}

/** Parses a typed student number, such as 3, 03 or 3번. Returns null for an empty text, and NaN for an invalid one. */
function parseStudentNumber(text: string): number | null {
  if (text.trim() === '') return null;
  const number = parseTypedNumber(text.replace(/번\s*$/, ''));
  return Number.isInteger(number) && number >= 0 && number <= MAX_SEED ? number : Number.NaN;
}

const focus = (field: HTMLElement | null): void => field?.focus();

export function StudentNumberForm({
  place,
  label,
  isOwnWork = false,
  hasFocus = false,
  onTyped,
}: NumberProps) {
  const texts = classTextsOf(useWords()).student;
  const lesson = useLesson(place)?.lesson;
  const [typed, setTyped] = useState(String(place.seed ?? ''));
  const [isInvalid, setInvalid] = useState(false);
  const number = parseStudentNumber(typed);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setInvalid(Number.isNaN(number));
    if (number === null || Number.isNaN(number)) return;
    setTyped(String(number));
    if (number === place.seed) return;
    // Claim the work at once, because an answer may be given before the run with this seed has opened.
    if (isOwnWork && studentNumberOf(studentWorkStore.getState()) === null) claimWork(number);
    else rememberNumber(number);
    setNumber(place, number, lesson != null && 'rotation' in lesson);
  };
  return (
    <form className="control-row student-number" onSubmit={submit}>
      <label className="control-row">
        {label}
        <input
          ref={hasFocus ? focus : undefined}
          inputMode="numeric"
          autoComplete="off"
          value={typed}
          aria-invalid={isInvalid}
          onChange={({ target: { value } }) => {
            setTyped(value);
            onTyped?.(parseStudentNumber(value));
          }}
          onBlur={submit}
        />
      </label>
      <button type="submit" disabled={number === null || number === place.seed}>
        {texts.set}
      </button>
      {isInvalid && (
        <p className="refused" role="alert">
          {texts.wrongNumber(MAX_SEED)}
        </p>
      )}
    </form>
  );
}

/**
 * The button that erases this browser's work for a new student, after a confirmation. `place.seed` is the new
 * student's number.
 */
export function NewStudentButton({ place, onBegun }: Props & { readonly onBegun?: () => void }) {
  const texts = classTextsOf(useWords()).student;
  const [isConfirming, setConfirming] = useState(false);
  const begin = () => {
    eraseWork(place.seed);
    eraseProgress();
    onBegun?.();
    void goToStep(firstStepPlace(place.id, place.seed));
  };
  return (
    <div className="control-row student-anew">
      <p role="alert">{isConfirming && texts.anewWarning}</p>
      <button type="button" onClick={() => setConfirming(!isConfirming)}>
        {isConfirming ? texts.cancel : texts.anew}
      </button>
      {isConfirming && (
        <button type="button" onClick={begin}>
          {texts.erase}
        </button>
      )}
    </div>
  );
}

/**
 * Shown when the work stored in this browser has another student number, or none. The student can continue
 * under the stored number, claim the work, or erase it.
 */
export function WorkOwnerPrompt({
  place,
  number,
  onBegun,
}: Props & { readonly number: number | 'none'; readonly onBegun?: () => void }) {
  const texts = classTextsOf(useWords()).student;
  const currentNumber = place.seed ?? 0;
  const continueAs = (seed: number): void => {
    onBegun?.();
    void goToStep({ ...place, seed });
  };
  const claim = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    currentTarget.closest('.hand-in')?.querySelector('input')?.focus(); // this button disappears
    claimWork(place.seed);
  };
  return (
    <div className="control-row student-whose">
      <p role="status">{number === 'none' ? texts.noNumber : texts.otherNumber(number, currentNumber)}</p>
      {hasHandedIn(currentNumber) && <p>{texts.hasHandedIn(currentNumber)}</p>}
      {number !== 'none' && (
        <button type="button" onClick={() => continueAs(number)}>
          {texts.goOnAs(number)}
        </button>
      )}
      <button type="button" onClick={claim}>
        {texts.mine(currentNumber)}
      </button>
      <NewStudentButton place={place} {...(onBegun && { onBegun })} />
    </div>
  );
}

/** Moves the focus to the lesson's title when `formKey` changes and the focused control has disappeared. */
function useTitleFocusFallback(formKey: string): void {
  const before = useRef(formKey);
  useEffect(() => {
    if (before.current !== formKey && document.activeElement === document.body)
      document.querySelector<HTMLElement>('.lesson-title h1')?.focus();
    before.current = formKey;
  }, [formKey]);
}

/**
 * Asks for the student number if it is needed. Otherwise it shows the number on the first step, and reminds a
 * student who changes an answer that the first one counts.
 */
export function StudentPrompt({ place, isTask }: Props & { readonly isTask: boolean }) {
  const texts = classTextsOf(useWords()).student;
  const conflictingNumber = useConflictingNumber(place);
  const isAdmitted = useCanStartStep(place);
  const isPresenting = useStore(({ presenting }) => presenting);
  const { chosen, phase, moves } = useStepState(place);
  const first = firstAnswer(useZustand(studentWorkStore), place);
  useTitleFocusFallback(`${place.seed} ${conflictingNumber}`);
  if (isPresenting) return null;
  if (conflictingNumber !== null) return <WorkOwnerPrompt place={place} number={conflictingNumber} />;
  if (!isAdmitted)
    return (
      <>
        <p>{texts.required}</p>
        <StudentNumberForm place={place} label={texts.number} hasFocus />
      </>
    );
  const isChanged = chosen !== null && first !== undefined && first !== chosen;
  if (place.seed === null || phase !== 'asked' || moves.length > 0 || (place.step > 1 && !isChanged))
    return null;
  return (
    <p className="student-line" role="status">
      {place.step === 1 && texts.is(place.seed)} {!isTask && texts.firstCounts}
    </p>
  );
}
