// Whether a reload has thrown away what the student had done in a task. Storage that is forbidden keeps nothing and throws nothing.
import { useEffect } from 'react';
import type { LessonPlace } from '../../store';

/** The task of this tab in which something is done and not yet finished. */
const KEY = 'hashslot.task';

function mark(task: string | null): void {
  try {
    if (task === null) sessionStorage.removeItem(KEY);
    else sessionStorage.setItem(KEY, task);
  } catch {
    // Then a reload is not explained.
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

/** True until the student acts again. */
export function useIsInterrupted({ id, step }: LessonPlace, isUnderWay: boolean): boolean {
  const task = `${id} ${step}`;
  useEffect(() => {
    if (isUnderWay) interrupted = null;
    mark(isUnderWay ? task : null);
    return () => mark(null);
  }, [task, isUnderWay]);
  return interrupted === task;
}
