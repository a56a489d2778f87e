// Takes over from the tour's first step in the HTML: its focus, and a press of its button that came before the engine.
import { useLayoutEffect } from 'react';
import { TOUR } from '../../../runs/share/query';
import { firstStep, isPressedEarly } from '../../firstScreen/take';
import type { LessonPlace } from '../../store';
import { run } from './moves';

/** `place` is null while the page has nothing to show in its stead. */
export function useFirstStep(place: LessonPlace | null): void {
  useLayoutEffect(() => {
    const first = firstStep();
    if (!first || !place) return;
    const hadFocus = first.button === document.activeElement;
    first.button.remove();
    first.step.remove();
    if (hadFocus) document.querySelector<HTMLElement>('[data-press]')?.focus();
    if (isPressedEarly() && place.id === TOUR) void run(place);
  }, [place]);
}
