// Handles a press of the large button in Present mode.
import { useRef } from 'react';
import type { Offer } from '../../../offers/actions/offer.ts';
import { controls, frames, useStore } from '../../store/index.ts';
import type { State } from '../../store/index.ts';
import { switchMaster } from '../../store/actions/switching.ts';
import { performAndFocus } from '../act/performOffer.ts';

/**
 * Returns the handler of the large button in Present mode. The handler performs the given offer, if any, and
 * plays on to the story's next turning point. If `isServed` (the run comes from `hashslot serve`), it keeps
 * playing after an action.
 */
export function usePressHandler(isServed = false): (next: Offer | 'continue') => void {
  // The branches at the last press. A quick second press must not repeat an action that the worker has not
  // yet reported.
  const pressedAt = useRef<State['branches'] | null>(null);
  return (next) => {
    const { branches, isJumping } = useStore.getState();
    const isDue = next !== 'continue' && branches !== pressedAt.current;
    pressedAt.current = isDue ? branches : null;
    controls.select(null);
    // Page Up needs an instant before the action. A seek would cancel the jump to the scenario's opening time.
    if (isDue && frames.current()?.at === 0 && !isJumping) controls.seek(1000);
    if (isDue && next.steps) return void switchMaster(next.steps);
    const actions = isDue ? next.actions : [];
    // A figure must not take the focus from its deck, or from the speaker view that previews it.
    if (document.hasFocus()) performAndFocus(actions);
    else controls.perform(...actions);
    if (isServed && isDue) controls.play();
    else controls.skip();
  };
}
