// Detects that a reload has discarded the student's attempt at a task. If sessionStorage is blocked, nothing
// is detected and nothing is thrown.
import { useEffect } from 'react';
import type { LessonPlace } from '../../store';

/** The sessionStorage key for the task that has an unfinished attempt in this tab. */
const KEY = 'hashslot.task';

function mark(task: string | null): void {
  try {
    if (task === null) sessionStorage.removeItem(KEY);
    else sessionStorage.setItem(KEY, task);
  } catch {
    // The page then cannot explain a reload.
  }
}

function load(): string | null {
  try {
    return sessionStorage.getItem(KEY);
  } catch {
    return null;
  }
}

let interrupted = load();

/**
 * Whether a reload has interrupted an attempt at this task. It stays true until the student acts again. While
 * `isUnderWay`, the attempt is recorded for the next reload.
 */
export function useIsInterrupted({ id, step }: LessonPlace, isUnderWay: boolean): boolean {
  const task = `${id} ${step}`;
  useEffect(() => {
    if (isUnderWay) interrupted = null;
    mark(isUnderWay ? task : null);
    return () => mark(null);
  }, [task, isUnderWay]);
  return interrupted === task;
}
