// How far a student got in each lesson, kept in the browser. Storage that is full or forbidden keeps nothing and throws nothing.
import { createStore, useStore } from 'zustand';
import { versionsOf } from '../../../lessons/versions';
import { doneUpTo } from '../../../lessons/places';
import type { Done } from '../../../lessons/places';

const KEY = 'hashslot.lessons';

/** By the lesson's name. */
export type Progress = Readonly<Record<string, Done>>;

const isDone = (value: unknown): boolean =>
  Array.isArray(value) ? value.every((name) => typeof name === 'string') : Number.isSafeInteger(value);

export function readProgress(text: string | null): Progress {
  try {
    const kept: unknown = JSON.parse(text ?? '{}');
    if (typeof kept !== 'object' || kept === null) return {};
    return Object.fromEntries(Object.entries(kept).filter(([, steps]) => isDone(steps)));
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
    // Then nothing was stored.
  }
}

/** Another tab may have got further in other lessons. */
export function markDone(lesson: string, steps: number): void {
  const known = { ...progress.getState(), ...load() };
  const now = { ...known, [lesson]: doneUpTo(versionsOf(lesson), known[lesson] ?? 0, steps) };
  progress.setState(now, true);
  try {
    localStorage.setItem(KEY, JSON.stringify(now));
  } catch {
    // Then it counts until the page is left.
  }
}
