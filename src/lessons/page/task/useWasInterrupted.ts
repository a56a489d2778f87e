// Detects that a reload has discarded the student's attempt at a task. If sessionStorage is blocked, nothing
// is detected and nothing is thrown.
import { useEffect } from 'react';
import type { LessonPlace } from '../../../web/store/index.ts';
import { readItem, writeItem } from '../../../web/store/browserStorage.ts';

/** The sessionStorage key for the task that has an unfinished attempt in this tab. */
const STORAGE_KEY = 'hashslot.task';

let interruptedTask = readItem('sessionStorage', STORAGE_KEY);

/**
 * Whether a reload has interrupted an attempt at this task. It stays true until the student acts again. While
 * `isUnderWay`, the attempt is recorded for the next reload.
 */
export function useWasInterrupted({ id, step }: LessonPlace, isUnderWay: boolean): boolean {
  const task = `${id} ${step}`;
  useEffect(() => {
    if (isUnderWay) interruptedTask = null;
    writeItem('sessionStorage', STORAGE_KEY, isUnderWay ? task : null);
    return () => void writeItem('sessionStorage', STORAGE_KEY, null);
  }, [task, isUnderWay]);
  return interruptedTask === task;
}
