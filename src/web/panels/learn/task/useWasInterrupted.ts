// Detects that a reload has discarded the student's attempt at a task. If sessionStorage is blocked, nothing
// is detected and nothing is thrown.
import { useEffect } from 'react';
import type { LessonPlace } from '../../../store';

/** The sessionStorage key for the task that has an unfinished attempt in this tab. */
const STORAGE_KEY = 'hashslot.task';

function saveActiveTask(task: string | null): void {
  try {
    if (task === null) sessionStorage.removeItem(STORAGE_KEY);
    else sessionStorage.setItem(STORAGE_KEY, task);
  } catch {
    // The page then cannot explain a reload.
  }
}

function loadActiveTask(): string | null {
  try {
    return sessionStorage.getItem(STORAGE_KEY);
  } catch {
    return null;
  }
}

let interruptedTask = loadActiveTask();

/**
 * Whether a reload has interrupted an attempt at this task. It stays true until the student acts again. While
 * `isUnderWay`, the attempt is recorded for the next reload.
 */
export function useWasInterrupted({ id, step }: LessonPlace, isUnderWay: boolean): boolean {
  const task = `${id} ${step}`;
  useEffect(() => {
    if (isUnderWay) interruptedTask = null;
    saveActiveTask(isUnderWay ? task : null);
    return () => saveActiveTask(null);
  }, [task, isUnderWay]);
  return interruptedTask === task;
}
