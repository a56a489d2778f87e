// The Back button of a lesson. Like Back in a slide show, it undoes the last press.
import { useStore } from '../../../web/store/index.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import type { StepProps } from './lessons.ts';
import { goToStep, resumeStep, loadStep } from './navigation.ts';
import { undoMove } from '../puzzle/puzzleMoves.ts';
import { updateStepState } from './stepState.ts';

/** Maps a lesson's id to the step from which "Next lesson" opened it. */
export const previousLessonPlaces = new Map<string, LessonPlace>();

/**
 * Undoes the student's last press in a step: a puzzle move, playing the event, opening the question about a
 * fault's cause or, in Present mode, showing a hint. With nothing to undo, it goes to the previous step.
 */
export async function goBackInLesson({ located, place, state }: StepProps): Promise<void> {
  if (state.moves.length > 0 && !state.isReplay) {
    await undoMove(located, place);
    return updateStepState(place, { undone: [...state.moves.slice(-1), ...state.undone] });
  }
  if (state.phase !== 'asked') return goToStep(place);
  if (state.isDiagnosing) return updateStepState(place, { isDiagnosing: false });
  if (useStore.getState().presenting && state.tab === state.hints - 1)
    return updateStepState(place, {
      hints: state.hints - 1,
      tab: state.hints > 1 ? state.hints - 2 : 'task',
    });
  const origin = place.step === 1 && previousLessonPlaces.get(place.id);
  if (origin) return resumeStep({ ...origin, seed: place.seed });
  const previousPlace = { ...place, step: place.step - 1 };
  const step = (await loadStep(previousPlace))?.step;
  // Restart a tour step without an explanation, because its end would advance straight back here.
  if (step) await (located.isTour && step.because.length === 0 ? goToStep : resumeStep)(previousPlace);
}
