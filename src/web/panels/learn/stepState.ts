// What a student has done in the steps of this visit: the prediction, whether the scene has answered, the hints. A reload of the tab
// keeps the predictions, since they are handed in.
import { createStore, useStore } from 'zustand';
import type { LessonPlace } from '../../store';

export interface StepState {
  readonly phase: 'asked' | 'playing' | 'answered';
  /** The number of the answer that was chosen. */
  readonly chosen: number | null;
  readonly hints: number;
  /** A way to the goal has been shown. */
  readonly isShown: boolean;
  readonly isReached: boolean;
  /** In this run, the right answer did not come true: lessons hold under most seeds, not under all. */
  readonly isOther: boolean;
}

const fresh: StepState = {
  phase: 'asked',
  chosen: null,
  hints: 0,
  isShown: false,
  isReached: false,
  isOther: false,
};

const KEY = 'hashslot.predictions';

/** The numbers of chosen answers, by step. */
export function readPredictions(text: string | null): ReadonlyMap<string, StepState> {
  try {
    const kept: unknown = JSON.parse(text ?? '{}');
    const numbers = Object.entries(kept ?? {}).filter((entry): entry is [string, number] =>
      Number.isSafeInteger(entry[1]),
    );
    return new Map(numbers.map(([key, chosen]) => [key, { ...fresh, chosen }]));
  } catch {
    return new Map();
  }
}

function load(): ReadonlyMap<string, StepState> {
  try {
    return readPredictions(sessionStorage.getItem(KEY));
  } catch {
    return new Map();
  }
}

function keep(states: ReadonlyMap<string, StepState>): void {
  const chosen = [...states].flatMap(([key, one]) => (one.chosen === null ? [] : [[key, one.chosen]]));
  try {
    sessionStorage.setItem(KEY, JSON.stringify(Object.fromEntries(chosen)));
  } catch {
    // Then they count until the page is left.
  }
}

const all = createStore<ReadonlyMap<string, StepState>>(() => load());
const keyOf = ({ id, step, seed }: LessonPlace): string => `${id} ${step} ${seed}`;

export const stepStateAt = (place: LessonPlace): StepState => all.getState().get(keyOf(place)) ?? fresh;
export const useStepState = (place: LessonPlace): StepState => useStore(all).get(keyOf(place)) ?? fresh;

export function updateStepState(place: LessonPlace, change: Partial<StepState>): void {
  const states = new Map(all.getState()).set(keyOf(place), { ...stepStateAt(place), ...change });
  all.setState(states, true);
  if (change.chosen !== undefined) keep(states);
}
