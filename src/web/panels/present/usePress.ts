// One press of a clicker: takes the offered action, if there is one, and plays a beat.
import { useRef } from 'react';
import type { Offer } from '../../../story/offers/offer';
import { controls, frames, useStore } from '../../store';
import type { State } from '../../store';
import { takeStep } from '../act/carryOut';

/** A served run plays on after an action. */
export function usePress(isServed = false): (next: Offer | 'continue') => void {
  // A second press may come before the run has reported the first.
  const pressedAt = useRef<State['branches'] | null>(null);
  return (next) => {
    const { branches } = useStore.getState();
    const isDue = next !== 'continue' && branches !== pressedAt.current;
    pressedAt.current = isDue ? branches : null;
    controls.select(null);
    if (isDue && frames.current()?.at === 0) controls.seek(1000); // Page Up needs an instant before the action
    takeStep(isDue ? next.actions : []);
    if (isServed && isDue) controls.play();
    else controls.skip();
  };
}
