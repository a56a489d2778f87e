// The row of buttons below a lesson step: replay, pause and the main button. The main button stays the same
// element from step to step, so it keeps the focus.
// Boundary: stepButtons.ts decides which buttons are shown.
import { useEffect, useRef } from 'react';
import { useStore as useZustand } from 'zustand';
import { plainText } from './markup.ts';
import { lessonNames, puzzleNames } from '../../../runs/scenarios/lessonOrder.ts';
import { useStore } from '../../../web/store/index.ts';
import { useDialogs } from '../../../web/ui/dialogs/dialogs.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { hasActed } from '../../../web/panels/time/hasActed.ts';
import { previousLessonPlaces, goBackInLesson } from '../navigation/goBack.ts';
import type { LocatedStep, StepProps } from '../navigation/lessons.ts';
import {
  revealAnswer,
  markStepDone,
  firstStepPlace,
  goToStep,
  leaveLessons,
  playSolution,
  playStepEvent,
  showSolution,
} from '../navigation/navigation.ts';
import { StepPlaybackButtons } from './StepPlaybackButtons.tsx';
import { shouldAutoAdvance, chooseStepButtons } from './stepButtons.ts';
import type { StepButton, StepButtonContext } from './stepButtons.ts';
import { makeMove, playBestSolution, skipPlayback, undoMove } from '../puzzle/puzzleMoves.ts';
import { updateStepState } from '../navigation/stepState.ts';
import { useStepKeys } from '../navigation/useStepKeys.ts';
import { firstAnswer, studentWorkStore } from '../student/studentWork.ts';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';

const lessonAfter = (id: string): string | undefined =>
  lessonNames.includes(id) ? lessonNames[lessonNames.indexOf(id) + 1] : undefined;

type ButtonHandlers = Readonly<Record<StepButton, readonly [label: string, act: () => unknown]>>;

/** Returns the label and click handler of every button that a step can have. */
function useButtonHandlers({ located, place, state }: StepProps): ButtonHandlers {
  const { tour } = useWords();
  const learn = learnTextsOf(useWords());
  const dialogs = useDialogs();
  const acted = useStore(hasActed);
  const open = (name: string | undefined) => name && goToStep(firstStepPlace(name, place.seed));
  const markDoneThen = (act: () => unknown) => (): void => {
    if (!located.step.challenge) markStepDone(place); // a task is done when it is solved
    act();
  };
  const next = lessonAfter(place.id);
  const restart = () => goToStep(place);
  return {
    choose: [learn.choose, () => undefined],
    run: [plainText(located.step.does?.label ?? learn.run), () => playStepEvent(place)],
    check: [learn.check, () => revealAnswer(place)],
    skip: [learn.toEnd, () => skipPlayback(place)],
    diagnose: [learn.diagnose, () => updateStepState(place, { isDiagnosing: true })],
    investigate: [learn.investigate, () => updateStepState(place, { isDiagnosing: false })],
    hint: [learn.hint, () => updateStepState(place, { hints: state.hints + 1, tab: state.hints })],
    showSolution: [acted ? learn.restartAndShow : learn.showOneWay, () => showSolution(place)],
    playSolution: [learn.playSolution, () => playSolution(place)],
    playBest: [learn.showOneWay, () => playBestSolution(located, place)],
    undo: [learn.puzzle.undo, () => undoMove(located, place)],
    redo: [learn.puzzle.redo, () => makeMove(located, place, state.undone[0] ?? 0)],
    restart: [learn.startAgain, restart],
    yourTurn: [learn.puzzle.yourTurn, restart],
    tryFewer: [learn.puzzle.tryFewer, restart],
    next: [learn.next, markDoneThen(() => goToStep({ ...place, step: place.step + 1 }))],
    nextLesson: [
      next && puzzleNames.includes(next) ? learn.puzzle.next : learn.nextLesson,
      markDoneThen(() => {
        if (next) previousLessonPlaces.set(next, place);
        return open(next);
      }),
    ],
    handIn: [learn.handIn, markDoneThen(() => dialogs.open('handIn'))],
    playground: [tour.playground, markDoneThen(() => leaveLessons('?scenario=grow'))],
    lessons: [learn.lessons, markDoneThen(() => dialogs.open('worlds'))],
    puzzles: [learn.groups.puzzles, markDoneThen(() => open(puzzleNames[0]))],
  };
}

/** The buttons that do not get the primary style, because they are not what the student should do next. */
const secondaryButtons: ReadonlySet<StepButton> = new Set([
  'choose',
  'skip',
  'hint',
  'showSolution',
  'playSolution',
  'playBest',
]);

/** Whether the step's event kills or unplugs a process. Its button is then red. */
const stepKillsProcess = ({ step: { does } }: LocatedStep): boolean =>
  does !== null && does.lines.some((line) => /^\s*(?:at\s+\S+\s+)?(?:kill|unplug)\s/.test(line));

/**
 * Returns a ref for the main button. That button takes the focus when `buttonsKey` changes and the focused
 * control has disappeared.
 */
function useFocusFallback(buttonsKey: string) {
  const button = useRef<HTMLButtonElement>(null);
  const before = useRef(buttonsKey);
  useEffect(() => {
    if (before.current !== buttonsKey && document.activeElement === document.body) button.current?.focus();
    before.current = buttonsKey;
  }, [buttonsKey]);
  return button;
}

export function StepButtonRow(props: StepProps) {
  const { located, place, state } = props;
  const isPresenting = useStore(({ presenting }) => presenting);
  const context: StepButtonContext = {
    located,
    state,
    isPresenting,
    after: located.isLast ? (lessonAfter(place.id) ? 'lesson' : null) : 'step',
    hasNumber: place.seed !== null && !isPresenting,
    wasAnswered: useZustand(studentWorkStore, (all) => firstAnswer(all, place) !== undefined),
  };
  const advancesAutomatically = shouldAutoAdvance(context);
  useEffect(() => {
    if (advancesAutomatically) void goToStep({ ...place, step: place.step + 1 });
  }, [advancesAutomatically, place]);
  const buttons = useButtonHandlers(props);
  const [main, ...others] = chooseStepButtons(context);
  const [label, act] = buttons[main];
  // In a task, the clicker keys work only in Present: a stray key must not reveal the solution or discard the
  // student's attempt.
  useStepKeys(
    isPresenting || !located.step.challenge ? { forward: act, back: () => goBackInLesson(props) } : null,
  );
  const button = useFocusFallback(`${main} ${others.length}`);
  return (
    <div className="lesson-actions" data-many={others.length > 1}>
      {!located.step.isCard && (
        <StepPlaybackButtons {...props} mayRestart={main !== 'restart' && others.length === 0} />
      )}
      {others.map((press) => (
        <button key={press} type="button" onClick={buttons[press][1]}>
          {buttons[press][0]}
        </button>
      ))}
      {/* The second click of a double click would skip the event. */}
      <button
        ref={button}
        type="button"
        className={
          secondaryButtons.has(main)
            ? ''
            : main === 'run' && stepKillsProcess(located)
              ? 'primary danger'
              : 'primary'
        }
        data-press={main}
        aria-disabled={main === 'choose'}
        onClick={({ detail }) => (detail < 2 || main !== 'skip') && act()}
      >
        {label}
      </button>
    </div>
  );
}
