// Decides whether a student may begin a step. Boundary: StudentIdentity.tsx asks for what is missing.
import { useStore as useZustand } from 'zustand';
import { NUMBERED } from '../../../runs/urls/lessonAddress.ts';
import { useStore } from '../../../web/store/index.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { studentWorkStore } from './studentWork.ts';

/**
 * Returns the number under which this browser's work was done, if it differs from the current student's.
 * 'none' means work without a number, and null means no conflict.
 */
export function useConflictingNumber({ seed }: LessonPlace): number | 'none' | null {
  const number = useZustand(studentWorkStore, (storedWork) =>
    Object.keys(storedWork.steps).length > 0 ? (storedWork.number ?? 'none') : null,
  );
  return seed !== null && number !== seed ? number : null;
}

/**
 * Whether the student may work on the step. False while the teacher's link requires a student number and none
 * is set, or while it is unclear whose work the browser has stored. Always true in Present mode.
 */
export function useCanStartStep(place: LessonPlace): boolean {
  const conflictingNumber = useConflictingNumber(place);
  const isPresenting = useStore(({ presenting }) => presenting);
  const lacksNumber = place.seed === null && new URLSearchParams(location.search).has(NUMBERED);
  return isPresenting || (conflictingNumber === null && !lacksNumber);
}
