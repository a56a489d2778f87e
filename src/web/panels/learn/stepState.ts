// What a student has done in the steps of this visit: the prediction, whether the scene has answered, the hints. A reload of the tab
// keeps the predictions, since they are handed in.
import { createStore, useStore } from 'zustand';
import { versionsOf } from '../../../lessons/known';
import { findAnswer, findStep, storedAnswer, storedStep } from '../../../lessons/places';
import type { LessonPlace } from '../../store';

export interface StepState {
  readonly phase: 'asked' | 'playing' | 'answered';
  /** The number of the answer that was chosen. */
  readonly chosen: number | null;
  readonly hints: number;
  /** A way to the goal has been shown. */
  readonly isShown: boolean;
  readonly isReached: boolean;
  /** Some fact of the goal does not hold at the instant that is shown, whether it was reached or not. */
  readonly isOpen: boolean;
  /** In this run, the right answer did not come true: lessons hold under most seeds, not under all. */
  readonly isOther: boolean;
}

const fresh: StepState = {
  phase: 'asked',
  chosen: null,
  hints: 0,
  isShown: false,
  isReached: false,
  isOpen: false,
  isOther: false,
};

const KEY = 'hashslot.predictions';

/** An entry as it is in today's version of its lesson; none if the step or the answer is gone. */
function readEntry([key, answer]: [string, unknown]): readonly [string, StepState][] {
  if (typeof answer !== 'string' && typeof answer !== 'number') return [];
  const [id = '', stored = '', seed] = key.split(' ');
  const versions = versionsOf(id);
  const step = findStep(versions, Number(stored) || stored);
  const chosen = step && findAnswer(versions, step, answer);
  return chosen === null ? [] : [[`${id} ${step} ${seed}`, { ...fresh, chosen }]];
}

function printEntry(key: string, chosen: number): readonly [string, string | number] {
  const [id = '', step, seed] = key.split(' ');
  const versions = versionsOf(id);
  return [
    `${id} ${storedStep(versions, Number(step))} ${seed}`,
    storedAnswer(versions, Number(step), chosen),
  ];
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

function load(): ReadonlyMap<string, StepState> {
  try {
    return readPredictions(sessionStorage.getItem(KEY));
  } catch {
    return new Map();
  }
}

function keep(states: ReadonlyMap<string, StepState>): void {
  const chosen = [...states].flatMap(([key, one]) =>
    one.chosen === null ? [] : [printEntry(key, one.chosen)],
  );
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
