// Keeps Present mode apart from the student's work. What is answered or solved there is not stored, and leaving
// it shows the step as the student had it.
import { useStore, waitForState } from '../../../web/store/index.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { hasActed } from '../../../web/panels/time/hasActed.ts';
import { currentLessonPlace, goToStep, resumeStep, stopWaitingForRange } from '../navigation/navigation.ts';
import { beginPresentation, endPresentation, stepStateAt, studentStateAt } from '../navigation/stepState.ts';
import type { StepState } from '../navigation/stepState.ts';

/** Whether two states of a step belong to the same run. */
const hasSameRun = (a: StepState, b: StepState): boolean =>
  a.phase === b.phase && a.isReached === b.isReached && a.moves.join() === b.moves.join();

/** Restarts a step, and resolves when its run has none of the user's actions any more. */
function clearActions(place: LessonPlace): Promise<void> {
  const cleared = waitForState((state) => !hasActed(state));
  void goToStep(place);
  return cleared;
}

async function returnToStudent(place: LessonPlace | null): Promise<void> {
  if (!place || place.isFree || hasSameRun(stepStateAt(place), studentStateAt(place)))
    return endPresentation();
  stopWaitingForRange();
  if (stepStateAt(place).isReached && hasActed(useStore.getState())) {
    // The solved run must be gone first, or the student's goal would be checked against it.
    await clearActions(place);
    if (useStore.getState().presenting) return;
  }
  endPresentation();
  await resumeStep(place);
}

export function startFollowingPresentMode(): void {
  if (useStore.getState().presenting) beginPresentation();
  useStore.subscribe(({ presenting }, before) => {
    if (presenting === before.presenting) return;
    if (presenting) beginPresentation();
    else void returnToStudent(currentLessonPlace());
  });
}
