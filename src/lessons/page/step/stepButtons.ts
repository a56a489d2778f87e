// Decides which buttons are shown below a lesson step. The first is the main button, which a presenter's
// remote (a clicker) presses. A step can ask a `question`, play an event in the simulation (`does`), or set a
// `challenge` with a goal. That is a task, solved with the page's controls, or a puzzle, solved with listed
// moves.
// Boundary: pure functions, without labels or handlers.
import { MAX_PUZZLE_MOVES } from '../../lesson.ts';
import type { Challenge, Puzzle } from '../../lesson.ts';
import { isInvestigation } from '../navigation/lessons.ts';
import type { LocatedStep } from '../navigation/lessons.ts';
import type { StepState } from '../navigation/stepState.ts';

/** The name of a button below a step. StepButtonRow.tsx has the label and handler of each. */
export type StepButton =
  | 'choose'
  | 'run'
  | 'check'
  | 'skip'
  | 'diagnose'
  | 'investigate'
  | 'hint'
  | 'showSolution'
  | 'playSolution'
  | 'playBest'
  | 'undo'
  | 'redo'
  | 'restart'
  | 'yourTurn'
  | 'tryFewer'
  | 'next'
  | 'nextLesson'
  | 'handIn'
  | 'playground'
  | 'lessons'
  | 'puzzles';

export interface StepButtonContext {
  readonly located: LocatedStep;
  readonly state: StepState;
  /** What comes after this step: another step, the next lesson, or nothing (null). */
  readonly after: 'step' | 'lesson' | null;
  readonly isPresenting: boolean;
  /** Whether the student has entered a student number for a class, and is therefore expected to hand in. */
  readonly hasNumber: boolean;
  /** Whether the question was answered in an earlier visit. */
  readonly wasAnswered: boolean;
}

type StepButtons = readonly [main: StepButton, ...others: StepButton[]];

/** Returns the buttons that lead on from a finished step. */
function continueButtons({ located, after, hasNumber }: StepButtonContext): StepButtons {
  if (after === 'step') return ['next'];
  if (located.isTour) return ['playground', 'lessons', 'puzzles'];
  const next = after === 'lesson' ? 'nextLesson' : 'lessons';
  return hasNumber ? ['handIn', next] : [next];
}

/**
 * Returns the buttons of a puzzle. `best` is its shortest solution. The phase `answered` means that the page
 * has played that solution, so the student is offered a try of their own (`yourTurn`).
 */
function puzzleButtons(context: StepButtonContext, { hints }: Challenge, { best }: Puzzle): StepButtons {
  const { state, isPresenting } = context;
  const retryButton =
    state.phase === 'answered' ? 'yourTurn' : state.moves.length > best.length && 'tryFewer';
  if (state.isReached) {
    const [next] = continueButtons({ ...context, hasNumber: false });
    if (!retryButton) return continueButtons(context);
    return isPresenting ? [next, retryButton] : [retryButton, next];
  }
  if (state.phase === 'answered') return ['yourTurn'];
  if (state.moves.length >= MAX_PUZZLE_MOVES) return ['restart', 'undo'];
  if (state.undone.length > 0 && isPresenting) return ['redo'];
  const help = state.hints < hints.length ? 'hint' : 'playBest';
  return state.moves.length > 0 ? [help, 'undo'] : [help];
}

/** Returns the buttons of a task. Until it is solved, they offer each hint in turn, and then the solution. */
function taskButtons(context: StepButtonContext, { hints }: Challenge): StepButtons {
  const { state, hasNumber } = context;
  if (state.isReached) {
    const mustRepeat = hasNumber && state.phase === 'answered'; // a played solution does not count for the class
    return mustRepeat
      ? ['restart', ...continueButtons({ ...context, hasNumber: false })]
      : continueButtons(context);
  }
  if (state.hasFailed) return ['restart'];
  return [state.hints < hints.length ? 'hint' : state.isSolutionShown ? 'playSolution' : 'showSolution'];
}

/** Whether the step advances without a press: a tour's event has played, and has no explanation to show. */
export const shouldAutoAdvance = ({ located, state, after }: StepButtonContext): boolean =>
  located.isTour === true &&
  state.phase === 'answered' &&
  located.step.because.length === 0 &&
  after === 'step';

/** Returns the buttons for a step in its current state, the main one first. */
export function chooseStepButtons(context: StepButtonContext): StepButtons {
  const { located, state, after, isPresenting, wasAnswered } = context;
  const { challenge, question, does } = located.step;
  if (state.phase === 'playing' || shouldAutoAdvance(context)) return ['skip'];
  if (challenge?.puzzle) return puzzleButtons(context, challenge, challenge.puzzle);
  if (challenge) return taskButtons(context, challenge);
  if (state.phase === 'answered' || (!question && !does)) return continueButtons(context);
  // `choose` only asks for an answer. `run` plays the event, and `check` reveals the answer if there is no event.
  const main = question && state.chosen === null && !isPresenting ? 'choose' : does ? 'run' : 'check';
  // In a troubleshooting case, the student switches between the terminal and the question about the cause.
  if (isInvestigation(located)) return state.isDiagnosing ? [main, 'investigate'] : ['diagnose'];
  return question && wasAnswered && after === 'step' && !isPresenting ? [main, 'next'] : [main];
}
