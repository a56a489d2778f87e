// Stores how far the student got in each lesson, in localStorage. If storage is full or blocked, nothing is
// stored and nothing is thrown.
import { createStore, useStore } from 'zustand';
import { versionsOf } from '../../../lessons/versions';
import { doneUpTo } from '../../../lessons/places';
import type { Done } from '../../../lessons/places';

const KEY = 'hashslot.lessons';

/** The finished steps of each lesson, by the lesson's name. */
export type Progress = Readonly<Record<string, Done>>;

const isDone = (value: unknown): boolean =>
  Array.isArray(value) ? value.every((name) => typeof name === 'string') : Number.isSafeInteger(value);

export function readProgress(text: string | null): Progress {
  try {
    const stored: unknown = JSON.parse(text ?? '{}');
    if (typeof stored !== 'object' || stored === null) return {};
    return Object.fromEntries(Object.entries(stored).filter(([, steps]) => isDone(steps)));
  } catch {
    return {};
  }
}

function load(): Progress {
  try {
    return readProgress(localStorage.getItem(KEY));
  } catch {
    return {};
  }
}

const progress = createStore<Progress>(() => load());
export const useProgress = (): Progress => useStore(progress);

export function eraseProgress(): void {
  progress.setState({}, true);
  try {
    localStorage.removeItem(KEY);
  } catch {
    // Storage is blocked, so there is nothing to erase.
  }
}

/**
 * Records that a lesson's first `steps` steps are done. It merges with the stored progress, because another
 * tab may have got further in other lessons.
 */
export function markDone(lesson: string, steps: number): void {
  const merged = { ...progress.getState(), ...load() };
  const updated = { ...merged, [lesson]: doneUpTo(versionsOf(lesson), merged[lesson] ?? 0, steps) };
  progress.setState(updated, true);
  try {
    localStorage.setItem(KEY, JSON.stringify(updated));
  } catch {
    // The progress then lasts only until the page is closed.
  }
}
