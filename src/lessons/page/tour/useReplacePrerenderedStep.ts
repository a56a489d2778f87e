// Hands over from the tour's prerendered first step to the live lesson.
import { useLayoutEffect } from 'react';
import { TOUR } from '../../../runs/urls/query.ts';
import { prerenderedTourStep, isPressedEarly } from '../../../web/firstScreen/handover.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { playStepEvent } from '../navigation/navigation.ts';

/**
 * Removes the prerendered first step, moves the focus from its button to the live one, and plays the step if
 * the prerendered button was pressed before the engine had loaded. `place` is null until there is a lesson to
 * show instead.
 */
export function useReplacePrerenderedStep(place: LessonPlace | null): void {
  useLayoutEffect(() => {
    const first = prerenderedTourStep();
    if (!first || !place) return;
    const hadFocus = first.button === document.activeElement;
    first.button.remove();
    first.step.remove();
    if (hadFocus) document.querySelector<HTMLElement>('[data-press]')?.focus();
    if (isPressedEarly() && place.id === TOUR) void playStepEvent(place);
  }, [place]);
}
