// Stores how far the student got in each lesson, in localStorage. If storage is full or blocked, nothing is
// stored and nothing is thrown.
import { createStore, useStore } from 'zustand';
import { doneUpTo } from '../../places.ts';
import { versionNamesOf } from '../versionNames.ts';
import type { DoneSteps } from '../../places.ts';
import { TOUR } from '../../../runs/urls/query.ts';
import { readItem, requestPersistentStorage, writeItem } from '../../../web/store/browserStorage.ts';

const STORAGE_KEY = 'hashslot.lessons';

/** The finished steps of each lesson, by the lesson's name. */
export type LessonProgress = Readonly<Record<string, DoneSteps>>;

const isDone = (value: unknown): boolean =>
  Array.isArray(value) ? value.every((name) => typeof name === 'string') : Number.isSafeInteger(value);

export function readProgress(text: string | null): LessonProgress {
  try {
    const stored: unknown = JSON.parse(text ?? '{}');
    if (typeof stored !== 'object' || stored === null) return {};
    return Object.fromEntries(Object.entries(stored).filter(([, steps]) => isDone(steps)));
  } catch {
    return {};
  }
}

const load = (): LessonProgress => readProgress(readItem('localStorage', STORAGE_KEY));

const progress = createStore<LessonProgress>(() => load());
export const lessonProgress = (): LessonProgress => progress.getState();
export const useLessonProgress = (): LessonProgress => useStore(progress);

export function eraseProgress(): void {
  progress.setState({}, true);
  writeItem('localStorage', STORAGE_KEY, null);
}

/**
 * Records that a lesson's first `steps` steps are done. It merges with the stored progress, because another
 * tab may have got further in other lessons.
 */
export function saveStepsDone(lesson: string, steps: number): void {
  const merged = { ...progress.getState(), ...load() };
  const updated = { ...merged, [lesson]: doneUpTo(versionNamesOf(lesson), merged[lesson] ?? 0, steps) };
  progress.setState(updated, true);
  writeItem('localStorage', STORAGE_KEY, JSON.stringify(updated));
  if (lesson !== TOUR) requestPersistentStorage(); // a prompt would interrupt a first visit
}
