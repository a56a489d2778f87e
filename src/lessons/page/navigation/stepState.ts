// The store of what the student has done in each step during this visit: the chosen answer, the phase, hints
// and puzzle moves. Chosen answers and moves survive a reload of the tab.
// Boundary: what is handed in outlives the visit, and is passed on to studentWork.ts. During a presentation
// nothing is stored, and the student's states return after it.
import { createStore, useStore } from 'zustand';
import type { Design } from '../../../design/design.ts';
import { findAnswer, findStep, storedAnswer, storedStep } from '../../places.ts';
import { versionNamesOf } from '../versionNames.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { saveMoves } from '../puzzle/savedMoves.ts';
import {
  recordFirstAnswer,
  recordSolutionSeen,
  ensureStoredWork,
  studentWorkStore,
} from '../student/studentWork.ts';

export interface StepState {
  /**
   * The step's phase. `asked`: it waits for the student. `playing`: its event, solution or move plays.
   * `answered`: the result is shown.
   */
  readonly phase: 'asked' | 'playing' | 'answered';
  /** The index of the chosen answer. */
  readonly chosen: number | null;
  /** Whether a case (a fault to diagnose) shows its question in place of the terminal. */
  readonly isDiagnosing: boolean;
  /** The number of hints that have been revealed. */
  readonly hints: number;
  /** Which text of a task is shown. A number is the index of a hint. */
  readonly tab: 'task' | 'solution' | number;
  /** Whether the solution has been shown. */
  readonly isSolutionShown: boolean;
  readonly isReached: boolean;
  /** Whether this attempt can no longer reach the goal. */
  readonly hasFailed: boolean;
  /**
   * Whether some fact of the goal does not hold at the instant shown, even if the goal was reached earlier.
   */
  readonly isGoalUnmet: boolean;
  /** Whether the right answer did not come true in this run. Lessons hold under most seeds, but not all. */
  readonly hasOtherOutcome: boolean;
  /** The indexes of the puzzle moves that have been made so far. */
  readonly moves: readonly number[];
  /** The index of a puzzle move that waits for the playing one to end, or null. */
  readonly queued: number | null;
  /** The indexes of the puzzle moves in a friend's challenge link, or null without such a link. */
  readonly challengeMoves: readonly number[] | null;
  /** Whether Skip was pressed for the last move, perhaps before it began to play. */
  readonly isSkipped: boolean;
  /** Whether a reload interrupted the last move, which must be played again to see if it wins. */
  readonly isInterrupted: boolean;
  /** Whether the moves are a replayed solution, and not the player's own. */
  readonly isReplay: boolean;
  /** The indexes of the puzzle moves that Back has undone, with the next one to redo first. */
  readonly undone: readonly number[];
  /** The name of the server that got the student's last command in a case. */
  readonly server?: string;
  /** The player's designs in a level, oldest first. Undo returns to the one before the last. */
  readonly designs?: readonly Design[];
  /** The design in a friend's link, while the level is played against it. */
  readonly rival?: Rival | null;
}

export interface Rival {
  readonly link: string;
  readonly design: Design;
  /** What the player has made of it, oldest first. The player's own `designs` stay as they are. */
  readonly attempts: readonly Design[];
}

const initialStepState: StepState = {
  phase: 'asked',
  chosen: null,
  isDiagnosing: false,
  hints: 0,
  tab: 'task',
  isSolutionShown: false,
  isReached: false,
  hasFailed: false,
  isGoalUnmet: false,
  hasOtherOutcome: false,
  moves: [],
  queued: null,
  challengeMoves: null,
  isSkipped: false,
  isInterrupted: false,
  isReplay: false,
  undone: [],
};

const PREDICTIONS_KEY = 'hashslot.predictions';
/**
 * The storage key for the id of the student whose predictions the tab has. Earlier releases did not write it.
 */
const OWNER_KEY = 'hashslot.predictions.by';

/**
 * Converts a stored prediction to the current version of its lesson. Returns no entry if the step or the
 * answer is gone.
 */
function readEntry([key, answer]: [string, unknown]): readonly [string, StepState][] {
  if (typeof answer !== 'string' && typeof answer !== 'number') return [];
  const [id = '', stored = '', seed] = key.split(' ');
  const versions = versionNamesOf(id);
  const step = findStep(versions, Number(stored) || stored);
  const chosen = step && findAnswer(versions, step, answer);
  return chosen === null ? [] : [[`${id} ${step} ${seed}`, { ...initialStepState, chosen }]];
}

function printEntry({ id, step, seed }: LessonPlace, chosen: number): readonly [string, string | number] {
  const versions = versionNamesOf(id);
  return [`${id} ${storedStep(versions, step)} ${seed}`, storedAnswer(versions, step, chosen)];
}

/**
 * Parses the stored predictions into step states, keyed by lesson, step and seed. Invalid text gives an empty
 * map.
 */
export function readPredictions(text: string | null): ReadonlyMap<string, StepState> {
  try {
    const stored: unknown = JSON.parse(text ?? '{}');
    return new Map(Object.entries(stored ?? {}).flatMap(readEntry));
  } catch {
    return new Map();
  }
}

