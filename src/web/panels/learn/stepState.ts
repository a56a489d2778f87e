// What a student has done in the steps of this visit: the prediction, whether the scene has answered, the hints. A reload of the tab
// keeps the chosen answers. Boundary: what is handed in outlives the visit, and goes to work.ts from here.
import { createStore, useStore } from 'zustand';
import { versionsOf } from '../../../lessons/versions';
import { findAnswer, findStep, storedAnswer, storedStep } from '../../../lessons/places';
import type { LessonPlace } from '../../store';
import { noteAnswer, noteSolutionSeen, studentNow, work } from './work';

export interface StepState {
  readonly phase: 'asked' | 'playing' | 'answered';
  /** The number of the answer that was chosen. */
  readonly chosen: number | null;
  /** In a case: the question has the place of the terminal. */
  readonly isDiagnosing: boolean;
  readonly hints: number;
  /** Which text of a task is shown. A number is a hint, from 0. */
  readonly tab: 'task' | 'solution' | number;
  /** A way to the goal has been shown. */
  readonly isShown: boolean;
  readonly isReached: boolean;
  /** This try cannot reach the goal any more. */
  readonly hasFailed: boolean;
  /** Some fact of the goal does not hold at the instant that is shown, whether it was reached or not. */
  readonly isOpen: boolean;
  /** In this run, the right answer did not come true: lessons hold under most seeds, not under all. */
  readonly isOther: boolean;
  /** In a puzzle: the moves so far, one that waits for the last to end, and the moves that came with a link. */
  readonly moves: readonly number[];
  readonly queued: number | null;
  readonly dare: readonly number[] | null;
  /** Skip has been pressed for the last move, perhaps before it began to play. */
  readonly isSkipped: boolean;
  /** The moves are not the player's own. */
  readonly isReplay: boolean;
  /** Moves that Back has taken back, the next one first. */
  readonly undone: readonly number[];
  /** In a case: the server that got the student's last command. */
  readonly server?: string;
}

const fresh: StepState = {
  phase: 'asked',
  chosen: null,
  isDiagnosing: false,
  hints: 0,
  tab: 'task',
  isShown: false,
  isReached: false,
  hasFailed: false,
  isOpen: false,
  isOther: false,
  moves: [],
  queued: null,
  dare: null,
  isSkipped: false,
  isReplay: false,
  undone: [],
};

const KEY = 'hashslot.predictions';
/** The mark of the student whose predictions the tab has. Earlier releases did not write it. */
const OWNER_KEY = 'hashslot.predictions.by';

/** An entry as it is in today's version of its lesson; none if the step or the answer is gone. */
function readEntry([key, answer]: [string, unknown]): readonly [string, StepState][] {
  if (typeof answer !== 'string' && typeof answer !== 'number') return [];
  const [id = '', stored = '', seed] = key.split(' ');
  const versions = versionsOf(id);
  const step = findStep(versions, Number(stored) || stored);
  const chosen = step && findAnswer(versions, step, answer);
  return chosen === null ? [] : [[`${id} ${step} ${seed}`, { ...fresh, chosen }]];
}

function printEntry({ id, step, seed }: LessonPlace, chosen: number): readonly [string, string | number] {
  const versions = versionsOf(id);
  return [`${id} ${storedStep(versions, step)} ${seed}`, storedAnswer(versions, step, chosen)];
}

/** The chosen answers, by lesson, step and seed. */
export function readPredictions(text: string | null): ReadonlyMap<string, StepState> {
  try {
    const kept: unknown = JSON.parse(text ?? '{}');
    return new Map(Object.entries(kept ?? {}).flatMap(readEntry));
  } catch {
    return new Map();
  }
}

function placeIn(key: string): LessonPlace {
  const [id = '', step, seed] = key.split(' ');
  return { id, step: Number(step), seed: seed === 'null' ? null : Number(seed), isFree: false };
}

/** The state of a step is the same under every number. */
const keyOf = ({ id, step }: LessonPlace): string => `${id} ${step}`;

interface Visited {
  readonly place: LessonPlace;
  readonly state: StepState;
}

/** An earlier release would have handed in the tab's predictions, so they become first answers. */
function load(): ReadonlyMap<string, Visited> {
  try {
    const owner = sessionStorage.getItem(OWNER_KEY);
    if (owner !== null && owner !== studentNow().by) return new Map();
    const kept = [...readPredictions(sessionStorage.getItem(KEY))];
    const visited = kept.map(([key, state]) => ({ place: placeIn(key), state }));
    if (owner === null) for (const { place, state } of visited) noteAnswer(place, state.chosen);
    return new Map(visited.map((each) => [keyOf(each.place), each]));
  } catch {
    return new Map();
  }
}

function keep(visited: ReadonlyMap<string, Visited>): void {
  const chosen = [...visited.values()].flatMap(({ place, state }) =>
    state.chosen === null ? [] : [printEntry(place, state.chosen)],
  );
  try {
    sessionStorage.setItem(KEY, JSON.stringify(Object.fromEntries(chosen)));
    sessionStorage.setItem(OWNER_KEY, studentNow().by);
  } catch {
    // Then they stay until the page is left.
  }
}

const all = createStore<ReadonlyMap<string, Visited>>(() => load());

work.subscribe((now, before) => {
  if (now.by === before.by) return;
  all.setState(new Map(), true); // a new student has begun, here or in another tab
  keep(all.getState());
});

export const stepStateAt = (place: LessonPlace): StepState =>
  all.getState().get(keyOf(place))?.state ?? fresh;
export const useStepState = (place: LessonPlace): StepState =>
  useStore(all).get(keyOf(place))?.state ?? fresh;

export function updateStepState(place: LessonPlace, change: Partial<StepState>): void {
  const state = { ...stepStateAt(place), ...change };
  if (change.phase !== undefined && change.phase !== 'asked') noteAnswer(place, state.chosen);
  if (change.isShown) noteSolutionSeen(place);
  all.setState(new Map(all.getState()).set(keyOf(place), { place, state }), true);
  if (change.chosen !== undefined) keep(all.getState());
}

const isSolved = ({ isReached, isOpen }: StepState): boolean => isReached && !isOpen;

/** Calls back whenever the student has made the goal of a task hold. A task whose solution is played is not 'asked'. */
export function onSolved(listener: (place: LessonPlace) => void): void {
  all.subscribe((now, before) => {
    for (const [key, { place, state }] of now)
      if (state.phase === 'asked' && isSolved(state) && !isSolved(before.get(key)?.state ?? fresh))
        listener(place);
  });
}