function parsePlaceKey(key: string): LessonPlace {
  const [id = '', step, seed] = key.split(' ');
  return { id, step: Number(step), seed: seed === 'null' ? null : Number(seed), isFree: false };
}

/** Returns a step's key in the store. It has no seed, so the state is the same under every student number. */
const keyOf = ({ id, step }: LessonPlace): string => `${id} ${step}`;

interface VisitedStep {
  readonly place: LessonPlace;
  readonly state: StepState;
}

/**
 * Loads the tab's predictions, unless they are another student's. Those of an earlier release become first
 * answers, because it would have handed them in.
 */
function loadPredictions(): ReadonlyMap<string, VisitedStep> {
  try {
    const owner = sessionStorage.getItem(OWNER_KEY);
    if (owner !== null && owner !== ensureStoredWork().by) return new Map();
    const stored = [...readPredictions(sessionStorage.getItem(PREDICTIONS_KEY))];
    const visited = stored.map(([key, state]) => ({ place: parsePlaceKey(key), state }));
    if (owner === null) for (const { place, state } of visited) recordFirstAnswer(place, state.chosen);
    return new Map(visited.map((each) => [keyOf(each.place), each]));
  } catch {
    return new Map();
  }
}

function savePredictions(visited: ReadonlyMap<string, VisitedStep>): void {
  const chosen = [...visited.values()].flatMap(({ place, state }) =>
    state.chosen === null ? [] : [printEntry(place, state.chosen)],
  );
  try {
    sessionStorage.setItem(PREDICTIONS_KEY, JSON.stringify(Object.fromEntries(chosen)));
    sessionStorage.setItem(OWNER_KEY, ensureStoredWork().by);
  } catch {
    // The predictions then last only until the page is closed.
  }
}

interface VisitedSteps {
  readonly steps: ReadonlyMap<string, VisitedStep>;
  /** The student's steps while a presentation works on a copy of them, or null outside a presentation. */
  readonly beforePresentation: ReadonlyMap<string, VisitedStep> | null;
}

const visitedSteps = createStore<VisitedSteps>(() => ({
  steps: loadPredictions(),
  beforePresentation: null,
}));

const studentSteps = ({ steps, beforePresentation } = visitedSteps.getState()) => beforePresentation ?? steps;

export const isInPresentation = (): boolean => visitedSteps.getState().beforePresentation !== null;

export const beginPresentation = (): void => visitedSteps.setState({ beforePresentation: studentSteps() });

/** Discards the presentation's states, and restores the student's. */
export function endPresentation(): void {
  visitedSteps.setState({ steps: studentSteps(), beforePresentation: null });
}

/** Returns the student's own state of a step, also during a presentation. */
export const studentStateAt = (place: LessonPlace): StepState =>
  studentSteps().get(keyOf(place))?.state ?? initialStepState;

studentWorkStore.subscribe((now, before) => {
  if (now.by === before.by) return;
  const steps = new Map<string, VisitedStep>(); // a new student has begun, here or in another tab
  visitedSteps.setState({ steps, beforePresentation: isInPresentation() ? steps : null });
  savePredictions(steps);
});

export const stepStateAt = (place: LessonPlace): StepState =>
  visitedSteps.getState().steps.get(keyOf(place))?.state ?? initialStepState;
export const useStepState = (place: LessonPlace): StepState =>
  useStore(visitedSteps, ({ steps }) => steps).get(keyOf(place))?.state ?? initialStepState;

/**
 * Merges a change into a step's state. Outside a presentation it also records the first answer, and a look at
 * the solution, for handing in.
 */
export function updateStepState(place: LessonPlace, change: Partial<StepState>): void {
  const state = { ...stepStateAt(place), ...change };
  visitedSteps.setState(({ steps }) => ({ steps: new Map(steps).set(keyOf(place), { place, state }) }));
  if (isInPresentation()) return;
  if (change.phase !== undefined && change.phase !== 'asked') recordFirstAnswer(place, state.chosen);
  if (change.isSolutionShown) recordSolutionSeen(place);
  if ((change.phase === 'asked' || change.moves) && !state.isReplay) saveMoves(place, state);
  if (change.chosen !== undefined) savePredictions(visitedSteps.getState().steps);
}

const isSolved = ({ isReached, isGoalUnmet }: StepState): boolean => isReached && !isGoalUnmet;

/**
 * Calls `listener` whenever the student has made a task's goal hold. A played solution does not count, since
 * its phase is not 'asked'.
 */
export function onTaskSolved(listener: (place: LessonPlace) => void): void {
  visitedSteps.subscribe((now, before) => {
    if (now.beforePresentation ?? before.beforePresentation) return;
    for (const [key, { place, state }] of now.steps)
      if (
        state.phase === 'asked' &&
        isSolved(state) &&
        !isSolved(before.steps.get(key)?.state ?? initialStepState)
      )
        listener(place);
  });
}
